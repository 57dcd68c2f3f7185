import { limits, logLevel, type LeasedTask, type LogLevel, type NewLogLine } from '@spool/contracts';
import type { InContext } from '../async-context.js';
import { startTimer } from '../durations.js';
import { silentLogger, type Logger } from '../logger.js';
import {
  errorOf,
  failureOf,
  HandlerTimeoutError,
  LeaseLostError,
  NoHandlerError,
  NonRetryableError,
  RetryAfterError,
  WorkerStoppedError,
} from './errors.js';
import type { HeldTask, HeldTasks, Settlement, SharedLease } from './leases.js';
import { taskLogger, type WorkerEmitter, type WorkerSettings, type WorkerTask } from './options.js';
import type { Reservations } from './reservations.js';
import { storedProgressOf, storedResultOf } from './stored-values.js';

const gatherMs = 500;
/** The settlement of a task waits for its last lines, but not for long. */
const sendTimeoutMs = 5_000;

/** JavaScript can log any value, and a log line must never fail its task. */
const textOf = (message: unknown): string => {
  if (typeof message === 'string') return message;
  try {
    return message instanceof Object && !(message instanceof Error)
      ? JSON.stringify(message) || ''
      : String(message);
  } catch {
    return 'A value that cannot be written as text.';
  }
};

/** Sends the lines of one run to the log of its task, in order. Lines that cannot be sent are dropped. */
class RunLog {
  readonly #lines: NewLogLine[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #sending: Promise<void> | null = null;
  #isClosed = false;

  constructor(
    private readonly held: HeldTask,
    private readonly parts: { readonly settings: WorkerSettings; readonly events: WorkerEmitter },
  ) {}

  /** Adds a line. No more is held than Spool would keep. */
  add(message: unknown, level: LogLevel = 'info'): void {
    if (this.#isClosed) return;
    // Spool would refuse all lines of the call for one unknown level.
    this.#lines.push({
      message: textOf(message).slice(0, limits.logLineBytes),
      level: logLevel.safeParse(level).data ?? 'info',
    });
    if (this.#lines.length > limits.logLines) this.#lines.shift();
    this.#timer ??= setTimeout(() => this.#startSending(), gatherMs);
  }

  /** Takes no further lines. Returns the sending of the last ones, which never rejects; null where there is none. */
  close(): Promise<void> | null {
    this.#isClosed = true;
    this.#startSending();
    return this.#sending;
  }

  #startSending(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#lines.length > 0) this.#sending = this.#sendAfter(this.#sending);
  }

  async #sendAfter(earlier: Promise<void> | null): Promise<void> {
    await earlier;
    const { settings, events } = this.parts;
    const { id, leaseToken } = this.held.task;
    const unsent = this.#lines.splice(0);
    try {
      while (unsent.length > 0 && !this.held.isLost) {
        const lines = unsent.splice(0, limits.logLinesPerCall);
        await settings.client.tasks.log(id, { leaseToken, lines }, { timeoutMs: sendTimeoutMs });
      }
    } catch (error) {
      events.reportError(error, 'logging');
    }
  }
}

/** The end of a handler's run; `abandoned` if its signal fired and it did not return in time. */
export type RunEnding =
  | { readonly kind: 'returned'; readonly value: unknown }
  | { readonly kind: 'threw'; readonly thrown: unknown }
  | { readonly kind: 'abandoned' };

const itemBytes = 100;

/** Releases a task. */
export const release: Settlement = { kind: 'release', bytes: itemBytes };

const fail = (thrown: unknown): Settlement => {
  try {
    const failure = failureOf(thrown);
    const { message, stack = '' } = failure.error;
    return { kind: 'fail', failure, thrown, bytes: itemBytes + message.length + stack.length };
  } catch {
    return fail(new Error('The handler threw an error whose members cannot be read.'));
  }
};

const complete = (returned: unknown): Settlement => {
  const { value: result, bytes, loss } = storedResultOf(returned);
  return { kind: 'complete', result, loss, bytes: itemBytes + bytes };
};

const decidesRetry = (ending: RunEnding): boolean =>
  ending.kind === 'threw' &&
  (ending.thrown instanceof NonRetryableError || ending.thrown instanceof RetryAfterError);

/**
 * The settlement of a run, whose cancellation has a reason or null. Null if the lease is lost. A result counts even
 * when the handler returned it after the cancellation.
 */
export const settlementOf = (ending: RunEnding, reason: Error | null): Settlement | null => {
  if (reason instanceof LeaseLostError) return null;
  if (ending.kind === 'returned') return complete(ending.value);
  if (!decidesRetry(ending)) {
    if (reason instanceof WorkerStoppedError) return release;
    if (reason instanceof HandlerTimeoutError) return fail(reason);
  }
  return fail(ending.kind === 'threw' ? ending.thrown : reason);
};

