import { defaultPriority, derivedIdempotencyKey, queueConfiguration, type LogLevel } from '@spool/contracts';
import { LoggableTask } from '../loggable-task.js';
import { silentLogger } from '../logger.js';
import type { FollowUp } from '../tasks.js';
import { FollowUps } from '../worker/follow-ups.js';
import type { WorkerTask } from '../worker/options.js';
import { storedProgressOf } from '../worker/stored-values.js';

/** A task for the unit test of a handler. */
export interface TestTask<Payload = unknown> extends WorkerTask<Payload> {
  /** What the handler has passed to `followUp`, `log` and `progress`, in order. */
  readonly recorded: {
    readonly followUps: FollowUp[];
    readonly logs: { readonly message: string; readonly level: LogLevel }[];
    readonly progress: unknown[];
  };
}

/**
 * Builds a task with which a test calls a handler directly. Every field but the payload has a default, so the test
 * keeps compiling when tasks gain fields. `followUp` and `progress` validate their arguments as they do in a real
 * worker.
 *
 * You can also pass the task to a handler of typed jobs or of the NestJS module. Unlike a real payload, the test
 * payload is not converted to JSON and back. So pass the values that a real handler would get, such as a string in
 * place of a `Date`.
 */
export const createTestTask = <Payload>(
  fields: Partial<WorkerTask<Payload>> & { readonly payload: Payload },
): TestTask<Payload> => {
  const now = new Date();
  const { id = '1', enqueuedAt = now.toISOString() } = fields;
  const { maxAttempts, keepaliveTimeoutMs } = queueConfiguration.parse({});
  const checked = new FollowUps(id);
  const recorded: TestTask['recorded'] = { followUps: [], logs: [], progress: [] };
  const members: TestTask<Payload> = {
    id,
    queue: 'test',
    threadId: null,
    type: null,
    attempt: 1,
    maxAttempts,
    priority: defaultPriority,
    idempotencyKey: derivedIdempotencyKey(id, Date.parse(enqueuedAt)),
    enqueuedAt,
    scheduledAt: now.toISOString(),
    leaseToken: '1',
    leaseExpiresAt: new Date(now.getTime() + keepaliveTimeoutMs).toISOString(),
    logger: silentLogger,
    signal: new AbortController().signal,
    log: (message, level = 'info') => void recorded.logs.push({ message, level }),
    progress: (value) => void recorded.progress.push(storedProgressOf(value)),
    followUp: (task) => void recorded.followUps.push(checked.add(task)),
    ...fields,
    recorded,
  };
  return Object.assign(new LoggableTask(), members);
};
