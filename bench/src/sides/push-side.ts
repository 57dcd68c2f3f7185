import type { BenchTask } from '../task.js';
import { type PushReceiver, startPushReceiver } from './push-receiver.js';
import { type Consumer, handleJob, type Load, type Side, untilAborted } from './side.js';
import { queue, type SpoolSide } from './spool-side.js';

/** Spool with a receiver in place of workers. The queue is paused between drains, so that it fills first. */
export class PushSide implements Side {
  readonly keepsOrder = true;
  private consumer: Consumer | null = null;
  private receiver: PushReceiver | null = null;

  private constructor(private readonly spool: SpoolSide) {}

  static async open(spool: SpoolSide, concurrency: number): Promise<PushSide> {
    const side = new PushSide(spool);
    side.receiver = await startPushReceiver((payload) => side.receive(payload));
    await spool.client.queues.pause(queue);
    await spool.client.queues.patch(queue, { push: { url: side.receiver.url, concurrency } });
    return side;
  }

  get serviceIds(): readonly number[] {
    return this.spool.serviceIds;
  }

  enqueue(tasks: readonly BenchTask[], load: Load): Promise<void> {
    return this.spool.enqueue(tasks, load);
  }

  async drain(consumer: Consumer): Promise<void> {
    this.consumer = consumer;
    await this.spool.client.queues.resume(queue);
    await untilAborted(consumer.finished);
    await this.spool.client.queues.pause(queue);
  }

  async close(): Promise<void> {
    await this.receiver?.close();
  }

  private async receive(payload: unknown): Promise<void> {
    if (this.consumer === null) throw new Error('A paused queue pushed a task.');
    await handleJob(payload, this.consumer);
  }
}
