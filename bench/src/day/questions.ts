import { setTimeout as pause } from 'node:timers/promises';
import type { Connection } from 'mysql2/promise';
import {
  idsOfCustomer,
  newestHotIds,
  newestNightlyIds,
  pageLength,
  rareIds,
  readIdsUntil,
} from './expected-ids.js';
import type { Page, Query, Reader } from './reader.js';
import {
  askedCustomers,
  type DayShape,
  hotThread,
  hourMs,
  largeQueue,
  nightlyQueue,
  rarePositions,
  rareTag,
  rareType,
  rareWord,
  scopedQueue,
  tasksPerCustomer,
} from './shape.js';

export interface Answer {
  readonly found: readonly unknown[];
  /** False if the operator gave up. */
  readonly isWhole: boolean;
  /** When the first response came, if the question repeats a request until its response is complete. */
  readonly firstResponseAtMs?: number;
  /** Called after the measurement, because it may read rows itself. */
  readonly expected: (connection: Connection) => Promise<readonly unknown[]>;
}

export type Question = (reader: Reader, patience: AbortSignal) => Promise<Answer>;
type Questions = Readonly<Record<string, Question>>;

const whole = (found: unknown, expected: unknown): Answer => ({
  found: [found],
  isWhole: true,
  expected: () => Promise.resolve([expected]),
});

const list =
  (path: string, query: Query, expected: readonly number[]): Question =>
  async (reader, patience) => {
    const { ids, isWhole } = await reader.ids(path, query, pageLength, patience);
    return { found: ids, isWhole, expected: () => Promise.resolve(expected) };
  };

const search = (q: string, expected: readonly number[]): Question => list('/v1/search', { q }, expected);

const aboutCustomer = (shape: DayShape, name: string, customer: number, scope: Query): Questions => {
  const threadId = `customer-${customer}`;
  const ids = idsOfCustomer(shape, customer);
  return {
    [`history of ${name}`]: list('/v1/thread-history', { threadId, ...scope }, ids),
    [`tasks of ${name}`]: list('/v1/tasks', { threadId, ...scope }, ids),
    [`search for ${name}`]: search(`thread:${threadId}`, ids),
    [`preview of the erasure of ${name}`]: async (reader) => {
      const request = { action: 'erase', dryRun: true, filter: { threadId, ...scope } };
      const { total } = await reader.json<{ total: number }>('/v1/operations', {}, request);
      return whole(total, tasksPerCustomer);
    },
    [`suggestion of ${name}`]: async (reader) => {
      const { threads } = await reader.json<{ threads: { threadId: string; queue: string | null }[] }>(
        '/v1/search/suggestions',
        { text: threadId },
      );
      return whole([threads[0]?.threadId, threads[0]?.queue], [threadId, scope['queue'] ?? null]);
    },
  };
};

const byThread = (shape: DayShape): Questions => ({
  ...aboutCustomer(shape, 'a thread', askedCustomers.shared, {}),
  ...aboutCustomer(shape, "a queue's own thread", askedCustomers.scoped, { queue: scopedQueue }),
  'history of the hot thread': list('/v1/thread-history', { threadId: hotThread }, newestHotIds(shape)),
  'tasks of the hot thread': list('/v1/tasks', { threadId: hotThread }, newestHotIds(shape)),
});

/** An age moves with the clock, so the page may begin at any task that reached the age during the question. */
const beginningWithin =
  (
    shape: DayShape,
    queue: string,
    [fromMs, untilMs]: readonly [number, number],
    firstId = 0,
  ): Answer['expected'] =>
  async (connection) => {
    const [dueId = 0] = await readIdsUntil(connection, shape, queue, [fromMs, fromMs - 1]);
    const ids = await readIdsUntil(connection, shape, queue, [fromMs, untilMs]);
    return ids.filter((id) => id <= Math.max(dueId, firstId)).slice(0, pageLength);
  };

const aboutYesterday = (shape: DayShape, name: string, queue: string): Questions => {
  const atMs = shape.startMs + hourMs;
  return {
    [`${name} 23 hours ago, by from and to`]: async (reader, patience) => {
      const query = { queue, from: new Date(shape.startMs).toISOString(), to: new Date(atMs).toISOString() };
      const { ids, isWhole } = await reader.ids('/v1/tasks', query, pageLength, patience);
      return { found: ids, isWhole, expected: beginningWithin(shape, queue, [atMs, atMs], ids[0]) };
    },
    [`${name} 23 hours ago, by age`]: async (reader, patience) => {
      const minutes = Math.floor((Date.now() - atMs) / 60_000);
      const boundMs = (): number => Date.now() - minutes * 60_000;
      const firstMs = boundMs();
      const query = { q: `queue:${queue} age:>${minutes}m` };
      const { ids, isWhole } = await reader.ids('/v1/search', query, pageLength, patience);
      return { found: ids, isWhole, expected: beginningWithin(shape, queue, [firstMs, boundMs()], ids[0]) };
    },
  };
};

