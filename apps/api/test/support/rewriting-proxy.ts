import { isStatement, makePacketReader, NetworkProxy } from '@spool/test-bed/database-proxies.js';
import { packetOf } from '@spool/test-bed/support/sign-in-stand-in.js';

/** Replaces parts of each statement. */
export type Rewrite = readonly [part: RegExp, replacement: string];

/** Makes the function that rewrites the statements of one connection. */
export type Rewriter = () => (statement: string) => string;

const headerBytes = 4;

const rewritten = (packet: Buffer, rewrite: ReturnType<Rewriter>): Buffer =>
  packetOf(0, Buffer.from(rewrite(packet.toString('latin1', headerBytes)), 'latin1'));

const replacing = (rewrites: readonly Rewrite[]) => (text: string) =>
  rewrites.reduce((statement, [part, replacement]) => statement.replaceAll(part, replacement), text);

/** Runs work with the URL of a proxy that makes the test server behave like another one. */
export const throughRewritingProxy = async <Result>(
  databaseUrl: string,
  rewrites: readonly Rewrite[] | Rewriter,
  work: (url: string) => Promise<Result>,
): Promise<Result> => {
  const proxy = await NetworkProxy.start(databaseUrl, () => {
    const rewrite = typeof rewrites === 'function' ? rewrites() : replacing(rewrites);
    const read = makePacketReader();
    return {
      toServer: (bytes, pass) => {
        for (const packet of read(bytes)) pass(isStatement(packet) ? rewritten(packet, rewrite) : packet);
      },
    };
  });
  try {
    return await work(proxy.url);
  } finally {
    proxy.stopListening();
  }
};
