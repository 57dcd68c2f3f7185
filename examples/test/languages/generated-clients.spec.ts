import { cp, mkdir, readdir, readFile, rename, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import type { Queue } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf, inRepository } from '@spool/test-bed/support/manual.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildTimeoutMs, type Command, installed, java, python, run } from './programs.js';
import { setUpProxies } from './proxy.js';

const spool = setUpSpool({ environment: { SPOOL_PUSH_ALLOW: '127.0.0.0/8' }, atEnd: expectConsistent });
const folder = setUpFolder();
const startProxy = setUpProxies();

const document = () => path.join(folder(), 'openapi.json');
const source = (file: string) => inRepository(`tools/testing/languages/${file}`);
const generate = (cwd: string, language: string) =>
  run(cwd, [
    ...java,
    '-jar',
    installed('openapi-generator-cli.jar'),
    'generate',
    '-g',
    language,
    '-i',
    document(),
  ]);

const compileJava = async (cwd: string, program: string): Promise<Command> => {
  const listLibraries = 'org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath';
  await run(cwd, ['mvn', '-B', '-q', 'compile', listLibraries, '-Dmdep.outputFile=libraries']);
  const libraries = await readFile(path.join(cwd, 'libraries'), 'utf8');
  return [...java, '-cp', ['target/classes', libraries].join(path.delimiter), program];
};

const compileGo = async (cwd: string): Promise<Command> => {
  await run(cwd, ['go', 'build', '-buildvcs=false', '-gcflags=clients/...=-N -l', '-o', 'calls']);
  return [path.join(cwd, 'calls')];
};

/** Each generates and compiles a client in a folder, with default options, and returns the command that uses it. */
const generators = {
  'openapi-generator for Python': async (cwd) => {
    await generate(cwd, 'python');
    return [python, source('python/openapi_generator.py')];
  },
  'openapi-python-client': async (cwd) => {
    // It leaves out what it cannot read, with a warning.
    await run(cwd, ['openapi-python-client', 'generate', '--path', document(), '--fail-on-warning']);
    await rename(path.join(cwd, 'spool-client', 'spool_client'), path.join(cwd, 'spool_client'));
    await run(cwd, [python, '-m', 'compileall', '-q', 'spool_client']);
    return [python, source('python/openapi_python.py')];
  },
  'openapi-generator for Java': async (cwd) => {
    await generate(cwd, 'java');
    return compileJava(cwd, source('java/Calls.java'));
  },
  'oapi-codegen': async (cwd) => {
    await cp(source('go'), cwd, { recursive: true });
    const options = ['-generate', 'types,client', '-package', 'spool', '-o', 'spool/client.go'];
    await run(cwd, [installed('oapi-codegen'), ...options, document()]);
    return compileGo(cwd);
  },
} satisfies Record<string, (cwd: string) => Promise<Command>>;

interface Recipe {
  /** A part of the command that generates the client, by which its block is found in the guide. */
  readonly command: string;
  /** The program in `tools/testing/languages/recipes` into which the test pastes the guide's code, such as `main.go`. */
  readonly program: string;
  readonly compile: (cwd: string, program: string) => Promise<Command>;
  /** Only for Python: the type that Spool stores for a `Decimal`, or the type of the error. */
  readonly sentDecimal?: string;
}

const inPython = async (_cwd: string, program: string): Promise<Command> => [python, program];

const recipes: Record<keyof typeof generators, Recipe> = {
  'openapi-generator for Python': {
    command: '-g python',
    program: 'openapi_generator.py',
    compile: inPython,
    sentDecimal: 'str',
  },
  'openapi-python-client': {
    command: 'openapi-python-client',
    program: 'openapi_python.py',
    compile: inPython,
    sentDecimal: 'TypeError',
  },
  'openapi-generator for Java': { command: '-g java', program: 'Recipe.java', compile: compileJava },
  'oapi-codegen': {
    command: 'oapi-codegen',
    program: 'main.go',
    compile: async (cwd) => {
      for (const file of ['go.mod', 'go.sum']) await cp(source(`go/${file}`), path.join(cwd, file));
      return compileGo(cwd);
    },
  },
};

