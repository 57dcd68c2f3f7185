import { type ChildProcess, type Serializable, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { SpoolClient, Worker, WorkerTask } from '@spool/client';
import { findFreePort } from '@spool/test-bed/machine.js';
import { apiProgramOf, type ClientLibrary, loadClient } from '../checkouts.js';
import { residentMemoryMb } from '../task-costs.js';
import { type BenchTask, readTask } from '../task.js';
import {
  type Consumer,
  type Endpoint,
  type Load,
  type OrdinarySide,
  sendBatches,
  untilAborted,
} from './side.js';
import { WorkerRecords } from './worker-records.js';
import path from 'node:path';

export type QueueSettings = NonNullable<Parameters<SpoolClient['queues']['put']>[1]>;

/** The queue of every workload. */
export const queue = 'bench';
const retryAfterMs = 100;

/** Spool as its users run it: a process of its own over HTTP, through the client and its worker. */
export class SpoolSide implements OrdinarySide {
  readonly keepsOrder = true;
  readonly replicas: ApiProcess[];
  private readonly ordinary: SpoolClient;
  private readonly repeating: SpoolClient;

  private constructor(
    readonly endpoint: Endpoint,
    readonly api: ApiProcess,
    readonly client: SpoolClient,
    readonly library: ClientLibrary,
  ) {
    this.replicas = [api];
    this.ordinary = new library.SpoolClient({ url: api.url, apiKey: api.apiKey });
    this.repeating = new library.SpoolClient({
      url: api.url,
      apiKey: api.apiKey,
      retry: { idempotencyKeys: true },
    });
  }

  /** Starts the API on an empty database and creates the queue with the default configuration, but for `lookahead`. */
  static async open(endpoint: Endpoint, lookahead: number): Promise<SpoolSide> {
    const side = await SpoolSide.start(endpoint);
    await side.client.queues.put(queue, { lookahead, backoff: { type: 'fixed', initialMs: retryAfterMs } });
    return side;
  }

  /** Starts the API, and creates no queue. */
  static async start(endpoint: Endpoint): Promise<SpoolSide> {
    const api = await ApiProcess.start(endpoint);
    const library = await loadClient(endpoint.checkout);
    return new SpoolSide(endpoint, api, unmergedClientOf(library, api), library);
  }

  /** Starts another replica on the same database; returns a client of it. */
  async openReplica(): Promise<SpoolClient> {
    const replica = await ApiProcess.start(this.endpoint);
    this.replicas.push(replica);
    return unmergedClientOf(this.library, replica);
  }

  /** Creates queues, and starts replicas until there are so many. */
  async prepare(queues: readonly string[], replicas: number, settings: QueueSettings = {}): Promise<void> {
    for (const name of queues) await this.client.queues.put(name, settings);
    while (this.replicas.length < replicas) await this.openReplica();
  }

  get serviceIds(): readonly number[] {
    return this.replicas.map(({ processId }) => processId);
  }

  async enqueue(tasks: readonly BenchTask[], load: Load): Promise<void> {
    await sendBatches(tasks, load, async (batch) => {
      const [only] = batch;
      if (batch.length === 1 && only !== undefined) await this.client.tasks.enqueue(queue, taskInput(only));
      else await this.client.tasks.enqueueBatch(queue, batch.map(taskInput));
    });
  }

  async add(task: BenchTask): Promise<void> {
    await this.ordinary.tasks.enqueue(queue, taskInput(task));
  }

  async addRepeatably(task: BenchTask): Promise<void> {
    await this.repeating.tasks.enqueue(queue, taskInput(task));
  }

  /**
   * Runs as many of the client's workers as the load has calls in flight, each with as many concurrent tasks as the
   * load has in a batch. Throws what the workers recovered from: a measured run has no errors.
   */
  async drain(consumer: Consumer): Promise<void> {
    const errors: unknown[] = [];
    const records = new WorkerRecords(consumer);
    const workers = Array.from({ length: consumer.load.inFlight }, () =>
      startWorker(this.library, this.client, consumer, { records, errors }),
    );
    await untilAborted(consumer.finished);
    await Promise.all(workers.map((worker) => worker.stop()));
    if (records.hasDoubleLease) errors.push(new Error('Two workers held a task at once.'));
    if (errors.length > 0) throw new AggregateError(errors, `Workers had errors: ${String(errors[0])}`);
  }

  async close(): Promise<void> {
    await Promise.all(this.replicas.map((replica) => replica.stop()));
  }
}

/** A load says how many requests are in flight, so the client must not merge them. */
const unmergedClientOf = (library: ClientLibrary, { url, apiKey }: ApiProcess): SpoolClient =>
  new library.SpoolClient({ url, apiKey, mergeEnqueues: false });

/** The body of an enqueue. */
export const taskInput = (task: BenchTask) => ({
  payload: task,
  limitKey: task.limitKey,
  type: task.type,
  ...(task.threadId === null ? {} : { threadId: task.threadId }),
});

/** Starts one worker; a task begins when the worker receives it, even if it waits for a free handler. */
const startWorker = (
  library: ClientLibrary,
  client: SpoolClient,
  consumer: Consumer,
  { records, errors }: { readonly records: WorkerRecords; readonly errors: unknown[] },
): Worker => {
  const handle = async ({ payload, leaseToken }: WorkerTask): Promise<void> => {
    records.started(readTask(payload), leaseToken);
    await nextTurn();
    consumer.end(readTask(payload), 'completed');
  };
  const worker = new library.Worker({
    client,
    queue,
    handlers: handle,
    concurrency: consumer.load.batchSize,
  });
  worker.on('taken', ({ tasks }) => {
    for (const { payload, leaseToken } of tasks) records.taken(readTask(payload), leaseToken);
  });
  worker.on('settled', ({ task, outcome }) => {
    if (outcome === 'released') records.released(readTask(task.payload), task.leaseToken);
  });
  worker.on('leaseLost', ({ loss }) => errors.push(new Error(`A lease was lost: ${loss}.`)));
  worker.on('error', ({ error }) => errors.push(error));
  void worker.start();
  return worker;
};

const repository = new URL('../../../', import.meta.url);
const endWithParent = new URL('tools/launcher/end-with-parent.ts', repository).href;
const heapProbe = new URL('heap-probe.js', import.meta.url).href;
const profileProbe = new URL('profile-probe.js', import.meta.url).href;
const readyText = 'Spool is ready at ';

/** A replica of the API in a process of its own. */
class ApiProcess {
  private constructor(
    private readonly child: ChildProcess,
    readonly url: string,
    readonly apiKey: string,
  ) {}

  /** Starts the API as `npm start` does and waits until it serves. */
  static async start({ url, directory, checkout, profiles }: Endpoint): Promise<ApiProcess> {
    const port = await findFreePort();
    const imports = [heapProbe, ...(profiles === undefined ? [] : [profileProbe]), endWithParent];
    const child = spawn(
      process.execPath,
      ['--enable-source-maps', ...imports.flatMap((one) => ['--import', one]), apiProgramOf(checkout)],
      {
        env: {
          PATH: process.env['PATH'],
          NODE_ENV: 'production',
          DATABASE_URL: url,
          SPOOL_DATA_DIR: directory,
          SPOOL_LOG_LEVEL: 'error',
          SPOOL_PUSH_ALLOW: '127.0.0.1',
          PORT: String(port),
        },
        stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      },
    );
    await untilReady(child);
    return new ApiProcess(child, `http://127.0.0.1:${port}`, readApiKey(directory));
  }

  get processId(): number {
    if (this.child.pid === undefined) throw new Error('The API has no process.');
    return this.child.pid;
  }

  memoryMb(): number | null {
    return residentMemoryMb(this.processId);
  }

  /** The heap and the buffers that are in use after a full collection. */
  async heapMb(): Promise<number> {
    return Number(await this.ask('heap')) / 2 ** 20;
  }

  async startProfile(): Promise<(file: string) => Promise<void>> {
    await this.ask('profile');
    return async (file) => {
      await this.ask({ file });
    };
  }

  async stop(): Promise<void> {
    if (this.child.exitCode !== null || this.child.signalCode !== null) return;
    const exit = once(this.child, 'exit');
    this.child.kill('SIGTERM');
    await exit;
  }

  private async ask(probeMessage: Serializable): Promise<unknown> {
    this.child.send(probeMessage);
    return (await once(this.child, 'message'))[0];
  }
}

const untilReady = (child: ChildProcess): Promise<void> =>
  new Promise((resolve, reject) => {
    let printed = '';
    const collect = (chunk: Buffer): void => {
      printed += chunk.toString('utf8');
      if (printed.includes(readyText)) resolve();
    };
    child.stdout?.on('data', collect);
    child.stderr?.on('data', collect);
    child.once('error', reject);
    child.once('exit', (code) => reject(new Error(`The API ended (${code}) before it served:\n${printed}`)));
  });

const readApiKey = (dataDirectory: string): string => {
  const file = path.join(dataDirectory, 'first-credentials.json');
  const credentials: unknown = JSON.parse(readFileSync(file, 'utf8'));
  const key: unknown = Reflect.get(Object(credentials), 'apiKey');
  if (typeof key !== 'string') throw new Error(`${file} has no API key.`);
  return key;
};