/** How long a handler may take to return after its signal fired, before the worker abandons it. */
export const abortGraceMs = 500;

/** Awaits a running handler, or its cancellation and the grace period after it. Never rejects. */
const endingOf = (
  running: Promise<unknown>,
  held: HeldTask,
  timeoutMs: number | undefined,
): Promise<RunEnding> =>
  new Promise((resolve) => {
    let grace: ReturnType<typeof setTimeout> | undefined;
    const cancelTimeout =
      timeoutMs === undefined
        ? undefined
        : startTimer(timeoutMs, () => held.cancel(new HandlerTimeoutError(timeoutMs)));
    const end = (ending: RunEnding): void => {
      cancelTimeout?.();
      clearTimeout(grace);
      resolve(ending);
    };
    held.onCancel = () => {
      grace = setTimeout(() => end({ kind: 'abandoned' }), abortGraceMs);
    };
    running.then(
      (value) => end({ kind: 'returned', value }),
      (thrown: unknown) => end({ kind: 'threw', thrown }),
    );
  });

/** Has `signal` as an own property, so that copies of a task keep it. All tasks share one getter, which keeps them cheap. */
class LazySignal {
  static readonly #property = {
    enumerable: true,
    get(this: LazySignal): AbortSignal {
      return this.#held.signal;
    },
  };

  declare readonly signal: AbortSignal;
  readonly #held: HeldTask;

  constructor(held: HeldTask) {
    this.#held = held;
    Object.defineProperty(this, 'signal', LazySignal.#property);
  }
}

const workerTaskOf = (
  held: HeldTask,
  onProgress: () => void,
  logger: Logger | null,
  log: RunLog,
): WorkerTask => {
  const reporting: Pick<WorkerTask, 'logger' | 'log' | 'progress'> = {
    logger: logger === null ? silentLogger : taskLogger(logger, held.task),
    log: (message, level) => log.add(message, level),
    progress: (value) => {
      held.progress = { value: storedProgressOf(value) };
      onProgress();
    },
  };
  return Object.assign(new LazySignal(held), held.task, reporting);
};

const weightOfLatestRun = 0.1;
/** Members whose handlers resolve at once follow each other for this long. Then timers and responses get their turn. */
const sliceMs = 5;

const endingNames = { complete: 'completed', fail: 'failed', release: 'released' } as const;

/** The dependencies of {@link Runs}. */
interface RunParts {
  readonly settings: WorkerSettings;
  readonly held: HeldTasks;
  readonly reservations: Reservations;
  readonly events: WorkerEmitter;
  readonly inContext: InContext;
  readonly onProgress: () => void;
  readonly onReturn: () => void;
  /** Called after each run, when its slot is free. */
  readonly onEnd: () => void;
}

/** A thread, or a task without one: two of its runs may not overlap. */
const exclusionKeyOf = ({ id, threadId }: LeasedTask): string =>
  threadId === null ? `task ${id}` : `thread ${threadId}`;

/** The exclusion keys of the abandoned runs that have not returned, for all workers of the process. */
const occupiedKeys = new Map<string, number>();
/** Called once when one of those runs returns. */
const awaitingKeys = new Set<() => void>();

const occupyKey = (exclusionKey: string): (() => void) => {
  occupiedKeys.set(exclusionKey, (occupiedKeys.get(exclusionKey) ?? 0) + 1);
  return () => {
    const remaining = (occupiedKeys.get(exclusionKey) ?? 1) - 1;
    if (remaining > 0) occupiedKeys.set(exclusionKey, remaining);
    else occupiedKeys.delete(exclusionKey);
    const awaiting = [...awaitingKeys];
    awaitingKeys.clear();
    for (const onEnd of awaiting) onEnd();
  };
};

/** Runs handlers on the held tasks, at most `concurrency` at once. */
export class Runs {
  /** The moving average of the runs' durations, in milliseconds; null before the first. */
  averageMs: number | null = null;
  /** The number of abandoned runs that have not returned. Each keeps its slot. */
  overdue = 0;
  /** The handlers that have not returned, of each type with a concurrency of its own. */
  readonly #runningByType = new Map<string, number>();
  #sliceEndsAtMs = 0;

  constructor(private readonly parts: RunParts) {}

  /** The waiting tasks that another worker could run: all but those behind an abandoned run of their thread. */
  get releasable(): HeldTask[] {
    return [...this.parts.held.in('waiting')].filter(({ task }) => !occupiedKeys.has(exclusionKeyOf(task)));
  }

