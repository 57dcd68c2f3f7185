// @nightly It starts many programs.
import { readdir, readFile, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { callerOf } from '@spool/test-bed/caller.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { createApplication } from '../../../src/create-application.js';
import { backUp } from '../../../src/database/backup/back-up.js';
import { restore } from '../../../src/database/backup/restore.js';
import { Database } from '../../../src/database/database.js';
import { query, rowsOf, setUpBackups, textOf } from '../../support/backups.js';
import { SteadyLoad } from '../../support/traffic.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);
const folder = setUpFolder();
const never = new AbortController().signal;

const { emptyDatabase, backupOf } = setUpBackups(folder);
const fileWith = async (bytes: Buffer): Promise<string> => {
  const file = path.join(folder(), freshName('changed'));
  await writeFile(file, bytes);
  return file;
};
const startOn = (databaseUrl: string) => createApplication({ ...spool.config, databaseUrl });

describe('A backup taken under load', () => {
  const payload = { text: `it's \\ "?" \u2028 \n 😀 \0`, long: 'é\\'.repeat(50_000) };
  let file: string;
  let queue: string;
  let acceptedIds: string[];
  let later: Awaited<ReturnType<TaskCalls['takeOne']>>;
  let newestId: string;

  beforeAll(async () => {
    queue = await calls.makeQueue();
    const { id } = await calls.enqueue(queue, { payload, threadId: 'ü' });
    const load = SteadyLoad.start({ url: spool.url, apiKey: spool.apiKey, queue: await calls.makeQueue() });
    await load.untilMore(100);
    acceptedIds = [...load.ledger.acknowledgedIds, id];
    file = await backupOf(spool.databaseUrl);
    await load.finish();
    later = await calls.takeOne(queue);
    newestId = (await calls.enqueue(queue)).id;
  });

  it('is readable only by its owner, and replaces no file', async () => {
    expect((await stat(file)).mode & 0o777).toBe(0o600);
    await expect(backUp({ url: spool.databaseUrl }, file, never)).rejects.toThrow('exists already');
  });

  it('restores every row, is consistent, and repeats no id or token', async () => {
    const { url } = await emptyDatabase();
    await restore({ url }, file);
    expect(await rowsOf(await backupOf(url))).toEqual(await rowsOf(file));
    const replica = await startOn(url);
    try {
      const after = new TaskCalls(callerOf(await replica.listen(), spool.apiKey));
      await expectConsistent({ database: replica.app.get(Database) }, { acceptedIds });
      expect(await after.complete([later])).toMatchObject([{ code: 'lease_lost' }]);
      const again = await after.takeOne(queue);
      expect(again).toMatchObject({ id: later.id, attempt: 1, threadId: 'ü', payload });
      expect(BigInt(again.leaseToken)).toBeGreaterThan(BigInt(later.leaseToken));
      expect(BigInt((await after.enqueue(queue)).id)).toBeGreaterThan(BigInt(newestId));
      expect(await after.complete([again])).toMatchObject([{ status: 'ok' }]);
    } finally {
      await replica.close();
    }
  });

  it('overwrites no database', async () => {
    await expect(restore({ url: spool.databaseUrl }, file)).rejects.toThrow('has tables already');
    expect(await calls.task(newestId)).toMatchObject({ id: newestId });
  });

  it('changes nothing when it is damaged, or of a newer version', async () => {
    const { url } = await emptyDatabase();
    const [bytes, text] = [await readFile(file), await textOf(file)];
    const damaged = [
      bytes.subarray(0, -9),
      gzipSync(text.replace(/"end"\n$/, '')),
      Buffer.from(text),
      Buffer.alloc(0),
    ];
    for (const content of damaged)
      await expect(restore({ url }, await fileWith(content))).rejects.toThrow(
        'is not a complete backup from spool backup',
      );
    const newer = gzipSync(text.replace('"migrations":[', '"migrations":["Later9999999999999",'));
    await expect(restore({ url }, await fileWith(newer))).rejects.toThrow('with a newer version');
    expect(await query(url, 'SHOW TABLES')).toEqual([]);
  });

  it('serves nothing after a restore that broke off, until one has finished', async () => {
    const { url } = await emptyDatabase();
    const withRowTwice = (await textOf(file)).replace(/(?<=^\{"table":"tasks".*\n)[^\n]*\n/m, '$&$&');
    await expect(restore({ url }, await fileWith(gzipSync(withRowTwice)))).rejects.toThrow('Duplicate');
    await expect(startOn(url)).rejects.toThrow('run spool restore again');
    await expect(backupOf(url)).rejects.toThrow('has not finished');
    await restore({ url }, file);
    await (await startOn(url)).close();
  });
});

it('a backup that is interrupted leaves no file', async () => {
  const before = await readdir(folder());
  const interrupted = backUp({ url: spool.databaseUrl }, path.join(folder(), 'cut'), AbortSignal.abort());
  await expect(interrupted).rejects.toThrow('aborted');
  expect(await readdir(folder())).toEqual(before);
});
