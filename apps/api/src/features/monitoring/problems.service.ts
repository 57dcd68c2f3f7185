import { setTimeout as pause } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { type HealthProblem, type HealthProblemQuery, type HealthProblems, limits } from '@spool/contracts';
import { longWaitMs } from '@spool/thread-engine';
import { LeaseGrace } from '../../core/lease-grace.js';
import type { ProblemFactsSource, ThreadFacts } from '../../core/problem-facts-source.js';
import { SchedulesAhead } from '../../core/schedules/schedules-ahead.js';
import { QueueStatsRecorder } from '../../core/statistics/stats-recorder.js';
import { isDatabaseDown, mayBeTooLarge, stallCauses } from '../../database/database-error.js';
import { Database } from '../../database/database.js';
import type { WriteRefusal } from '../../database/server-gate.js';
import { findOldestTransaction } from '../../database/server/open-transactions.js';
import { type Caller, coversEveryQueue, coversQueue } from '../../shared/caller.js';
import { SharedRead } from '../../shared/shared-read.js';
import { queueNotFound } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { times } from '../../shared/timers.js';
import { WaitingWalk } from '../../store/monitoring/overdue-members.js';
import {
  type ProblemFacts,
  type QueueFacts,
  readProblemFacts,
} from '../../store/monitoring/problem-facts.js';
import { type QueueFlow, readP95 } from '../../store/monitoring/queue-flows.js';
import { RoomWatch } from '../../store/monitoring/overrides/room-watch.js';
import { findQueue, listQueues, type QueueRecord } from '../../store/queues/queues.js';
import { withBacklogDetails } from './backlog-details.js';
import { InvalidSchedules } from './invalid-schedules.js';
import { leaseBoundsOf } from './lease-problems.js';
import { LockedLimits } from './locked-limits.js';
import { listProblems, withCauses } from './problem-causes.js';
import { findFailingChannels, findProblems } from './problem-checks.js';
import { withRootCauses } from './problem-root-causes.js';
import { withoutHeadline } from './problem-words.js';

/** How long a queue's p95 run time is cached. It changes slowly, and computing it reads a day of statistics. */
const usualRunsFreshMs = 300_000;
/** The age of the oldest cached facts that `readPromptly` falls back to. */
const fallbackAgeMs = 60_000;
const noFacts: ThreadFacts = { queues: [], leases: [], retries: [], stalls: [], isComplete: false };

/**
 * Caches the facts that the problem checks use. They are read at most once a second, and less often if reading is slow.
 */
@Injectable()
export class ProblemFactsCache implements ProblemFactsSource {
  readonly rooms = new RoomWatch();
  private readonly shared = new SharedRead<ProblemFacts>({ factor: 20, leastMs: 1_000 });
  private latest: { readonly facts: ProblemFacts; readonly atMs: number } | null = null;
  private readonly invalidSchedules = new InvalidSchedules();
  private readonly lockedLimits = new LockedLimits();
  private readonly walk = new WaitingWalk();
  private readonly usualRuns = new Map<
    number,
    { readonly p95Ms: number | null; readonly freshUntilMs: number }
  >();

  constructor(
    private readonly database: Database,
    private readonly recorder: QueueStatsRecorder,
    private readonly grace?: LeaseGrace,
    private readonly schedulesAhead?: SchedulesAhead,
  ) {}

  /** The facts of all queues. Concurrent callers share one read. */
  read(): Promise<ProblemFacts> {
    return this.shared.read(() => this.readNow());
  }

  async readPromptly(): Promise<ThreadFacts> {
    const fresh = await Promise.race([this.read(), pause(times.promptFactsMs, null, { ref: false })]);
    const facts = fresh ?? this.lastWithin(fallbackAgeMs);
    if (facts === null) return noFacts;
    // The list of threads reads each stalled thread again, and a short wait makes no thread stuck.
    return { ...facts, stalls: facts.stalls.filter(({ dueAtMs }) => facts.nowMs - dueAtMs > longWaitMs) };
  }

  /** The facts of the last read; null if they are older than `ageMs`. */
  lastWithin(ageMs: number): ProblemFacts | null {
    return this.latest !== null && performance.now() - this.latest.atMs <= ageMs ? this.latest.facts : null;
  }

