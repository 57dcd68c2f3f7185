/** Finds the failures and the running work in a value that a handler has returned. */
import { builtInClassOf, isRecord } from '../json.js';
import { isError } from './error-text.js';

/** Names only the status, because the URL and the body of a response can hold secrets. */
class ResponseNotOkError extends Error {
  override readonly name: string = 'RESPONSE_NOT_OK';

  constructor(readonly status: number) {
    super(`The handler returned an HTTP response with the status ${status}.`);
  }
}

/** A 303 answers a POST that has succeeded, and a 304 a request that needed no change. */
const otherSuccesses: ReadonlySet<unknown> = new Set([303, 304]);

const failureIn = (value: unknown): Error | undefined => {
  if (!isRecord(value)) return undefined;
  if (isError(value)) return value;
  const isNotOk =
    builtInClassOf(value) === 'Response' && value['ok'] === false && !otherSuccesses.has(value['status']);
  return isNotOk ? new ResponseNotOkError(Number(value['status'])) : undefined;
};

/** A limit, because an array can contain itself. */
const maxDepth = 3;

/**
 * A query of Prisma starts when it is first awaited, and a second `await` gets the same outcome. Another thenable, such
 * as a query of Knex, may repeat its work for each `await`.
 */
const isPromise = (value: unknown): boolean =>
  isRecord(value) && ['Promise', 'PrismaPromise'].includes(builtInClassOf(value));

const holdsPromise = (value: unknown, depth = 0): value is unknown[] =>
  depth < maxDepth &&
  Array.isArray(value) &&
  value.some((item) => isPromise(item) || holdsPromise(item, depth + 1));

/** Unlike `Promise.all`, this also waits after a rejection, so that no retry starts beside the remaining work. */
const valuesOf = async (items: readonly unknown[], depth = 1): Promise<unknown[]> => {
  const work = items.map((item) => {
    if (holdsPromise(item, depth)) return valuesOf(item, depth + 1);
    return isPromise(item) ? item : null;
  });
  return (await Promise.allSettled(work)).map((outcome, index) => {
    if (outcome.status === 'rejected') throw outcome.reason;
    return work[index] === null ? items[index] : outcome.value;
  });
};

/**
 * Throws a returned error, and an error for the response of a failure. For an array with promises, it returns a promise
 * of the values. Any other value is returned as it is.
 */
export const resultOf = (returned: unknown): unknown => {
  let failure: Error | undefined;
  try {
    if (holdsPromise(returned)) return valuesOf(returned);
    failure = failureIn(returned);
  } catch {
    // A getter or a proxy has thrown, which says nothing about the handler's work.
  }
  if (failure !== undefined) throw failure;
  return returned;
};
