import { limits } from '@spool/contracts';
import type { Database } from '../../database/database.js';
import type { QueueRecord } from '../../store/queues.js';
import type { QueueWait } from '../../store/ready-index.js';
import { CallBatcher } from '../transaction/call-batcher.js';
import type { RowCache } from '../transaction/row-cache.js';
import { lookIntoEach } from './queue-waits.js';

/**
 * A worker calls again as soon as it has got tasks. If their claim drained the queue, the next claim will probably find
 * nothing, and a look without a transaction shows that with one statement in place of four.
 */
export class DrainedQueues {
  private readonly looks: CallBatcher<number, QueueWait | null>;

  constructor(
    database: Database,
    private readonly cache: RowCache,
  ) {
    const look = async (ids: readonly number[]): Promise<(QueueWait | null)[]> => {
      const waits = await lookIntoEach(database, cache.bookmarks, [...new Set(ids)], 0);
      return ids.map((id) => waits.get(id) ?? null);
    };
    this.looks = new CallBatcher(look, {
      sizeOf: () => 1,
      batchSize: limits.batchItems,
      batchesAtOnce: 1,
      largeBatchesAtOnce: 1,
      mayRepeat: () => false,
    });
  }

  /** The queue if it was drained, is unchanged, and still has no ready task. Otherwise the caller has to claim. */
  async findIfEmpty(queueName: string): Promise<QueueRecord | null> {
    const queue = this.cache.queueNamed(queueName);
    // The look does not see parked tasks.
    if (queue === undefined || queue.hasHadLimits || !this.cache.isDrained(queue.id)) return null;
    const found = await this.looks.submit(queue.id);
    return found?.version === queue.version && found.waitMs === Infinity ? queue : null;
  }
}
