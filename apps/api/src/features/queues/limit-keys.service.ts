import { Injectable } from '@nestjs/common';
import {
  type LimitKeyCounts,
  type LimitKeyPage,
  type LimitKeyQuery,
  type LimitKeySort,
  type LimitKeySummary,
  limits,
  type QueueBacklog,
} from '@spool/contracts';
import { limitOfKey, noOverride, overrideAt } from '@spool/thread-engine';
import { KeyCountsCache } from '../../core/key-counts-cache.js';
import { Database } from '../../database/database.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { firstInOrder, indexBy } from '../../shared/collections.js';
import { Cursors } from '../../shared/cursor.js';
import { isoTime } from '../../shared/time.js';
import { readCounters } from '../../store/queues/counters.js';
import { countByKey, enqueuedOf, type KeyCounts, noTasks } from '../../store/queues/key-counts.js';
import { listOverrides, type StoredOverride } from '../../store/queues/overrides.js';
import { findVisibleQueue, listQueues, type QueueRecord } from '../../store/queues/queues.js';
import { readClock } from '../../store/sql/clock.js';
import { toOverrideResponse } from './override-response.js';

type Overrides = ReadonlyMap<string, StoredOverride>;

/** Where a key stands in the list. The lowest rank comes first. */
type Position = readonly [rank: number, limitKey: string, queue: string];

interface Row {
  readonly position: Position;
  readonly queue: QueueRecord;
  readonly counts: KeyCounts;
  readonly override: StoredOverride;
}

const compareTexts = (left: string, right: string): number => Number(left > right) - Number(left < right);
const comparePositions = (left: Position, right: Position): number =>
  left[0] - right[0] || compareTexts(left[1], right[1]) || compareTexts(left[2], right[2]);

/** As in the list of tasks, the ENQUEUED tasks of a paused queue have no other phase. */
const shownCounts = (all: KeyCounts, { isPaused }: QueueRecord): LimitKeyCounts => {
  const { ready, waiting, scheduled, backoff } = isPaused ? noTasks : all;
  const { running, failing, dead } = all;
  return {
    ready,
    waiting,
    scheduled,
    backoff,
    paused: isPaused ? enqueuedOf(all) : 0,
    running,
    failing,
    dead,
  };
};

const oldestReadyMsOf = (counts: KeyCounts, { isPaused }: QueueRecord): number | null =>
  isPaused ? null : counts.oldestReadyMs;

/** Spool counts far fewer tasks of a queue, and a product of this and a count is still exact. */
const aboveEveryBacklog = 2 ** 26;

const rankOf = (all: KeyCounts, queue: QueueRecord, sort: LimitKeySort | undefined): number => {
  if (sort === 'wait') return oldestReadyMsOf(all, queue) ?? Number.MAX_SAFE_INTEGER;
  const counts = shownCounts(all, queue);
  const { ready, waiting, backoff, paused, failing, dead } = counts;
  const backlog = ready + waiting + backoff + paused + dead;
  if (sort === 'trouble') return -((failing + dead) * aboveEveryBacklog + backlog);
  return -(sort === undefined ? backlog : counts[sort]);
};

const toSummary = ({ position: [, limitKey], queue, counts, override }: Row): LimitKeySummary => {
  const oldestReadyMs = oldestReadyMsOf(counts, queue);
  return {
    ...toOverrideResponse(queue.name, limitKey, override),
    counts: shownCounts(counts, queue),
    oldestReadyAt: oldestReadyMs === null ? null : isoTime(oldestReadyMs),
    maxInProgress: limitOfKey(queue.configuration.limits.perKey ?? {}, override.limits).maxInProgress ?? null,
  };
};

/** The keys of a queue that a query selects. A key is listed if it has a task, or an override that has not ended. */
function* rowsOf(
  queue: QueueRecord,
  byKey: ReadonlyMap<string, KeyCounts>,
  overrides: Overrides,
  { limitKey, prefix = '', overridden, sort, nowMs }: LimitKeyQuery & { readonly nowMs: number },
): Generator<Row> {
  const withoutTasks = overrides.keys().filter((key) => !byKey.has(key));
  for (const key of limitKey === undefined ? [...byKey.keys(), ...withoutTasks] : [limitKey]) {
    if (!key.startsWith(prefix)) continue;
    const override = overrideAt(overrides.get(key) ?? noOverride, nowMs);
    const isOverridden = (override.pause ?? override.limits) !== null;
    if ((!isOverridden && !byKey.has(key)) || overridden === !isOverridden) continue;
    const counts = byKey.get(key) ?? noTasks;
    yield { position: [rankOf(counts, queue, sort), key, queue.name], queue, counts, override };
  }
}

