import {
  dequeueId,
  dequeueIdHeader,
  exactNumbers,
  issueMessage,
  keepaliveTimeoutHeader,
  isTooLarge,
  numbersHeader,
  problemStatus,
  routes,
  withComparableNumbers,
  type Page,
  type Problem,
  type ProblemCode,
  type Route,
} from '@spool/contracts';
import type { z } from 'zod';
import { isRecord } from '../json.js';
import { serialize } from '../json-text.js';
import type { AnswerOf } from '../transport.js';
import { asksForExactNumbers, findTextIssue, parseBody } from './request-body.js';

/** An error response, as the service gives it. */
export class Refusal extends Error {
  constructor(
    readonly code: ProblemCode,
    detail: string,
    readonly facts: Pick<Problem, 'errors' | 'newId' | 'outcome' | 'taskId'> = {},
  ) {
    super(detail);
  }
}

/** Thrown for a call or option that MemorySpool does not implement. The response has status 501. */
export class Unsupported extends Error {
  constructor(feature: string) {
    super(`MemorySpool does not support ${feature}: test it with a running Spool.`);
  }
}

/** Refuses any field that is not in `supported`, so that a newly added API option is never silently ignored. */
export const requireSupported = (kind: string, given: object, supported: readonly string[]): void => {
  const name = Object.keys(given).find((member) => !supported.includes(member));
  if (name !== undefined) throw new Unsupported(`the ${kind} "${name}"`);
};

/** Refuses a create-only request (`If-None-Match: *`) if the name is already taken. */
export const checkPrecondition = (noun: string, isViolated: boolean): void => {
  if (isViolated) throw new Refusal('precondition_failed', `The ${noun} exists already.`);
};

/**
 * Returns a page of the items that match the query's filters. `positionOf` gives an item's cursor position, which must
 * increase along the list.
 */
export const pageOf = <Item extends Readonly<Record<string, unknown>>>(
  items: readonly Item[],
  { limit, cursor, ...filters }: { readonly limit: number; readonly cursor?: string | undefined },
  filterNames: readonly (keyof Item & string)[],
  positionOf: (item: Item, index: number) => number = (_item, index) => index,
): Page<Item> & { items: Item[] } => {
  requireSupported('filter', filters, filterNames);
  const matching = items
    .filter((item) => Object.entries(filters).every(([name, wanted]) => [wanted].flat().includes(item[name])))
    .map((item, index) => ({ item, position: positionOf(item, index) }))
    .filter(({ position }) => cursor === undefined || position >= Number(cursor));
  return {
    items: matching.slice(0, limit).map(({ item }) => item),
    nextCursor: matching[limit]?.position.toString() ?? null,
  };
};

type Routes = typeof routes;
type Part = 'params' | 'query' | 'body';
type RequestOf<Called> = { readonly [Name in Part & keyof Called]: z.output<Called[Name]> } & {
  readonly signal: AbortSignal | null;
  readonly dequeueId: string | null;
  readonly isOnlyCreate: boolean;
  readonly usesQueueTimeout: boolean;
};

/** The implementations of routes by name. Each gets its validated request. */
export type RouteHandlers = {
  readonly [Name in keyof Routes]?: (
    request: RequestOf<Routes[Name]>,
  ) => AnswerOf<Routes[Name]> | Promise<AnswerOf<Routes[Name]>>;
};

/** Parses a part of a request. Throws `validation_failed` or `payload_too_large` if it does not match the schema. */
export const validate = <Output>(schema: z.ZodType<Output>, value: unknown): Output => {
  const parsed = schema.safeParse(value, { error: issueMessage });
  if (parsed.success) return parsed.data;
  const { issues } = parsed.error;
  const errors = issues.map(({ path, message }) => ({ path: ['', ...path.map(String)].join('/'), message }));
  const detail = errors.map(({ path, message }) => `${path}: ${message}`).join(' ');
  throw new Refusal(issues.some(isTooLarge) ? 'payload_too_large' : 'validation_failed', detail, { errors });
};

/**
 * All routes, each with a pattern for its path. Paths without parameters come first, so that `/v1/tasks/delete` does
 * not match `/v1/tasks/:id`.
 */
const catalogue = Object.entries<Route>(routes)
  .map(([name, route]) => ({
    name,
    route,
    pattern: new RegExp(`^${route.path.replaceAll(/:(\w+)/g, '(?<$1>[^/]+)')}$`),
  }))
  .sort((left, right) => Number(left.route.path.includes(':')) - Number(right.route.path.includes(':')));

const echoOf = (headers: Headers): Record<string, string> =>
  asksForExactNumbers(headers) ? { [numbersHeader]: exactNumbers } : {};

