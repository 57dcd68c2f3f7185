/**
 * What becomes of a task for each value that its handler can return, on a queue with two attempts. Each program in this
 * folder has a handler of the type `row:<name>` for each row of its language. Users' programs rely on these outcomes,
 * so a changed outcome needs a line under "Upgrading" in the changelog.
 */
import { expect } from '@jest/globals';

export type Language = 'node' | 'java' | 'python';

interface Outcome {
  readonly state: 'COMPLETED' | 'DEAD';
  readonly attempts: number;
  readonly result?: unknown;
  readonly hasResultError?: true;
  readonly errorType?: string;
  /** The steps of work in all attempts. Each call and each saved item is a step, also if it fails. */
  readonly work: number;
  /** Whether the worker logs a warning or an error about the task. */
  readonly warns: boolean;
}

const completes = (result: unknown, { work }: { work: number }): Outcome => ({
  state: 'COMPLETED',
  attempts: 1,
  result,
  work,
  warns: false,
});
const warns = (result: unknown, steps: { work: number }): Outcome => ({
  ...completes(result, steps),
  warns: true,
});
const diesAtOnce = (errorType: string, { work }: { work: number }): Outcome => ({
  state: 'DEAD',
  attempts: 1,
  errorType,
  work,
  warns: true,
});
const failsTwice = (errorType: string, steps: { work: number }): Outcome => ({
  ...diesAtOnce(errorType, steps),
  attempts: 2,
});
const importsAtRetry = (steps: { work: number }): Outcome => ({
  ...warns([1, 2, 3, 4, 5, 6, 7, 8, 9, 10], steps),
  attempts: 2,
});

const inAll = (outcome: Outcome) => ({ node: outcome, java: outcome, python: outcome });

/** Jackson writes the getters of a lambda, a future or a publisher, and those are not Spool's to keep. */
const anyResult = expect.anything();

const missing = (steps: { work: number }): Outcome => ({ ...completes(null, steps), hasResultError: true });
const suspect = (steps: { work: number }): Outcome => ({ ...missing(steps), warns: true });

const notStarted = suspect({ work: 0 });
const notStartedInJava = warns(anyResult, { work: 0 });
const dropped = missing({ work: 1 });
const leftOver = suspect({ work: 1 });
const seven = completes(7, { work: 1 });
const bothItems = completes([1, 2], { work: 2 });
const nodeFails = failsTwice('Error', { work: 2 });
const javaFails = failsTwice('java.lang.IllegalArgumentException', { work: 2 });
const javaFutureFails = failsTwice('java.util.concurrent.CompletionException', { work: 2 });
const pythonFails = failsTwice('ValueError', { work: 2 });
const generatorHandler = {
  node: failsTwice('LAZY_RESULT', { work: 0 }),
  python: failsTwice('TypeError', { work: 0 }),
};