/** Shows how each limit key, such as each customer, is doing. Every method throws `queue_not_found`. */
@Injectable()
export class LimitKeysService {
  /** The overrides of each queue, for as long as its `overridesVersion` stays. */
  private readonly overrides = new Map<number, { readonly version: number; readonly byKey: Overrides }>();

  constructor(
    private readonly database: Database,
    private readonly counts: KeyCountsCache,
    private readonly cursors: Cursors,
  ) {}

  async list(query: LimitKeyQuery, caller: Caller): Promise<LimitKeyPage> {
    const page = this.cursors.page('limit-keys', query, [Number, String, String]);
    const [all, nowMs] = await this.database.read((sql) =>
      Promise.all([
        query.queue === undefined ? listQueues(sql) : findVisibleQueue(sql, caller, query.queue),
        readClock(sql),
      ]),
    );
    const queues = [all].flat().filter(({ name }) => coversQueue(caller, name));
    const [counted] = await Promise.all([this.counts.of(queues), this.refreshOverrides(queues)]);
    const rows = queues.flatMap((queue) => [
      ...rowsOf(
        queue,
        counted.get(queue.id)?.byKey ?? new Map(),
        this.overrides.get(queue.id)?.byKey ?? new Map(),
        { nowMs, ...query },
      ),
    ]);
    const { after } = page;
    const first = firstInOrder(
      rows.values().filter(({ position }) => after === null || comparePositions(position, after) > 0),
      page.rows,
      (left, right) => comparePositions(left.position, right.position),
    );
    return {
      ...page.of(first, toSummary, ({ position }) => [...position]),
      total: rows.length,
      countedAt: isoTime(counted.values().reduce((ms, one) => Math.min(ms, one.countedAtMs), nowMs)),
      incompleteQueues: queues.flatMap(({ id, name }) => (counted.get(id)?.isComplete === false ? name : [])),
    };
  }

  /** The keys with the most ENQUEUED tasks. */
  async backlog(name: string, caller: Caller): Promise<QueueBacklog> {
    const queue = await this.database.read((sql) => findVisibleQueue(sql, caller, name));
    const counters = await this.database.read((sql) => readCounters(sql, [queue.id]));
    const { live = 0, inProgress = 0, dead = 0 } = counters.get(queue.id) ?? {};
    const counted =
      live + dead <= limits.freshBacklogTasks
        ? await this.database.readSnapshot((sql) => countByKey(sql, queue.id))
        : (await this.counts.of([queue])).get(queue.id);
    if (counted === undefined) return { keys: [], enqueued: live - inProgress, estimated: false };
    const keys = firstInOrder(
      counted.byKey
        .entries()
        .map(([limitKey, counts]) => ({ limitKey, enqueued: enqueuedOf(counts) }))
        .filter(({ enqueued }) => enqueued > 0),
      limits.namedInUse,
      (left, right) => right.enqueued - left.enqueued || compareTexts(left.limitKey, right.limitKey),
    );
    return { keys, enqueued: counted.enqueued, estimated: !counted.isComplete };
  }

  private async refreshOverrides(queues: readonly QueueRecord[]): Promise<void> {
    for (const { id, overridden } of queues) if (overridden === 'none') this.overrides.delete(id);
    const changed = queues.filter(
      (queue) =>
        queue.overridden !== 'none' && this.overrides.get(queue.id)?.version !== queue.overridesVersion,
    );
    if (changed.length === 0) return;
    const queueIds = changed.map(({ id }) => id);
    const rows = limits.overrides * changed.length;
    const stored = await this.database.read((sql) =>
      listOverrides(sql, { queueIds, limitKey: undefined, after: [0, ''], rows }),
    );
    const byQueue = Map.groupBy(stored, ({ queueId }) => queueId);
    for (const { id, overridesVersion: version } of changed)
      this.overrides.set(id, { version, byKey: indexBy(byQueue.get(id) ?? [], ({ limitKey }) => limitKey) });
  }
}
