import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import type { LeasedTask } from '@spool/contracts';

/** A request that a receiver got. */
export interface Delivery {
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
  readonly task: LeasedTask;
  readonly response: ServerResponse;
}

export const loopbackAllowed = { SPOOL_PUSH_ALLOW: '127.0.0.0/8' };

/** Starts an endpoint on loopback. By default it responds with 200 at once. */
export const startReceiver = async (
  respond: (delivery: Delivery) => unknown = ({ response }) => response.end(),
) => {
  const deliveries: Delivery[] = [];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      const delivery = {
        path: request.url ?? '',
        headers: request.headers,
        body,
        task: JSON.parse(body),
        response,
      };
      deliveries.push(delivery);
      return respond(delivery);
    });
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const { port } = server.address() as { port: number };
  const close = (): void => {
    server.close();
    server.closeAllConnections();
  };
  return { url: `http://127.0.0.1:${port}/tasks`, port, deliveries, close };
};
