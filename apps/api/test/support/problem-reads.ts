import type { HealthProblem } from '@spool/contracts';
import type { TestSpool } from '@spool/test-bed/support/spool.js';
import { QueueStatsRecorder } from '../../src/core/statistics/stats-recorder.js';
import { Database } from '../../src/database/database.js';
import { alertsOf } from '../../src/features/alerts/alerts.js';
import { ProblemFactsCache, ProblemsService } from '../../src/features/monitoring/problems.service.js';
import type { ProblemFacts } from '../../src/store/monitoring/problem-facts.js';
import { RoomWatch } from '../../src/store/monitoring/overrides/room-watch.js';

/** Reads problems past the cache of a replica, and as if `laterMs` had passed in which nothing happened. */
export const problemReadsOf = (spool: TestSpool, rooms = new RoomWatch()) => {
  const service = async (laterMs = 0): Promise<ProblemsService> => {
    const { app } = spool.application;
    const database = app.get(Database);
    await spool.call('GET', '/v1/workers');
    const cache = new (class extends ProblemFactsCache {
      override readonly rooms = rooms;

      override async read(): Promise<ProblemFacts> {
        const facts = await super.read();
        return { ...facts, nowMs: facts.nowMs + laterMs };
      }
    })(database, app.get(QueueStatsRecorder));
    return new ProblemsService(database, cache);
  };
  return {
    service,
    problemsOf: async (queue: string, laterMs = 0): Promise<HealthProblem[]> =>
      (await (await service(laterMs)).findings()).problems.filter((problem) => problem.queue === queue),
    /** The alerts that a channel with the default settings is sent. */
    alertsOf: async (queue: string, laterMs = 0) =>
      alertsOf(await (await service(laterMs)).findings()).filter(
        (alert) => alert.queue === queue && alert.isActive && alert.severity !== 'info',
      ),
  };
};