  private async readNow(): Promise<ProblemFacts> {
    await this.recorder.flushIfStale();
    const invalidSchedules = await this.invalidSchedules.read(this.database);
    const records = await this.database.read(listQueues);
    await this.refreshUsualRuns(records);
    const runP95Ms = new Map([...this.usualRuns].map(([id, { p95Ms }]) => [id, p95Ms]));
    const stored = await this.database.read((sql) =>
      readProblemFacts(sql, { runP95Ms, boundsOf: leaseBoundsOf }, this.walk, this.rooms),
    );
    const oldestTransaction =
      stored.slowQueues.length === 0 ? null : await findOldestTransaction(this.database, stored.nowMs);
    const leases = stored.leases.flatMap((lease) => {
      if (lease.expiresAtMs > stored.nowMs) return lease;
      if (this.grace?.isOverdue(lease, stored.nowMs) === true) return { ...lease, isOverdue: true as const };
      // Skip leases in the grace period after an outage, because their workers had no chance to extend them.
      return this.grace?.covers(lease, stored.nowMs) === true ? [] : lease;
    });
    const lockedMs = await this.lockedLimits.read(this.database, records, stored.queues);
    const queues = stored.queues.map((queue) => ({ ...queue, limitsLockedMs: lockedMs.get(queue.id) }));
    const stoppedSchedules = [...(this.schedulesAhead?.stopped.values() ?? [])];
    const found = { ...stored, queues, leases, invalidSchedules, stoppedSchedules, oldestTransaction };
    const facts = await this.database.read(async (sql) =>
      withBacklogDetails(sql, await withRootCauses(sql, found)),
    );
    this.latest = { facts, atMs: performance.now() };
    return facts;
  }

  private async refreshUsualRuns(records: readonly QueueRecord[]): Promise<void> {
    const nowMs = performance.now();
    const ids = new Set(records.map(({ id }) => id));
    for (const id of this.usualRuns.keys()) if (!ids.has(id)) this.usualRuns.delete(id);
    // If a queue had too few runs for a p95 but has tasks running now, drop its cache entry. It may have enough samples
    // at any moment.
    for (const { id, tasks, runP95Ms } of this.latest?.facts.queues ?? [])
      if (runP95Ms === null && tasks.in_progress > 0) this.usualRuns.delete(id);
    const stale = [...ids].filter((id) => (this.usualRuns.get(id)?.freshUntilMs ?? 0) <= nowMs);
    const found = await this.database.read((sql) => readP95(sql, 'run', stale));
    for (const id of stale)
      this.usualRuns.set(id, { p95Ms: found.get(id) ?? null, freshUntilMs: nowMs + usualRunsFreshMs });
  }
}

/** The facts about the queues that a caller covers, or only about `queueName` if that is given. */
const visibleFacts = (facts: ProblemFacts, caller: Caller, queueName: string | undefined): ProblemFacts => {
  const isVisible = (name: string): boolean =>
    (queueName === undefined || queueName === name) && coversQueue(caller, name);
  const queues = facts.queues.filter(({ name }) => isVisible(name));
  const ids = new Set(queues.map(({ id }) => id));
  return {
    ...facts,
    queues,
    leases: facts.leases.filter(({ queueId }) => ids.has(queueId)),
    retries: facts.retries.filter(({ queueId }) => ids.has(queueId)),
    stalls: facts.stalls.map((stall) => {
      const { named } = stall.blocker;
      const isShown = named === null || coversQueue(caller, named.queue);
      return isShown ? stall : { ...stall, blocker: { ...stall.blocker, named: null } };
    }),
    errors: facts.errors.filter(({ group }) => isVisible(group.queue)),
    operations: facts.operations.filter((one) => one.queues.every((name) => coversQueue(caller, name))),
  };
};

const lastDeathMsOf = ({ newestDeadAtMs, attempts }: QueueFacts): number | null => {
  const unkept = attempts.failures?.unkeptDeath ?? null;
  return unkept === null ? newestDeadAtMs : Math.max(unkept.atMs, newestDeadAtMs ?? 0);
};

const commitStallOf = (sinceMs: number): HealthProblems['commitStall'] => ({
  since: isoTime(sinceMs),
  message: `The database does not commit, so no task can be enqueued, started or completed. ${stallCauses}`,
});

const writesRefusedOf = ({ sinceMs, reason }: WriteRefusal): HealthProblems['writesRefused'] => ({
  since: isoTime(sinceMs),
  message: `Spool takes no writes, so no task can be enqueued, started or completed. ${reason}`,
});

const failedWritesOf = (sinceMs: number): HealthProblems['writesRefused'] => ({
  since: isoTime(sinceMs),
  message: 'The database could not store some writes in the last minute. Its disk or its tmpdir may be full.',
});

