// @nightly it starts servers of its own, and waits for each stall to be noticed
import { describe, it } from '@jest/globals';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { canStartPair, MysqlPair } from '@spool/test-bed/mysql-pair.js';
import { holdOpen } from '@spool/test-bed/support/database-faults.js';
import { forAllTests, startSpool } from '@spool/test-bed/support/spool.js';
import { expectStallToBeReported, type Stall } from '../../support/commit-stalls.js';

const expectStallOn = async (databaseUrl: string, stall: Stall): Promise<void> => {
  const spool = await startSpool({ environment: { DATABASE_URL: databaseUrl, SPOOL_LOG_LEVEL: 'fatal' } });
  try {
    await expectStallToBeReported(spool, stall);
  } finally {
    await spool.close();
  }
};

describe('The global read lock of a backup', () => {
  const server = forAllTests(
    () => DatabaseServer.start(),
    (started) => started.close(),
  );

  it('is reported as a stall', () => {
    const databaseUrl = server().url;
    return expectStallOn(databaseUrl, () => holdOpen({ databaseUrl }, 'FLUSH TABLES WITH READ LOCK', []));
  });
});

// The pair consists of MySQL servers.
if (process.env['SPOOL_TEST_SERVER'] === 'mysql' && (await canStartPair()))
  describe('A semi-synchronous standby that has stopped', () => {
    const pair = forAllTests(
      () => MysqlPair.start(),
      (started) => started.close(),
    );

    it('is reported as a stall', () =>
      expectStallOn(pair().url, async () => {
        await pair().setSemiSynchronous(true);
        await pair().stopReplication();
        return { end: () => pair().replicate() };
      }));
  });
