import { Injectable } from '@nestjs/common';
import {
  limits,
  type OneStrip,
  type OneStripQuery,
  type ThreadStrip,
  type ThreadStripPage,
  type ThreadStripQuery,
} from '@spool/contracts';
import { ProblemFactsSource } from '../../core/problem-facts-source.js';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { type Caller, coversEveryQueue, coversQueue } from '../../shared/caller.js';
import { indexBy } from '../../shared/collections.js';
import { Cursors, hexValue, numberValue, timeValue } from '../../shared/cursor.js';
import { threadNotFound } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { readFinishedHours } from '../../store/search/finished-by-thread.js';
import { threadScopeNamed, visibleQueueIds } from '../../store/queues/queues.js';
import { readClock } from '../../store/sql/clock.js';
import { countMembersAhead } from '../../store/threads/strip-tasks.js';
import { readTask } from '../../store/tasks/task-views.js';
import {
  hoursSince,
  mostSampled,
  readThreadFronts,
  sampleThreadsOfPrefix,
} from '../../store/threads/thread-fronts.js';
import { countMatchingHolds, type HoldKind, listHolds, readHolds } from '../../store/threads/thread-holds.js';
import { hasMemberIn, searchThreads } from '../../store/threads/thread-views.js';
import { threadKeyOf } from '../../store/threads/threads.js';
import { type ActiveSample, ActiveThreads } from './active-threads.js';
import {
  comparePositions,
  type Listed,
  listSample,
  parts,
  partsShown,
  type StripPosition,
} from './strip-order.js';
import { readStrips, toStripTask } from './strips.js';

interface Selection extends Pick<ThreadStripQuery, 'show'> {
  readonly prefix: string | null;
  readonly queueIds: readonly number[] | null;
  readonly after: StripPosition | null;
  readonly rows: number;
}

interface Found {
  readonly listed: readonly Listed[];
  /** The position to resume from, if the search ended early. */
  readonly searchedTo: StripPosition | null;
}

/**
 * Returns the threads to consider for the list, from the cached sample of active threads. A search by prefix also reads
 * the first matching threads from the database, because the sample may have missed them.
 */
const readCandidates = async (sql: Sql, sample: ActiveSample, { prefix, queueIds }: Selection) => {
  if (prefix === null) return { ...listSample(sample.threads, sample, queueIds), isWhole: false };
  const keys = await sampleThreadsOfPrefix(sql, prefix);
  const read = await readThreadFronts(sql, keys, sample.longTaskIds, sample.nowMs);
  const sampled = sample.threads.filter(({ threadId }) => threadId.startsWith(prefix));
  const threads = [...indexBy([...sampled, ...read], ({ key }) => key).values()];
  return { ...listSample(threads, sample, queueIds), isWhole: keys.length < mostSampled.ofPrefix };
};

/** Reads the held threads for one section of the list, starting after the cursor. */
const findHolds = async (sql: Sql, selection: Selection, part: number, kind: HoldKind): Promise<Listed[]> => {
  const { show, prefix, queueIds, after, rows } = selection;
  if (show === 'all' || !partsShown[show].includes(part) || (after?.[0] ?? 0) > part || rows <= 0) return [];
  const from = after?.[0] === part ? { heldAtMs: after[1], key: after[2] } : null;
  const holds = await listHolds(sql, { queueIds, prefix, keys: null, group: null, after: from, rows }, kind);
  return holds.map((hold) => ({ thread: hold, position: [part, hold.heldAtMs, hold.key] }));
};

const findActive = async (sql: Sql, sample: ActiveSample, selection: Selection) => {
  const { show, prefix, queueIds, after, rows } = selection;
  const shown = show === 'all' ? [] : partsShown[show];
  const [holds, candidates] = await Promise.all([
    countMatchingHolds(sql, { queueIds, prefix, keys: null, group: null }),
    readCandidates(sql, sample, selection),
  ]);
  const countOf = (part: number): number =>
    candidates.listed.filter(({ position }) => position[0] === part).length;
  const isCut = (cut: ReadonlySet<number>): boolean =>
    !candidates.isWhole && (queueIds === null ? cut.size > 0 : queueIds.some((id) => cut.has(id)));
  const rest = (show === 'running' ? candidates.running : candidates.listed).filter(
    ({ position }) =>
      shown.includes(position[0]) && (after === null || comparePositions(position, after) > 0),
  );
  // A hold is either caused by a dead task or placed deliberately. Query each kind only if its count is above zero.
  const hasDeliberate = holds.threads > holds.deaths;
  const dead =
    holds.deaths > 0 ? await findHolds(sql, selection, parts.dead, hasDeliberate ? 'deaths' : 'all') : [];
  const room = rows - dead.length - rest.filter(({ position }) => position[0] < parts.held).length;
  const held = hasDeliberate
    ? await findHolds(sql, { ...selection, rows: room }, parts.held, 'deliberate')
    : [];
  const listed = [...dead, ...held, ...rest].sort((left, right) =>
    comparePositions(left.position, right.position),
  );
  return {
    listed: listed.slice(0, rows),
    searchedTo: null,
    stuck: {
      count: holds.threads + countOf(parts.stuck) + countOf(parts.paused),
      isAtLeast: isCut(sample.cut.stuck),
    },
    running: { count: candidates.running.length, isAtLeast: isCut(sample.cut.running) },
  };
};

const findAll = async (sql: Sql, { prefix, queueIds, after, rows }: Selection): Promise<Found> => {
  const { threads, searchedTo } = await searchThreads(sql, {
    sort: 'oldest',
    threadId: null,
    prefix,
    queueIds,
    after: after && [after[1], after[2]],
    rows,
  });
  return {
    listed: threads.map((thread) => ({ thread, position: [0, thread.createdAtMs, thread.key] })),
    searchedTo: searchedTo && [0, ...searchedTo],
  };
};

