import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { Worker, type SpoolClient, type WorkerTask } from '@spool/client';

/** An order of a customer, the body of a webhook. */
export interface Order {
  readonly customer: string;
  readonly order: number;
}

/** The payload of the demo's tasks. */
export interface Webhook {
  readonly url: string;
  readonly body: Order;
}

/** One delivery as the receiver saw it, by its own clock. */
export interface Delivery extends Order {
  readonly startedMs: number;
  readonly endedMs: number;
  readonly accepted: boolean;
}

/** The customers' side of the webhooks. */
export interface Receiver {
  readonly url: string;
  /** All deliveries so far. */
  readonly deliveries: readonly Delivery[];
  close(): void;
}

const maxDelayMs = 25;
const concurrency = 50;

/** The demo's own worker wrote the body. */
const orderOfWebhook = (body: unknown): Order => body as Order;

/** Starts a slow receiver that responds to each order with an HTTP status. */
export const startReceiver = async (
  statusOf: (order: number) => number,
  orderOf = orderOfWebhook,
  isTrusted: (body: string, headers: IncomingHttpHeaders) => boolean = () => true,
): Promise<Receiver> => {
  const deliveries: Delivery[] = [];

  const receive = async (request: IncomingMessage): Promise<number> => {
    const startedMs = performance.now();
    const body = await text(request);
    if (!isTrusted(body, request.headers)) return 401;
    const { customer, order } = orderOf(JSON.parse(body));
    await pause(1 + Math.random() * maxDelayMs);
    const status = statusOf(order);
    deliveries.push({ customer, order, startedMs, endedMs: performance.now(), accepted: status < 300 });
    return status;
  };

  const server = createServer((request, response) => {
    void receive(request).then((status) => response.writeHead(status).end());
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('The receiver has no port.');
  return {
    url: `http://127.0.0.1:${address.port}/webhooks`,
    deliveries,
    close: () => {
      server.close();
      server.closeAllConnections();
    },
  };
};

/** The receiver refused an order. */
class DeliveryFailed extends Error {
  override readonly name = 'DeliveryFailed';
}

/** Delivers a webhook; an error fails the attempt. */
const deliver = async ({ payload, signal }: WorkerTask): Promise<void> => {
  // The demo enqueued the payload.
  const { url, body } = payload as Webhook;
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(body), signal });
  if (!response.ok) throw new DeliveryFailed(`The receiver responded ${response.status}.`);
};

/** Starts a worker that delivers webhooks until it is stopped. */
export const startWorker = (
  client: SpoolClient,
  options: { readonly queue: string; readonly workerId: string },
): Worker => {
  const worker = new Worker({ ...options, client, concurrency, handlers: deliver });
  void worker.start();
  return worker;
};
