import { STATUS_CODES } from 'node:http';
import { Controller, Inject } from '@nestjs/common';
import * as contracts from '@spool/contracts';
import {
  bodyBytesOf,
  exactNumbers,
  limits,
  type NewTaskInput,
  problem,
  problemStatus,
  type Route,
  routes,
} from '@spool/contracts';
import { AccessControl } from './access-control.js';
import { sessionCookieName } from '../shared/credentials.js';
import { type Config, CONFIG } from '../config/config.js';
import { basePathOf } from '../config/public-url.js';
import { taskNotFound } from '../shared/spool-error.js';
import { idempotencyKeyForm } from './idempotency.js';
import { jsonMembers } from './json-scan.js';
import { RawJson } from './json.js';
import { SchemaComponents } from './openapi-components.js';
import { describePatch } from './openapi-patches.js';
import { capitalized, describeSchema, isSchema, type JsonSchema, propertiesOf } from './openapi-schemas.js';
import { problemOf } from './problem.js';
import { contentTypesOf, hasLocation, isConditionalRead } from './responses.js';
import { type Call, Serves } from './serves.js';

type Section = Record<string, unknown>;

const catalogue: readonly [name: string, route: Route][] = Object.entries(routes);

/** One tag for each exported group of routes. For example, `deadTaskRoutes` gets the tag `Dead task`. */
const tags = Object.entries(contracts).flatMap(([exported, group]) => {
  if (!exported.endsWith('Routes')) return [];
  const words = exported.replace(/Routes$/, '').replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return [{ name: capitalized(words), description: `The ${words} calls.`, operations: Object.keys(group) }];
});

const text = { type: 'string' };
const integer = { type: 'integer' };

const requestHeaders = {
  'X-Request-Id': {
    schema: text,
    description:
      'Spool uses this value as the id of the request, if the value is plain text of up to 64 characters.',
  },
  'Spool-Dequeue-Id': {
    schema: text,
    description:
      'A new random id, by which you can cancel the call. It has 16 to 64 letters, digits, `_` or `-`.',
  },
  'Idempotency-Key': {
    schema: { ...text, pattern: idempotencyKeyForm.source },
    description: 'For 24 hours, a repeated request with this key has no effect and gets the first response.',
  },
  'If-Match': { schema: text, description: 'Writes only if the resource has this `ETag`.' },
  'If-None-Match': {
    schema: text,
    description:
      'A read with the current `ETag` gets 304. A write with `*` succeeds only if the resource does not exist yet.',
  },
  traceparent: {
    schema: text,
    description: 'A W3C trace context. Enqueued tasks carry it to their workers.',
  },
};

/**
 * Documents the `Spool-Numbers` header in prose. Declaring it as an OpenAPI parameter would add an argument to the
 * generated Java methods.
 */
const exactNumbersNote = `With the header \`Spool-Numbers: ${exactNumbers}\`, each number of a payload, result or progress is stored with the characters that were sent, up to ${limits.numberCharacters} of them.`;

const responseHeaders = {
  'X-Request-Id': { schema: text, description: 'The id of the request in the log.' },
  ETag: {
    schema: text,
    description: 'The version of a queue’s or a schedule’s configuration, else a hash of the body.',
  },
  'Spool-Numbers': { schema: text, description: '`exact` if the request asked for exact numbers.' },
  Location: { schema: text, description: 'The path of the created resource.' },
  'Retry-After': { schema: integer, description: 'The seconds to wait before a retry.' },
  'RateLimit-Limit': { schema: integer, description: 'The requests per second, where a limit is set.' },
  'RateLimit-Remaining': { schema: integer, description: 'The requests that may be sent at once.' },
  'RateLimit-Reset': { schema: integer, description: 'The seconds until the whole allowance is back.' },
};

const exampleTask: NewTaskInput = { payload: { invoice: 7 }, type: 'charge-card', threadId: 'account-9' };
const exampleLease = { id: '4812', leaseToken: '90210' };
const exampleDequeue = { workerId: 'worker-1', max: 10, waitMs: 20_000 };
const exampleBodies = new Map<Route, unknown>([
  [routes.putQueue, { maxAttempts: 3, backoff: { initialMs: 5_000 } }],
  [routes.patchQueue, { limits: { maxInProgress: 10 } }],
  [routes.enqueueTask, exampleTask],
  [routes.enqueueBatch, { tasks: [exampleTask] }],
  [routes.dequeue, exampleDequeue],
  [routes.exchange, { complete: [exampleLease], dequeue: exampleDequeue }],
  [routes.completeTasks, { items: [{ ...exampleLease, result: { charged: true } }] }],
  [routes.failTasks, { items: [{ ...exampleLease, error: { message: 'The bank answered 503' } }] }],
  [routes.createOperation, { action: 'restart', filter: { queue: 'orders' }, dryRun: true }],
  [routes.putSchedule, { queue: 'reports', task: { payload: null }, specs: [{ cron: '30 2 * * *' }] }],
]);

