import { Injectable } from '@nestjs/common';
import type { QueueBacklog } from '@spool/contracts';
import { Database } from '../../database/database.js';
import { queueNotFound } from '../../shared/spool-error.js';
import { readBacklog } from '../../store/queues/key-backlogs.js';
import { findQueue } from '../../store/queues/queues.js';

const estimateCacheMs = 10_000;

/**
 * Shows which limit keys have the most tasks in a queue. Concurrent callers share one database read, so that many open
 * console pages do not add load to a flooded queue.
 */
@Injectable()
export class BacklogService {
  private readonly reads = new Map<number, Promise<QueueBacklog>>();

  constructor(private readonly database: Database) {}

  /** Throws `queue_not_found` if the queue does not exist. */
  async get(name: string): Promise<QueueBacklog> {
    const queue = await this.database.read((sql) => findQueue(sql, name));
    if (queue === null) throw queueNotFound(name);
    return await (this.reads.get(queue.id) ?? this.read(queue.id));
  }

  private read(queueId: number): Promise<QueueBacklog> {
    const reading = this.database.read((sql) => readBacklog(sql, queueId));
    const forget = () => this.reads.delete(queueId);
    this.reads.set(queueId, reading);
    void reading.then(
      ({ estimated }) => (estimated ? setTimeout(forget, estimateCacheMs).unref() : forget()),
      forget,
    );
    return reading;
  }
}
