import { Injectable } from '@nestjs/common';
import { type HistoryByThreadQuery, limits, type ThreadHistory, type ThreadRun } from '@spool/contracts';
import { earliestArrival, type Overtake, overtakeOf, type Turn } from '@spool/thread-engine';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { type Caller, coversEveryQueue } from '../../shared/caller.js';
import { indexBy } from '../../shared/collections.js';
import { Cursors, idValue, numberValue, timeValue } from '../../shared/cursor.js';
import { listedCauseOf } from '../../shared/listed-cause.js';
import { isoTime, isoTimeOrNull } from '../../shared/time.js';
import { listOwnQueues, type QueueRecord, threadScopeNamed } from '../../store/queues/queues.js';
import { selectThreadMembers } from '../../store/tasks/task-views.js';
import { selectThreadEvents, type ThreadEventRecord } from '../../store/threads/thread-events.js';
import {
  latestRun,
  newestFirst,
  readRunning,
  readTasksOfRuns,
  type RunPosition,
  selectThreadRuns,
  type ThreadRunRecord,
} from '../../store/threads/thread-runs.js';
import { readThreadParts, type ThreadPart } from '../../store/threads/thread-scopes.js';
import { threadKeyOf } from '../../store/threads/threads.js';
import { readEventPresenter } from './event-presenter.js';
import { readSummary } from './history-summary.js';

/** Reads the history of a thread: its runs and its events (R35). */
@Injectable()
export class ThreadHistoryService {
  constructor(private readonly cursors: Cursors) {}

  /**
   * A page of a thread's history in the caller's queues, newest first. A run is listed for as long as its task is
   * retained, even after the thread has ended. Throws `queue_not_found`.
   */
  list(
    { summary: isCounted, ...query }: HistoryByThreadQuery,
    caller: Caller,
    reads: Reads,
  ): Promise<ThreadHistory> {
    const page = this.cursors.page('thread-history', query, [
      timeValue,
      idValue,
      numberValue,
      idValue,
      numberValue,
      idValue,
    ]);
    return reads.readSnapshot(async (sql) => {
      const scope = await threadScopeNamed(sql, caller, query.queue);
      const threadKey = threadKeyOf(scope, query.threadId);
      const queues = indexBy(await listOwnQueues(sql, caller), ({ id }) => id);
      const parts = await readThreadParts(sql, { scope, threadId: query.threadId }, [...queues.values()]);
      const queueIds = [...queues.keys()];
      const running = page.after === null ? await readRunning(sql, threadKey, queueIds) : null;
      const [endedAtMs, taskId, attempt] = page.after ?? positionOf(latestRun);
      const searched = { parts, before: { endedAtMs, taskId, attempt }, fromMs: query.from ?? 0 };
      const [ended, events, later, summary] = await Promise.all([
        selectThreadRuns(sql, { ...searched, rows: page.rows }),
        selectThreadEvents(sql, {
          ...searched,
          parts: scope === 0 && coversEveryQueue(caller) ? withoutQueueToo(parts) : parts,
          rows: limits.listItems + 1,
        }),
        page.after === null ? readEarliestWaiting(sql, threadKey, queueIds) : turnOf(page.after),
        isCounted === true && page.after === null ? readSummary(sql, parts, queues) : undefined,
      ]);
      const runs = await markOvertakes(sql, running === null ? ended : [running, ...ended], later);
      const last = lastOfPage(runs, events, query.limit);
      const isInPage = (entry: ThreadRunRecord | ThreadEventRecord): boolean =>
        last === undefined || newestFirst(placeOf(entry), placeOf(last)) <= 0;
      const [shownRuns, shownEvents] = [runs.filter(isInPage), events.filter(isInPage)];
      const earliest = shownRuns.at(-1)?.earliest ?? later;
      return {
        items: shownRuns.map((run) => toRunResponse(run, queues)),
        events: shownEvents.map(await readEventPresenter(sql, shownEvents, queues, caller)),
        summary,
        nextCursor:
          last === undefined ? null : page.cursorAt([...positionOf(last), ...valuesOfTurn(earliest)]),
        lookedBackTo: isoTimeOrNull(last?.endedAtMs ?? null),
      };
    });
  }
}

