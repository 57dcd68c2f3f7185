// @nightly It starts database servers of its own.
import { EventEmitter, once } from 'node:events';
import { cp, mkdtemp, readFile, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { createConnection, type RowDataPacket } from 'mysql2/promise';
import { startPrivateDatabase } from './disposable-database.ts';
import { usePrivateDatabase } from './private-database.ts';

jest.setTimeout(120_000);

let directory: string;

beforeEach(async () => {
  directory = await mkdtemp(path.join(tmpdir(), 'spool private '));
});

afterEach(() => rm(directory, { recursive: true, force: true }));

async function execute(url: string, statement: string): Promise<RowDataPacket[]> {
  const connection = await createConnection({ uri: url, allowPublicKeyRetrieval: true });
  try {
    const [rows] = await connection.query<RowDataPacket[]>(statement);
    return rows;
  } finally {
    await connection.end();
  }
}

describe('startPrivateDatabase', () => {
  it('keeps commits through SIGKILL and restarts at the same address', async () => {
    const first = await startPrivateDatabase({ directory });
    await execute(first.url, 'CREATE TABLE kept (id INT PRIMARY KEY)');
    await execute(first.url, 'INSERT INTO kept VALUES (41), (42)');
    await first.kill();
    await expect(execute(first.url, 'SELECT 1')).rejects.toMatchObject({ code: 'ECONNREFUSED' });

    const second = await startPrivateDatabase({ directory, port: first.port });
    try {
      expect(await execute(second.url, 'SELECT id FROM kept')).toEqual([{ id: 41 }, { id: 42 }]);
    } finally {
      await second.stop();
    }
    expect(second.url).toBe(first.url);
  });
});

describe('usePrivateDatabase', () => {
  const options = { report: () => undefined, signal: new AbortController().signal };

  it('runs one server with passwords for concurrent starts, and stops it with the last of them', async () => {
    const starts = [usePrivateDatabase(directory, options), usePrivateDatabase(directory, options)];
    const [first, second] = await Promise.all(starts);
    try {
      expect(second?.url).toBe(first?.url);
      const url = new URL(first?.url ?? '');
      expect(await execute(url.href, 'SELECT DATABASE() AS name')).toEqual([{ name: 'spool' }]);
      for (const user of ['root', 'spool']) {
        const withoutPassword = `mysql://${user}@${url.host}/`;
        await expect(execute(withoutPassword, 'SELECT 1')).rejects.toThrow(/access denied|not allowed/i);
      }
      const credentials = await stat(path.join(directory, 'database', 'credentials.json'));
      expect((credentials.mode & 0o777).toString(8)).toBe('600');
      await first?.release();
      expect(await execute(url.href, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
    } finally {
      await second?.release();
    }
    await expect(execute(first?.url ?? '', 'SELECT 1')).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  });

  it('gives the copy of a folder its own server, while the original runs', async () => {
    const [original, copy] = [path.join(directory, 'original'), path.join(directory, 'copy')];
    await (await usePrivateDatabase(original, options)).release();
    await cp(original, copy, { recursive: true });
    const first = await usePrivateDatabase(original, options);
    for (const name of ['running.json', 'users'])
      await cp(path.join(original, 'database', name), path.join(copy, 'database', name), { recursive: true });
    const second = await usePrivateDatabase(copy, options);
    await second.release();
    await expect(execute(second.url, 'SELECT 1')).rejects.toMatchObject({ code: 'ECONNREFUSED' });
    expect(await execute(first.url, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
    await first.release();
  });

  it('runs servers of two folders at once, also of a path too long for a socket, and restarts a killed one', async () => {
    const reports = new EventEmitter();
    const report = (message: string) =>
      void reports.emit(message.includes('runs again') ? 'restart' : 'other');
    const [short, long] = [
      path.join(directory, 'one'),
      path.join(directory, 'a-long-name-for-a-folder'.repeat(7)),
    ];
    const [one, two] = await Promise.all([
      usePrivateDatabase(short, { ...options, report }),
      usePrivateDatabase(long, options),
    ]);
    try {
      const select = 'SELECT @@tmpdir AS temporary, @@socket AS socket, @@port AS port';
      const socket = path.join(short, 'database', 'server.sock');
      const placeOf = (folder: string, url: string) => ({
        temporary: path.join(folder, 'database', 'tmp'),
        port: Number(new URL(url).port),
      });
      expect(await execute(one.url, select)).toEqual([{ ...placeOf(short, one.url), socket }]);
      expect(await execute(two.url, select)).toMatchObject([placeOf(long, two.url)]);

      await execute(one.url, 'CREATE TABLE kept (id INT PRIMARY KEY)');
      const note = await readFile(path.join(short, 'database', 'running.json'), 'utf8');
      const { pid }: { pid: number } = JSON.parse(note);
      process.kill(pid, 'SIGKILL');
      await once(reports, 'restart');
      expect(await execute(one.url, 'SELECT COUNT(*) AS kept FROM kept')).toEqual([{ kept: 0 }]);
    } finally {
      await Promise.all([one.release(), two.release()]);
    }
    await expect(execute(one.url, 'SELECT 1')).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  });
});
