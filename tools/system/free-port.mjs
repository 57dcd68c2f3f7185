import { once } from 'node:events';
import { createServer } from 'node:net';

/** @returns {Promise<number>} a loopback port that is free now. Another process may take it before its use. */
export async function findFreePort() {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (probe.address());
  await once(probe.close(), 'close');
  return port;
}
