import type { TaskState } from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { lookedBackTo, searchBudgetMs } from '../dead-tasks/dead-task-search.js';
import { readIdRanges } from './id-spans.js';
import { listQueues } from '../queues/queues.js';
import { valuesOf, whereOf } from '../sql/statements.js';
import { hasEndTimes, hasTexts, isFinishedState, type TaskSelection } from './task-conditions.js';
import { readTask, selectView, type TaskRecord, type TaskViewRow, toRecords } from '../tasks/task-views.js';
import { type Walk, walksOf } from './task-walks.js';

/** Tasks found, newest first. */
export interface FoundTasks {
  readonly rows: readonly TaskRecord[];
  /** The lowest id searched before the time budget ran out. Null if the search finished in time. */
  readonly searchedDownTo: string | null;
  /** Roughly when the task with the id `searchedDownTo` was enqueued. */
  readonly lookedBackTo: string | undefined;
}

/**
 * Returns the ids of the queues to search, or null for all. A search by phase, by end time or for a rare state such as
 * CANCELLED uses an index that starts with the queue id. It therefore needs an explicit list, even for all queues.
 */
const queuesOf = async (sql: Sql, selection: TaskSelection): Promise<TaskSelection['queueIds']> => {
  const { queueIds, phase, state, expired } = selection;
  const isRareState = expired === true || (isFinishedState(state) && state !== 'COMPLETED');
  if (queueIds !== null || (phase === undefined && !isRareState && !hasEndTimes(selection))) return queueIds;
  return (await listQueues(sql))
    .filter(({ isPaused }) => phase === undefined || isPaused === (phase === 'paused'))
    .map(({ id }) => id);
};

/**
 * The time budget for a search by thread or by enqueue time. Such a search needs only a few queries, and should finish
 * in one request even if the database's cache is cold.
 */
const lookupBudgetMs = 600;

const budgetOf = (selection: TaskSelection): number => {
  const { threadKeys, from, to, type, priority, limitKey, errorType, minAttempts, maxAttempts } = selection;
  const isScan =
    hasTexts(selection) ||
    (type ?? priority ?? limitKey ?? errorType ?? minAttempts ?? maxAttempts) !== undefined;
  return isScan || (threadKeys ?? from ?? to) === undefined ? searchBudgetMs : lookupBudgetMs;
};

/**
 * Merges the results of several walks into one page. A walk scans a task table in steps, from the highest id down. A
 * task's place in the page is `certain` only once every walk has got down to its id, so the walk that is furthest
 * behind always takes the next step.
 */
class MergedWalks {
  private found: TaskViewRow[] = [];
  private readonly unfinished: { readonly walk: Walk; readonly lowestId: string }[] = [];

  constructor(
    private readonly sql: Sql,
    private readonly rows: number,
  ) {}

  /**
   * The id down to which every walk has searched. Null if the search is complete, because the page is full or all walks
   * have ended.
   */
  get searchedDownTo(): string | null {
    return this.certain.length < this.rows ? (this.unfinished[0]?.lowestId ?? null) : null;
  }

  get certain(): TaskViewRow[] {
    const lowestId = this.unfinished[0]?.lowestId ?? '0';
    return this.found.filter(({ id }) => compareTaskIds(id, lowestId) >= 0);
  }

  async step(walk = this.unfinished.shift()?.walk): Promise<void> {
    const next = await walk?.steps.next();
    if (walk === undefined || next?.done !== false) return;
    const { index, ranges, lowestId } = next.value;
    const found: TaskViewRow[] = [];
    for (const range of ranges) {
      if (found.length >= this.rows) break;
      const all = [...range, ...walk.source.conditions];
      const select = `${selectView(walk.source.table, index)} WHERE ${whereOf(all)} ORDER BY t.id DESC LIMIT ?`;
      found.push(...(await this.sql.rows<TaskViewRow>(select, [...valuesOf(all), this.rows])));
    }
    this.found = [...this.found, ...found]
      .sort((left, right) => compareTaskIds(right.id, left.id))
      .slice(0, this.rows);
    if (lowestId !== null) this.unfinished.push({ walk, lowestId });
    this.unfinished.sort((left, right) => compareTaskIds(right.lowestId, left.lowestId));
  }
}

/**
 * Searches all task tables within a time budget, newest task first. Pass `states` to search several states instead of
 * `selection.state`.
 */
export const searchTasks = async (
  sql: Sql,
  selection: TaskSelection,
  states: readonly (TaskState | undefined)[] = [selection.state],
): Promise<FoundTasks> => {
  const idRanges = await readIdRanges(sql, selection);
  const merged = new MergedWalks(sql, selection.rows);
  for (const state of states) {
    const queueIds = await queuesOf(sql, { ...selection, state });
    for (const walk of await walksOf(sql, { ...selection, queueIds, state, idRanges }))
      await merged.step(walk);
  }
  const deadlineMs = performance.now() + (selection.budgetMs ?? budgetOf(selection));
  while (merged.searchedDownTo !== null && performance.now() < deadlineMs) await merged.step();
  const { certain, searchedDownTo } = merged;
  const reached = searchedDownTo === null ? null : await readTask(sql, searchedDownTo);
  return {
    rows: await toRecords(sql, certain),
    searchedDownTo,
    lookedBackTo: reached === null ? undefined : lookedBackTo(reached.enqueuedAtMs, selection),
  };
};
