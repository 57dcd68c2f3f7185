// @nightly It builds indexes on half a million rows, and waits for locks to time out.
// @builds @spool/api
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { describe, expect, it } from '@jest/globals';
import { programOf } from '@spool/test-bed/replica.js';
import type { QueryRunner } from 'typeorm';
import { allIndexes, setUpUpgrade } from '../../support/upgrade.js';

const upgrade = setUpUpgrade();
const longestWaitMs = 3_000;

/** Returns what the program has printed. */
const killDuringBuild = async (signal: NodeJS.Signals) => {
  const child = spawn(process.execPath, [programOf('migrate'), 'up'], { env: { DATABASE_URL: upgrade.url } });
  const printed = { stdout: '', stderr: '' };
  child.stdout.on('data', (chunk) => (printed.stdout += String(chunk)));
  child.stderr.on('data', (chunk) => (printed.stderr += String(chunk)));
  const closed = once(child, 'close');
  await upgrade.untilBuilding().finally(() => child.kill(signal));
  await closed;
  return printed;
};

const migrationOf = (statement: string) =>
  class {
    readonly name = 'Later9999999999999';
    up = (runner: QueryRunner) => runner.query(statement);
    down = () => Promise.resolve();
  };

describe('The build of an index', () => {
  it('lets writes pass and starts over when a transaction opens meanwhile', async () => {
    await upgrade.fill();
    const stopWriting = await upgrade.startWriting();
    const migrating = upgrade.migrate();
    await upgrade.untilBuilding();
    const forgotten = await upgrade.openTransaction();
    await upgrade.untilSaid('by_thread: attempt 1');
    await upgrade.untilSaid('by_thread: attempt 2');
    await forgotten.rollback();
    await migrating;
    expect(await stopWriting()).toBeLessThan(longestWaitMs);
    expect(upgrade.said).toContain(`connection ${forgotten.threadId} (`);
    expect(await upgrade.indexes()).toEqual(allIndexes);
  });

  it('outlives a killed program, and the next run waits for it', async () => {
    await upgrade.fill();
    const stopWriting = await upgrade.startWriting();
    expect(await killDuringBuild('SIGKILL')).toEqual({
      stdout: '',
      stderr: expect.stringContaining('Running the migration IndexFinishedTasks'),
    });
    await upgrade.migrate();
    expect(await stopWriting()).toBeLessThan(longestWaitMs);
    expect(upgrade.said).toContain('Waiting for an earlier change');
    expect(await upgrade.indexes()).toEqual(allIndexes);
  });

  it('is continued by another user, who cannot see the statement of the stopped program', async () => {
    await upgrade.fill();
    const url = await upgrade.createUser();
    const stopWriting = await upgrade.startWriting();
    await killDuringBuild('SIGTERM');
    await upgrade.migrate(url);
    expect(await stopWriting()).toBeLessThan(longestWaitMs);
    expect(await upgrade.indexes()).toEqual(allIndexes);
  });

  it('names the setting to raise when the writes beside it overflow its log', async () => {
    await upgrade.fill();
    const stopWriting = await upgrade.startWriting(5_000);
    await upgrade.rows('SET GLOBAL innodb_online_alter_log_max_size = 65536');
    try {
      await expect(upgrade.migrate()).rejects.toThrow('Raise innodb_online_alter_log_max_size');
    } finally {
      await upgrade.rows('SET GLOBAL innodb_online_alter_log_max_size = DEFAULT');
      await stopWriting();
    }
    await upgrade.migrate();
    expect(await upgrade.indexes()).toEqual(allIndexes);
  });
});

describe('A migration', () => {
  it('says what it can without the privilege PROCESS', async () => {
    const url = await upgrade.createUser();
    const reader = await upgrade.openTransaction(url);
    const reading = reader.query("SELECT SLEEP(4), 'a payload'");
    const stopWriting = await upgrade.startWriting();
    const migrating = upgrade.migrate(url);
    await upgrade.untilSaid('without the PROCESS privilege');
    await reading;
    await reader.rollback();
    await migrating;
    expect(await stopWriting()).toBeLessThan(longestWaitMs);
    expect(upgrade.said).toContain(`It may be waiting for connection ${reader.threadId} (`);
    expect(upgrade.said).not.toContain('a payload');
    expect(await upgrade.indexes()).toEqual(allIndexes);
  });

  it('rebuilds a table online where the server cannot add a column instantly', async () => {
    await upgrade.rows('ALTER TABLE finished_tasks ROW_FORMAT=COMPRESSED');
    const stopWriting = await upgrade.startWriting();
    await upgrade.migrate();
    await stopWriting();
    expect(upgrade.said).toMatch(/ADD COLUMN finished_hour.*not instant/);
    expect(upgrade.said).not.toContain('cannot run online');
  });

  it('warns before a statement that holds up the writes to its table', async () => {
    await upgrade.migrateWith([migrationOf('ALTER TABLE finished_tasks ADD FULLTEXT KEY words (payload)')]);
    expect(upgrade.said).toContain('words cannot run online');
    expect(await upgrade.indexes()).toContain('words');
  });

  it('keeps its connections through a statement that takes longer than an idle session lives', async () => {
    await upgrade.migrate(upgrade.url, async (dataSource) => {
      await upgrade.migrateWith([migrationOf('SELECT SLEEP(23)')]);
      expect(await dataSource.query('SELECT id FROM migration_lock FOR UPDATE SKIP LOCKED')).toEqual([]);
    });
    expect(upgrade.said.match(/running for \d+ s/g)?.length).toBeGreaterThan(1);
  });
});
