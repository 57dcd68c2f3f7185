// @nightly It takes eleven seconds to notice a stall.
import { it } from '@jest/globals';
import { holdOpen } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { setUpConsole } from './support/console.js';
import { expectShown } from './support/page-checks.js';

const stage = setUpConsole(undefined, { SPOOL_LOG_LEVEL: 'fatal' });

it('says why nothing moves while the database does not commit', async () => {
  const { client, spool } = stage;
  await client.queues.put('orders', {});
  const other = await holdOpen(spool, 'LOCK TABLES transaction_marks READ', []);
  try {
    await until('the stall is noticed', () => spool.database.stalledSinceMs !== null);
    for (const path of ['/', '/queues/orders', '/alerts']) {
      const page = await stage.load(path);
      await expectShown(page.getByRole('listitem').filter({ hasText: 'The database does not commit' }));
    }
  } finally {
    await other.end();
  }
});
