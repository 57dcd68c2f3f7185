import { guardedLogger } from '../logged-errors.js';
import type { Logger } from '../logger.js';
import { typeOf } from './error-text.js';
import type { WorkerEmitter } from './events.js';
import { taskLogger } from './logging.js';

/** Logs every task event that needs attention. Messages that must be throttled are in `logging.ts`. */
export const logEvents = (events: WorkerEmitter, output: Logger): void => {
  const logger = guardedLogger(output);
  events.on('failed', ({ task, error }) =>
    taskLogger(logger, task).warn({ err: error }, 'The attempt failed.'),
  );
  events.on('died', ({ task, error }) =>
    taskLogger(logger, task).error(
      { err: error },
      `Task ${task.id} of queue ${task.queue} died of ${typeOf(error)}.`,
    ),
  );
  events.on('leaseLost', ({ task, loss }) => taskLogger(logger, task).warn({ loss }, 'The lease is lost.'));
  events.on('overdue', ({ task }) => taskLogger(logger, task).warn({}, 'The handler ignores its signal.'));
};
