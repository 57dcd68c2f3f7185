import { openSpool, type SideName } from './catalogue.js';
import { type PushReceiver, startPushReceiver } from './push-receiver.js';
import { RestCaller } from './rest-caller.js';
import type { Endpoint, OpenSide, PushingSide } from './side.js';

/** A server that takes Spool's enqueues. */
export interface RestSide extends OpenSide {
  readonly rest: RestCaller;
  readonly storesTasks: boolean;
}

export const openRestSide = async (name: SideName, endpoint: Endpoint): Promise<RestSide> => {
  const spool = name === 'fastify' ? null : await openSpool(name, endpoint);
  const rest = new RestCaller(spool?.api ?? { url: endpoint.url, apiKey: 'unchecked' });
  return {
    rest,
    storesTasks: spool !== null,
    serviceIds: spool?.serviceIds ?? [endpoint.serverId],
    replicas: spool?.replicas,
    async close() {
      rest.close();
      await spool?.close();
    },
  };
};

/** The most that Spool allows. */
const pushConcurrency = 500;

export const openPushingSide = async (name: SideName, endpoint: Endpoint): Promise<PushingSide> => {
  if (name === 'restate') return new (await import('./peers/restate-side.js')).RestateSide(endpoint);
  const spool = await openSpool(name, endpoint);
  const rest = new RestCaller(spool.api);
  let receiver: PushReceiver | undefined;
  return {
    serviceIds: spool.serviceIds,
    replicas: spool.replicas,
    add: (task, queue) => rest.add(task, queue),
    async pushTo(handle, queues) {
      receiver = await startPushReceiver(handle);
      const push = { url: receiver.url, concurrency: pushConcurrency };
      for (const queue of queues) await spool.client.queues.put(queue, { push });
    },
    async close() {
      rest.close();
      await spool.close();
      await receiver?.close();
    },
  };
};
