import { LoggableTask } from '../loggable-task.js';
import { silentLogger, type Logger } from '../logger.js';
import type { FollowUps } from './follow-ups.js';
import type { HeldTask } from './held-task.js';
import { taskLogger } from './logging.js';
import { isObservable, lastValueOf } from './observables.js';
import type { WorkerTask } from './options.js';
import { resultOf } from './returned-values.js';
import type { RunLog } from './run-log.js';
import { storedProgressOf } from './stored-values.js';

/**
 * Defines `signal` as a lazy own property, so that `{ ...task }` keeps it. All tasks share one getter function, which
 * makes tasks cheap to create.
 */
class LazySignal extends LoggableTask {
  static readonly #property = {
    enumerable: true,
    get(this: LazySignal): AbortSignal {
      return this.#held.signal.take();
    },
  };

  declare readonly signal: AbortSignal;
  readonly #held: HeldTask;

  static heldOf(task: object): HeldTask | null {
    return #held in task ? task.#held : null;
  }

  constructor(held: HeldTask) {
    super();
    this.#held = held;
    Object.defineProperty(this, 'signal', LazySignal.#property);
  }
}

/**
 * The Observable that a task's Observable has emitted last. It is a value, so a later wrapper of the handler must not
 * subscribe to it.
 */
const emitted = new WeakMap<WorkerTask, unknown>();

const lastResultOf = async (task: WorkerTask, returned: unknown): Promise<unknown> => {
  if (!isObservable(returned) || emitted.get(task) === returned) return returned;
  const last = await lastValueOf(returned, task.signal);
  if (isObservable(last)) emitted.set(task, last);
  return last;
};

/** Waits for the work that a handler or its middleware has returned, and returns the result. */
export const awaitedResultOf = async (task: WorkerTask, call: unknown): Promise<unknown> =>
  resultOf(await lastResultOf(task, await call));

/**
 * Waits for the result of a handler's call. If the signal is taken and has fired by then, this rejects with the
 * signal's reason, so that validation and middleware do not take the return for a success.
 */
export const finishedResultOf = async (task: WorkerTask, call: unknown): Promise<unknown> => {
  const held = LazySignal.heldOf(task);
  const throwIfUnfinished = (): void => {
    if (held?.signal.isTaken === true && held.cancelReason !== null) throw held.cancelReason;
  };
  const returned = await call;
  // An array can hold promises, which must settle first.
  if (!Array.isArray(returned)) throwIfUnfinished();
  const result = await awaitedResultOf(task, returned);
  throwIfUnfinished();
  return result;
};

/** The task that a handler gets. */
export const workerTaskOf = (
  held: HeldTask,
  onProgress: () => void,
  logger: Logger | null,
  { log, followUps }: { readonly log: RunLog; readonly followUps: FollowUps },
): WorkerTask => {
  const reporting: Pick<WorkerTask, 'logger' | 'log' | 'progress' | 'followUp'> = {
    logger: logger === null ? silentLogger : taskLogger(logger, held.task),
    log: (message, level) => log.add(message, level),
    followUp: (task) => void followUps.add(task),
    progress: (value) => {
      held.setProgress(storedProgressOf(value));
      onProgress();
    },
  };
  return Object.assign(new LazySignal(held), held.task, reporting);
};