export const table: Record<string, Partial<Record<Language, Outcome>>> = {
  // Plain values and errors.
  nothing: inAll(completes(null, { work: 1 })),
  data: inAll(completes({ id: 7, tags: ['a'] }, { work: 1 })),
  false: inAll(completes(false, { work: 1 })),
  set: { ...inAll(completes([7], { work: 1 })), node: dropped },
  'thrown-error': { node: nodeFails, java: javaFails, python: pythonFails },
  'non-retryable-error': {
    ...inAll(diesAtOnce('NonRetryableError', { work: 1 })),
    java: diesAtOnce('dev.spool.client.NonRetryableException', { work: 1 }),
  },
  'error-as-value': { node: nodeFails, java: javaFails, python: pythonFails },
  'response-not-ok': inAll(failsTwice('RESPONSE_NOT_OK', { work: 2 })),
  'response-ok': { node: dropped, python: dropped },
  'response-not-modified': { node: dropped },

  // Results that cannot be stored. Only a typed job of Node can require its result.
  cycle: inAll(dropped),
  'too-large': inAll(dropped),
  'not-a-number': { node: dropped, python: dropped },
  'required-result': { node: completes('sent', { work: 1 }) },
  'required-result-of-publisher': { node: completes('7', { work: 1 }) },
  'required-result-too-large': { node: dropped },
  'required-result-is-error': { node: nodeFails },
  'required-result-is-function': { node: diesAtOnce('UNUSABLE_RESULT', { work: 0 }) },

  // Functions.
  function: { ...inAll(notStarted), java: notStartedInJava },
  'functions-in-list': { ...inAll(notStarted), java: notStartedInJava },

  // Streams, iterators and generators. Python's stream is the result of `map`.
  'lazy-stream': { ...inAll(notStarted), java: bothItems },
  'primitive-stream': { java: bothItems },
  'failing-stream': { ...inAll(notStarted), java: javaFails },
  iterator: { node: dropped, python: leftOver, java: completes([1, 2], { work: 1 }) },
  'lazy-iterator': { java: bothItems },
  // Java's worker leaves an iterator of a named class to the codec, and Jackson reads it.
  'named-iterator': { ...inAll(notStarted), java: bothItems },
  'failing-named-iterator': { java: missing({ work: 2 }) },
  generator: { node: notStarted, python: notStarted },
  'async-generator': { node: notStarted, python: notStarted },
  'generator-handler': generatorHandler,
  'async-generator-handler': generatorHandler,

  // Sources that the handler itself has closed or consumed, which a retry would meet again.
  'closed-reader': { java: notStarted, python: notStarted },
  'closed-stream': { java: notStarted },
  'consumed-stream': { java: suspect({ work: 2 }) },
  'closed-session': { java: suspect({ work: 2 }) },

  // Sources that fail. A partner has ten rows, and cuts the first attempt's connection after five rows or before the first.
  'stream-cut-half-way': { ...inAll(leftOver), java: importsAtRetry({ work: 1 + 5 + 1 + 10 }) },
  'stream-cut-at-start': { ...inAll(leftOver), java: importsAtRetry({ work: 1 + 1 + 10 }) },
  'observable-cut-half-way': { node: importsAtRetry({ work: 1 + 5 + 1 + 10 }) },
  'stage-says-closed': { java: javaFails },
  'source-says-closed': { java: { ...javaFails, work: 4 } },

  // Futures and promises. An awaitable starts only when it is awaited, as the query of a database library does.
  future: inAll(seven),
  'failed-future': { node: nodeFails, java: javaFutureFails, python: pythonFails },
  'nested-future': inAll(seven),
  'stream-in-future': { java: bothItems },
  'asyncio-task': { python: seven },
  coroutine: { python: seven },
  'failing-coroutine': { python: pythonFails },
  awaitable: { node: seven, python: seven },

  // Futures in collections. Node's worker looks only into arrays.
  'awaitables-in-list': { node: notStarted, python: notStarted },
  'prisma-queries-in-list': { node: completes([7], { work: 1 }) },
  'futures-in-list': { ...inAll(completes([7, 7], { work: 2 })), java: completes(anyResult, { work: 2 }) },
  'failed-future-in-list': {
    node: { ...nodeFails, work: 4 },
    java: { ...javaFutureFails, work: 4 },
    python: { ...pythonFails, work: 4 },
  },
  'failed-future-in-list-with-data': { node: nodeFails, java: javaFutureFails, python: pythonFails },
  'failed-future-in-map': { node: dropped, java: javaFutureFails, python: pythonFails },
  'failed-future-in-optional': { java: javaFutureFails },
  'failed-future-in-stream': { java: javaFutureFails },
  'failed-future-beside-data': {
    node: dropped,
    python: leftOver,
    java: warns({ id: 7, mail: anyResult }, { work: 1 }),
  },

  // Publishers: the Observable of RxJS, and Reactor's Mono and Flux.
  publisher: { node: seven, java: notStartedInJava },
  'publisher-of-many': { node: completes(2, { work: 2 }), java: notStartedInJava },
  'empty-publisher': { node: completes(null, { work: 0 }), java: notStartedInJava },
  'failing-publisher': { node: nodeFails, java: notStartedInJava },
  'publishers-in-list': { node: notStarted, java: notStartedInJava },
  'publisher-as-future': { node: seven, java: seven },
  subject: { node: notStarted },
  'pipe-from-subject': { node: notStarted },
  'pipe-from-subject-as-future': { node: seven },
};