/** What precedes the route if the client has the address of a Spool under a path. No such path begins like a route. */
const basePath = /^(?!\/(?:v1|health)\/).*?(?=\/(?:v1|health)\/(?!v1\/|health\/))/;

/** The first request of each `Idempotency-Key`, with its result. */
type FirstCalls = Map<string, { readonly request: string; readonly result: unknown }>;

/** Runs `act` once per key. A repeated request gets the first result again. */
const oncePerKey = (firstCalls: FirstCalls, key: string, asked: unknown, act: () => unknown): unknown => {
  const request = JSON.stringify(asked, (name, value: unknown) =>
    name === 'payload' && typeof value === 'string' ? withComparableNumbers(value) : value,
  );
  const first = firstCalls.get(key) ?? { request, result: act() };
  if (first.request !== request)
    throw new Refusal('idempotency_key_reused', 'This key belongs to another request.');
  firstCalls.set(key, first);
  return first.result;
};

const dispatch = async (
  handlers: RouteHandlers,
  firstCalls: FirstCalls,
  request: Request,
  signal: AbortSignal | null,
): Promise<Response> => {
  const { pathname: fullPath, searchParams } = new URL(request.url);
  const pathname = fullPath.replace(basePath, '');
  const found = catalogue.find(
    ({ route, pattern }) => route.method === request.method && pattern.test(pathname),
  );
  if (found === undefined) throw new Refusal('not_found', `There is no route ${request.method} ${pathname}.`);
  const { name, route, pattern } = found;
  const handle = handlers[name as keyof Routes] as ((request: object) => unknown) | undefined;
  if (handle === undefined) throw new Unsupported(`${name} (${route.method} ${route.path})`);
  const isOnlyCreate = route.method === 'PUT' && request.headers.get('if-none-match') === '*';
  const header = ['if-match', ...(isOnlyCreate ? [] : ['if-none-match'])].find((one) =>
    request.headers.has(one),
  );
  if (header !== undefined) throw new Unsupported(`the header "${header}"`);
  const text = await request.text();
  const issue = findTextIssue(text, request.headers);
  if (issue !== null)
    throw new Refusal('validation_failed', `${issue.path}: ${issue.message}`, { errors: [issue] });
  const parameters = Object.entries(pattern.exec(pathname)?.groups ?? {});
  const parse = (part: Part, value: unknown) => route[part] && validate(route[part], value);
  signal?.throwIfAborted();
  const asked = {
    params: parse(
      'params',
      Object.fromEntries(parameters.map(([key, value]) => [key, decodeURIComponent(value)])),
    ),
    query: parse('query', Object.fromEntries(searchParams)),
    body: parse('body', parseBody(text, request.headers)),
    signal,
    isOnlyCreate,
    dequeueId: validate(dequeueId.nullable(), request.headers.get(dequeueIdHeader)),
    usesQueueTimeout: request.headers.get(keepaliveTimeoutHeader) === 'queue',
  };
  const isDryRun = [asked.body, asked.query].some((part) => isRecord(part) && part['dryRun'] === true);
  const isKeyed = route.takesIdempotencyKey === true && !isDryRun;
  const key = isKeyed ? request.headers.get('idempotency-key') : null;
  const act = (): unknown => handle(asked);
  const result = await (key === null
    ? act()
    : oncePerKey(firstCalls, key, [name, asked.params, asked.query, asked.body], act));
  const headers = echoOf(request.headers);
  if (!isRecord(result)) return new Response(null, { status: 204, headers });
  return new Response(serialize(result).text, {
    headers: { ...headers, 'content-type': 'application/json' },
  });
};

const problemOf = (error: unknown) => {
  if (error instanceof Unsupported) return { status: 501, code: 'unsupported', detail: error.message };
  const { code, message, facts } =
    error instanceof Refusal ? error : new Refusal('internal_error', String(error));
  return { status: problemStatus[code], code, detail: message, ...facts };
};

/** A `fetch` that validates requests by the contracts and passes them to the handlers. */
export const fetchOf =
  (handlers: RouteHandlers, firstCalls: FirstCalls = new Map()): typeof fetch =>
  async (address, { signal = null, ...init } = {}) => {
    let request: Request | undefined;
    try {
      request = new Request(address, init);
      return await dispatch(handlers, firstCalls, request, signal);
    } catch (error) {
      signal?.throwIfAborted();
      const problem = problemOf(error);
      return Response.json(
        { type: 'about:blank', title: problem.code, requestId: 'memory', ...problem },
        { status: problem.status, headers: request === undefined ? {} : echoOf(request.headers) },
      );
    }
  };

/** Refuses a request that has named the state that its caller saw, if that state has changed. */
export const refuseUnseen = (change: string | null): void => {
  if (change !== null) throw new Refusal('conflict', change);
};
