/** Finds the task that an open breaker hands out (B2). No task, priority or type that always fails gets every probe. */
import { limits } from '@spool/contracts';
import {
  chooseProbe,
  comparePositions,
  isSuspect,
  type OpenBreaker,
  probeCandidates,
  rankOf,
  wasProbed,
} from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { findLanes } from '../../store/lanes.js';
import { findReady, firstPosition, type ReadyTask } from '../../store/ready-index.js';
import { lockReady, searchSteps } from '../../store/ready-steps.js';
import type { Allowances } from './allowances.js';
import type { ReadySelection } from './ready-tasks.js';

/** Several times the interval at which waiting callers of other replicas look for tasks. */
const yieldMs = 250;
const entriesSearchedForTypes = 1_000;

export interface AllowedTasks {
  /** Null when the main lane needs more than one transaction. */
  readonly tasks: readonly ReadyTask[] | null;
  readonly retryInMs?: number;
}

interface ProbeSearch {
  readonly selection: ReadySelection;
  readonly allowances: Allowances;
  readonly breaker: OpenBreaker;
  readonly dueForMs: number;
  /** Locks the first ready tasks that the limits allow. */
  readonly lockFirst: (wanted: number) => Promise<AllowedTasks['tasks']>;
}

export const lockProbe = async (sql: Sql, search: ProbeSearch): Promise<AllowedTasks> => {
  const { selection, breaker, dueForMs, lockFirst } = search;
  const lessUrgent = await lockLessUrgent(sql, search);
  if (lessUrgent.length > 0) return { tasks: lessUrgent };
  const tasks = await lockFirst(probeCandidates(breaker));
  if (tasks === null) return { tasks };
  const probe = chooseProbe(breaker, tasks);
  if (probe === undefined) return { tasks: [] };
  const mayYield = selection.types !== undefined && dueForMs < yieldMs && wasProbed(breaker, probe.id);
  if (mayYield && (await hasUnprobed(sql, search))) return { tasks: [], retryInMs: yieldMs - dueForMs };
  return { tasks: [probe] };
};

/** The first task that is less urgent than the last probe and was not probed lately, unless it is a suspect. */
const lockLessUrgent = async (
  sql: Sql,
  { selection, allowances, breaker }: ProbeSearch,
): Promise<ReadyTask[]> => {
  const { probedPriority = limits.leastUrgentPriority } = breaker;
  if (probedPriority === limits.leastUrgentPriority) return [];
  const { queue, types } = selection;
  const from = { queueId: queue.id, after: { rank: rankOf(probedPriority + 1, 0), id: '0' } };
  const entries = probeCandidates(breaker);
  const ready =
    types === undefined
      ? await findReady(sql, { ...from, entries })
      : (
          await searchSteps(sql, [
            { ...from, entries: entriesSearchedForTypes, filter: types, limit: entries },
          ])
        ).flatMap(({ found }) => found);
  // Of the parked tasks, only the first of each lane is looked at.
  const lanes = await findLanes(sql, { ...from, entries });
  const [first] = [...ready, ...lanes].filter(({ id }) => !wasProbed(breaker, id)).sort(comparePositions);
  const locked = await lockReady(sql, queue.id, first === undefined ? [] : [first.id]);
  const tasks = locked.filter((task) => !isSuspect(task) && (types?.has(task.type) ?? true));
  await allowances.load(tasks);
  return allowances.admit(tasks);
};

const hasUnprobed = async (sql: Sql, { selection, breaker }: ProbeSearch): Promise<boolean> => {
  const step = { queueId: selection.queue.id, after: firstPosition, entries: probeCandidates(breaker) };
  const [ready, lanes] = await Promise.all([findReady(sql, step), findLanes(sql, step)]);
  return [...ready, ...lanes].some(({ id }) => !wasProbed(breaker, id));
};
