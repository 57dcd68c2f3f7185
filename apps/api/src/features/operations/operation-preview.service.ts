import { Injectable } from '@nestjs/common';
import {
  limits,
  actionTraits,
  type OperationAction,
  type OperationPreview,
  type OperationRequest,
  type PreviewedThread,
  type PreviewPaging,
} from '@spool/contracts';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { Redaction } from '../../http/redaction.js';
import { type Caller, mayRead } from '../../shared/caller.js';
import { hiddenError } from '../../shared/listed-cause.js';
import { Cursors, hexValue } from '../../shared/cursor.js';
import { isoTime, isoTimeOrNull } from '../../shared/time.js';
import { readSomeErrors } from '../../store/dead-tasks/dead-task-samples.js';
import { countHeldBySelected } from '../../store/threads/death-holds.js';
import { findEarlierDead } from '../../store/operations/earlier-dead.js';
import type { WaitingFinalTask } from '../../store/operations/final-tasks.js';
import { countLaterAhead, countRanPast } from '../../store/operations/later-tasks.js';
import { readLeases } from '../../store/leases/leases.js';
import {
  countByQueue,
  countSuperseded,
  countThreadsTouched,
  countWithReturning,
  findOtherOperations,
  type OperationSelection,
  type SelectedOfQueue,
  selectSample,
} from '../../store/operations/operation-subjects.js';
import { hidePending } from '../../store/operations/pending-operations.js';
import { countGroupsTouched, selectGroupsTouched } from '../../store/operations/previewed-groups.js';
import { countKeysTouched } from '../../store/operations/previewed-keys.js';
import { listQueues } from '../../store/queues/queues.js';
import {
  readSurroundings,
  type SelectedThread,
  selectFirstOfThreads,
  selectThreadsTouched,
} from '../../store/operations/restart-previews.js';
import { readClock } from '../../store/sql/clock.js';
import { threadKeyOf } from '../../store/threads/threads.js';
import { findFinalTasks, sideEffectsOf } from './future-tasks.js';
import { resolveFilter, selectionOf, withSearchedIds } from './operation-selection.js';

/** Predicts the effect of an operation (a dry run). */
@Injectable()
export class OperationPreviewService {
  constructor(
    private readonly cursors: Cursors,
    private readonly redaction: Redaction,
  ) {}

