import type { LeasedTask } from '@spool/contracts';
import type { HeldTask } from './held-task.js';
import type { Leases } from './leases.js';

/** A handler that has not returned. */
interface OpenRun {
  readonly held: HeldTask;
  /** The leases of the worker that runs this handler. */
  readonly leases: Leases;
  /** Callbacks that wake the workers which wait for this handler to return. */
  awaiting?: Set<() => void>;
  /**
   * The waiting tasks whose leases have been checked with Spool together with this run's lease. `pending` means that
   * there is no verdict yet. `distinct` means that both leases are valid, so the two tasks belong to different threads,
   * even though their thread ids are equal.
   */
  compared?: WeakMap<HeldTask, 'pending' | 'distinct'>;
  /** Until this time, the workers of this process leave the handler's thread to other processes. */
  yieldsUntilMs?: number;
}

const compareAgainMs = 500;
/**
 * How long this process leaves a thread to other processes after releasing its blocked task. The time is enough for the
 * release to reach Spool, and for a poll at another replica to find the task.
 */
const yieldMs = 1_000;

/** The key of a task's thread, or of the task itself if it has no thread. */
const keyOf = ({ id, threadId }: LeasedTask): string => (threadId === null ? id : `thread ${threadId}`);

/** The running handlers of all workers in this process, by {@link keyOf}. */
const openRuns = new Map<string, readonly OpenRun[]>();

const blocks = ({ compared }: OpenRun, next: HeldTask): boolean => compared?.get(next) !== 'distinct';

const runsBefore = (next: HeldTask): OpenRun[] =>
  openRuns.get(keyOf(next.task))?.filter((run) => blocks(run, next)) ?? [];

/**
 * Keeps a task from starting while a handler with the same thread id runs in this process. A thread has only one lease
 * (R1), so this normally means that one of the two tasks has lost its lease. If both leases prove valid, for example
 * because the tasks come from different Spool installations, the task may start.
 */
export class Exclusion {
  constructor(
    private readonly leases: Leases,
    private readonly schedule: () => void,
  ) {}

  /** Notes the start of a handler. Returns the function to call when the handler has returned. */
  enter(held: HeldTask): () => void {
    const key = keyOf(held.task);
    const run: OpenRun = { held, leases: this.leases };
    openRuns.set(key, openRuns.get(key)?.concat(run) ?? [run]);
    return () => {
      const others = openRuns.get(key)?.filter((other) => other !== run) ?? [];
      if (others.length === 0) openRuns.delete(key);
      else openRuns.set(key, others);
      for (const wake of run.awaiting ?? []) wake();
    };
  }

  isRunning(task: LeasedTask): boolean {
    return openRuns.has(keyOf(task));
  }

  isBlocked(next: HeldTask): boolean {
    return runsBefore(next).length > 0;
  }

  isBehindCancelled(next: HeldTask): boolean {
    return runsBefore(next).some(({ held }) => held.cancelReason !== null);
  }

  isYielded(next: HeldTask, nowMs: number): boolean {
    return runsBefore(next).some(({ yieldsUntilMs = 0 }) => yieldsUntilMs > nowMs);
  }

  /**
   * Leaves a blocked task's thread to other processes for `yieldMs`, and returns when that period ends. A period that
   * is already running is not extended.
   */
  yieldThread(next: HeldTask, nowMs: number): number {
    const runs = runsBefore(next);
    if (!this.isYielded(next, nowMs)) for (const run of runs) run.yieldsUntilMs = nowMs + yieldMs;
    return Math.max(...runs.map(({ yieldsUntilMs = 0 }) => yieldsUntilMs));
  }

  /** Whether a waiting task may start. If not, the worker's loop is woken when the task may have become unblocked. */
  admits(next: HeldTask): boolean {
    const blocking = runsBefore(next);
    for (const run of blocking) {
      (run.awaiting ??= new Set()).add(this.schedule);
      if (run.held.cancelReason === null) void this.#compare(run, next);
    }
    return blocking.length === 0;
  }

  async #compare(run: OpenRun, next: HeldTask): Promise<void> {
    const compared = (run.compared ??= new WeakMap());
    if (compared.has(next)) return;
    compared.set(next, 'pending');
    const holds = await Promise.all([run.leases.verify(run.held), this.leases.verify(next)]);
    if (holds.includes(false)) {
      await new Promise((resolve) => setTimeout(resolve, compareAgainMs).unref());
      compared.delete(next);
    } else compared.set(next, 'distinct');
    if (next.stage === 'waiting') this.schedule();
  }
}
