/**
 * The dequeues of a queue with limits or a breaker take turns under a lock. If tasks have waited for two seconds, and
 * one transaction keeps that lock for two more, the queue gets a `long-wait` as a warning. The first list of problems
 * that finds the lock takes those two seconds.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { Database } from '../../database/database.js';
import { times } from '../../shared/timers.js';
import { findBusyLimits } from '../../store/claim/limit-locks.js';
import type { QueueFacts } from '../../store/monitoring/problem-facts.js';
import { isLimited, type QueueRecord } from '../../store/queues/queues.js';

const firstPauseMs = 20;

interface Sighting {
  readonly turns: number;
  readonly sinceMs: number;
}

const standsStill = ({ pausedSinceMs, tasks, oldestReadyAgeMs, workers }: QueueFacts): boolean =>
  pausedSinceMs === null &&
  tasks.ready > 0 &&
  oldestReadyAgeMs > times.stuckLimitsMs &&
  workers + tasks.in_progress > 0;

/** Finds queues whose limits are locked by a frozen transaction. Checks only queues with limits and waiting tasks. */
export class LockedLimits {
  private sightings = new Map<number, Sighting>();

  /**
   * Returns a map from queue id to how long the queue's limits have been locked. Each lock is checked repeatedly,
   * because a healthy lock is free or has a new holder by the next check.
   */
  async read(
    database: Database,
    records: readonly QueueRecord[],
    facts: readonly QueueFacts[],
  ): Promise<Map<number, number>> {
    const waitingIds = new Set(facts.filter(standsStill).map(({ id }) => id));
    await this.look(
      database,
      records.filter((queue) => isLimited(queue) && waitingIds.has(queue.id)),
      'adds',
    );
    for (
      let pauseMs = firstPauseMs;
      this.lockedMs().some(([, ms]) => ms < times.stuckLimitsMs);
      pauseMs *= 2
    ) {
      await pause(Math.min(pauseMs, times.stuckLimitsMs / 4));
      await this.look(
        database,
        records.filter(({ id }) => this.sightings.has(id)),
        'confirms',
      );
    }
    return new Map(this.lockedMs());
  }

  private lockedMs(): (readonly [number, number])[] {
    return [...this.sightings].map(([id, { sinceMs }]) => [id, Math.round(performance.now() - sinceMs)]);
  }

  private async look(
    database: Database,
    queues: readonly QueueRecord[],
    purpose: 'adds' | 'confirms',
  ): Promise<void> {
    // Errors are ignored. A server that takes no writes also refuses locking reads, and the list of problems reports
    // that separately.
    const busy =
      queues.length === 0 ? [] : await database.read((sql) => findBusyLimits(sql, queues)).catch(() => []);
    this.sightings = new Map(
      [...busy].flatMap(([id, turns]): [number, Sighting][] => {
        const before = this.sightings.get(id);
        if (before?.turns === turns) return [[id, before]];
        return purpose === 'adds' ? [[id, { turns, sinceMs: performance.now() }]] : [];
      }),
    );
  }
}