/** Returns the keys whose value is true. */
const namesWhere = (conditions: Readonly<Record<string, boolean | undefined>>): string[] =>
  Object.keys(conditions).filter((name) => conditions[name] === true);

const isVersionedWrite = (route: Route): boolean => route.isVersioned === true && route.method !== 'GET';

const isMerged = ({ method, path }: Route): boolean => method === 'PATCH' || path.endsWith('/declaration');

/** The body of the PUT into which this PATCH or declaration is merged. */
const wholeBodyOf = (route: Route): Route['body'] =>
  catalogue.find(
    ([, { path, method }]) => path === route.path.replace('/declaration', '') && method === 'PUT',
  )?.[1].body;

const takesJsonMember = (route: Route): boolean => {
  const body = (isMerged(route) ? wholeBodyOf(route) : undefined) ?? route.body;
  const described = body === undefined ? '' : JSON.stringify(describeSchema(body, 'input'));
  return [...jsonMembers].some((name) => described.includes(`"${name}":{`));
};

const parametersOf = (name: string, route: Route, schemas: SchemaComponents): Section[] => {
  const declared = Object.entries({ path: route.params, query: route.query }).flatMap(([place, schema]) => {
    const described = schema === undefined ? {} : describeSchema(schema, 'input');
    return propertiesOf(described).map(([member, property]) => {
      const { description, ...value } = schemas.add(property, {
        direction: 'input',
        parent: capitalized(name),
        member,
      });
      const required = place === 'path' || described.required?.includes(member) === true;
      return { name: member, in: place, required, description, schema: value };
    });
  });
  // Generated clients take the headers as arguments in this order, so the conditions of a write must keep their place.
  const headers = namesWhere({
    'Spool-Dequeue-Id': route === routes.dequeue || route === routes.exchange,
    'If-Match': isVersionedWrite(route),
    'If-None-Match': isConditionalRead(route) || isVersionedWrite(route),
    'Idempotency-Key': route.takesIdempotencyKey,
    traceparent: route === routes.enqueueTask || route === routes.enqueueBatch,
    'X-Request-Id': true,
  });
  return [...declared, ...headers.map((header) => ({ $ref: `#/components/parameters/${header}` }))];
};

const headersOf = (status: number, hasEntityTag = false): Section => {
  const names = namesWhere({
    'X-Request-Id': true,
    'Spool-Numbers': true,
    ETag: hasEntityTag,
    Location: hasLocation(status),
    'Retry-After': status === problemStatus.rate_limited || status === problemStatus.unavailable,
    'RateLimit-Limit': true,
    'RateLimit-Remaining': true,
    'RateLimit-Reset': true,
  });
  return Object.fromEntries(names.map((name) => [name, { $ref: `#/components/headers/${name}` }]));
};

/** Names a page schema after its items. For example, a page of `Queue` becomes `QueuePage`. */
const withPageTitle = (schema: JsonSchema): JsonSchema => {
  const { items, nextCursor } = Object.fromEntries(propertiesOf(schema));
  const item = items?.items;
  if (nextCursor === undefined || !isSchema(item) || item.title === undefined) return schema;
  return { title: `${item.title}Page`, ...schema };
};

const problemStatusesOf = (route: Route): string[] =>
  namesWhere({
    400: true,
    401: route.permission !== 'public' || route.method !== 'GET',
    403: route.permission !== 'public' || route.method !== 'GET',
    404: route.permission !== 'public',
    409: route.method !== 'GET',
    412: isVersionedWrite(route),
    413: route.body !== undefined,
    415: route.body !== undefined,
    422: route.takesIdempotencyKey,
    429: true,
    500: true,
    503: true,
    default: true,
  });

const responsesOf = (name: string, route: Route, schemas: SchemaComponents): Section => {
  const responses: Section = {};
  const place = { direction: 'output', parent: capitalized(name), member: 'output' } as const;
  for (const [status, body] of Object.entries(route.responses)) {
    const schema = body && schemas.add(withPageTitle(describeSchema(body, 'output')), place);
    responses[status] = {
      description: STATUS_CODES[status],
      headers: headersOf(Number(status), route.isVersioned ?? isConditionalRead(route)),
      ...(schema === null
        ? {}
        : { content: Object.fromEntries(contentTypesOf(route).map((type) => [type, { schema }])) }),
    };
  }
  if (isConditionalRead(route)) responses[304] = { description: STATUS_CODES[304] };
  for (const status of problemStatusesOf(route))
    responses[status] = { $ref: `#/components/responses/Problem${capitalized(status)}` };
  return responses;
};

const problemResponses = (schemas: SchemaComponents): Section => {
  const schema = schemas.add(describeSchema(problem, 'output'), {
    direction: 'output',
    parent: '',
    member: '',
  });
  const notFound = problemOf(taskNotFound(exampleLease.id), '17b706e0-e58a-49af-8fef-f87d6c3585f5');
  const responses: Section = {};
  for (const status of new Set(catalogue.flatMap(([, route]) => problemStatusesOf(route)))) {
    const codes = Object.entries(problemStatus).flatMap(([code, own]) =>
      own === Number(status) ? `\`${code}\`` : [],
    );
    const example = Number(status) === notFound.status ? notFound : undefined;
    responses[`Problem${capitalized(status)}`] = {
      description: `A problem document (RFC 9457) with ${codes.length === 0 ? 'another code' : codes.join(' or ')}.`,
      headers: headersOf(Number(status)),
      content: { 'application/problem+json': { schema, example } },
    };
  }
  return responses;
};

