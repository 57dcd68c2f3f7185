import { Injectable } from '@nestjs/common';
import { longWaitMs } from '@spool/thread-engine';
import { ProblemFactsSource, type ThreadFacts } from '../../core/problem-facts-source.js';
import { Database } from '../../database/database.js';
import { groupBy } from '../../shared/collections.js';
import { type Freshness, SharedRead } from '../../shared/shared-read.js';
import { retriesRead } from '../../store/monitoring/blocking-retries.js';
import type { QueueFacts } from '../../store/monitoring/problem-facts.js';
import { listQueues } from '../../store/queues/queues.js';
import { readClock } from '../../store/sql/clock.js';
import {
  readThreadFronts,
  sampleLeasedThreads,
  sampleReadyThreads,
  type ThreadFront,
} from '../../store/threads/thread-fronts.js';
import { threadKeyOf } from '../../store/threads/threads.js';

export interface ActiveSample {
  /** The time used to decide whether the sampled threads are stuck. */
  readonly nowMs: number;
  readonly facts: ThreadFacts;
  readonly longTaskIds: ReadonlySet<string>;
  readonly threads: readonly ThreadFront[];
  /** A map from thread key to the queues whose tasks have waited a long time in that thread. */
  readonly waitingQueueIds: ReadonlyMap<string, readonly number[]>;
  /** The queues for which the sample was truncated, so that it may be missing running or stuck threads. */
  readonly cut: Readonly<Record<'running' | 'stuck', ReadonlySet<number>>>;
}

const keyOf = ({ id, scopeQueueId }: { readonly id: string; readonly scopeQueueId: number }): string =>
  threadKeyOf(scopeQueueId, id);

export const longTaskIdsOf = ({ leases }: ThreadFacts): ReadonlySet<string> =>
  new Set(leases.map(({ taskId }) => taskId));

const mayHaveMoreStuck = ({ queues, retries }: ThreadFacts, cutReady: ReadonlySet<number>): number[] => {
  const blocked = groupBy(retries, ({ queueId }) => queueId);
  const isCut = ({ id, oldestReadyAgeMs }: QueueFacts): boolean =>
    (cutReady.has(id) && oldestReadyAgeMs > longWaitMs) || blocked.get(id)?.length === retriesRead.threads;
  return queues.filter(isCut).map(({ id }) => id);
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

  constructor(
    private readonly database: Database,
    private readonly problems: ProblemFactsSource,
  ) {}

  async read(): Promise<ActiveSample> {
    const facts = await this.problems.readPromptly();
    const sample = facts.isComplete ? this.sample : this.sampleOfIncompleteFacts;
    return await sample.read(() => this.readNow(facts));
  }

  private readNow(facts: ThreadFacts): Promise<ActiveSample> {
    const longTaskIds = longTaskIdsOf(facts);
    const known = [...facts.stalls, ...facts.retries, ...facts.leases].flatMap(({ thread }) =>
      thread === null ? [] : keyOf(thread),
    );
    const stalls = [...groupBy(facts.stalls, ({ thread }) => keyOf(thread))];
    // Skip idle queues. The task counts in `facts` may be a few seconds old, so a queue that looks empty is still read
    // if it has workers.
    const idle = facts.queues.filter(
      ({ tasks, workers, overridden }) =>
        workers + tasks.ready + tasks.in_progress + (overridden?.ignored ?? 0) === 0,
    );
    const idleIds = new Set(idle.map(({ id }) => id));
    return this.database.read(async (sql) => {
      const allIds = (await listQueues(sql)).map(({ id }) => id);
      const queueIds = allIds.filter((id) => !idleIds.has(id));
      const [nowMs, leases, ready] = await Promise.all([
        readClock(sql),
        sampleLeasedThreads(sql, queueIds),
        sampleReadyThreads(sql, queueIds),
      ]);
      const keys = new Set([...known, ...leases.keys, ...ready.keys]);
      return {
        nowMs,
        facts,
        longTaskIds,
        threads: await readThreadFronts(sql, keys, longTaskIds, nowMs),
        waitingQueueIds: new Map(stalls.map(([key, own]) => [key, own.map(({ queueId }) => queueId)])),
        cut: {
          running: leases.cutQueueIds,
          stuck: new Set(facts.isComplete ? mayHaveMoreStuck(facts, ready.cutQueueIds) : allIds),
        },
      };
    });
  }
}