const byTime = (shape: DayShape): Questions => ({
  ...aboutYesterday(shape, 'the large queue', largeQueue),
  ...aboutYesterday(shape, 'a small queue', scopedQueue),
  'tasks of the nightly queue': list('/v1/tasks', { queue: nightlyQueue }, newestNightlyIds(shape)),
});

const previewOfLargestGroup: Question = async (reader) => {
  const { items } = await reader.json<{ items: { group: string; count: number }[] }>('/v1/dead-tasks/groups');
  const request = { action: 'restart', dryRun: true, filter: { group: items[0]?.group } };
  return whole((await reader.json<{ total: number }>('/v1/operations', {}, request)).total, items[0]?.count);
};

const byScan = (shape: DayShape): Questions => ({
  'preview of the restart of the largest error group': previewOfLargestGroup,
  'a text that no dead task has': list('/v1/dead-tasks', { q: 'error:nowhere' }, []),
  'a rare type': search(`type:${rareType}`, rareIds(shape, rarePositions.type)),
  'a word of a payload': search(`payload:${rareWord}`, rareIds(shape, rarePositions.word)),
});

const filled =
  (path: string, query?: Query): Question =>
  async (reader) =>
    whole((await reader.json<Page>(path, query)).items.length > 0, true);

const served =
  (path: string, query?: Query): Question =>
  async (reader) =>
    whole((await reader.text(path, query)).length > 0, true);

const stripsPauseMs = 100;

/**
 * A day has no workers, and a strip names that obstacle only when it has the facts of the problems. `isAtLeast` cannot
 * tell: it stays true, because a day has more stuck threads than the sample.
 */
const completeStrips: Question = async (reader, patience) => {
  let firstResponseAtMs: number | undefined;
  for (;;) {
    const { items } = await reader.json<{ items: { obstacle?: string }[] }>('/v1/thread-strips');
    firstResponseAtMs ??= performance.now();
    const isWhole = items.some(({ obstacle }) => obstacle !== undefined);
    if (isWhole || patience.aborted) return { ...whole(items.length > 0, true), isWhole, firstResponseAtMs };
    await pause(stripsPauseMs);
  }
};

const otherPages = (shape: DayShape): Questions => ({
  // It comes first, so that it also pays for the facts of the problems.
  'strips of threads': completeStrips,
  'strips of all threads': filled('/v1/thread-strips', { show: 'all' }),
  'strip of the hot thread': served('/v1/thread-strip', { threadId: hotThread }),
  queues: filled('/v1/queues'),
  'a queue': served(`/v1/queues/${largeQueue}`),
  'backlog of a queue': served(`/v1/queues/${largeQueue}/backlog`),
  'next tasks of a queue': served(`/v1/queues/${largeQueue}/next`),
  problems: served('/v1/problems'),
  metrics: served('/metrics'),
  'newest tasks': filled('/v1/tasks'),
  'scheduled tasks': filled('/v1/search', { q: 'state:scheduled' }),
  'cancelled tasks': filled('/v1/search', { q: 'state:cancelled' }),
  'a rare tag': search(`tag:${rareTag}`, rareIds(shape, rarePositions.tag)),
  'a task': served('/v1/tasks/1'),
  'oldest threads': filled('/v1/threads'),
  'largest threads': filled('/v1/threads', { sort: 'size' }),
  'threads of a queue': filled('/v1/threads', { queue: largeQueue }),
  'dead tasks': filled('/v1/dead-tasks'),
  'error groups': filled('/v1/dead-tasks/groups'),
  'a search of error groups': filled('/v1/dead-tasks/groups', { q: 'timeout', sort: 'last-seen' }),
  'the first step of a search of dead tasks': served('/v1/dead-tasks', { q: 'error:nowhere' }),
  'histogram of deaths': served('/v1/dead-tasks/histogram'),
});

export const topics = ['thread', 'time', 'pages', 'scan'] as const;
export type Topic = (typeof topics)[number];

export const questionsOf = (topic: Topic, shape: DayShape): Questions =>
  ({ thread: byThread, time: byTime, pages: otherPages, scan: byScan })[topic](shape);
