import { Injectable } from '@nestjs/common';
import { longPauseMs, longWaitMs, stuckOf } from '@spool/thread-engine';
import { ProblemFactsSource, type ThreadFacts } from '../../core/problem-facts-source.js';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { indexBy } from '../../shared/collections.js';
import { type Freshness, SharedRead } from '../../shared/shared-read.js';
import { retriesRead } from '../../store/monitoring/blocking-retries.js';
import type { QueueFacts } from '../../store/monitoring/problem-facts.js';
import { listQueues } from '../../store/queues/queues.js';
import { readClock } from '../../store/sql/clock.js';
import {
  readThreadFronts,
  sampleLeasedThreads,
  sampleParkedThreads,
  sampleReadyThreads,
  sampleWaitingThreads,
  type ThreadFront,
} from '../../store/threads/thread-fronts.js';
import { countHolds } from '../../store/threads/thread-holds.js';
import { threadKeyOf } from '../../store/threads/threads.js';

export interface ActiveSample {
  /** The time used to decide whether the sampled threads are stuck. */
  readonly nowMs: number;
  readonly facts: ThreadFacts;
  readonly longTaskIds: ReadonlySet<string>;
  readonly threads: readonly ThreadFront[];
  /** A map from thread key to the queues whose tasks are known to be kept waiting in that thread. */
  readonly waitingQueueIds: ReadonlyMap<string, readonly number[]>;
  /** The queues for which the sample was truncated, so that it may be missing running or stuck threads. */
  readonly cut: Readonly<Record<'running' | 'stuck', ReadonlySet<number>>>;
}

const keyOf = ({ id, scopeQueueId }: { readonly id: string; readonly scopeQueueId: number }): string =>
  threadKeyOf(scopeQueueId, id);

export const longTaskIdsOf = ({ leases }: ThreadFacts): ReadonlySet<string> =>
  new Set(leases.map(({ taskId }) => taskId));

/** `oldestReadyAgeMs` leaves out the tasks of paused and limited keys. */
const hasLongWait = (
  { oldestReadyAgeMs, overridden, restrictions = [] }: QueueFacts,
  nowMs: number,
): boolean =>
  oldestReadyAgeMs > longWaitMs ||
  restrictions.some(
    ({ limitKey, isPause }) =>
      nowMs - (overridden?.sinceMsByKey.get(limitKey) ?? nowMs) > (isPause ? longPauseMs : longWaitMs),
  );

const mayHaveMoreStuck = (
  { queues, retries }: ThreadFacts,
  cutReady: ReadonlySet<number>,
  nowMs: number,
): number[] => {
  const blocked = Map.groupBy(retries, ({ queueId }) => queueId);
  const isCut = (queue: QueueFacts): boolean =>
    (cutReady.has(queue.id) && hasLongWait(queue, nowMs)) ||
    blocked.get(queue.id)?.length === retriesRead.threads;
  return queues.filter(isCut).map(({ id }) => id);
};

/** Finds the stuck threads that keep the tasks of other queues waiting. No task is read while no thread is stuck. */
const readStuckElsewhere = async (sql: Sql, { facts, threads, longTaskIds, nowMs }: ActiveSample) => {
  const isStuck = (thread: ThreadFront): boolean => stuckOf(thread, nowMs) !== null;
  const stuckIn = new Set([
    ...(await countHolds(sql)).keys(),
    ...threads.filter(isStuck).flatMap(({ front }) => front?.queueId ?? []),
  ]);
  const affected = facts.queues.filter(
    ({ id, tasks }) => tasks.waiting > 0 && stuckIn.size > Number(stuckIn.has(id)),
  );
  const { found, cutQueueIds } = await sampleWaitingThreads(
    sql,
    affected.map(({ id }) => id),
  );
  const waits = Map.groupBy(found, ({ key }) => key);
  const stuck = (await readThreadFronts(sql, waits.keys(), longTaskIds, nowMs)).filter(isStuck);
  return { stuck, waits, cutQueueIds };
};

const freshness: Freshness = { factor: 50, leastMs: 250 };