const idOf = (task: ThreadStrip['front'] | ThreadStrip['waiting'][number]): string | null =>
  task === null || 'hidden' in task ? null : task.id;

const isEmpty = ({ ended, front, hold }: ThreadStrip): boolean =>
  ended.length === 0 && front === null && hold === null;

/** Hides a thread's current state, unless the thread has a live task or a hold in one of the caller's queues. */
const withinReach = async (
  sql: Sql,
  strip: ThreadStrip,
  key: string,
  queueIds: readonly number[] | null,
): Promise<ThreadStrip> => {
  if (queueIds === null || (await hasMemberIn(sql, key, queueIds))) return strip;
  const holdQueueId = (await readHolds(sql, [key])).get(key)?.queueId;
  if (holdQueueId !== undefined && queueIds.includes(holdQueueId)) return strip;
  return {
    ...strip,
    front: null,
    waiting: [],
    moreWaiting: 0,
    hold: null,
    stuck: null,
    obstacle: undefined,
    override: undefined,
    limit: undefined,
  };
};

const readOutside = async (
  sql: Sql,
  strip: ThreadStrip,
  { threadKey, taskId, caller }: { threadKey: string; taskId: string; caller: Caller },
): Promise<OneStrip['outside']> => {
  if ([...strip.ended, strip.front, ...strip.waiting].some((task) => idOf(task) === taskId)) return undefined;
  if (strip.gaps?.some((gap) => gap.taskId === taskId) === true) return undefined;
  const task = await readTask(sql, taskId);
  if (task?.threadKey !== threadKey || !coversQueue(caller, task.queue)) return undefined;
  const shown = toStripTask({ ...task, startedAtMs: task.completion?.startedAtMs ?? null }, task.queue);
  if (task.state !== 'ENQUEUED') return { task: shown };
  const most = limits.stripTasksCounted;
  const ahead = await countMembersAhead(sql, { threadKey, frontId: idOf(strip.front) }, task, most);
  return { task: shown, ahead: ahead < most ? ahead : undefined };
};

@Injectable()
export class StripsService {
  constructor(
    private readonly cursors: Cursors,
    private readonly active: ActiveThreads,
    private readonly problems: ProblemFactsSource,
  ) {}

  /**
   * Returns a page of strips (summaries of each thread's ended, current and waiting tasks), with the counts of stuck
   * and running threads. Throws `queue_not_found`.
   */
  async list(query: ThreadStripQuery, caller: Caller, reads: Reads): Promise<ThreadStripPage> {
    const page = this.cursors.page('thread-strips', query, [numberValue, timeValue, hexValue]);
    const isOfAllQueues = query.queue === undefined && coversEveryQueue(caller);
    const sample = await (isOfAllQueues ? this.active.read() : this.active.readByQueue());
    return await reads.readSnapshot(async (sql) => {
      const [nowMs, queueIds] = await Promise.all([
        readClock(sql),
        visibleQueueIds(sql, caller, query.queue),
      ]);
      const selection = {
        show: query.show,
        prefix: query.prefix ?? null,
        queueIds,
        after: page.after,
        rows: page.rows,
      };
      const { stuck, running, ...active } = await findActive(sql, { ...sample, nowMs }, selection);
      const { listed, searchedTo } = query.show === 'all' ? await findAll(sql, selection) : active;
      const { items, nextCursor } = page.of(
        listed,
        ({ thread }) => thread,
        ({ position }) => [...position],
        searchedTo && [...searchedTo],
      );
      const fromMs = nowMs - limits.stripHistoryMs;
      const period = { fromMs, hours: hoursSince(fromMs, nowMs) };
      const strips = await readStrips(sql, items, {
        caller,
        facts: sample.facts,
        nowMs,
        period,
        tasks: limits.stripTasks,
      });
      // Drop threads that have nothing left to show. The cached sample may still contain a thread that was just erased,
      // and its id must not appear.
      const existing = query.show === 'all' ? strips : strips.filter((strip) => !isEmpty(strip));
      return { items: existing, nextCursor, stuck, running, checkedAt: isoTime(nowMs) };
    });
  }

  /**
   * Returns one thread's strip: a summary of its ended, current and waiting tasks. This also works for an ended thread,
   * as long as its tasks are retained. Throws `thread_not_found`, `queue_not_found`.
   */
  async get({ threadId, queue, taskId }: OneStripQuery, caller: Caller, reads: Reads): Promise<OneStrip> {
    const facts = await this.problems.readPromptly();
    return await reads.readSnapshot(async (sql) => {
      const [scopeQueueId, queueIds, nowMs, hours] = await Promise.all([
        threadScopeNamed(sql, caller, queue),
        visibleQueueIds(sql, caller, undefined),
        readClock(sql),
        readFinishedHours(sql),
      ]);
      const key = threadKeyOf(scopeQueueId, threadId);
      const read = { caller, facts, nowMs, period: { fromMs: 0, hours }, tasks: limits.oneStripTasks };
      const [whole] = await readStrips(sql, [{ key, threadId, scopeQueueId }], read);
      const strip = whole && (await withinReach(sql, whole, key, queueIds));
      const outside =
        strip === undefined || taskId === undefined
          ? undefined
          : await readOutside(sql, strip, { threadKey: key, taskId, caller });
      if (strip === undefined || (isEmpty(strip) && strip.gaps?.length === 0 && outside === undefined))
        throw threadNotFound(threadId);
      return { ...strip, outside, checkedAt: isoTime(nowMs) };
    });
  }
}
