import type { IncomingHttpHeaders } from 'node:http';
import type { Readable } from 'node:stream';
import {
  createParamDecorator,
  HttpCode,
  RequestMapping,
  RequestMethod,
  UseInterceptors,
} from '@nestjs/common';
import { RouteConfig } from '@nestjs/platform-fastify';
import { changesSomething, type ChangingRoute, issueMessage, isTooLarge, type Route } from '@spool/contracts';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { z } from 'zod';
import type { LongReads, Reads } from '../database/long-reads.js';
import { type AuditContext, auditContextOf, type Caller } from '../shared/caller.js';
import { payloadTooLarge, type RequestIssue, SpoolError, validationFailed } from '../shared/spool-error.js';
import { openResponseOf } from './admission.js';
import { CallerNames, callerPathsOf } from './caller-names.js';
import { readIdempotency } from './idempotency.js';
import { readingCallOf } from './reading-call.js';

declare module 'fastify' {
  interface FastifyInstance {
    longReads: LongReads;
  }
}

const mostIssues = 100;

const escapePointer = (segment: string): string => segment.replaceAll('~', '~0').replaceAll('/', '~1');

const pointerOf = (path: readonly PropertyKey[]): string =>
  path.map((segment) => `/${escapePointer(String(segment))}`).join('');

const absentMessage = (path: readonly PropertyKey[]): string =>
  path.length === 0 ? 'A JSON body is required.' : `"${String(path.at(-1))}" is required.`;

/** Whether the input has no value at this path. If so, the error says "is required" instead of naming a type. */
const isAbsent = (input: unknown, path: readonly PropertyKey[]): boolean => {
  let value = input;
  for (const segment of path) {
    if (typeof value !== 'object' || value === null) return false;
    value = Object.hasOwn(value, segment) ? Reflect.get(value, segment) : undefined;
  }
  return value === undefined;
};

const issuesOf = (issue: z.core.$ZodIssue, input: unknown): RequestIssue[] => {
  switch (issue.code) {
    case 'unrecognized_keys':
      return issue.keys.slice(0, mostIssues).map((key) => ({
        path: pointerOf([...issue.path, key]),
        message: `There is no "${key.slice(0, 100)}" here.`,
      }));
    case 'invalid_type':
    case 'invalid_union':
    case 'invalid_value':
      if (!isAbsent(input, issue.path)) break;
      return [{ path: pointerOf(issue.path), message: absentMessage(issue.path) }];
    default:
      break;
  }
  return [{ path: pointerOf(issue.path), message: issue.message }];
};

/**
 * Parses a part of a request with its schema. Throws `validation_failed`, or `payload_too_large` if all issues are
 * about size. The error has a hundred issues at most, each with a JSON Pointer into that part. Each unknown key is an
 * issue of its own.
 */
export const validate = <Schema extends z.ZodType>(schema: Schema, input: unknown): z.output<Schema> => {
  const result = schema.safeParse(input, { error: issueMessage });
  if (result.success) return result.data;
  const issues: RequestIssue[] = [];
  for (const issue of result.error.issues) {
    issues.push(...issuesOf(issue, input));
    if (issues.length >= mostIssues) break;
  }
  const shown = issues.slice(0, mostIssues);
  throw result.error.issues.every(isTooLarge) ? payloadTooLarge(shown) : validationFailed(shown);
};

type PartOf<Called, Name extends 'params' | 'query' | 'body'> =
  Called extends Readonly<Record<Name, infer Schema extends z.ZodType>> ? z.output<Schema> : undefined;

type Sent<Value> = Value extends readonly (infer Item)[]
  ? readonly Sent<Item>[]
  : Value extends object
    ? { readonly [Name in keyof Value]: Sent<Value[Name]> }
    : Value;

/** The type that a handler returns for a response schema. For a string schema, it may also return a stream. */
type BodyOf<Schema> = Schema extends z.ZodString
  ? string | Readable
  : Schema extends z.ZodType
    ? Sent<z.output<Schema>>
    : void;

/** The response body that a handler of a route returns; undefined for a response without one. */
export type ResponseOf<Called extends Route> = BodyOf<Called['responses'][keyof Called['responses']]>;

