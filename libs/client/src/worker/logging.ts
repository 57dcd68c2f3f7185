import type { LeasedTask } from '@spool/contracts';
import { childLogger, type Logger } from '../logger.js';
import { typeOf } from './error-text.js';
import type { WorkerEmitter } from './events.js';

/** A logger whose lines name a task. */
export const taskLogger = (logger: Logger, { id, queue, type, threadId, attempt }: LeasedTask): Logger =>
  childLogger(logger, { taskId: id, queue, type, threadId, attempt });

/** Writes the events that need attention to a log. */
export const logEvents = (events: WorkerEmitter, logger: Logger): void => {
  events.on('failed', ({ task, error }) =>
    taskLogger(logger, task).warn({ err: error }, 'The attempt failed.'),
  );
  events.on('died', ({ task, error }) =>
    taskLogger(logger, task).error(
      { err: error },
      `Task ${task.id} of queue ${task.queue} died of ${typeOf(error)}.`,
    ),
  );
  events.on('resultDropped', ({ task, error }) =>
    taskLogger(logger, task).warn({ err: error }, 'The task completes without its result.'),
  );
  events.on('leaseLost', ({ task, loss }) => taskLogger(logger, task).warn({ loss }, 'The lease is lost.'));
  events.on('overdue', ({ task }) => taskLogger(logger, task).warn({}, 'The handler ignores its signal.'));
  events.on('error', ({ error, during }) =>
    logger.error({ err: error }, `The worker failed while ${during}.`),
  );
};
