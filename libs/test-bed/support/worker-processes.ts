// @builds @spool/client
import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { afterEach } from '@jest/globals';
import { type Handlers, SpoolClient, Worker, type WorkerBehaviour, type WorkerEvents } from '@spool/client';
import { expectConsistent } from './consistency.js';
import { until } from './eventually.js';
import { setUpSpool, type TestSpool } from './spool.js';
import { TaskCalls } from './task-calls.js';

const program = fileURLToPath(new URL('worker-program.mjs', import.meta.url));

/** The options of a worker process. */
export interface WorkerProcessOptions {
  readonly url: string;
  readonly apiKey: string;
  readonly queue: string;
  readonly workerId: string;
  readonly concurrency?: number;
  readonly graceMs?: number;
}

/** A worker in its own process. */
export interface WorkerProcess {
  /** Its output so far. */
  lines(): readonly string[];
  /** Waits until it has printed a line. */
  untilPrinted(line: string): Promise<true>;
  signal(name: NodeJS.Signals): void;
  /** Waits for its end; returns the exit code, or null after a signal. */
  ended(): Promise<number | null>;
}

/** Starts a worker for the types `quick` and `slow` (payload: milliseconds). Build first. */
export const startWorkerProcess = (options: WorkerProcessOptions): WorkerProcess => {
  const child = spawn(process.execPath, [program], {
    env: {
      PATH: process.env['PATH'],
      SPOOL_URL: options.url,
      SPOOL_API_KEY: options.apiKey,
      SPOOL_QUEUE: options.queue,
      WORKER_ID: options.workerId,
      CONCURRENCY: String(options.concurrency ?? 1),
      GRACE_MS: String(options.graceMs ?? 10_000),
    },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let printed = '';
  child.stdout.on('data', (chunk: Buffer) => (printed += chunk.toString('utf8')));
  const exit = new Promise<number | null>((resolve) => child.once('close', (code) => resolve(code)));
  const lines = (): string[] => printed.split('\n');
  return {
    lines,
    untilPrinted: (line) => until(`"${line}"`, () => lines().includes(line)),
    signal: (name) => void child.kill(name),
    ended: () => exit,
  };
};

/** The events of a worker by name. */
type WorkerRecord = { readonly [Name in keyof WorkerEvents]: WorkerEvents[Name][] };

/** Records the events of a worker. */
export const recordOf = (worker: Worker): WorkerRecord => {
  const record: WorkerRecord = {
    taken: [],
    completed: [],
    resultDropped: [],
    failed: [],
    settled: [],
    leaseLost: [],
    overdue: [],
    returnedLate: [],
    error: [],
    idle: [],
  };
  worker.on('taken', (event) => record.taken.push(event));
  worker.on('completed', (event) => record.completed.push(event));
  worker.on('resultDropped', (event) => record.resultDropped.push(event));
  worker.on('failed', (event) => record.failed.push(event));
  worker.on('settled', (event) => record.settled.push(event));
  worker.on('leaseLost', (event) => record.leaseLost.push(event));
  worker.on('overdue', (event) => record.overdue.push(event));
  worker.on('returnedLate', (event) => record.returnedLate.push(event));
  worker.on('error', (event) => record.error.push(event));
  worker.on('idle', (event) => record.idle.push(event));
  return record;
};

/** Waits until a worker's tasks are settled. */
export const untilSettled = (record: WorkerRecord, count: number): Promise<true> =>
  until(`${count} settled tasks`, () => record.settled.length >= count);

/** One installation and workers for the tests of a file. */
export interface WorkerStage {
  readonly spool: TestSpool;
  readonly here: TaskCalls;
  /** Creates a client of the installation. */
  readonly makeClient: () => SpoolClient;
  /** Starts a worker, by default with its own client, and records its events. */
  readonly startWorker: (
    queue: string,
    handlers: Handlers,
    more?: Partial<WorkerBehaviour> & { readonly client?: SpoolClient },
  ) => { readonly worker: Worker; readonly record: WorkerRecord };
}

/** Sets up an installation. After each test the workers stop and the rows are checked. */
export const setUpWorkers = (): WorkerStage => {
  const spool = setUpSpool();
  const workers: Worker[] = [];
  afterEach(async () => {
    await Promise.all(workers.splice(0).map((worker) => worker.stop({ graceMs: 0 })));
    await expectConsistent(spool);
  });
  const makeClient = (): SpoolClient => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
  return {
    spool,
    here: new TaskCalls(spool.call),
    makeClient,
    startWorker: (queue, handlers, { client = makeClient(), ...more } = {}) => {
      const worker = new Worker({ client, queue, handlers, ...more });
      workers.push(worker);
      const record = recordOf(worker);
      void worker.start();
      return { worker, record };
    },
  };
};
