import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { BenchTask } from '../task.js';
import { type Consumer, handleJob, type Load, type Side, untilAborted } from './side.js';
import { queue, type SpoolSide } from './spool-side.js';

/** Spool with a receiver in place of workers. The queue is paused between drains, so that it fills first. */
export class PushSide implements Side {
  readonly keepsOrder = true;
  private consumer: Consumer | null = null;
  private readonly receiver: Server = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      void this.receive(Buffer.concat(chunks)).then((status) => response.writeHead(status).end());
    });
  });

  private constructor(private readonly spool: SpoolSide) {}

  static async open(spool: SpoolSide, concurrency: number): Promise<PushSide> {
    const side = new PushSide(spool);
    await once(side.receiver.listen(0, '127.0.0.1'), 'listening');
    const { port } = side.receiver.address() as AddressInfo;
    await spool.client.queues.pause(queue);
    await spool.client.queues.patch(queue, { push: { url: `http://127.0.0.1:${port}/tasks`, concurrency } });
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
    this.receiver.close();
    this.receiver.closeAllConnections();
    await once(this.receiver, 'close');
  }

  private async receive(body: Buffer): Promise<number> {
    if (this.consumer === null) throw new Error('A paused queue pushed a task.');
    const task: unknown = JSON.parse(body.toString());
    await handleJob(Reflect.get(Object(task), 'payload'), this.consumer);
    return 204;
  }
}
