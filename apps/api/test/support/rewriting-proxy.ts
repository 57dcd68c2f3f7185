import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

/** Replaces parts of each statement. */
export type Rewrite = readonly [part: RegExp, replacement: string];

/** Makes the function that rewrites the statements of one connection. */
export type Rewriter = () => (statement: string) => string;

const headerBytes = 4;
const queryCommand = 3;

/** Only a command has the sequence number 0; the packets of the sign-in pass as they are. */
const rewritten = (packet: Buffer, rewrite: ReturnType<Rewriter>): Buffer => {
  if (packet[3] !== 0 || packet[headerBytes] !== queryCommand) return packet;
  const text = packet.subarray(headerBytes).toString('latin1');
  const body = Buffer.from(rewrite(text), 'latin1');
  const header = Buffer.alloc(headerBytes);
  header.writeUIntLE(body.length, 0, 3);
  return Buffer.concat([header, body]);
};

const relay = (client: Socket, server: Socket, rewrite: ReturnType<Rewriter>): void => {
  let pending = Buffer.alloc(0);
  client.on('data', (bytes: Buffer) => {
    pending = Buffer.concat([pending, bytes]);
    while (pending.length >= headerBytes) {
      const end = headerBytes + pending.readUIntLE(0, 3);
      if (pending.length < end) return;
      server.write(rewritten(pending.subarray(0, end), rewrite));
      pending = pending.subarray(end);
    }
  });
  server.pipe(client);
  for (const [socket, other] of [[client, server] as const, [server, client] as const]) {
    socket.on('error', () => undefined);
    socket.once('close', () => other.destroy());
  }
};

const replacing = (rewrites: readonly Rewrite[]) => (text: string) =>
  rewrites.reduce((statement, [part, replacement]) => statement.replaceAll(part, replacement), text);

/** Runs work with the URL of a proxy that makes the test server behave like another one. */
export const throughRewritingProxy = async <Result>(
  databaseUrl: string,
  rewrites: readonly Rewrite[] | Rewriter,
  work: (url: string) => Promise<Result>,
): Promise<Result> => {
  const { hostname: host, port } = new URL(databaseUrl);
  const proxy = createServer({ noDelay: true }, (client) =>
    relay(
      client,
      connect({ host, port: Number(port), noDelay: true }),
      typeof rewrites === 'function' ? rewrites() : replacing(rewrites),
    ),
  ).listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  const url = new URL(databaseUrl);
  url.port = String((proxy.address() as AddressInfo).port);
  try {
    return await work(url.href);
  } finally {
    proxy.close();
  }
};
