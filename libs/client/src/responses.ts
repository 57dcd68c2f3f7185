import { routes, type Route } from '@spool/contracts';
import { z } from 'zod';
import { parsedJson, problemFrom, unexpectedAnswer, type ResponseHead } from './errors.js';
import { isRecord } from './json.js';

/**
 * The fields that are checked to confirm that a response comes from Spool. If a route's schema requires one of them,
 * Spool always sends it. Other fields are not checked, so that the responses of a newer release are
 * accepted, and payloads are not traversed.
 */
const identifyingNames: ReadonlySet<string> = new Set(
  `action address buckets causes changes complete deduplicated delivered dueAt estimated fail group id issues items leaseToken lines local lost maxAttempts name nextCursor
   points queue queues releasedIds results runs secret session state status steps tasks threadId troubled username`.split(
    /\s+/,
  ),
);

type Check = (value: unknown) => boolean;

const checkOf = (schema: z.core.$ZodType): Check => {
  if (schema instanceof z.ZodObject) {
    const members = Object.entries<z.core.$ZodType>(schema.shape)
      .filter(([name]) => identifyingNames.has(name))
      .map(([name, member]) => ({ name, check: checkOf(member) }));
    return (value) => isRecord(value) && members.every(({ name, check }) => check(value[name]));
  }
  if (schema instanceof z.ZodArray) {
    const check = checkOf(schema.element);
    return (value) => Array.isArray(value) && value.every(check);
  }
  if (schema instanceof z.ZodUnion) {
    const checks = schema.options.map(checkOf);
    return (value) => checks.some((check) => check(value));
  }
  if (schema instanceof z.ZodNullable) {
    const check = checkOf(schema.unwrap());
    return (value) => value === null || check(value);
  }
  // A newer service may send enum values that this client does not know.
  if (schema instanceof z.ZodString || schema instanceof z.ZodEnum)
    return (value) => typeof value === 'string';
  if (schema instanceof z.ZodLiteral) return (value) => z.safeParse(schema, value).success;
  return schema instanceof z.ZodOptional ? () => true : (value) => value !== undefined;
};

const checksByRoute = new Map<Route, Check[]>();

const hasShapeOf = (route: Route, value: unknown): boolean => {
  const checks =
    checksByRoute.get(route) ??
    Object.values(route.responses).flatMap((schema) => (schema === null ? [] : [checkOf(schema)]));
  checksByRoute.set(route, checks);
  return checks.some((check) => check(value));
};

const memberOf = (value: unknown, name: string): unknown => (isRecord(value) ? value[name] : undefined);

const listOf = (value: unknown, name: string): readonly unknown[] => {
  const list = memberOf(value, name);
  return Array.isArray(list) ? list : [];
};

const pairsUp = (
  sent: readonly unknown[],
  results: readonly unknown[],
  matches: (item: unknown, result: unknown) => boolean,
): boolean => sent.length === results.length && sent.every((item, index) => matches(item, results[index]));

const hasIdOf = (item: unknown, result: unknown): boolean => item === memberOf(result, 'id');

const isTask = (result: unknown): boolean => /^\d+$/.test(String(memberOf(result, 'id')));

/** The parts of a call that its response is checked against. `body` is undefined if the caller passed JSON text. */
export interface Asked {
  readonly route: Route;
  readonly id: string | undefined;
  readonly body: unknown;
}

/**
 * Copies the task ids from the lists in a request body, so that the response can be checked against them. A copy is
 * needed because the caller may change the body while the call is in flight.
 */
export const identitiesIn = (body: unknown): unknown => {
  const identityOf = (item: unknown) => (isRecord(item) ? item['id'] : item);
  if (!isRecord(body)) return body;
  const lists = ['tasks', 'items', 'ids', 'complete', 'fail', 'running'].map(
    (name) => [name, listOf(body, name).map(identityOf)] as const,
  );
  return Object.fromEntries(lists);
};

/** Whether a response matches the request's tasks. A batch must have one result per item, in the same order. */
const isAbout = ({ route, id, body }: Asked, value: unknown): boolean => {
  if (route === routes.enqueueTask) return isTask(value);
  if (route === routes.enqueueBatch)
    return pairsUp(listOf(body, 'tasks'), listOf(value, 'tasks'), (_sent, result) => isTask(result));
  if (route === routes.exchange) {
    const isPaired = (name: string): boolean => pairsUp(listOf(body, name), listOf(value, name), hasIdOf);
    const namesRunning = listOf(body, 'running').length > 0;
    return isPaired('complete') && isPaired('fail') && (!namesRunning || isPaired('running'));
  }
  if (route.path.startsWith('/v1/tasks/:id')) return (memberOf(value, 'id') ?? id) === id;
  if (body === undefined || memberOf(value, 'results') === undefined) return true;
  return pairsUp([...listOf(body, 'items'), ...listOf(body, 'ids')], listOf(value, 'results'), hasIdOf);
};

/**
 * Parses the result of a call. Throws a SpoolProblem for a refusal, or if the response is not Spool's answer to the
 * call.
 */
export const resultOf = (
  asked: Asked,
  response: ResponseHead,
  text: string,
  parse: (text: string) => unknown,
): unknown => {
  if (!response.ok) throw problemFrom(response, text);
  if (response.status === 204 && 204 in asked.route.responses) return undefined;
  const value = parsedJson(text, parse);
  if (hasShapeOf(asked.route, value) && isAbout(asked, value)) return value;
  throw unexpectedAnswer(response);
};