/** One call of a route, with the parts of the request parsed by the route's schemas. */
export interface Call<Called extends Route> {
  readonly params: PartOf<Called, 'params'>;
  readonly query: PartOf<Called, 'query'>;
  readonly body: PartOf<Called, 'body'>;
  /** The authenticated caller. Reading this in a public route throws `unauthenticated`. */
  readonly caller: Caller;
  /**
   * The audit context of a call that changes something. Reading this throws `unauthenticated` in a public route, and
   * `validation_failed` for a malformed `Idempotency-Key`.
   */
  readonly audit: Called extends ChangingRoute ? AuditContext : never;
  /** Fires when the client disconnects, or closes its sending side, before the response is written. */
  readonly disconnected: AbortSignal;
  /** Database access for lists, searches and other reads that can take a long time. */
  readonly reads: Reads;
  readonly headers: IncomingHttpHeaders;
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
  /** Overrides the route's default success status. */
  setStatus(status: keyof Called['responses'] & number): void;
}

const empty = z.strictObject({}).optional();

const compiledBodies = new Map<Route, z.ZodType>();

/** Returns a route's body schema, compiled on first use. For invalid input, Zod falls back to its regular parser. */
const bodySchemaOf = (route: Route): z.ZodType => {
  const schema = compiledBodies.get(route) ?? z.compile(route.body ?? empty);
  compiledBodies.set(route, schema);
  return schema;
};

/** A request, parsed as a call of its route. A class, because V8 is slow to make an object literal with getters. */
class ParsedCall implements Record<keyof Call<Route>, unknown> {
  readonly params: unknown;
  readonly query: unknown;
  readonly body: unknown;
  readonly headers: IncomingHttpHeaders;

  /** Throws `validation_failed` if the path parameters, query or body do not match the route's schemas. */
  constructor(
    private readonly route: Route,
    readonly request: FastifyRequest,
    readonly reply: FastifyReply,
  ) {
    this.params = route.params === undefined ? undefined : validate(route.params, request.params);
    const hasQuery = route.query !== undefined || request.url.includes('?');
    this.query = hasQuery ? validate(route.query ?? empty, request.query) : undefined;
    this.body = route.method === 'GET' ? undefined : validate(bodySchemaOf(route), request.body);
    this.headers = request.headers;
  }

  get caller(): Caller {
    if (this.request.caller === null) throw new SpoolError('unauthenticated', 'This call needs credentials.');
    return this.request.caller;
  }

  get audit(): AuditContext {
    const { route, request } = this;
    if (!changesSomething(route)) throw new Error(`${route.path} changes nothing.`);
    const audit = auditContextOf(route, this.caller, request);
    const idempotency =
      route.takesIdempotencyKey === true && readIdempotency(audit.caller, request, this.body);
    return idempotency ? { ...audit, idempotency } : audit;
  }

  get disconnected(): AbortSignal {
    return openResponseOf(this.request).disconnected;
  }

  get reads(): Reads {
    const call = readingCallOf(
      `${this.caller.name} ${this.route.path}`,
      this,
      openResponseOf(this.request).givenUp,
    );
    return this.request.server.longReads.of(call);
  }

  setStatus(status: number): void {
    this.reply.status(status);
  }
}

const CallOf = createParamDecorator<Route>((route, context) => {
  const http = context.switchToHttp();
  return new ParsedCall(route, http.getRequest<FastifyRequest>(), http.getResponse<FastifyReply>());
});

/** A route's default success status: 201 for a POST that declares it, and otherwise the first declared status. */
const statusOf = (route: Route): number => {
  const statuses = Object.keys(route.responses).map(Number);
  const [first] = statuses;
  if (first === undefined) throw new Error(`${route.method} ${route.path} has no response.`);
  return route.method === 'POST' && statuses.includes(201) ? 201 : first;
};

/**
 * Serves a route of the catalogue with a controller's method. The HTTP method, path, permission, schemas and status
 * come from the catalogue. The handler takes one {@link Call} and returns the response body of the contract.
 */
export const Serves =
  <const Called extends Route>(route: Called) =>
  <Handler extends (call: Call<Called>) => ResponseOf<Called> | Promise<ResponseOf<Called>>>(
    target: object,
    name: string | symbol,
    descriptor: TypedPropertyDescriptor<Handler>,
  ): void => {
    RequestMapping({ path: route.path, method: RequestMethod[route.method] })(target, name, descriptor);
    HttpCode(statusOf(route))(target, name, descriptor);
    RouteConfig({ spoolRoute: route })(target, name, descriptor);
    if (callerPathsOf(route).length > 0) UseInterceptors(CallerNames)(target, name, descriptor);
    CallOf(route)(target, name, 0);
  };
