import { Injectable } from '@nestjs/common';
import { limits, type PushResponses, type RecentErrorQuery, type RecentErrors } from '@spool/contracts';
import { QueueStatsRecorder } from '../../core/statistics/stats-recorder.js';
import { Database } from '../../database/database.js';
import { recentMs } from '../../shared/attempt-summary.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { queueNotFound } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { findQueue, listQueues } from '../../store/queues/queues.js';
import { withKeysOfAttempts } from '../../store/monitoring/error-keys.js';
import { readRecentAttempts } from '../../store/monitoring/recent-attempts.js';
import { readClock } from '../../store/sql/clock.js';

/** Shows how the latest attempts of queues ended. */
@Injectable()
export class RecentAttemptsService {
  constructor(
    private readonly database: Database,
    private readonly recorder: QueueStatsRecorder,
  ) {}

  /** Returns the last day's errors in the queues that the caller may access. Throws `queue_not_found`. */
  async errors({ queue: only }: RecentErrorQuery, caller: Caller): Promise<RecentErrors> {
    await this.recorder.flushIfStale();
    return await this.database.read(async (sql) => {
      const found = only === undefined ? await listQueues(sql) : [await findQueue(sql, only)];
      const queues = found.filter((one) => one !== null).filter(({ name }) => coversQueue(caller, name));
      if (only !== undefined && queues.length === 0) throw queueNotFound(only);
      const ids = queues.map(({ id }) => id);
      const [summaries, nowMs] = await Promise.all([readRecentAttempts(sql, ids), readClock(sql)]);
      const latest = queues
        .flatMap(({ id, name }) =>
          (summaries.get(id)?.failures?.errors ?? []).map((one) => ({ name, ...one })),
        )
        .filter(({ atMs }) => nowMs - atMs < recentMs)
        .sort((left, right) => right.atMs - left.atMs)
        .slice(0, limits.recentErrors);
      const items = (await withKeysOfAttempts(sql, latest)).map(
        ({ name, type, message, group, count, firstAtMs, atMs, taskId, ...cause }) => ({
          queue: name,
          error: { type, message },
          rootCause: cause.rootCause,
          headline: cause.headline,
          sharedText: cause.sharedText,
          limitKeys: cause.limitKeys,
          group,
          count,
          firstAt: isoTime(firstAtMs),
          lastAt: isoTime(atMs),
          taskId,
        }),
      );
      return { items };
    });
  }

  /** Returns the latest responses from a queue's push endpoint. Throws `queue_not_found`. */
  async pushResponses(name: string): Promise<PushResponses> {
    await this.recorder.flushIfStale();
    return await this.database.read(async (sql) => {
      const queue = await findQueue(sql, name);
      if (queue === null) throw queueNotFound(name);
      const [summaries, nowMs] = await Promise.all([readRecentAttempts(sql, [queue.id]), readClock(sql)]);
      const responses = summaries.get(queue.id)?.responses ?? [];
      // An endpoint that throttles deliveries makes them pause until `restUntilMs`. Updating the queue ends that pause,
      // so responses from before the last update are ignored.
      const rests = responses.flatMap(({ atMs, restUntilMs = 0 }) =>
        atMs > queue.updatedAtMs && restUntilMs > nowMs ? restUntilMs : [],
      );
      return {
        items: responses.map(({ atMs, restUntilMs: _rest, ...answer }) => ({ at: isoTime(atMs), ...answer })),
        restingUntil: rests.length === 0 ? null : isoTime(Math.max(...rests)),
      };
    });
  }
}
