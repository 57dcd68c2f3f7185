import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { PushHandler } from './side.js';

/** Starts an endpoint for Spool's pushes in this process. It does not verify signatures. */
export const startPushReceiver = async (handle: PushHandler) => {
  const server = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      const task: unknown = JSON.parse(Buffer.concat(chunks).toString());
      void handle(Reflect.get(Object(task), 'payload')).then(() => response.writeHead(204).end());
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/tasks`,
    close: async (): Promise<void> => {
      server.close();
      server.closeAllConnections();
      await once(server, 'close');
    },
  };
};

export type PushReceiver = Awaited<ReturnType<typeof startPushReceiver>>;