  /** The effect that the request would have now, and a page of the threads that it would change. */
  async preview(
    request: OperationRequest,
    paging: PreviewPaging,
    caller: Caller,
    reads: Reads,
  ): Promise<OperationPreview> {
    const { action, filter, first } = request;
    this.redaction.checkSearch(filter.q, '/filter/q');
    const scope = { action, ...filter, ...(first !== undefined && { first }), ...paging };
    const page = this.cursors.page('operation-preview', scope, [hexValue]);
    const nowMs = await reads.read(readClock);
    const untilNow = { ...request, filter: { ...filter, to: Math.min(filter.to ?? nowMs, nowMs) } };
    const searched = await withSearchedIds(reads, untilNow, caller);
    return await reads.readSnapshot(async (sql) => {
      const selection = await selectionOf(sql, searched, caller);
      const finalTasks = await findFinalTasks(sql, untilNow, caller);
      const counted = await countByQueue(sql, selection);
      const selected = sumOf(counted, 'count');
      const possible =
        actionTraits[action].subject === 'enqueued task'
          ? withReturning(counted, await countWithReturning(sql, await resolveFilter(sql, searched, caller)))
          : counted;
      const hasExcluded = counted.some(({ excluded }) => excluded > 0);
      const superseded = hasExcluded ? await countSuperseded(sql, selection) : undefined;
      const totals = {
        action,
        takenAt: isoTime(nowMs),
        lastId: first === undefined ? undefined : selection.ids?.at(-1),
        ...toTotals(action, await withFinalTasks(sql, possible, finalTasks), superseded),
        mayReturn: sumOf(possible, 'count') - selected || undefined,
        pendingIn: hasExcluded
          ? await hidePending(sql, await findOtherOperations(sql, selection), caller)
          : undefined,
        earlierDead: page.after === null ? await findEarlierDead(sql, selection, selected) : undefined,
        limitKeys:
          page.after === null && mayRead(caller) ? await countKeysTouched(sql, selection) : undefined,
        sideEffects:
          page.after === null ? await sideEffectsOf(sql, request, selection, finalTasks) : undefined,
      };
      if (actionTraits[action].subject !== 'dead task')
        return { ...totals, ...(await previewSample(sql, selection)) };
      const range = { afterKey: page.after?.[0] ?? null, rows: page.rows };
      const { items, nextCursor } = page.of(
        await selectThreadsTouched(sql, selection, range),
        (thread) => thread,
        ({ key }) => [key],
      );
      const queueIds = selection.coveredQueueIds ?? (await listQueues(sql)).map(({ id }) => id);
      const { threads, lookedBackTo } = await previewThreads(sql, { selection, queueIds, nowMs }, items);
      const hasEveryThread = page.after === null && nextCursor === null;
      return {
        ...totals,
        threadCount: hasEveryThread ? items.length : await countThreadsTouched(sql, selection),
        ...(mayRead(caller) ? await readSomeErrors(sql, selection) : {}),
        // The sample of headlines would also count the tasks that another operation already has.
        ...(hasExcluded && { headlineSample: undefined }),
        ...(page.after === null && (await previewGroups(sql, selection, caller))),
        lookedBackTo,
        threads: { items: threads, nextCursor },
        heldThreads: action === 'delete' ? await countHeldBySelected(sql, selection) : undefined,
      };
    });
  }
}

/**
 * Adds the final tasks of open joins to an erasure's per-queue counts. These tasks are not enqueued yet, so each counts
 * under the queue that it would go to.
 */
const withFinalTasks = async (
  sql: Sql,
  counted: readonly SelectedOfQueue[],
  finalTasks: readonly WaitingFinalTask[],
): Promise<readonly SelectedOfQueue[]> => {
  if (finalTasks.length === 0) return counted;
  const byQueue = Map.groupBy(finalTasks, ({ queueId }) => queueId);
  const byName = new Map(counted.map((one) => [one.queue, one]));
  for (const { id, name, isPaused } of await listQueues(sql)) {
    const tasks = byQueue.get(id);
    if (tasks === undefined) continue;
    const { count = 0, withoutThread = 0 } = byName.get(name) ?? {};
    byName.set(name, {
      queue: name,
      isPaused,
      count: count + tasks.length,
      excluded: 0,
      withoutThread: withoutThread + tasks.filter(({ hasThread }) => !hasThread).length,
    });
  }
  return sortedByName(byName.values());
};

/**
 * Merges two sets of per-queue counts by taking the larger numbers. `counted` has the tasks that are selected now.
 * `possible` has the tasks that match the filter now or soon may, such as running tasks. `counted` can still be larger,
 * because `retry-now` also selects the other failed tasks of the same threads (R30).
 */
const withReturning = (
  counted: readonly SelectedOfQueue[],
  possible: readonly SelectedOfQueue[],
): readonly SelectedOfQueue[] => {
  const byName = new Map(counted.map((one) => [one.queue, one]));
  for (const one of possible) {
    const selected = byName.get(one.queue) ?? one;
    const withoutThread = Math.max(one.withoutThread, selected.withoutThread);
    const withThread = Math.max(one.count - one.withoutThread, selected.count - selected.withoutThread);
    byName.set(one.queue, { ...one, withoutThread, count: withoutThread + withThread });
  }
  return sortedByName(byName.values());
};

const sortedByName = (counted: Iterable<SelectedOfQueue>): SelectedOfQueue[] =>
  [...counted].sort((left, right) => ((left.queue ?? '') < (right.queue ?? '') ? -1 : 1));

