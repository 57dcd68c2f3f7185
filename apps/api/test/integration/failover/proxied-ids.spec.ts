// @slow It concerns only databases behind a proxy.
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { expect, it } from '@jest/globals';
import { createTestDatabase } from '@spool/test-bed/support/spool.js';
import { connectDataSource } from '../../../src/database/data-source.js';
import { Database } from '../../../src/database/database.js';
import { LivenessProbe } from '../../../src/database/liveness.js';

const headerBytes = 4;

/** Gives every connection an id of its own in the handshake, as ProxySQL does. */
const startProxy = async (target: URL) => {
  const proxy = createServer((near) => {
    const far = connect(Number(target.port), target.hostname);
    far.once('data', (greeting) => {
      // The id follows the version of the server.
      greeting.writeUInt32LE(2 ** 31 - 1, greeting.indexOf(0, headerBytes + 1) + 1);
      near.write(greeting);
      far.pipe(near).pipe(far);
    });
    for (const [one, other] of [
      [near, far],
      [far, near],
    ])
      one.on('error', () => undefined).on('close', () => other.destroy());
  }).listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  return proxy;
};

it('a slow statement is awaited behind a proxy that has its own ids of connections', async () => {
  const created = await createTestDatabase();
  const url = new URL(created.url);
  const proxy = await startProxy(new URL(url));
  url.port = String((proxy.address() as AddressInfo).port);
  const dataSource = await connectDataSource({ url: url.href, poolSize: 1 });
  try {
    const probe = new LivenessProbe({ url: url.href }, { silenceMs: 300, probeMs: 5_000 });
    const database = new Database(dataSource, undefined, probe);
    expect(await database.read((sql) => sql.rows('SELECT SLEEP(1.5)'))).toHaveLength(1);
  } finally {
    await dataSource.destroy();
    proxy.close();
    await created.drop();
  }
});