/**
 * Caches a bounded sample of the stuck and running threads, because no index can find them all. All requests to this
 * replica share the sample.
 */
@Injectable()
export class ActiveThreads {
  private readonly sample = new SharedRead<ActiveSample>(freshness);
  /**
   * A separate cache for samples taken while the problem checks had only partial data (`facts.isComplete` is false).
   * Keeping them apart ensures that they are not served once the data is complete.
   */
  private readonly sampleOfIncompleteFacts = new SharedRead<ActiveSample>(freshness);
  private readonly stuckElsewhere = new SharedRead<Awaited<ReturnType<typeof readStuckElsewhere>>>(freshness);

  constructor(
    private readonly database: Database,
    private readonly problems: ProblemFactsSource,
  ) {}

  async read(): Promise<ActiveSample> {
    const facts = await this.problems.readPromptly();
    const sample = facts.isComplete ? this.sample : this.sampleOfIncompleteFacts;
    return await sample.read(() => this.readNow(facts));
  }

  /** The sample for a list of only some queues. A stuck thread belongs to every queue whose tasks wait in it. */
  async readByQueue(): Promise<ActiveSample> {
    const sample = await this.read();
    const { stuck, waits, cutQueueIds } = await this.stuckElsewhere.read(() =>
      this.database.read((sql) => readStuckElsewhere(sql, sample)),
    );
    const waitingQueueIds = new Map(sample.waitingQueueIds);
    for (const { key } of stuck) {
      const queueIds = (waits.get(key) ?? []).map(({ queueId }) => queueId);
      waitingQueueIds.set(key, [...(waitingQueueIds.get(key) ?? []), ...queueIds]);
    }
    return {
      ...sample,
      threads: [...indexBy([...stuck, ...sample.threads], ({ key }) => key).values()],
      waitingQueueIds,
      cut: { ...sample.cut, stuck: new Set([...sample.cut.stuck, ...cutQueueIds]) },
    };
  }

  private readNow(facts: ThreadFacts): Promise<ActiveSample> {
    const longTaskIds = longTaskIdsOf(facts);
    const known = [...facts.stalls, ...facts.retries, ...facts.leases].flatMap(({ thread }) =>
      thread === null ? [] : keyOf(thread),
    );
    const stalls = [...Map.groupBy(facts.stalls, ({ thread }) => keyOf(thread))];
    // Skip idle queues. The task counts in `facts` may be a few seconds old, so a queue that looks empty is still read
    // if it has workers.
    const idle = facts.queues.filter(
      ({ tasks, workers, overridden }) =>
        workers + tasks.ready + tasks.in_progress + (overridden?.ignored ?? 0) === 0,
    );
    const idleIds = new Set(idle.map(({ id }) => id));
    return this.database.read(async (sql) => {
      const queues = await listQueues(sql);
      const allIds = queues.map(({ id }) => id);
      const queueIds = allIds.filter((id) => !idleIds.has(id));
      const parkingIds = queues
        .filter((queue) => !idleIds.has(queue.id) && queue.mayHaveLanes)
        .map(({ id }) => id);
      const [nowMs, leases, ready, parked] = await Promise.all([
        readClock(sql),
        sampleLeasedThreads(sql, queueIds),
        sampleReadyThreads(sql, queueIds),
        sampleParkedThreads(sql, parkingIds),
      ]);
      const sampled = [leases, ready, parked].flatMap(({ found }) => found.map(({ key }) => key));
      const keys = new Set([...known, ...sampled]);
      const cutReady = new Set([...ready.cutQueueIds, ...parked.cutQueueIds]);
      return {
        nowMs,
        facts,
        longTaskIds,
        threads: await readThreadFronts(sql, keys, longTaskIds, nowMs),
        waitingQueueIds: new Map(stalls.map(([key, own]) => [key, own.map(({ queueId }) => queueId)])),
        cut: {
          running: leases.cutQueueIds,
          stuck: new Set(facts.isComplete ? mayHaveMoreStuck(facts, cutReady, nowMs) : allIds),
        },
      };
    });
  }
}
