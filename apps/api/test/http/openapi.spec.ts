// @nightly It installs and runs generators of clients.
// @installs tools/testing/openapi
import { execFile } from 'node:child_process';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { isObject, routes, taskState } from '@spool/contracts';
import { setUpSpool } from '@spool/test-bed/support/spool.js';

interface Operation {
  readonly operationId: string;
  readonly security: readonly unknown[];
  readonly parameters: readonly { readonly name: string; readonly in: string; readonly required: boolean }[];
  readonly requestBody?: { readonly content: Record<string, { readonly schema: unknown }> };
  readonly responses: Record<string, unknown>;
}

interface Document {
  readonly openapi: string;
  readonly paths: Record<string, Record<string, Operation>>;
}

const spool = setUpSpool({ environment: { SPOOL_PUBLIC_OPENAPI: 'off' } });
let document: Document;

beforeAll(async () => {
  document = (await spool.call<Document>('GET', '/openapi.json')).body;
});

const operations = (): [path: string, method: string, Operation][] =>
  Object.entries(document.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]): [string, string, Operation] => [
      path,
      method,
      operation,
    ]),
  );

const referencesIn = (value: unknown): string[] => {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, member]) =>
    key === '$ref' && typeof member === 'string' ? [member] : referencesIn(member),
  );
};

const targetOf = (reference: string): unknown =>
  reference
    .replace(/^#\//, '')
    .split('/')
    .reduce<unknown>(
      (at, part) => (typeof at === 'object' && at !== null ? Reflect.get(at, part) : undefined),
      document,
    );

interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly const?: unknown;
  readonly anyOf?: readonly Schema[];
  readonly properties?: Record<string, Schema>;
  readonly additionalProperties?: unknown;
}

const partsOf = (value: unknown): Schema[] =>
  typeof value === 'object' && value !== null ? [value, ...Object.values(value).flatMap(partsOf)] : [];

const choicesOf = (schema: Schema): Schema[] =>
  schema.$ref === undefined
    ? (schema.anyOf?.flatMap(choicesOf) ?? [schema])
    : choicesOf(targetOf(schema.$ref) as Schema);

/** For each member at any depth, the patch that sets it to null. */
const nullPatchesOf = (schema: Schema): { patch: Record<string, unknown>; isAllowed: boolean }[] =>
  choicesOf(schema)
    .flatMap(({ properties = {} }) => Object.entries(properties))
    .flatMap(([name, member]) => [
      {
        patch: { [name]: null },
        isAllowed: !('allOf' in member) && choicesOf(member).some(({ type = 'null' }) => type === 'null'),
      },
      ...nullPatchesOf(member).map(({ patch, isAllowed }) => ({ patch: { [name]: patch }, isAllowed })),
    ]);

