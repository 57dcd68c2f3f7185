/** The rules that can refuse the change or the deletion of a queue. Both the real change and its dry run use them. */
import { issuesOfRetentionChange, type QueueConfiguration, type QueuePatch } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { SpoolError, validationFailed } from '../../shared/spool-error.js';
import { hasLiveTasks, hasTasks, type QueueRecord } from '../../store/queues/queues.js';
import { findScheduleOfQueue } from '../../store/schedules/schedules.js';
import { findOpenJoinOfQueue } from '../../store/joins/joins.js';

/** The parts of a queue that the checks for dead letter forwarding need. */
export interface Forwarding {
  readonly name: string;
  readonly configuration: Pick<QueueConfiguration, 'deadLetter'>;
}

export const targetOf = ({ deadLetter }: Forwarding['configuration']): string | null =>
  deadLetter.mode === 'forward' ? (deadLetter.queue ?? null) : null;

/**
 * Throws `validation_failed` if a queue would forward its dead tasks to an unknown queue, to itself, or in a cycle. A
 * target that the caller may not access counts as unknown, unless the queue already forwards to that target.
 */
export const checkForwarding = (
  name: string,
  configuration: QueueConfiguration,
  queues: readonly Forwarding[],
  caller: Caller,
): void => {
  const target = targetOf(configuration);
  if (target === null) return;
  const targets = new Map(queues.map((queue) => [queue.name, targetOf(queue.configuration)]));
  const isKnown = targets.has(target) && (coversQueue(caller, target) || targets.get(name) === target);
  if (!isKnown && target !== name) {
    const message = `There is no queue "${target}" to forward to: create it first.`;
    throw validationFailed([{ path: '/deadLetter/queue', message }]);
  }
  targets.set(name, target);
  const visited = new Set<string>();
  for (let next: string | null = name; next !== null; next = targets.get(next) ?? null) {
    if (visited.has(next)) {
      const message = `Forwarding to "${target}" would create a cycle, in which dead tasks are forwarded forever.`;
      throw validationFailed([{ path: '/deadLetter/queue', message }]);
    }
    visited.add(next);
  }
};

/** Throws `validation_failed` if `keepDead` has come back with a changed `deadMs`. */
export const checkRetention = (
  current: QueueRecord | null,
  given: QueueConfiguration,
  patch?: QueuePatch,
): void => {
  const issues = issuesOfRetentionChange(current?.configuration.retention, given.retention, patch);
  if (issues.length > 0) throw validationFailed(issues);
};

/** Throws `conflict` if a schedule still enqueues into the queue that is to be deleted. */
export const checkNoSchedule = async (sql: Sql, { id, name }: QueueRecord): Promise<void> => {
  const schedule = await findScheduleOfQueue(sql, id);
  if (schedule === null) return;
  throw new SpoolError(
    'conflict',
    `Schedule "${schedule}" enqueues into "${name}": delete or change it first.`,
  );
};

/** Throws `conflict` if an open join has its batch or its final task in the queue. */
export const checkNoOpenJoin = async (sql: Sql, { id, name }: QueueRecord): Promise<void> => {
  const joinId = await findOpenJoinOfQueue(sql, id);
  if (joinId === null) return;
  throw new SpoolError(
    'conflict',
    `The open join ${joinId} has its batch or its final task in "${name}": delete the join first.`,
  );
};

/**
 * Throws `conflict` if another queue forwards its dead tasks to the queue that is to be deleted. The error names the
 * other queue only if the caller may access it.
 */
export const checkNoForwardingTo = (name: string, queues: readonly Forwarding[], caller: Caller): void => {
  const source = queues.find((queue) => queue.name !== name && targetOf(queue.configuration) === name);
  if (source === undefined) return;
  const subject = coversQueue(caller, source.name)
    ? `Queue "${source.name}"`
    : 'A queue that you have no access to';
  throw new SpoolError('conflict', `${subject} forwards its dead tasks to "${name}": change that first.`);
};

/** Throws `queue_not_empty` if the queue has live or dead tasks. */
export const checkEmpty = async (sql: Sql, { id, name }: QueueRecord): Promise<void> => {
  if (!(await hasTasks(sql, id))) return;
  throw new SpoolError(
    'queue_not_empty',
    `Queue "${name}" has live or dead tasks: run or delete them first.`,
  );
};

/** Throws `conflict` if `threadScope` changes while the queue has live tasks, which would split their threads. */
export const checkThreadScope = async (
  sql: Sql,
  current: QueueRecord,
  { threadScope }: QueueConfiguration,
): Promise<void> => {
  if (current.configuration.threadScope === threadScope || !(await hasLiveTasks(sql, current.id))) return;
  throw new SpoolError(
    'conflict',
    '"threadScope" can change only while the queue has no live tasks, because the change would split their threads.',
  );
};