type Counted = 'count' | 'excluded' | 'withoutThread';

const sumOf = (counted: readonly SelectedOfQueue[], name: Counted): number =>
  counted.reduce((total, queue) => total + queue[name], 0);

const toTotals = (action: OperationAction, counted: readonly SelectedOfQueue[], superseded = 0) => {
  const sum = (name: Counted): number => sumOf(counted, name);
  const code = action === 'release' ? 'held_by_death' : 'in_another_operation';
  return {
    total: sum('count'),
    eligible: sum('count') - sum('excluded'),
    notEligible: (
      [
        { code, count: sum('excluded') - superseded },
        { code: 'superseded', count: superseded },
      ] as const
    ).filter(({ count }) => count > 0),
    queues: counted.flatMap(({ queue, count, excluded, isPaused }) =>
      queue === null || count === excluded ? [] : { queue, count: count - excluded, paused: isPaused },
    ),
    withoutThread: sum('withoutThread'),
  };
};

const previewGroups = async (sql: Sql, selection: OperationSelection, caller: Caller) => {
  const groups = await selectGroupsTouched(sql, selection);
  return {
    groups: mayRead(caller) ? groups : groups.map((group) => ({ ...group, ...hiddenError })),
    groupCount: groups.length === limits.filterValues ? await countGroupsTouched(sql, selection) : undefined,
  };
};

const previewSample = async (sql: Sql, selection: OperationSelection) => ({
  threadCount: await countThreadsTouched(sql, selection),
  lookedBackTo: null,
  threads: { items: [], nextCursor: null },
  sample: await selectSample(sql, selection),
});

interface PreviewScope {
  readonly selection: OperationSelection;
  /** The queues that the caller may read. */
  readonly queueIds: readonly number[];
  readonly nowMs: number;
}

/** Shows, for a page of threads, where the restarted tasks would stand in each thread. */
const previewThreads = async (
  sql: Sql,
  { selection, queueIds, nowMs }: PreviewScope,
  threads: readonly SelectedThread[],
): Promise<{ readonly threads: PreviewedThread[]; readonly lookedBackTo: string | null }> => {
  const keys = threads.map(({ key }) => key);
  const tasks = Map.groupBy(await selectFirstOfThreads(sql, selection, keys), ({ threadKey }) => threadKey);
  const firsts = [...tasks.values()].flatMap(([first]) => first ?? []);
  const surroundings = await readSurroundings(sql, firsts, nowMs);
  const leases = await readLeases(sql, keys);
  const ranPast = await countRanPast(sql, tasks, queueIds);
  const withDueMembers = new Map([...tasks].filter(([key]) => (surroundings.get(key)?.ahead ?? 0) > 0));
  const laterAhead = await countLaterAhead(sql, withDueMembers, nowMs);
  const previewed = threads.map(({ key, threadId, queueName, count }): PreviewedThread => {
    const lease = leases.get(key);
    const { ahead = 0, behind = 0 } = surroundings.get(key) ?? {};
    const returnsInFront = tasks.get(key)?.some(({ holdsThread }) => holdsThread) === true;
    return {
      threadId,
      queue: threadKeyOf(0, threadId) === key ? null : queueName,
      count,
      tasks: (tasks.get(key) ?? []).map(({ id, queue, type, scheduledAtMs, diedAtMs }) => ({
        id,
        queue,
        type,
        scheduledAt: isoTime(scheduledAtMs),
        diedAt: isoTime(diedAtMs),
      })),
      inProgress: lease !== undefined && queueIds.includes(lease.queueId) ? lease.taskId : null,
      ...(returnsInFront ? { ahead: 0, behind: ahead + behind } : { ahead, behind }),
      ranPast: ranPast.counts.get(key) ?? 0,
      laterAhead: laterAhead.get(key) || undefined,
    };
  });
  return { threads: previewed, lookedBackTo: isoTimeOrNull(ranPast.lookedBackToMs) };
};
