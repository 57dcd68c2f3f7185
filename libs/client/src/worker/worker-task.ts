import { silentLogger, type Logger } from '../logger.js';
import type { FollowUps } from './follow-ups.js';
import type { HeldTask } from './held-task.js';
import { taskLogger } from './logging.js';
import type { WorkerTask } from './options.js';
import type { RunLog } from './run-log.js';
import { storedProgressOf } from './stored-values.js';

/**
 * Defines `signal` as a lazy own property, so that `{ ...task }` keeps it. All tasks share one getter function, which
 * makes tasks cheap to create.
 */
class LazySignal {
  static readonly #property = {
    enumerable: true,
    get(this: LazySignal): AbortSignal {
      return this.#held.signal;
    },
  };

  declare readonly signal: AbortSignal;
  readonly #held: HeldTask;

  static heldOf(task: object): HeldTask | null {
    return #held in task ? task.#held : null;
  }

  constructor(held: HeldTask) {
    this.#held = held;
    Object.defineProperty(this, 'signal', LazySignal.#property);
  }
}

/** Tells the worker how to find out whether a task may complete without its result. */
export const declareResultNeed = (task: object, needsResult: () => Promise<boolean>): void => {
  const held = LazySignal.heldOf(task);
  if (held !== null) held.needsResult = needsResult;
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
