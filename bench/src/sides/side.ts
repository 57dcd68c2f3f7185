import { once } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { type BenchTask, type Outcome, readTask } from '../task.js';

/** The size of a call in tasks, and how many calls run concurrently. */
export interface Load {
  readonly batchSize: number;
  readonly inFlight: number;
}

/** Consumes the tasks that a side hands out. */
export interface Consumer {
  readonly load: Load;
  /** Aborts when no more tasks are to be claimed. */
  readonly finished: AbortSignal;
  /** Called for each task that a worker receives. */
  readonly begin: (task: BenchTask) => void;
  /** Called right before the outcome is reported. */
  readonly end: (task: BenchTask, outcome: Outcome) => void;
}

export interface Profilable {
  /** Returns the function that ends the profile and writes it to a file. */
  startProfile(): Promise<(file: string) => Promise<void>>;
}

/** Anything that a workload runs on. */
export interface OpenSide {
  /** The processes of the service, where the side has one beside the client. */
  readonly serviceIds?: readonly number[];
  /** The replicas of Spool, for `--profile`. */
  readonly replicas?: readonly Profilable[] | undefined;
  close(): Promise<void>;
}

export type PushHandler = (payload: unknown) => Promise<void>;

/** A server that takes a task in a plain request, and calls a handler over HTTP. */
export interface PushingSide extends OpenSide {
  /** Serves the handler in this process, and has the server call it for the tasks of these queues. */
  pushTo(handle: PushHandler, queues: readonly string[]): Promise<void>;
  add(task: BenchTask, queue: string): Promise<void>;
}

/** In the comparison, each product that can fetch tasks ahead of its handlers may fetch this many. */
export const tasksFetchedAhead = 500;

/** How a workload will use its queues. A side ignores the members that its product has no setting for. */
export interface Usage {
  readonly replicas?: number;
  readonly lookahead?: number;
  /** The number of busy threads, for which a side chooses its fastest settings. */
  readonly threads?: number;
  /** The workers mostly wait, so a side chooses its settings for low latency. */
  readonly hasWaitingWorkers?: boolean;
}

/** A product with many queues, which takes one task per call. */
export interface QueuesSide extends OpenSide {
  readonly hasLookahead?: boolean;
  prepare(queues: readonly string[], usage: Usage): Promise<void>;
  add(task: BenchTask, queue: string): Promise<void>;
  /** Updates the query planner's statistics, which PostgreSQL's autovacuum would do only after the measurement. */
  analyze?(): Promise<void>;
  /** Deletes what finished threads have left behind, where the product leaves that to its user. */
  forgetThreads?(): Promise<void>;
  /** Starts a worker for each queue. The returned function stops the workers, and rejects if any had an error. */
  startWorkers(queues: readonly string[], slots: number, handle: PushHandler): () => Promise<void>;
}

/** A task queue under test, driven through its own best interface. */
export interface Side extends OpenSide {
  /** Whether members of a thread run in the order in which `enqueue` received them. */
  readonly keepsOrder: boolean;
  /** Enqueues tasks, members of a thread in order; resolves when all are as durable as this side makes them. */
  enqueue(tasks: readonly BenchTask[], load: Load): Promise<void>;
  /** Works tasks off until the consumer has finished; resolves when the last outcomes are reported. */
  drain(consumer: Consumer): Promise<void>;
}

/** A side that can also be called as its README shows it, with one task per call. */
export interface OrdinarySide extends Side {
  add(task: BenchTask): Promise<void>;
  /** Enqueues in the way that lets a caller repeat the call without a second task. */
  addRepeatably(task: BenchTask): Promise<void>;
}

/** Libraries that claim one job at a time gain nothing from more concurrent jobs. */
const maxConcurrency = 64;

/** The number of concurrent jobs for a library that claims one job at a time. */
export const concurrencyOf = ({ batchSize, inFlight }: Load): number =>
  Math.min(maxConcurrency, batchSize * inFlight);

/** Runs one job for a library that claims one job at a time; the handler itself does nothing. */
export const handleJob = async (payload: unknown, { begin, end }: Consumer): Promise<void> => {
  const task = readTask(payload);
  begin(task);
  await nextTurn();
  end(task, 'completed');
};

/** Resolves when the signal aborts. */
export const untilAborted = async (signal: AbortSignal): Promise<void> => {
  if (!signal.aborted) await once(signal, 'abort');
};

const senderOf = ({ threadId, number }: BenchTask, senders: number): number => {
  if (threadId === null) return number % senders;
  let hash = 0;
  for (const character of threadId) hash = (hash * 31 + (character.codePointAt(0) ?? 0)) % 1_000_003;
  return hash % senders;
};

/** The batches of each concurrent sender; all members of a thread go to the same sender, which keeps their order. */
export const splitBySender = (
  tasks: readonly BenchTask[],
  { batchSize, inFlight }: Load,
): BenchTask[][][] => {
  const senders: BenchTask[][][] = Array.from({ length: inFlight }, () => []);
  for (const task of tasks) {
    const batches = senders[senderOf(task, inFlight)];
    const batch = batches?.at(-1);
    if (batch === undefined || batch.length >= batchSize) batches?.push([task]);
    else batch.push(task);
  }
  return senders;
};

/** Sends tasks in batches, `inFlight` of them at a time. */
export const sendBatches = async (
  tasks: readonly BenchTask[],
  load: Load,
  send: (batch: readonly BenchTask[]) => Promise<void>,
): Promise<void> => {
  await Promise.all(
    splitBySender(tasks, load).map(async (batches) => {
      for (const batch of batches) await send(batch);
    }),
  );
};

/** Makes one call per task. Callers get even shares, and each thread has one caller, which keeps its order. */
export const callOneByOne = async (
  tasks: readonly BenchTask[],
  callers: number,
  call: (task: BenchTask) => Promise<void>,
): Promise<void> => {
  const shares: BenchTask[][] = Array.from({ length: callers }, () => []);
  const callerOf = new Map<string | number, number>();
  for (const task of tasks) {
    const key = task.threadId ?? task.number;
    const caller = callerOf.get(key) ?? callerOf.size % callers;
    callerOf.set(key, caller);
    shares[caller]?.push(task);
  }
  await Promise.all(
    shares.map(async (share) => {
      for (const task of share) await call(task);
    }),
  );
};

/** Makes one call per item. Whichever caller is free takes the next item. */
export const callInAnyOrder = async <Item>(
  items: readonly Item[],
  callers: number,
  call: (item: Item) => Promise<unknown>,
): Promise<void> => {
  const remaining = items.values();
  await Promise.all(
    Array.from({ length: callers }, async () => {
      for (const item of remaining) await call(item);
    }),
  );
};

/** The empty database or server of one run, and a folder for its files. */
export interface Endpoint {
  readonly url: string;
  readonly directory: string;
  /** The process of the server; its descendants belong to it. */
  readonly serverId: number;
  /** Restate's admin API. */
  readonly adminUrl?: string;
  /** The checkout whose service and client run; by default, this one. */
  readonly checkout?: string | undefined;
  /** The folder for the profiles of this run, if `--profile` asks for them. */
  readonly profiles?: string | undefined;
  /** The folder for databases that later runs use again. */
  readonly keptFolder?: string | undefined;
}
