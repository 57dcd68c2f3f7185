// @builds @spool/api
import { spawn } from 'node:child_process';
import { expect, it } from '@jest/globals';
import { programOf } from '@spool/test-bed/replica.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { allIndexes, setUpUpgrade } from '../support/upgrade.js';

const upgrade = setUpUpgrade();

it('a migration does not take the remains of a killed build for the index', async () => {
  const stopWriting = await upgrade.startWriting();
  await stopWriting();
  const writer = await upgrade.openTransaction();
  await writer.query('UPDATE finished_tasks SET attempt = 2');
  const child = spawn(process.execPath, [programOf('migrate'), 'up'], { env: { DATABASE_URL: upgrade.url } });
  await until('the build', async () =>
    (await upgrade.indexes()).includes('finished_tasks_by_thread'),
  ).finally(() => child.kill('SIGKILL'));

  const migrating = upgrade.migrate();
  await upgrade.untilSaid('Waiting for an earlier change');
  await writer.rollback();
  await migrating;
  expect(await upgrade.indexes()).toEqual(allIndexes);
});
