// @slow It concerns only databases behind a proxy.
import { expect, it } from '@jest/globals';
import { type HooksOf, NetworkProxy } from '@spool/test-bed/database-proxies.js';
import { createTestDatabase } from '@spool/test-bed/support/spool.js';
import { connectDataSource } from '../../../src/database/data-source.js';
import { Database } from '../../../src/database/database.js';
import { LivenessProbe } from '../../../src/database/liveness.js';

const headerBytes = 4;

/** Gives every connection an id of its own in the handshake, as ProxySQL does. */
const withOwnId: HooksOf = () => {
  let isGreeting = true;
  return {
    toClient: (bytes, pass) => {
      // The id follows the version of the server.
      if (isGreeting) bytes.writeUInt32LE(2 ** 31 - 1, bytes.indexOf(0, headerBytes + 1) + 1);
      isGreeting = false;
      pass(bytes);
    },
  };
};

it('a slow statement is awaited behind a proxy that has its own ids of connections', async () => {
  const created = await createTestDatabase();
  const proxy = await NetworkProxy.start(created.url, withOwnId);
  const dataSource = await connectDataSource({ url: proxy.url, poolSize: 1 });
  try {
    const probe = new LivenessProbe({ url: proxy.url }, { silenceMs: 300, probeMs: 5_000 });
    const database = new Database(dataSource, undefined, probe);
    expect(await database.read((sql) => sql.rows('SELECT SLEEP(1.5)'))).toHaveLength(1);
  } finally {
    await dataSource.destroy();
    proxy.close();
    await created.drop();
  }
});
