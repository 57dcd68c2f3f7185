// @nightly It restores and migrates the data of every release.
import { expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { createApplication } from '../../../src/create-application.js';
import { restore } from '../../../src/database/backup/restore.js';
import { readReleases } from '../../compatibility/releases.js';
import { query, rowsOf, setUpBackups } from '../../support/backups.js';

const spool = setUpSpool();
const { emptyDatabase, backupOf } = setUpBackups(setUpFolder());

it.each(readReleases())(
  'the data of $name is restored as it was, without tables of others, and a start migrates it',
  async ({ dump }) => {
    const [older, target] = [await emptyDatabase(), await emptyDatabase()];
    await query(older.url, dump);
    const rows = await rowsOf(await backupOf(older.url));
    await query(older.url, 'CREATE TABLE invoices (id INT PRIMARY KEY)');
    await query(older.url, 'INSERT INTO invoices VALUES (1)');
    expect(await restore(target, await backupOf(older.url))).toMatchObject({ skippedTables: ['invoices'] });
    expect(await rowsOf(await backupOf(target.url))).toEqual(rows);
    const names = 'SELECT name FROM migrations ORDER BY name';
    expect(await query(target.url, names)).toEqual(await query(older.url, names));
    const replica = await createApplication({ ...spool.config, databaseUrl: target.url });
    await replica.close();
    expect(replica.firstCredentials).toBeNull();
  },
);