/** Runs the guide's commands, and returns the command that runs the code block after them. */
const followRecipe = async (cwd: string, { command, program, compile }: Recipe): Promise<Command> => {
  const [trimming, ...blocks] = codeBlocksOf('docs/guides/generated-clients.md');
  const start = blocks.findIndex(({ language, code }) => language === 'sh' && code.includes(command));
  const [generation, usage] = [blocks[start], blocks[start + 1]];
  if (!trimming || !generation || !usage) throw new Error(`The guide has no recipe with "${command}".`);
  const script = [
    'PATH="$GENERATORS:$PATH"',
    `openapi-generator-cli() { ${java.join(' ')} -jar "$GENERATORS/openapi-generator-cli.jar" "$@"; }`,
    trimming.code,
    generation.code,
  ].join('\n');
  await run(cwd, ['bash', '-e', '-o', 'pipefail', '-c', script], {
    GENERATORS: installed(''),
    SPOOL_URL: spool.url,
  });
  const template = await readFile(source(`recipes/${program}`), 'utf8');
  await writeFile(
    path.join(cwd, program),
    template.replace(/^.* The code of the manual goes here\.$/m, () => usage.code),
  );
  return compile(cwd, program);
};

const countLines = async (cwd: string): Promise<number> => {
  let lines = 0;
  for (const file of await readdir(cwd, { recursive: true }))
    if (/\.(go|java|py|md)$/.test(file))
      lines += (await readFile(path.join(cwd, file), 'utf8')).split('\n').length;
  return lines;
};

