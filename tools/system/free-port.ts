import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';

/** Below the ports that the system gives to outgoing connections, any of which could take a free port. */
const [firstPort, lastPort] = [15_000, 29_999];
const maxTries = 100;

/** @returns a loopback port that is free now. Another server may take it before its use. */
export async function findFreePort(): Promise<number> {
  for (let tries = 1; ; tries += 1) {
    const port = randomInt(firstPort, lastPort + 1);
    const probe = createServer().listen(port, '127.0.0.1');
    try {
      await once(probe, 'listening');
    } catch (error) {
      if (tries < maxTries) continue;
      throw error;
    }
    await once(probe.close(), 'close');
    return port;
  }
}
