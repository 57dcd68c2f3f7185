import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';

/** How many bytes of a response get through; null while more of the response must arrive. */
export type Cut = (received: Buffer) => number | null;

/** Stands between a gateway and a replica, and closes the connection of an export as a dying replica would. */
export const startCuttingRelay = async (replicaUrl: string, currentCut: () => Cut | null) => {
  const { hostname, port } = new URL(replicaUrl);
  const sockets = new Set<Socket>();
  const server = createServer((gateway) => {
    const replica = connect(Number(port), hostname);
    let cut: Cut | null = null;
    let received = Buffer.alloc(0);
    for (const socket of [gateway, replica]) sockets.add(socket.on('error', () => undefined));
    gateway.on('close', () => replica.destroy());
    replica.on('close', () => gateway.end());
    gateway.on('data', (request: Buffer) => {
      if (request.includes('GET /v1/dead-tasks/export')) cut = currentCut();
      replica.write(request);
    });
    replica.on('data', (part: Buffer) => {
      if (cut === null) return void gateway.write(part);
      received = Buffer.concat([received, part]);
      const length = cut(received);
      if (length === null) return;
      gateway.end(received.subarray(0, length));
      replica.destroy();
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${server.address().port}`,
    close: () => {
      for (const socket of sockets) socket.destroy();
      server.close();
    },
  };
};
