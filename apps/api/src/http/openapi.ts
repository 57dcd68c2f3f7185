import { STATUS_CODES } from 'node:http';
import { Controller, Inject } from '@nestjs/common';
import * as contracts from '@spool/contracts';
import { bodyBytesOf, type NewTaskInput, problem, problemStatus, type Route, routes } from '@spool/contracts';
import { z } from 'zod';
import { AccessControl } from './access-control.js';
import { sessionCookieName } from '../shared/credentials.js';
import { type Config, CONFIG } from '../config/config.js';
import { taskNotFound } from '../shared/spool-error.js';
import { idempotencyKeyForm } from './idempotency.js';
import { RawJson } from './json.js';
import { problemOf } from './problem.js';
import { contentTypeOf, hasLocation, isConditionalRead } from './responses.js';
import { type Call, Serves } from './serves.js';

/** A JSON Schema of draft 2020-12, as OpenAPI 3.1 uses it. */
type JsonSchema = z.core.JSONSchema.BaseSchema;

/** Whether a schema describes a request or a response. */
type Direction = 'input' | 'output';

/** A name with a capital first letter. */
const capitalized = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

/** The export `newTask` of the contracts is the component `NewTask`. */
const exportedNames = new Map<unknown, string>(
  Object.entries(contracts).map(([name, value]) => [value, capitalized(name)]),
);

/** Whether a keyword holds one schema, and not a list or a boolean. */
const isSchema = (value: unknown): value is JsonSchema =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The members of an object's schema. */
const propertiesOf = ({ properties = {} }: JsonSchema): [string, JsonSchema][] =>
  Object.entries(properties).map(([name, property]) => [name, isSchema(property) ? property : {}]);

const withoutNull = ({ anyOf, ...schema }: JsonSchema): JsonSchema => {
  if (anyOf === undefined) return schema;
  const choices = anyOf.filter(({ type }) => type !== 'null');
  return choices.length === 1 ? { ...choices[0], ...schema } : { anyOf: choices, ...schema };
};

/**
 * The schema without references; `title` marks its exported parts. The output of a transformation is described by its
 * input: JSON Schema cannot describe functions.
 */
const describeSchema = (schema: z.core.$ZodType, direction: Direction): JsonSchema => {
  const { $schema: _, ...described } = z.toJSONSchema(schema, {
    target: 'draft-2020-12',
    io: direction,
    unrepresentable: 'any',
    override: ({ zodSchema, jsonSchema }) => {
      const { def } = zodSchema._zod;
      if (direction === 'output' && def.type === 'pipe' && def.out._zod.def.type === 'transform') {
        const input = describeSchema(def.in, direction);
        Object.assign(jsonSchema, z.safeParse(zodSchema, null).data === null ? input : withoutNull(input));
      }
      const title = exportedNames.get(zodSchema);
      if (title !== undefined) jsonSchema.title = title;
    },
  });
  return described;
};

/** The JSON Merge Patch (RFC 7396) of a schema: no member is required, and null resets those that `isNullable` names. */
const mergePatchOf = (schema: JsonSchema, isNullable: (name: string) => boolean = () => true): JsonSchema => {
  const { default: _default, ...value } = schema;
  if (schema.properties === undefined) return value;
  const { title: _title, required: _required, ...object } = value;
  const members = propertiesOf(schema).map(([name, property]): [string, JsonSchema] => {
    const patch = mergePatchOf(property);
    return [name, isNullable(name) ? orNull(patch) : patch];
  });
  return { ...object, properties: Object.fromEntries(members) };
};

const orNull = (schema: JsonSchema): JsonSchema => {
  if (schema.type === undefined && schema.anyOf === undefined) return schema;
  return { anyOf: [...(schema.anyOf ?? [schema]).filter(({ type }) => type !== 'null'), { type: 'null' }] };
};

const largestInt32 = 2 ** 31 - 1;

