import { Injectable } from '@nestjs/common';
import {
  compileFilter,
  endTimesOf,
  enqueueTimesOf,
  type FoundTask,
  limitKey,
  limits,
  type SearchedPage,
  type SearchQuery,
  type SuggestedThread,
  type Suggestions,
  tag,
  taskId,
  type TaskSummary,
} from '@spool/contracts';
import { KeyCountsCache } from '../../core/key-counts-cache.js';
import { ScanPacer } from '../../core/scan-pacer.js';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { Redaction } from '../../http/redaction.js';
import { toTaskSummaryResponse } from '../../http/task-presenter.js';
import { type Caller, coversEveryQueue } from '../../shared/caller.js';
import { Cursors, idValue } from '../../shared/cursor.js';
import { hasEndedTask } from '../../store/search/finished-by-thread.js';
import { findQueuesOfKey } from '../../store/queues/key-counts.js';
import { readPayloadMatches } from '../../store/search/payload-matches.js';
import {
  listOwnQueues,
  type QueueRecord,
  threadScopeOf,
  visibleQueueIds,
} from '../../store/queues/queues.js';
import { readThreadParts, threadKeysOf } from '../../store/threads/thread-scopes.js';
import { readClock } from '../../store/sql/clock.js';
import { searchTasks } from '../../store/search/task-search.js';
import { readRootCauses } from '../../store/tasks/root-causes.js';
import { findTagsWithValue } from '../../store/tasks/task-tags.js';
import { readTask, type TaskRecord } from '../../store/tasks/task-views.js';
import { readThreadIdsAround, searchThreads, type ThreadView } from '../../store/threads/thread-views.js';

/** Finds tasks, threads and queues by the texts that operators type. */
@Injectable()
export class SearchService {
  constructor(
    private readonly cursors: Cursors,
    private readonly redaction: Redaction,
    private readonly pacer: ScanPacer,
    private readonly keyCounts: KeyCountsCache,
  ) {}

  /**
   * Returns a page of the tasks that match a filter, newest first. A slow search ends early, and returns a short page
   * with a cursor to continue from. Throws `queue_not_found`, and `validation_failed` for a payload search if payloads
   * are redacted.
   */
  async findTasks(query: SearchQuery, caller: Caller, reads: Reads): Promise<SearchedPage<FoundTask>> {
    const { values, texts } = compileFilter(query.q);
    const inPayload = texts.find(({ field }) => field === 'payload')?.text;
    this.redaction.checkSearch(query.q);
    const page = this.cursors.page('search', query, [idValue]);
    const search = reads.readSnapshot(async (sql) => {
      const { queue, threadId, ...exact } = values;
      const nowMs = await readClock(sql);
      const { rows, searchedDownTo, lookedBackTo } = await searchTasks(sql, {
        ...exact,
        ...enqueueTimesOf(values, nowMs),
        ...endTimesOf(values, nowMs),
        texts,
        queueIds: await visibleQueueIds(sql, caller, queue),
        threadKeys: threadId === undefined ? null : await threadKeysOf(sql, threadId),
        belowId: page.after?.[0] ?? null,
        rows: page.rows,
      });
      const searchedTo = searchedDownTo === null ? null : ([searchedDownTo] as const);
      const matches = inPayload === undefined ? null : await readPayloadMatches(sql, rows, inPayload);
      const causes = await readRootCauses(sql, rows);
      const toFound = (row: TaskRecord): FoundTask => ({
        ...toTaskSummaryResponse(row),
        ...causes.get(row.id),
        payloadMatch: matches?.get(row.id),
      });
      return { lookedBackTo, ...page.of(rows, toFound, ({ id }) => [id], searchedTo) };
    });
    return await this.pacer.pace(query, search);
  }

  /** Suggests tasks, queues and threads that match the typed text, from the queues that the caller may access. */
  async suggest(
    { text, limitKeys }: { readonly text: string; readonly limitKeys?: boolean | undefined },
    caller: Caller,
    reads: Reads,
  ): Promise<Suggestions> {
    const isKey = limitKeys === true && limitKey.safeParse(text).success;
    const ofKey = isKey ? await this.namesOfQueuesWith(text, caller, reads) : [];
    return await reads.readSnapshot(async (sql) => {
      const queues = await listOwnQueues(sql, caller);
      const names = new Map(queues.map(({ id, name }) => [id, name]));
      const task = taskId.safeParse(text).success ? await readTask(sql, text) : null;
      const queueIds = coversEveryQueue(caller) ? null : [...names.keys()];
      const threads = await findThreads(sql, text, queues, queueIds);
      const shown = task !== null && names.has(task.queueId) ? toTaskSummaryResponse(task) : null;
      const tagged = await findNewestTagged(sql, text, queueIds);
      const causes = await readRootCauses(sql, shown === null ? tagged : [shown, ...tagged]);
      const withCause = (one: TaskSummary) => ({ ...one, ...causes.get(one.id) });
      return {
        limitKeyQueues: ofKey.length === 0 ? undefined : ofKey,
        task: shown && withCause(shown),
        tagged: tagged.map(withCause),
        queues: containing([...names.values()], text).slice(0, limits.suggestions),
        threads: threads.map(({ threadId, scopeQueueId, size }) => ({
          threadId,
          queue: names.get(scopeQueueId) ?? null,
          size,
          match: matchOf(threadId, text),
        })),
      };
    });
  }

