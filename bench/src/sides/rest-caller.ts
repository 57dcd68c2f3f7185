import { randomUUID } from 'node:crypto';
import type { Agent } from 'node:http';
import type { BenchTask } from '../task.js';
import { JsonPoster } from './json-poster.js';
import { queue, taskInput } from './spool-side.js';

export interface LeasedTask {
  readonly id: string;
  readonly leaseToken: string;
  readonly payload: unknown;
}

/** Calls Spool as a program in another language does: one request per task. */
export class RestCaller {
  private readonly poster: JsonPoster;

  constructor({ url, apiKey }: { readonly url: string; readonly apiKey: string }, agent?: Agent) {
    this.poster = new JsonPoster(`${url}/v1`, { authorization: `Bearer ${apiKey}` }, agent);
  }

  /** Rejects unless the response has the `status`. */
  async add(task: BenchTask, queueName = queue, status = 201): Promise<void> {
    await this.poster.post(`/queues/${queueName}/tasks`, taskInput(task), status);
  }

  async addRepeatably(task: BenchTask, queueName = queue): Promise<void> {
    await this.poster.post(`/queues/${queueName}/tasks`, taskInput(task), 201, {
      'idempotency-key': randomUUID(),
    });
  }

  /** Completes the task that is done, and dequeues the next one if there is any. */
  async exchange(
    queueName: string,
    dequeue: { readonly workerId: string; readonly waitMs: number; readonly types?: readonly string[] },
    done?: LeasedTask,
  ): Promise<LeasedTask | undefined> {
    const complete = done === undefined ? [] : [{ id: done.id, leaseToken: done.leaseToken }];
    const text = await this.poster.post(
      `/queues/${queueName}/exchange`,
      { complete, dequeue: { ...dequeue, max: 1 } },
      200,
    );
    const response = JSON.parse(text) as { complete: { status: string }[]; tasks: LeasedTask[] };
    if (response.complete.some(({ status }) => status === 'error'))
      throw new Error(`A completion was refused: ${text}`);
    return response.tasks[0];
  }

  async complete({ id, leaseToken }: LeasedTask): Promise<void> {
    await this.poster.post(`/tasks/${id}/complete`, { leaseToken }, 200);
  }

  close(): void {
    this.poster.close();
  }
}
