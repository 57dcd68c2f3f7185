import type { LeasedTask } from '@spool/contracts';
import { type Received, startHttpServer } from './http-servers.js';

/** A request that a receiver got. */
export interface Delivery extends Omit<Received, 'body'> {
  readonly body: string;
  readonly task: LeasedTask;
}

export const loopbackAllowed = { SPOOL_PUSH_ALLOW: '127.0.0.0/8' };

/** Starts an endpoint on loopback. By default it responds with 200 at once. */
export const startReceiver = async (
  respond: (delivery: Delivery) => unknown = ({ response }) => response.end(),
) => {
  const deliveries: Delivery[] = [];
  const server = await startHttpServer((received) => {
    const body = received.body.toString();
    const delivery = { ...received, body, task: JSON.parse(body) };
    deliveries.push(delivery);
    return respond(delivery);
  });
  return { ...server, url: `${server.url}/tasks`, deliveries };
};