type ProblemsOfQueues = Omit<HealthProblems, 'commitStall' | 'writesRefused'>;

/**
 * How long a request for the list of problems waits for its data while this replica cannot write. After that, the
 * response only explains why writes fail.
 */
const factsWaitMs = 3_000;

const noProblemsRead = (): ProblemsOfQueues => ({
  items: [],
  more: 0,
  complete: false,
  checkedAt: isoTime(Date.now()),
});

/** Finds problems in all queues, threads, leases and error groups. */
@Injectable()
export class ProblemsService {
  constructor(
    private readonly database: Database,
    private readonly cache: ProblemFactsCache,
  ) {}

  /** What this replica has seen of limited keys. The metrics share it, so that they agree with the problems. */
  get rooms(): RoomWatch {
    return this.cache.rooms;
  }

  /** The problems in the queues that the caller covers. Throws `queue_not_found`. */
  async list(query: HealthProblemQuery, caller: Caller): Promise<HealthProblems> {
    let timer: NodeJS.Timeout | undefined;
    // A lock that blocks all writes may also block reading the facts. The operator must still get a response that
    // explains why writes fail.
    const withoutFacts = new Promise<ProblemsOfQueues>((resolve) => {
      timer = setInterval(() => {
        if (this.takesNoWrites) resolve(noProblemsRead());
      }, factsWaitMs);
    });
    const withFacts = this.findInQueues(query, caller).catch((error: unknown) => {
      const hasCause = this.takesNoWrites || this.database.failingSinceMs !== null;
      if (hasCause && (isDatabaseDown(error) || mayBeTooLarge(error))) return noProblemsRead();
      throw error;
    });
    const found = await Promise.race([withFacts, withoutFacts]).finally(() => clearInterval(timer));
    const { stalledSinceMs, writeRefusal, failingSinceMs } = this.database;
    return {
      ...found,
      ...(failingSinceMs === null ? {} : { writesRefused: failedWritesOf(failingSinceMs) }),
      ...(stalledSinceMs === null ? {} : { commitStall: commitStallOf(stalledSinceMs) }),
      ...(writeRefusal === null ? {} : { writesRefused: writesRefusedOf(writeRefusal) }),
    };
  }

  private get takesNoWrites(): boolean {
    return this.database.stalledSinceMs !== null || this.database.writeRefusal !== null;
  }

  private async findInQueues(query: HealthProblemQuery, caller: Caller): Promise<ProblemsOfQueues> {
    const { queue } = query;
    if (queue !== undefined) {
      const isKnown =
        coversQueue(caller, queue) && (await this.database.read((sql) => findQueue(sql, queue))) !== null;
      if (!isKnown) throw queueNotFound(queue);
    }
    const facts = await this.cache.read();
    const visible = visibleFacts(facts, caller, queue);
    const found = withCauses(findProblems(visible), visible);
    const failingChannels = queue === undefined && coversEveryQueue(caller) ? findFailingChannels(facts) : [];
    return {
      ...listProblems(found, query, limits.problems),
      complete: facts.isComplete,
      checkedAt: isoTime(facts.nowMs),
      ...(failingChannels.length > 0 ? { failingChannels } : {}),
    };
  }

  /** The problems of all queues, for alerts. */
  async findings() {
    const facts = await this.cache.read();
    const lastDeathsMs = new Map(facts.queues.map((queue) => [queue.name, lastDeathMsOf(queue)]));
    const lastCompletionsMs = new Map(
      facts.queues.map(({ name, attempts }) => [name, attempts.lastCompletedAtMs]),
    );
    const problems = findProblems(facts).map(withoutHeadline);
    return { nowMs: facts.nowMs, problems, lastDeathsMs, lastCompletionsMs };
  }

  /** The flow of each queue by its id, from the cached facts. Null if they are older than `ageMs`. */
  flowsWithin(ageMs: number): Map<number, QueueFlow> | null {
    const facts = this.cache.lastWithin(ageMs);
    return facts && new Map(facts.queues.map(({ id, flow }) => [id, flow]));
  }

  /** Reads the facts again, unless they are fresh. */
  async refresh(): Promise<void> {
    await this.cache.read();
  }

  /**
   * Returns the problems in the caller's queues from the cached facts, for metrics. Returns null if the facts are older
   * than `ageMs`.
   */
  lastWithin(ageMs: number, caller: Caller): HealthProblem[] | null {
    const facts = this.cache.lastWithin(ageMs);
    return facts && findProblems(visibleFacts(facts, caller, undefined));
  }
}