describe('The OpenAPI document', () => {
  it('is of version 3.1 and describes exactly the catalogue', () => {
    expect(document.openapi).toMatch(/^3\.1\./);
    expect(
      operations()
        .map(([, , { operationId }]) => operationId)
        .toSorted(),
    ).toEqual(Object.keys(routes).toSorted());
    for (const [path, method, { operationId }] of operations()) {
      const described = Object.entries(routes).find(([name]) => name === operationId)?.[1];
      expect([method.toUpperCase(), path]).toEqual([
        described?.method,
        described?.path.replaceAll(/:(\w+)/g, '{$1}'),
      ]);
    }
  });

  it('lists the conditions of a write first, because generated clients take headers by position', () => {
    for (const path of ['/v1/queues/{queue}', '/v1/schedules/{name}'])
      for (const method of ['put', 'patch']) {
        const headers = referencesIn(document.paths[path]?.[method]?.parameters)
          .filter((reference) => reference.startsWith('#/components/parameters/'))
          .map((reference) => reference.split('/').at(-1));
        expect(headers).toEqual(['If-Match', 'If-None-Match', 'Idempotency-Key', 'X-Request-Id']);
      }
  });

  it('declares each parameter of each path, once and as required', () => {
    for (const [path, , { parameters }] of operations()) {
      const inPath = parameters.filter((parameter) => parameter.in === 'path');
      const names = [...path.matchAll(/\{(\w+)\}/g)].map(([, name]) => name);
      expect(inPath.map((parameter) => parameter.name)).toEqual(names);
      expect(inPath.every((parameter) => parameter.required)).toBe(true);
    }
  });

  it('has a target for every reference', () => {
    for (const reference of referencesIn(document))
      expect([reference, targetOf(reference)]).toEqual([reference, expect.anything()]);
  });

  const waysIn = ['signIn', 'getSignInWays', 'beginProviderSignIn', 'finishProviderSignIn'];

  it('has the responses, problems and security of each operation', () => {
    for (const [path, , operation] of operations()) {
      expect(Object.keys(operation.responses)).toEqual(
        expect.arrayContaining([expect.stringMatching(/^20/), '400', '429', '500', '503', 'default']),
      );
      expect(operation.security.length === 0).toBe(
        path.startsWith('/health/') || path === '/openapi.json' || waysIn.includes(operation.operationId),
      );
    }
  });

  it('rejects unknown members of request bodies', () => {
    const schema =
      document.paths['/v1/queues/{queue}/tasks']?.['post']?.requestBody?.content['application/json']?.schema;
    expect(schema).toEqual({ $ref: '#/components/schemas/NewTask' });
    expect(targetOf('#/components/schemas/NewTask')).toMatchObject({
      type: 'object',
      additionalProperties: false,
      required: ['payload'],
    });
  });

  it('names every object, and leaves every response open for new members', () => {
    expect(JSON.stringify(document.paths)).not.toContain('"properties"');
    const reached = new Set(referencesIn(operations().map(([, , { responses }]) => responses)));
    for (const reference of reached) for (const next of referencesIn(targetOf(reference))) reached.add(next);
    expect(reached).toContain('#/components/schemas/Backoff');
    const schemas = partsOf([...reached].map(targetOf));
    expect(schemas.filter((one) => 'properties' in one && one.additionalProperties !== true)).toEqual([]);
    expect(schemas.filter((one) => 'enum' in one && 'type' in one)).toEqual([]);
    expect(targetOf('#/components/schemas/Task/properties/state')).toMatchObject({
      'x-extensible-enum': taskState.options,
    });
  });

  it('has only texts as constants, which generators read as enumerations', () => {
    expect(partsOf(document).filter((one) => 'const' in one && typeof one.const !== 'string')).toEqual([]);
  });

  it('allows null in the second form of a patch exactly where the service takes it', async () => {
    await spool.call('PUT', '/v1/queues/patched', {});
    const queue = {
      retention: { cancelledMs: 1 },
      limits: { rate: { tasks: 1, perMs: 1 }, perKey: { rate: { tasks: 1, perMs: 1 } } },
      breaker: {},
    };
    const schedule = { queue: 'patched', task: { payload: 1 }, specs: [{ cron: '0 0 1 1 *' }] };
    for (const [path, whole, name] of [
      ['/v1/queues/patched', queue, 'QueuePatch'],
      ['/v1/schedules/patched', schedule, 'SchedulePatch'],
    ] as const) {
      const plain = nullPatchesOf({ $ref: `#/components/schemas/${name}` });
      expect(plain.filter(({ isAllowed }) => isAllowed).map(({ patch }) => patch)).toEqual(
        name === 'QueuePatch' ? [] : [{ task: { payload: null } }],
      );
      for (const { patch, isAllowed } of nullPatchesOf({ $ref: `#/components/schemas/${name}WithNulls` })) {
        // A part of `push` needs an allowed address.
        if (isObject(patch['push'])) continue;
        await spool.call('PUT', path, whole);
        const { status } = await spool.call('PATCH', path, patch, {
          'content-type': 'application/merge-patch+json',
        });
        expect([patch, status]).toEqual([patch, isAllowed ? 200 : 400]);
      }
    }
  });

  it('has the bounds that the service checks, also of queries and patches', () => {
    expect(targetOf('#/components/schemas/NewTask/properties/dedupKey')).toMatchObject({
      anyOf: [{ maxLength: 100 }, { type: 'null' }],
    });
    expect(targetOf('#/components/schemas/QueuePatch/properties/maxAttempts')).toMatchObject({
      type: 'integer',
      maximum: 1_000,
    });
    const limit = document.paths['/v1/tasks']?.['get']?.parameters.find(({ name }) => name === 'limit');
    expect(limit).toMatchObject({ schema: { type: 'integer', minimum: 1, maximum: 200 } });
  });

  it('needs credentials where SPOOL_PUBLIC_OPENAPI is off', async () => {
    expect((await spool.callAnonymously('GET', '/openapi.json')).status).toBe(401);
  });
});

