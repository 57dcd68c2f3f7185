// @nightly It starts many programs.
import path from 'node:path';
import { beforeAll, expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { runProgram } from '@spool/test-bed/support/replicas.js';
import { createTestDatabase, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { backUp } from '../../src/database/backup/back-up.js';
import { Keyring } from '../../src/shared/keyring.js';

const [key, otherKey] = ['a'.repeat(64), 'b'.repeat(64)];
const spool = setUpSpool({ environment: { ...loopbackAllowed, SPOOL_ENCRYPTION_KEY: key } });
const folder = setUpFolder();
const file = () => path.join(folder(), 'encrypted.backup');

beforeAll(async () => {
  const { url, close } = await startReceiver();
  await new TaskCalls(spool.call).putQueue('mails', { push: { url } });
  await backUp({ url: spool.databaseUrl }, file(), new AbortController().signal);
  close();
});

const restoreWith = async (environment: Record<string, string>): Promise<string[]> => {
  const database = await createTestDatabase();
  const { code, lines } = await runProgram('restore', [file()], database.url, environment);
  await database.drop();
  expect([code, lines]).toEqual([0, expect.arrayContaining([expect.stringMatching(/^Restored \d+ rows/)])]);
  return lines;
};

it('A restore names the encryption key that it was not given', async () => {
  const needed = new RegExp(`queue mails: .*key with the id ${new Keyring([key]).firstId}`);
  expect((await restoreWith({})).join('\n')).toMatch(needed);
});

it('A restore says nothing of keys if one of them fits', async () => {
  expect(await restoreWith({ SPOOL_ENCRYPTION_KEY: `${otherKey},${key}` })).toHaveLength(1);
});
