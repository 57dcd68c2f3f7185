import { EventEmitter, once } from 'node:events';
import type { BenchTask } from '../../task.js';
import type { PushHandler, QueuesSide } from '../side.js';
import type { RestateSide } from './restate-side.js';

/**
 * Restate as a queue with workers. Restate calls a handler as soon as it has a task, so the handlers wait until the
 * workers start. Meanwhile the later tasks of each thread form a backlog in Restate.
 */
export class RestateQueues implements QueuesSide {
  private readonly events = new EventEmitter().setMaxListeners(0);
  private handle: PushHandler | undefined;

  constructor(private readonly restate: RestateSide) {}

  get serviceIds(): readonly number[] {
    return this.restate.serviceIds;
  }

  prepare(queues: readonly string[]): Promise<void> {
    return this.restate.pushTo(async (payload) => {
      while (this.handle === undefined) await once(this.events, 'start');
      await this.handle(payload);
    }, queues);
  }

  add(task: BenchTask, queue: string): Promise<void> {
    return this.restate.add(task, queue);
  }

  startWorkers(_queues: readonly string[], _slots: number, handle: PushHandler): () => Promise<void> {
    this.handle = handle;
    this.events.emit('start');
    return () => {
      this.handle = undefined;
      return Promise.resolve();
    };
  }

  close(): Promise<void> {
    return this.restate.close();
  }
}