describe('The pages of the API’s description', () => {
  it.each(['/docs', '/docs/start.js', '/docs/swagger-ui.css', '/docs/swagger-ui-bundle.js'])(
    'serve %s without credentials',
    async (path) => {
      const { status, headers } = await spool.callAnonymously('GET', path);
      expect(status).toBe(200);
      expect(headers.get('content-security-policy')).toContain("script-src 'self'");
    },
  );

  it('have no inline script', async () => {
    const { body } = await spool.callAnonymously<string>('GET', '/docs');
    expect(body).not.toMatch(/<script(?![^>]*\bsrc=)/);
  });
});

const folder = fileURLToPath(new URL('../../../../tools/testing/openapi', import.meta.url));
const documentFile = './dist/openapi.json';

/** Runs a program in the folder and returns its standard output; throws all its output when it fails. */
const run = (program: string, ...given: string[]): Promise<string> =>
  new Promise((resolve, reject) => {
    const env = {
      PATH: [join(folder, 'node_modules', '.bin'), process.env['PATH']].join(delimiter),
      SPOOL_URL: spool.url,
      SPOOL_API_KEY: spool.apiKey,
      REDOCLY_TELEMETRY: 'off',
      REDOCLY_SUPPRESS_UPDATE_NOTICE: 'true',
    };
    execFile(program, given, { cwd: folder, env }, (error, stdout) => {
      if (error === null) resolve(stdout);
      else reject(new Error(`${error.message}\n${stdout}`));
    });
  });

beforeAll(async () => {
  await rm(join(folder, 'dist'), { recursive: true, force: true });
  await mkdir(join(folder, 'dist'), { recursive: true });
  await writeFile(join(folder, documentFile), JSON.stringify(document));
});

describe('The OpenAPI document, read by other tools,', () => {
  it('passes the recommended rules of Redocly and Spectral', async () => {
    const report: unknown = JSON.parse(await run('redocly', 'lint', '--format=json', documentFile));
    expect(report).toMatchObject({ totals: { errors: 0 } });
    expect(await run('spectral', 'lint', '--fail-severity=warn', documentFile)).toContain('No results');
  });

  it('gives openapi-typescript, hey-api and orval clients that compile strictly and call the service', async () => {
    await run('openapi-typescript', documentFile, '--output=dist/paths.ts');
    await run('openapi-ts', '--input', documentFile, '--output', 'dist/hey-api');
    await run('orval');
    await run('../../../node_modules/.bin/tsc', '-p', '.');
    await run('esbuild', 'clients.ts', '--bundle', '--format=esm', '--outdir=dist');
    expect(JSON.parse(await run(process.execPath, 'dist/clients.js'))).toEqual({
      result: { invoice: 7 },
      listed: [['COMPLETED', 2]],
      refusal: 'task_not_found',
    });
  });
});