  private async namesOfQueuesWith(key: string, caller: Caller, reads: Reads): Promise<string[]> {
    const queues = await reads.read((sql) => listOwnQueues(sql, caller));
    const current = await reads.read((sql) =>
      findQueuesOfKey(
        sql,
        queues.map(({ id }) => id),
        key,
      ),
    );
    const counted = await this.keyCounts.of(queues.filter(({ id }) => !current.has(id)));
    return queues
      .filter(({ id }) => current.has(id) || counted.get(id)?.byKey.has(key) === true)
      .map(({ name }) => name);
  }
}

/** Finds the newest tasks with a tag that matches the text. `order 4711` and `4711` also match the tag `order:4711`. */
const findNewestTagged = async (
  sql: Sql,
  text: string,
  queueIds: readonly number[] | null,
): Promise<TaskSummary[]> => {
  const meant = new Set([
    text,
    ...(/[ :]/.test(text) ? [text.replace(' ', ':')] : await findTagsWithValue(sql, text)),
  ]);
  const selection = { queueIds, threadKeys: null, belowId: null, rows: limits.suggestions };
  const found = new Map<string, TaskSummary>();
  for (const one of meant) {
    if (found.size >= limits.suggestions || !tag.safeParse(one).success) continue;
    const { rows } = await searchTasks(sql, { ...selection, tag: one });
    for (const row of rows) found.set(row.id, toTaskSummaryResponse(row));
  }
  return [...found.values()].slice(0, limits.suggestions);
};

const contains = (name: string, text: string): boolean => name.toLowerCase().includes(text.toLowerCase());

/** The names that contain a text, the shortest first. */
const containing = (names: readonly string[], text: string): string[] =>
  names.filter((name) => contains(name, text)).sort((left, right) => left.length - right.length);

const matchOf = (threadId: string, text: string): SuggestedThread['match'] => {
  if (threadId.startsWith(text)) return 'prefix';
  return contains(threadId, text) ? 'part' : 'similar';
};

/** Whether at most one character is added, missing, replaced, or swapped with the next. */
const isOneEditApart = (left: string, right: string): boolean => {
  let at = 0;
  while (at < left.length && left[at] === right[at]) at += 1;
  const isRestEqual = (leftSkip: number, rightSkip: number) =>
    left.slice(at + leftSkip) === right.slice(at + rightSkip);
  const isSwapped = left[at] === right[at + 1] && left[at + 1] === right[at];
  return isRestEqual(1, 0) || isRestEqual(0, 1) || isRestEqual(1, 1) || (isSwapped && isRestEqual(2, 2));
};

const comparedIdsEachSide = 5_000;
/**
 * The maximum number of partly matching or similar thread ids to look up. It exceeds the number of suggestions shown,
 * because the caller may not have access to some of the threads.
 */
const maxLookups = 20;

type FoundThread = Pick<ThreadView, 'threadId' | 'scopeQueueId' | 'size'>;

/**
 * Finds threads that have exactly this id and no live tasks left. A partial id cannot match, because ended tasks are
 * indexed only by a hash of their thread id.
 */
const findEndedThreads = async (
  sql: Sql,
  threadId: string,
  queues: readonly QueueRecord[],
  live: readonly FoundThread[],
): Promise<FoundThread[]> => {
  const scopes = Map.groupBy(queues, threadScopeOf);
  for (const { scopeQueueId } of live) scopes.delete(scopeQueueId);
  const found = await Promise.all(
    [...scopes].map(async ([scopeQueueId, ofScope]) => {
      const parts = await readThreadParts(sql, { scope: scopeQueueId, threadId }, ofScope);
      const ended = await Promise.all(
        parts.map(({ threadKey, queueIds }) => hasEndedTask(sql, threadKey, queueIds)),
      );
      return ended.includes(true) ? [{ threadId, scopeQueueId, size: 0 }] : [];
    }),
  );
  return found.flat();
};

/** The ids that a text may stand for, because people say `order 4711` for `order-4711`. */
const spellingsOf = (text: string): Set<string> =>
  new Set([text, ...['-', '_', ':'].map((separator) => text.replaceAll(/ +/g, separator))]);

/** Finds threads by id. Exact matches come first, then prefix matches, substring matches and similar ids. */
const findThreads = async (
  sql: Sql,
  text: string,
  queues: readonly QueueRecord[],
  queueIds: readonly number[] | null,
): Promise<FoundThread[]> => {
  const rows = limits.suggestions;
  const all = { sort: 'oldest', threadId: null, prefix: null, queueIds, after: null, rows } as const;
  const find = async (filter: { threadId: string } | { prefix: string }) =>
    (await searchThreads(sql, { ...all, ...filter })).threads;
  const exact: FoundThread[] = [];
  for (const threadId of spellingsOf(text)) {
    const live = await find({ threadId });
    exact.push(...live, ...(await findEndedThreads(sql, threadId, queues, live)));
    if (exact.length > 0) break;
  }
  const longer = (await find({ prefix: text })).filter(({ threadId }) => threadId !== text);
  const found = [...exact, ...longer];
  if (exact.length > 0 || found.length >= rows) return found.slice(0, rows);
  const ids = (await readThreadIdsAround(sql, text, comparedIdsEachSide)).filter(
    (id) => !id.startsWith(text),
  );
  const similar = ids.filter((id) => isOneEditApart(id.toLowerCase(), text.toLowerCase()));
  for (const threadId of [...new Set([...containing(ids, text), ...similar])].slice(0, maxLookups)) {
    if (found.length >= rows) break;
    found.push(...(await find({ threadId })));
  }
  return found.slice(0, rows);
};
