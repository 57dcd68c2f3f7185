// @nightly It waits for a lock to time out.
import { expect, it } from '@jest/globals';
import { allIndexes, setUpUpgrade } from '../../support/upgrade.js';

const upgrade = setUpUpgrade();

it('a migration behind an open transaction lets writes pass, names the transaction, and ends after it', async () => {
  const forgotten = await upgrade.openTransaction();
  const stopWriting = await upgrade.startWriting();
  const migrating = Promise.all([upgrade.migrate(), upgrade.migrate()]);
  await upgrade.untilSaid(`connection ${forgotten.threadId} (`);
  await upgrade.untilSaid('Waiting for another process');
  expect(await stopWriting()).toBeLessThan(3_000);

  await forgotten.rollback();
  await migrating;
  expect(await upgrade.indexes()).toEqual(allIndexes);
  expect(upgrade.said).not.toContain('cannot run online');
});
