// The handlers of table.ts for Node. The argument is the URL of the client's module.
import { Readable } from 'node:stream';
import {
  BehaviorSubject,
  defer,
  EMPTY,
  from,
  lastValueFrom,
  map,
  of,
  Subject,
  switchMap,
  take,
  toArray,
} from 'rxjs';
import { z } from 'zod';

const { defineJobs, NonRetryableError, SpoolClient, Worker } = await import(process.argv[2]);

const print = (line) => void process.stdout.write(`${line}\n`);
const counts = new Map();

const work = ({ type }, value = 7) => {
  counts.set(type, (counts.get(type) ?? 0) + 1);
  print(`WORK ${type} ${counts.get(type)}`);
  return value;
};
const fail = (task, error = new Error('Declined.')) => {
  work(task);
  throw error;
};
const started = async (task) => work(task);
const failed = (task) => {
  const promise = (async () => fail(task))();
  // Node ends the process for a rejection that nothing handles.
  promise.catch(() => undefined);
  return promise;
};
const cold = (task) => defer(() => of(work(task)));
// oxlint-disable-next-line unicorn/no-thenable -- It stands for the query of a database library.
const query = (task) => ({ then: (resolve) => resolve(work(task)) });
const piped = (task) =>
  new BehaviorSubject('token').pipe(
    take(1),
    switchMap(() => cold(task)),
  );
const tooLarge = 'x'.repeat(2_000_000);

function* steps(task) {
  yield work(task, 1);
  yield work(task, 2);
}

async function* asyncSteps(task) {
  yield* steps(task);
}

async function* linesOf(response) {
  for await (const text of response.body.pipeThrough(new TextDecoderStream()))
    yield* text.split('\n').filter(Boolean);
}

const download = async (task, rows) =>
  linesOf(work(task, await fetch(`${process.env.PARTNER_URL}/${task.type}/${task.attempt}/${rows}`)));
const save = (task) => (line) => work(task, Number(line));

class Pages {
  constructor(task) {
    this.task = task;
  }

  [Symbol.iterator]() {
    return this;
  }

  next() {
    return { done: true, value: work(this.task) };
  }
}

const rows = {
  nothing: (task) => void work(task),
  data: (task) => work(task, { id: 7, tags: ['a'] }),
  false: (task) => work(task, false),
  set: (task) => work(task, new Set([7])),
  'error-as-value': (task) => work(task, new Error('Declined.')),
  'response-not-ok': (task) => work(task, new Response('Down.', { status: 503 })),
  'response-ok': (task) => work(task, new Response('Sent.')),
  'response-not-modified': (task) => work(task, new Response(null, { status: 304 })),
  'not-a-number': (task) => work(task, { rate: NaN }),
  'thrown-error': (task) => fail(task),
  'non-retryable-error': (task) => fail(task, new NonRetryableError('Declined.')),
  cycle: (task) => {
    const list = [];
    list.push(list);
    return work(task, list);
  },
  'too-large': (task) => work(task, tooLarge),
  function: (task) => () => work(task),
  'functions-in-list': (task) => [() => work(task)],
  'lazy-stream': (task) => Readable.from([1, 2]).map(save(task)),
  'failing-stream': (task) => Readable.from([1, 2]).map(() => fail(task)),
  iterator: (task) => work(task, [1, 2].values()),
  'named-iterator': (task) => new Pages(task),
  generator: (task) => steps(task),
  'async-generator': (task) => asyncSteps(task),
  'generator-handler': steps,
  'async-generator-handler': asyncSteps,
  'stream-cut-half-way': async (task) => Readable.from(await download(task, 5)).map(save(task)),
  'stream-cut-at-start': async (task) => Readable.from(await download(task, 0)).map(save(task)),
  'observable-cut-half-way': async (task) => from(await download(task, 5)).pipe(map(save(task)), toArray()),
  future: started,
  'failed-future': failed,
  'nested-future': async (task) => Promise.resolve(started(task)),
  awaitable: query,
  'awaitables-in-list': (task) => [query(task)],
  'prisma-queries-in-list': (task) => [{ ...query(task), [Symbol.toStringTag]: 'PrismaPromise' }],
  'futures-in-list': (task) => [started(task), started(task)],
  'failed-future-in-list': (task) => [started(task), failed(task)],
  'failed-future-in-list-with-data': (task) => [7, failed(task)],
  'failed-future-in-map': (task) => ({ mail: failed(task) }),
  'failed-future-beside-data': (task) => ({ id: 7, mail: failed(task) }),
  publisher: cold,
  'publisher-of-many': (task) => of(1, 2).pipe(map(save(task))),
  'empty-publisher': () => EMPTY,
  'failing-publisher': (task) => defer(() => fail(task)),
  'publishers-in-list': (task) => [cold(task)],
  'publisher-as-future': (task) => lastValueFrom(cold(task)),
  subject: () => new Subject(),
  'pipe-from-subject': piped,
  'pipe-from-subject-as-future': (task) => lastValueFrom(piped(task)),
};

const rowsWithRequiredResult = {
  'required-result': (task) => work(task, 'sent'),
  'required-result-of-publisher': (task) => cold(task).pipe(map(String)),
  'required-result-too-large': (task) => work(task, tooLarge),
  'required-result-is-error': (task) => work(task, new Error('Declined.')),
  'required-result-is-function': (task) => () => work(task),
};

const byType = (named, change) =>
  Object.fromEntries(Object.entries(named).map(([name, handle]) => [`row:${name}`, change(handle)]));
const jobs = defineJobs(byType(rowsWithRequiredResult, () => ({ payload: z.unknown(), result: z.string() })));
const handlers = {
  ...byType(rows, (handle) => handle),
  ...jobs.handlers(byType(rowsWithRequiredResult, (handle) => handle)),
};

const warn = ({ type }, message) => print(`WARNING ${type} ${message}`);
const worker = new Worker({
  client: new SpoolClient({ url: process.env.SPOOL_URL, apiKey: process.env.SPOOL_API_KEY }),
  queue: process.env.QUEUE,
  handlers,
  logger: { debug: () => undefined, info: () => undefined, warn, error: warn },
});
process.once('SIGTERM', () => void worker.stop().then(() => process.stdout.write('', () => process.exit())));
print(`TYPES ${Object.keys(handlers).join(' ')}`);
await worker.start();