/** One level of a schema in the form from which generators make the right types. */
const forGenerators = (given: JsonSchema, direction: Direction): JsonSchema => {
  const { default: byDefault, ...schema } = given;
  // Generators make a member with a default a required one.
  if (direction === 'input' && byDefault !== undefined && typeof byDefault !== 'object')
    schema.description = `${schema.description ?? ''} Default: \`${JSON.stringify(byDefault)}\`.`.trim();
  // A later version may add members to a response.
  if (direction === 'output' && schema.additionalProperties === false) delete schema.additionalProperties;
  if (Number.isInteger(schema.const)) schema.type = 'integer';
  if (schema.format === 'date-time' || schema.type === 'integer') delete schema.pattern;
  if (schema.type !== 'integer') return schema;
  schema.format = (schema.maximum ?? Infinity) <= largestInt32 ? 'int32' : 'int64';
  if (schema.minimum === Number.MIN_SAFE_INTEGER) delete schema.minimum;
  if (schema.maximum === Number.MAX_SAFE_INTEGER) delete schema.maximum;
  return schema;
};

/** The place of a schema, which names it unless the contracts export it. */
interface Place {
  readonly direction: Direction;
  readonly parent: string;
  readonly member: string;
}

/** Collects the named schemas of a document: every object, and every exported enumeration and union of objects. */
class SchemaComponents {
  private readonly byName = new Map<string, JsonSchema>();
  private readonly namesByContent = new Map<string, string>();

  /** The components, by name. */
  get all(): Record<string, JsonSchema> {
    return Object.fromEntries([...this.byName].sort(([left], [right]) => (left < right ? -1 : 1)));
  }

  /** The schema with references in place of its named parts, which become components. */
  add(given: JsonSchema, place: Place): JsonSchema {
    const { title, description, ...schema } = forGenerators(given, place.direction);
    const name = title ?? `${place.parent}${capitalized(place.member)}`;
    const content = this.withReferences(
      schema,
      title === undefined ? place : { ...place, parent: title, member: '' },
    );
    const isChoice =
      schema.enum !== undefined || (schema.anyOf ?? schema.oneOf)?.some(({ type }) => type === 'object');
    const isNamed = schema.properties !== undefined || (title !== undefined && isChoice === true);
    const described = description === undefined ? {} : { description };
    if (!isNamed) return { ...content, ...described };
    const key = JSON.stringify([title ?? place.member, content]);
    const known = this.namesByContent.get(key) ?? this.freeName(name, place.direction);
    this.namesByContent.set(key, known);
    this.byName.set(known, content);
    return { $ref: `#/components/schemas/${known}`, ...described };
  }

  private withReferences(schema: JsonSchema, place: Place): JsonSchema {
    const parent = `${place.parent}${capitalized(place.member)}`;
    const addMember = (part: JsonSchema, member: string) => this.add(part, { ...place, parent, member });
    const result = { ...schema };
    if (schema.properties !== undefined)
      result.properties = Object.fromEntries(
        propertiesOf(schema).map(([name, part]) => [name, addMember(part, name)]),
      );
    if (isSchema(schema.items)) result.items = addMember(schema.items, 'item');
    if (isSchema(schema.additionalProperties))
      result.additionalProperties = addMember(schema.additionalProperties, 'value');
    for (const keyword of ['anyOf', 'oneOf'] as const) {
      const choices = schema[keyword];
      if (choices !== undefined) result[keyword] = choices.map((choice) => addMember(choice, 'value'));
    }
    return result;
  }

  /** A schema that differs between responses and requests is two components, such as `Backoff` and `BackoffInput`. */
  private freeName(wanted: string, direction: Direction): string {
    const base = direction === 'input' && this.byName.has(wanted) ? `${wanted}Input` : wanted;
    let name = base;
    for (let number = 2; this.byName.has(name); number += 1) name = `${base}${number}`;
    return name;
  }
}

type Section = Record<string, unknown>;

const catalogue: readonly [name: string, route: Route][] = Object.entries(routes);

/** The routes of the export `deadTaskRoutes` of the contracts have the tag `Dead task`. */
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
    description: 'Kept as the id of the request, if it is a plain one of up to 64 characters.',
  },
  'Spool-Dequeue-Id': { schema: text, description: 'A random id by which the call can be cancelled.' },
  'Idempotency-Key': {
    schema: { ...text, pattern: idempotencyKeyForm.source },
    description: 'For 24 hours, a repetition with this key has no effect and gets the first response.',
  },
  'If-Match': { schema: text, description: 'Writes only if the resource has this `ETag`.' },
  'If-None-Match': {
    schema: text,
    description: 'A read with the present `ETag` gets 304. A write with `*` only creates.',
  },
  traceparent: {
    schema: text,
    description: 'A W3C trace context. Enqueued tasks carry it to their workers.',
  },
};

