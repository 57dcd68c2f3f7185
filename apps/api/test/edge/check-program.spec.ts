import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from '@jest/globals';
import { setUpStore } from '../support/bare-store.js';
import { createTestDatabase } from '../support/spool.js';

const program = fileURLToPath(new URL('../../dist/check.js', import.meta.url));

const store = setUpStore();

const check = (
  databaseUrl: string,
  ...options: string[]
): Promise<{ code: unknown; stdout: string; stderr: string }> =>
  new Promise((resolve) => {
    execFile(
      process.execPath,
      [program, ...options],
      { env: { DATABASE_URL: databaseUrl } },
      (error, stdout, stderr) => resolve({ code: error === null ? 0 : error.code, stdout, stderr }),
    );
  });

describe('The program that checks the rows', () => {
  it('lists the checked rows and the inconsistencies', async () => {
    expect(await check(store.databaseUrl)).toEqual({
      code: 0,
      stdout: 'There are no tasks.\nNo inconsistencies.\n',
      stderr: '',
    });
    const [id = ''] = await store.enqueue([{ thread: 'a' }]);
    const sound = 'Checked 1 members of threads, 1 threads, 1 live tasks.\nNo inconsistencies.\n';
    expect(await check(store.databaseUrl)).toEqual({ code: 0, stdout: sound, stderr: '' });

    await store.byHand('UPDATE tasks SET ready_at = NULL WHERE id = ?', [id]);
    const corrupted = await check(store.databaseUrl, '--json');
    expect(corrupted.code).toBe(1);
    expect(JSON.parse(corrupted.stdout)).toEqual({
      contradictions: [
        expect.stringMatching(
          new RegExp(`^Nobody runs in thread \\w+, but its head, task ${id}, is not offered.$`),
        ),
        'Queue orders has 1 tasks waiting, but its counters say 0.',
      ],
      lookedAt: { 'members of threads': 1, threads: 1, 'live tasks': 1 },
    });
    expect((await check(store.databaseUrl)).stdout).toContain('Inconsistencies: 2;');
  });

  it('fails for a database that it cannot check', async () => {
    const absent = new URL(store.databaseUrl);
    absent.pathname = '/spool_that_is_not_there';
    for (const url of [absent.href, 'nonsense']) {
      const { code, stdout, stderr } = await check(url);
      expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
      expect(stderr).toMatch(/^The database cannot be checked\. .*(spool_that_is_not_there|DATABASE_URL)/s);
    }
    const empty = await createTestDatabase();
    expect(await check(empty.url)).toEqual({
      code: 2,
      stdout: '',
      stderr: expect.stringContaining('Its schema is not that of this version'),
    });
    await empty.drop();
  });
});