/** Adds the holds that are listed under no queue. */
const withoutQueueToo = (parts: readonly ThreadPart[]): ThreadPart[] =>
  parts.map(({ threadKey, queueIds }) => ({ threadKey, queueIds: [0, ...queueIds] }));

/** The entry with which a page ends, because it has enough runs or enough events. Undefined for the last page. */
const lastOfPage = (
  runs: readonly ThreadRunRecord[],
  events: readonly ThreadEventRecord[],
  limit: number,
): ThreadRunRecord | ThreadEventRecord | undefined => {
  const ends = [
    ...(runs.length > limit ? runs.slice(limit - 1, limit) : []),
    ...(events.length > limits.listItems ? events.slice(limits.listItems - 1, limits.listItems) : []),
  ];
  return ends.sort((left, right) => newestFirst(placeOf(left), placeOf(right)))[0];
};

/** Where a run or an event stands in a thread's history. A run in progress has no end time, so it comes before all. */
const placeOf = ({ endedAtMs, taskId, attempt }: RunPosition | ThreadRunRecord): RunPosition =>
  endedAtMs === null ? latestRun : { endedAtMs, taskId, attempt };

const positionOf = (entry: RunPosition | ThreadRunRecord): [number, string, number] => {
  const { endedAtMs, taskId, attempt } = placeOf(entry);
  return [endedAtMs, taskId, attempt];
};

const noTask = '0';

/**
 * Encodes a task's attempt for the history cursor. The cursor carries the earliest-enqueued task of the pages so far,
 * so that the next page can tell which of its runs overtook that task. Otherwise the result would depend on the page
 * size.
 */
const valuesOfTurn = (turn: Turn | null): [string, number, string] => [
  turn?.taskId ?? noTask,
  turn?.attempt ?? 0,
  turn?.restartedFrom ?? noTask,
];

const turnOf = ([, , , taskId, attempt, origin]: readonly [
  number,
  string,
  number,
  string,
  number,
  string,
]): Turn | null =>
  taskId === noTask ? null : { taskId, attempt, restartedFrom: origin === noTask ? null : origin };

/** Among the first waiting tasks of a thread, finds the task that arrived first, and returns its next attempt. */
const readEarliestWaiting = async (
  sql: Sql,
  threadKey: string,
  queueIds: readonly number[],
): Promise<Turn | null> => {
  const members = await selectThreadMembers(sql, {
    threadKey,
    afterMs: 0,
    afterId: noTask,
    rows: limits.lookAheadTasks,
  });
  return members
    .filter(({ lease, queueId }) => lease === null && queueIds.includes(queueId))
    .map(({ id, attempt, restartedFrom }) => ({ taskId: id, attempt: attempt + 1, restartedFrom }))
    .reduce<Turn | null>(earliestArrival, null);
};

interface MarkedRun extends ThreadRunRecord {
  readonly type: string | null;
  readonly overtook: Overtake | null;
  /** Among this run and all later runs, the run whose task arrived first. */
  readonly earliest: Turn;
}

/** Marks each run that overtook a task which had arrived earlier. The runs are ordered newest first. */
const markOvertakes = async (
  sql: Sql,
  runs: readonly ThreadRunRecord[],
  later: Turn | null,
): Promise<MarkedRun[]> => {
  const tasks = await readTasksOfRuns(
    sql,
    runs.map(({ taskId }) => taskId),
  );
  let earliest = later;
  return runs.map((run) => {
    const { type = null, restartedFrom = null } = tasks.get(run.taskId) ?? {};
    const turn = { ...run, restartedFrom };
    const overtook = overtakeOf(turn, earliest);
    earliest = earliestArrival(earliest, turn);
    return { ...run, type, overtook, earliest };
  });
};

const toRunResponse = (run: MarkedRun, queues: ReadonlyMap<number, QueueRecord>): ThreadRun => ({
  taskId: run.taskId,
  queue: queues.get(run.queueId)?.name ?? '',
  ...(run.type === null ? {} : { type: run.type }),
  attempt: run.attempt,
  workerId: run.workerId,
  startedAt: isoTime(run.startedAtMs),
  endedAt: isoTimeOrNull(run.endedAtMs),
  outcome: run.outcome,
  ...(run.error === null ? {} : { error: run.error, ...listedCauseOf({ ...run.error, stack: run.stack }) }),
  ...(run.overtook === null ? {} : { overtook: run.overtook }),
});