  /** Starts waiting tasks while there are free slots, but none whose exclusion key an abandoned run occupies. */
  start(): void {
    const { held, reservations, settings, onEnd } = this.parts;
    this.#sliceEndsAtMs = performance.now() + sliceMs;
    for (const reservation of reservations.paused) this.#startMember(reservation);
    let free = settings.concurrency - held.in('running').size - reservations.paused.length - this.overdue;
    for (const next of held.in('waiting')) {
      if (free <= 0) return;
      if (occupiedKeys.size > 0 && occupiedKeys.has(exclusionKeyOf(next.task))) {
        awaitingKeys.add(onEnd);
        continue;
      }
      if (this.#isTypeFull(next.task)) continue;
      free -= 1;
      held.move(next, 'running');
      if (next.reserved.length > 0) reservations.open(next);
      void this.#run(next);
    }
  }

  /** Starts the next member in the slot of its reservation; returns whether it did. */
  #startMember(reservation: SharedLease): boolean {
    const { held, events } = this.parts;
    const { next } = reservation;
    if (next === undefined) return false;
    if (this.#isTypeFull(next) || (occupiedKeys.size > 0 && occupiedKeys.has(exclusionKeyOf(next))))
      reservation.close();
    const member = reservation.begin(performance.now());
    if (member === null) return false;
    held.add(member, 'running');
    events.emit('taken', { tasks: [member.task] });
    void this.#run(member);
    return true;
  }

  async #run(held: HeldTask): Promise<void> {
    const startedAtMs = performance.now();
    const ending = await this.#handle(held);
    const durationMs = performance.now() - startedAtMs;
    const averageMs = this.averageMs ?? durationMs;
    this.averageMs = averageMs + (durationMs - averageMs) * weightOfLatestRun;
    this.#settle(held, ending, durationMs);
    this.parts.onReturn();
    const { reservation } = held;
    reservation?.finish();
    if (reservation !== null && performance.now() < this.#sliceEndsAtMs) this.#startMember(reservation);
    this.parts.onEnd();
  }

  async #handle(held: HeldTask): Promise<RunEnding> {
    const { settings, onProgress, inContext } = this.parts;
    const handler = settings.chooseHandler(held.task.type);
    if (handler === null) return { kind: 'threw', thrown: new NoHandlerError(held.task.type) };
    const log = new RunLog(held, this.parts);
    const task = workerTaskOf(held, onProgress, settings.logger, log);
    const run = async () => await settings.onRun(task, async () => await handler.handle(task));
    const running = inContext(run);
    if (handler.concurrency !== undefined) this.#countRun(task, running);
    const ending = await endingOf(running, held, handler.timeoutMs);
    const lastLines = log.close();
    if (lastLines !== null) await lastLines;
    if (ending.kind === 'abandoned') this.#keepSlot(held, running);
    return ending;
  }

  #isTypeFull({ type }: LeasedTask): boolean {
    if (type === null) return false;
    const concurrency = this.parts.settings.concurrencyByType.get(type);
    return concurrency !== undefined && (this.#runningByType.get(type) ?? 0) >= concurrency;
  }

  #countRun({ type }: LeasedTask, running: Promise<unknown>): void {
    if (type === null) return;
    const add = (runs: number) => this.#runningByType.set(type, (this.#runningByType.get(type) ?? 0) + runs);
    const end = () => add(-1);
    add(1);
    running.then(end, end);
  }

  /** Keeps the slot and the exclusion key of an abandoned run until it returns. */
  #keepSlot({ task }: HeldTask, running: Promise<unknown>): void {
    const { events, onEnd } = this.parts;
    const freeKey = occupyKey(exclusionKeyOf(task));
    const startedAtMs = performance.now();
    this.overdue += 1;
    const end = (): void => {
      this.overdue -= 1;
      freeKey();
      events.emit('returnedLate', { task, lateMs: performance.now() - startedAtMs });
      onEnd();
    };
    running.then(end, end);
    events.reportOverdue(task);
  }

  #settle(held: HeldTask, ending: RunEnding, durationMs: number): void {
    const { held: tasks, events } = this.parts;
    const { task, cancelReason } = held;
    const settlement = settlementOf(ending, cancelReason);
    held.settlement = settlement;
    const unsent = held.reservation === null ? 'settled' : 'finished';
    tasks.move(held, settlement === null ? 'done' : unsent);
    const name = settlement === null ? 'lost' : endingNames[settlement.kind];
    events.measure({ name: 'run', type: task.type, ending: name, durationMs });
    if (settlement?.kind === 'complete') {
      if (settlement.loss !== null) events.reportDroppedResult(task, settlement.loss);
      events.emit('completed', {
        task,
        result: ending.kind === 'returned' ? ending.value : undefined,
        durationMs,
      });
    } else if (settlement?.kind === 'fail') {
      const error = errorOf(ending.kind === 'threw' ? ending.thrown : settlement.thrown);
      events.emit('failed', { task, error, durationMs });
    }
  }
}
