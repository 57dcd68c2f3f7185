import { once } from 'node:events';
import { createServer, type Http2Server, type Http2Session } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { createEndpointHandler, object, type ObjectContext } from '@restatedev/restate-sdk';
import { untilAccepted } from '../../servers/until-accepted.js';
import type { BenchTask } from '../../task.js';
import { JsonPoster } from '../json-poster.js';
import type { Endpoint, PushHandler, PushingSide } from '../side.js';

/** A queue is a virtual object. A thread is a key of that object, whose handler runs for one task at a time. */
export class RestateSide implements PushingSide {
  readonly serviceIds: readonly number[];
  private readonly ingress: JsonPoster;
  private readonly admin: JsonPoster;
  private readonly sessions: Http2Session[] = [];
  private readonly receivers: Http2Server[] = [];

  constructor({ url, adminUrl, serverId }: Endpoint) {
    if (adminUrl === undefined) throw new Error('Restate needs the URL of its admin API.');
    this.serviceIds = [serverId];
    this.ingress = new JsonPoster(url);
    this.admin = new JsonPoster(adminUrl);
  }

  async pushTo(handle: PushHandler, queues: readonly string[]): Promise<void> {
    const handlers = {
      run: (_context: ObjectContext, payload: unknown) => handle(payload),
      ping: (_context: ObjectContext, _payload: unknown) => Promise.resolve(),
    };
    const services = queues.map((name) => object({ name, handlers }));
    // By default the SDK prints lines for every task, which Spool's receiver does not pay for.
    const receiver = createServer(createEndpointHandler({ services, logger: () => {} }));
    this.receivers.push(receiver.on('session', (session) => this.sessions.push(session)));
    await once(receiver.listen(0, '127.0.0.1'), 'listening');
    const uri = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`;
    await untilAccepted(() => this.admin.post('/deployments', { uri }, 201));
    for (const queue of queues) await untilAccepted(() => this.ingress.post(`/${queue}/start/ping`, {}, 200));
  }

  async add(task: BenchTask, queue: string): Promise<void> {
    await this.ingress.post(`/${queue}/${task.threadId ?? task.number}/run/send`, task, 202);
  }

  async close(): Promise<void> {
    this.ingress.close();
    this.admin.close();
    const closed = this.receivers.map((receiver) => new Promise((resolve) => receiver.close(resolve)));
    for (const session of this.sessions) session.destroy();
    await Promise.all(closed);
  }
}
