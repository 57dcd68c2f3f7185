import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { choicesOf } from '@spool/test-bed/support/choices.js';

export interface Fields {
  readonly name: string;
  readonly email: string;
}

const faults = ['refuse', 'hang up', 'write and fail'] as const;
/** A longer series would make the test wait for a long backoff. */
const maxFailuresInARow = 2;

/** The CRM of the guide to syncing. It fails at random, and the last write wins, however old its data is. */
export const startCrm = async () => {
  const choices = choicesOf();
  const failuresInARow = new Map<string, number>();
  const crm = {
    /** The writes of each path. Null is a deletion. */
    writes: new Map<string, (Fields | null)[]>(),
    /** The status for the paths that begin with a text. */
    refusals: new Map<string, number>(),
    /** The paths that never fail at random. */
    reliable: new Set<string>(),
    /** The next request waits for this function, and gets no response. */
    interrupt: undefined as (() => Promise<unknown>) | undefined,
    faults: 0,
  };
  const drawFault = (path: string) => {
    const failures = failuresInARow.get(path) ?? 0;
    const fails = choices.below(4) === 0 && failures < maxFailuresInARow && !crm.reliable.has(path);
    failuresInARow.set(path, fails ? failures + 1 : 0);
    if (fails) crm.faults += 1;
    return fails ? choices.oneOf(faults) : null;
  };
  const server = createServer(async (request, response) => {
    const { url: path = '', method } = request;
    const body = await text(request).catch(() => null);
    const { interrupt } = crm;
    crm.interrupt = undefined;
    await interrupt?.();
    if (body === null || interrupt !== undefined) return response.destroy();
    const [, status] = [...crm.refusals].find(([start]) => `${path}/`.startsWith(start)) ?? [];
    if (status !== undefined) {
      failuresInARow.set(path, maxFailuresInARow);
      return response.writeHead(status, { 'retry-after': '2' }).end();
    }
    const fault = drawFault(path);
    if (fault === 'hang up') return response.destroy();
    if (fault === 'refuse') return response.writeHead(503).end();
    const writes = crm.writes.get(path) ?? [];
    const isMissing = method === 'DELETE' && (writes.at(-1) ?? null) === null;
    crm.writes.set(path, [...writes, method === 'DELETE' ? null : JSON.parse(body)]);
    if (fault === 'write and fail') return response.writeHead(500).end();
    return response.writeHead(isMissing ? 404 : 204).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return Object.assign(crm, {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    close: async () => server.close().closeAllConnections(),
  });
};
