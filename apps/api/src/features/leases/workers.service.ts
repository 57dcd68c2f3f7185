import { Injectable } from '@nestjs/common';
import type { Page, Worker } from '@spool/contracts';
import { QueueStatsRecorder } from '../../core/statistics/stats-recorder.js';
import { Database } from '../../database/database.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { Cursors, textValue } from '../../shared/cursor.js';
import { isoTime } from '../../shared/time.js';
import { findVisibleQueue, listQueues } from '../../store/queues/queues.js';
import { readWorkerAttempts } from '../../store/leases/worker-attempts.js';
import { readWorkersSeen, WorkersSeen } from '../../store/leases/workers.js';

const workerIdValue = textValue(/^[^]{0,400}$/);

/** Lists the workers that dequeued in the last minutes. */
@Injectable()
export class WorkersService {
  constructor(
    private readonly database: Database,
    private readonly seen: WorkersSeen,
    private readonly cursors: Cursors,
    private readonly recorder: QueueStatsRecorder,
  ) {}

  /** A page of workers, sorted by name, for one queue or all of the caller's queues. Throws `queue_not_found`. */
  async list(
    query: {
      queue?: string | undefined;
      name?: string | undefined;
      limit: number;
      cursor?: string | undefined;
    },
    caller: Caller,
  ): Promise<Page<Worker>> {
    const page = this.cursors.page('workers', query, [workerIdValue]);
    const after = page.after?.[0] ?? '';
    await Promise.all([this.database.beforeRead(this.seen.flush()), this.recorder.flushIfStale()]);
    return await this.database.read(async (sql) => {
      const queues =
        query.queue !== undefined
          ? [await findVisibleQueue(sql, caller, query.queue)]
          : (await listQueues(sql)).filter(({ name }) => coversQueue(caller, name));
      const names = new Map(queues.map(({ id, name }) => [id, name]));
      const rows = await readWorkersSeen(sql, {
        queueIds: [...names.keys()],
        name: query.name,
        after,
        limit: page.rows,
      });
      const attempts = await readWorkerAttempts(
        sql,
        rows.map(({ workerId }) => workerId),
        [...names.keys()],
      );
      return page.of(
        rows,
        ({ workerId, queueIds, presentQueueIds, lastCallAtMs, leases }) => ({
          workerId,
          queues: queueIds.flatMap((id) => names.get(id) ?? []),
          presentIn: presentQueueIds.flatMap((id) => names.get(id) ?? []),
          leases,
          ...(attempts.get(workerId) ?? { completed: 0, failed: 0 }),
          lastCallAt: isoTime(lastCallAtMs),
        }),
        ({ workerId }) => [workerId],
      );
    });
  }
}
