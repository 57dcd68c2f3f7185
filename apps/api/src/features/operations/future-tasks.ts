/**
 * Finds tasks that match an erasure but are not enqueued yet: the final tasks of open joins, and the tasks that
 * schedules will create (R32).
 */
import {
  defaultPriority,
  type OperationFilter,
  type OperationRequest,
  type SideEffects,
} from '@spool/contracts';
import { predictSideEffects, sampled } from '../../core/change/side-effects.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { Caller } from '../../shared/caller.js';
import { findWaitingFinalTasks, type WaitingFinalTask } from '../../store/operations/final-tasks.js';
import type { OperationSelection } from '../../store/operations/operation-subjects.js';
import { visibleQueueIds } from '../../store/queues/queues.js';
import { listSchedules } from '../../store/schedules/schedules.js';

interface Template {
  readonly type?: string | null | undefined;
  readonly threadId?: string | null | undefined;
  readonly limitKey?: string | null | undefined;
  readonly priority?: number | undefined;
  readonly tags?: readonly string[] | undefined;
}

const schedulesAtOnce = 1_000;

/** Whether a future task would match the filter. Filters by id or by join never match, because the task has neither. */
const matches = (filter: OperationFilter, task: Template): boolean =>
  filter.ids === undefined &&
  filter.joinId === undefined &&
  (filter.tag === undefined || task.tags?.includes(filter.tag) === true) &&
  (filter.priority === undefined || filter.priority === (task.priority ?? defaultPriority)) &&
  (['type', 'threadId', 'limitKey'] as const).every(
    (name) => filter[name] === undefined || filter[name] === task[name],
  );

/** Finds the final tasks of open joins that this request would erase. Throws `queue_not_found`. */
export const findFinalTasks = async (
  sql: Sql,
  { action, filter }: OperationRequest,
  caller: Caller,
): Promise<WaitingFinalTask[]> =>
  action === 'erase'
    ? await findWaitingFinalTasks(sql, {
        queueIds: await visibleQueueIds(sql, caller, filter.queue),
        coveredQueueIds: await visibleQueueIds(sql, caller, undefined),
        from: filter.from,
        to: filter.to,
        matches: (task) => matches(filter, task),
      })
    : [];

const findSchedules = async (
  sql: Sql,
  filter: OperationFilter,
  queueIds: OperationSelection['queueIds'],
): Promise<string[]> => {
  const names: string[] = [];
  for (let afterName: string | undefined = ''; afterName !== undefined;) {
    const page = await listSchedules(sql, { queueIds, afterName, rows: schedulesAtOnce });
    for (const { name, configuration } of page) if (matches(filter, configuration.task)) names.push(name);
    afterName = page[schedulesAtOnce - 1]?.name;
  }
  return names;
};

/** Predicts a request's side effects. For an erasure, they include the matching final tasks and schedules. */
export const sideEffectsOf = async (
  sql: Sql,
  request: OperationRequest,
  selection: OperationSelection,
  finalTasks: readonly WaitingFinalTask[],
): Promise<SideEffects | undefined> => {
  const deletedJoinIds = finalTasks.map(({ joinId }) => joinId);
  const effects = await predictSideEffects(
    sql,
    { ...request, deletedJoinIds, coveredQueueIds: selection.coveredQueueIds },
    selection,
  );
  if (request.action !== 'erase') return effects;
  const remainingSchedules = sampled(await findSchedules(sql, request.filter, selection.queueIds));
  return remainingSchedules === undefined ? effects : { ...effects, remainingSchedules };
};