const responseHeaders = {
  'X-Request-Id': { schema: text, description: 'The id of the request in the log.' },
  ETag: {
    schema: text,
    description: 'The version of a queue’s or a schedule’s configuration, else a hash of the body.',
  },
  Location: { schema: text, description: 'The path of the created resource.' },
  'Retry-After': { schema: integer, description: 'The seconds to wait before a repetition.' },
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

/** The names whose conditions hold. */
const namesWhere = (conditions: Readonly<Record<string, boolean | undefined>>): string[] =>
  Object.keys(conditions).filter((name) => conditions[name] === true);

const isVersionedWrite = (route: Route): boolean => route.isVersioned === true && route.method !== 'GET';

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
  const headers = namesWhere({
    'Spool-Dequeue-Id': route === routes.dequeue || route === routes.exchange,
    'Idempotency-Key': route.takesIdempotencyKey,
    'If-Match': isVersionedWrite(route),
    'If-None-Match': isConditionalRead(route) || isVersionedWrite(route),
    traceparent: route === routes.enqueueTask || route === routes.enqueueBatch,
    'X-Request-Id': true,
  });
  return [...declared, ...headers.map((header) => ({ $ref: `#/components/parameters/${header}` }))];
};

const headersOf = (status: number, hasEntityTag = false): Section => {
  const names = namesWhere({
    'X-Request-Id': true,
    ETag: hasEntityTag,
    Location: hasLocation(status),
    'Retry-After': status === problemStatus.rate_limited || status === problemStatus.unavailable,
    'RateLimit-Limit': true,
    'RateLimit-Remaining': true,
    'RateLimit-Reset': true,
  });
  return Object.fromEntries(names.map((name) => [name, { $ref: `#/components/headers/${name}` }]));
};

/** A page of `Queue` is a `QueuePage`. */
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
      ...(schema === null ? {} : { content: { [contentTypeOf(route)]: { schema } } }),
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

/** A PATCH beside a PUT is validated after its merge, so the PUT has the types of its members. */
const describeBody = ({ method, path }: Route, body: NonNullable<Route['body']>): JsonSchema => {
  const described = describeSchema(body, 'input');
  const whole = catalogue.find(([, other]) => other.path === path && other.method === 'PUT')?.[1].body;
  if (method !== 'PATCH' || whole === undefined) return described;
  const isNullable = (member: string): boolean => body.safeParse({ [member]: null }).success;
  return { ...described, ...mergePatchOf(describeSchema(whole, 'input'), isNullable) };
};

const requestBodyOf = (name: string, route: Route, schemas: SchemaComponents): Section | undefined => {
  if (route.body === undefined) return undefined;
  const place = { direction: 'input', parent: capitalized(name), member: 'input' } as const;
  const schema = schemas.add(describeBody(route, route.body), place);
  return {
    description: `At most ${bodyBytesOf(route)} bytes.`,
    'x-max-bytes': bodyBytesOf(route),
    required: !route.body.safeParse(undefined).success,
    content: { 'application/json': { schema, example: exampleBodies.get(route) } },
  };
};

const permissionText = ({ permission }: Route): string => {
  if (permission === 'public') return 'Needs no credentials.';
  if (permission === 'signed-in') return 'Needs credentials.';
  return `Needs the permission ${permission.map((one) => `\`${one}\``).join(' or ')}.`;
};

const pathsOf = (schemas: SchemaComponents): Record<string, Section> => {
  // The first use of a schema names it, and the responses of reads have the plainest names.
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
      description: permissionText(route),
      tags: tags.filter(({ operations }) => operations.includes(name)).map((tag) => tag.name),
      security: route.permission === 'public' ? [] : [{ apiKey: [] }, { session: [] }],
      parameters: parametersOf(name, route, schemas),
      requestBody: requestBodyOf(name, route, schemas),
      responses: responses.get(name),
    };
  }
  return paths;
};

/** The OpenAPI 3.1 document of the catalogue of routes, from the schemas that validate requests. */
const openApiDocument = (): Section => {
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
      description: 'A task queue whose threads keep related work in single file.',
      contact: { name: 'The operators of this installation' },
      license: { name: 'MIT', identifier: 'MIT' },
    },
    servers: [{ url: '/' }],
    tags: tags.map(({ name, description }) => ({ name, description })),
    paths,
    components: {
      schemas: schemas.all,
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
    this.document ??= new RawJson(JSON.stringify(openApiDocument()));
    return this.document;
  }
}