const requestBodyOf = (name: string, route: Route, schemas: SchemaComponents): Section | undefined => {
  if (route.body === undefined) return undefined;
  const place = { direction: 'input', parent: capitalized(name), member: 'input' } as const;
  const forms = isMerged(route)
    ? describePatch(route.body, wholeBodyOf(route))
    : { 'application/json': describeSchema(route.body, 'input') };
  const content = Object.entries(forms).map(
    ([type, form]) =>
      [type, { schema: schemas.add(form, place), example: exampleBodies.get(route) }] as const,
  );
  const size = `At most ${bodyBytesOf(route)} bytes.`;
  return {
    description: takesJsonMember(route) ? `${size} ${exactNumbersNote}` : size,
    'x-max-bytes': bodyBytesOf(route),
    required: !route.body.safeParse(undefined).success,
    content: Object.fromEntries(content),
  };
};

const permissionText = ({ permission }: Route): string => {
  if (permission === 'public') return 'Needs no credentials.';
  if (permission === 'signed-in') return 'Needs credentials.';
  return `Needs the permission ${permission.map((one) => `\`${one}\``).join(' or ')}.`;
};

const pathsOf = (schemas: SchemaComponents): Record<string, Section> => {
  // A schema is named after its first use. Process GET routes first, because they give the simplest names.
  const readsFirst = [...catalogue.filter(([, { method }]) => method === 'GET'), ...catalogue];
  const responses = new Map(
    [...new Set(readsFirst)].map(([name, route]) => [name, responsesOf(name, route, schemas)]),
  );
  const paths: Record<string, Section> = {};
  for (const [name, route] of catalogue) {
    const methods = (paths[route.path.replaceAll(/:([A-Za-z]+)/g, '{$1}')] ??= {});
    methods[route.method.toLowerCase()] = {
      operationId: name,
      summary: route.summary,
      description: [route.description ?? [], permissionText(route)].flat().join('\n\n'),
      tags: tags.filter(({ operations }) => operations.includes(name)).map((tag) => tag.name),
      security: route.permission === 'public' ? [] : [{ apiKey: [] }, { session: [] }],
      parameters: parametersOf(name, route, schemas),
      requestBody: requestBodyOf(name, route, schemas),
      responses: responses.get(name),
    };
  }
  return paths;
};

/** Renames schemas for Go if they clash with a type that oapi-codegen generates, such as `DequeueResponse`. */
const withGoNames = (schemas: Record<string, JsonSchema>): Record<string, JsonSchema> => {
  const taken = new Set(
    catalogue.flatMap(([name]) => ['Response', 'Params'].map((end) => capitalized(name) + end)),
  );
  return Object.fromEntries(
    Object.entries(schemas).map(([name, schema]) => [
      name,
      taken.has(name) ? { ...schema, 'x-go-name': `${name}Body` } : schema,
    ]),
  );
};

/** Builds the OpenAPI 3.1 document for all routes, from the same schemas that validate requests. */
export const openApiDocument = (basePath = ''): Section => {
  const schemas = new SchemaComponents();
  const responses = problemResponses(schemas);
  const paths = pathsOf(schemas);
  const parameters = Object.entries(requestHeaders).map(
    ([name, header]) => [name, { name, in: 'header', ...header }] as const,
  );
  return {
    openapi: '3.1.1',
    info: {
      title: 'Spool',
      version: '1',
      description: 'A task queue that runs related tasks one at a time.',
      contact: { name: 'The operators of this installation' },
      license: { name: 'MIT', identifier: 'MIT' },
    },
    servers: [{ url: basePath === '' ? '/' : basePath }],
    tags: tags.map(({ name, description }) => ({ name, description })),
    paths,
    components: {
      schemas: withGoNames(schemas.all),
      responses,
      parameters: Object.fromEntries(parameters),
      headers: responseHeaders,
      securitySchemes: {
        apiKey: { type: 'http', scheme: 'bearer', description: 'An API key: `spool_<id>_<secret>`.' },
        session: {
          type: 'apiKey',
          in: 'cookie',
          name: sessionCookieName,
          description: 'The console’s session.',
        },
      },
    },
  };
};

/** Serves the description of the API. */
@Controller()
export class OpenApiController {
  private document: RawJson | undefined;

  constructor(
    private readonly access: AccessControl,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  @Serves(routes.openapi)
  async read({ request }: Call<typeof routes.openapi>): Promise<RawJson> {
    if (!this.config.isOpenApiPublic) request.caller = await this.access.authenticate(request);
    this.document ??= new RawJson(JSON.stringify(openApiDocument(basePathOf(this.config.publicUrl))));
    return this.document;
  }
}