/** Uses texts, because `spool.call` would round the numbers. */
const callExactly = async (route: string, body?: string): Promise<string> => {
  const response = await fetch(`${spool.url}/v1/${route}`, {
    headers: {
      authorization: `Bearer ${spool.apiKey}`,
      'content-type': 'application/json',
      'spool-numbers': 'exact',
    },
    ...(body === undefined ? {} : { method: 'POST', body }),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(text);
  return text;
};

const [id, price] = ['1541815603606036481', '19.1234567890123456789010'];
const order = `{"id":${id},"price":${price}}`;

const enqueueOrder = async (queue: string): Promise<string> =>
  JSON.parse(await callExactly(`queues/${queue}/tasks`, `{"payload":${order}}`)).id;

/** Returns the id of a task whose payload and result are the order. */
const finishOrder = async (): Promise<string> => {
  const queue = freshName('finished');
  await spool.call('PUT', `/v1/queues/${queue}`, {});
  await enqueueOrder(queue);
  const [task] = JSON.parse(await callExactly(`queues/${queue}/dequeue`, '{"workerId":"test"}')).tasks;
  await callExactly(`tasks/${task.id}/complete`, `{"leaseToken":"${task.leaseToken}","result":${order}}`);
  return task.id;
};

/** No setting has its default. */
const settingsWith = (url: string, deadLetterQueue: string) => ({
  maxAttempts: 3,
  backoff: { type: 'fixed', initialMs: 7, factor: 3, maxMs: 70, jitter: 0.5 },
  keepaliveTimeoutMs: 7_000,
  maxRunMs: 50_000,
  deadLetter: { mode: 'forward', queue: deadLetterQueue },
  retention: { completedMs: 7, deadMs: 8, cancelledMs: 9 },
  dedupWindowMs: 7,
  ordering: 'fair',
  retryOrder: 'block',
  onDeath: 'hold',
  limits: { maxInProgress: 7, rate: { tasks: 7, perMs: 70, burst: 3 }, perKey: { maxInProgress: 2 } },
  breaker: { minAttempts: 7, failureRatio: 0.7, rampMs: 7, refundAttempts: false, errorTypes: ['Timeout'] },
  inheritPriority: true,
  lookahead: 7,
  push: { url, timeoutMs: 7_000, graceMs: 7, concurrency: 7, headers: { 'X-Shop': 'north' } },
  threadScope: 'queue',
  description: 'Kept',
});

const asLaterVersion = (body: string): string =>
  JSON.stringify({ ...JSON.parse(body), state: 'ARCHIVED', archive: { shelf: 7 } });

beforeAll(async () => {
  await writeFile(document(), JSON.stringify((await spool.call('GET', '/openapi.json')).body));
});

describe.each(Object.entries(generators))('The client of %s', (name, build) => {
  const recipe = recipes[name as keyof typeof generators];
  const isPython = recipe.sentDecimal !== undefined;
  let defaultLines: number;
  let seen: Record<string, unknown>;
  let before: Queue;
  let after: Queue;

  beforeAll(async () => {
    const queue = freshName('generated');
    const cwd = path.join(folder(), queue);
    await mkdir(cwd);
    const command = await build(cwd);
    defaultLines = await countLines(cwd);
    const later = await startProxy(spool.url, { rewrite: asLaterVersion });
    await spool.call('PUT', `/v1/queues/${queue}`, { maxRunMs: 50_000 });
    before = (await spool.call<Queue>('PUT', `/v1/queues/${queue}-settings`, settingsWith(later.url, queue)))
      .body;
    const output = await run(cwd, command, {
      PYTHONPATH: cwd,
      SPOOL_URL: spool.url,
      SPOOL_LATER_URL: later.url,
      SPOOL_API_KEY: spool.apiKey,
      SPOOL_QUEUE: queue,
      SPOOL_FINISHED_TASK: await finishOrder(),
    });
    seen = JSON.parse(output);
    after = (await spool.call<Queue>('GET', `/v1/queues/${queue}-settings`)).body;
  }, buildTimeoutMs);

  it('takes a task through its life', () => {
    expect(seen).toMatchObject({
      deduplicated: true,
      keepalive: 'ok',
      failure: 'dead',
      restarts: ['ok', 'already_restarted'],
      result: { invoice: 7 },
    });
  });

  it('reads a queue with maxRunMs', () => {
    expect(seen['maxRunMs']).toBe(50_000);
  });

  it('reads a response with a member and a value of a later version', () => {
    expect(seen['laterState']).toBe('ARCHIVED');
  });

  it('changes only the settings that a patch names', () => {
    const { version: _version, updatedAt: _updatedAt, countedAt: _countedAt, ...kept } = before;
    expect(after).toMatchObject({
      ...kept,
      maxAttempts: 9,
      breaker: { ...before.breaker, minAttempts: 9 },
      limits: { ...before.limits, maxInProgress: 9 },
      push: { ...before.push, concurrency: 9 },
    });
  });

  it(`rounds ${isPython ? 'only a long decimal' : 'a 64-bit integer and a long decimal'} by default`, () => {
    const rounded = `${isPython ? id : BigInt(Number(id))} ${Number(price)}`;
    expect(seen['numbers']).toEqual([rounded, rounded]);
  });

  describe('with the recipe of the guide', () => {
    let read: Record<string, string>;
    let receivedId: string;
    let lines: number;

    beforeAll(async () => {
      const queue = freshName('recipe');
      const cwd = path.join(folder(), queue);
      await mkdir(cwd);
      const command = await followRecipe(cwd, recipe);
      lines = await countLines(cwd);
      await spool.call('PUT', `/v1/queues/${queue}`, {});
      receivedId = await enqueueOrder(queue);
      const output = await run(cwd, command, {
        SPOOL_URL: spool.url,
        SPOOL_API_KEY: spool.apiKey,
        SPOOL_QUEUE: queue,
        SPOOL_FINISHED_TASK: await finishOrder(),
      });
      read = JSON.parse(output);
    }, buildTimeoutMs);

    it('reads every digit of a payload and a result', () => {
      expect(read).toMatchObject({ payload: `${id} ${price}`, result: `${id} ${price}` });
    });

    it(`sends every digit of a payload and a result${isPython ? ', with the decimal as a string' : ''}`, async () => {
      const decimal = '0.12345678901234567890120';
      const sent = `{"id":9007199254740993,"price":${isPython ? `"${decimal}"` : decimal}}`;
      expect(await callExactly(`tasks/${read['sentId']}`)).toContain(`"payload":${sent}`);
      expect(await callExactly(`tasks/${receivedId}`)).toContain(`"result":${sent}`);
    });

    if (isPython)
      it('cannot send a Decimal as a number', () => {
        expect(read['sentDecimal']).toBe(recipe.sentDecimal);
      });

    it('has less than a fifth of the default lines', () => {
      expect(lines).toBeLessThan(defaultLines / 5);
    });
  });
});
