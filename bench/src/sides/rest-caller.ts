import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { Agent, type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';
import type { BenchTask } from '../task.js';
import { queue, taskInput } from './spool-side.js';

/** Enqueues as a program in another language does: one request per task, on connections that stay open. */
export class RestCaller {
  private readonly agent = new Agent({ keepAlive: true });

  constructor(private readonly api: { readonly url: string; readonly apiKey: string }) {}

  add(task: BenchTask): Promise<void> {
    return this.post(task, {});
  }

  addRepeatably(task: BenchTask): Promise<void> {
    return this.post(task, { 'idempotency-key': randomUUID() });
  }

  close(): void {
    this.agent.destroy();
  }

  private async post(task: BenchTask, headers: Readonly<Record<string, string>>): Promise<void> {
    const sent = request(`${this.api.url}/v1/queues/${queue}/tasks`, {
      method: 'POST',
      agent: this.agent,
      headers: { authorization: `Bearer ${this.api.apiKey}`, 'content-type': 'application/json', ...headers },
    }).end(JSON.stringify(taskInput(task)));
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    const body = await text(response);
    if (response.statusCode !== 201) throw new Error(`An enqueue got ${response.statusCode}: ${body}`);
  }
}
