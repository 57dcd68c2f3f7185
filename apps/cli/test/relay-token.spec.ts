import path from 'node:path';
import { expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { SignInStandIn } from '@spool/test-bed/support/sign-in-stand-in.js';
import { createTestDatabase, forAllTests } from '@spool/test-bed/support/spool.js';
import { Database } from '../src/relay/database.js';

// The path of a socket has at most 103 bytes on macOS, and the user's temporary folder can be longer.
const folder = setUpFolder('/tmp');
const shop = forAllTests(createTestDatabase, (created) => created.drop());

it('sends a token in clear text only with the setting, which its error names', async () => {
  const standIn = await SignInStandIn.start(shop().url, { socketPath: path.join(folder(), 'socket') });
  standIn.token = 'a token';
  const readWith = (setting: string) => {
    const environment = {
      SPOOL_OUTBOX_DATABASE_URL: standIn.url,
      SPOOL_OUTBOX_DATABASE_PASSWORD: standIn.token,
      SPOOL_OUTBOX_DATABASE_CLEARTEXT_PLUGIN: setting,
    };
    const database = new Database('mysql', environment, () => undefined);
    return database.read('SELECT 1').finally(() => database.close());
  };
  try {
    await expect(readWith('')).rejects.toThrow('SPOOL_OUTBOX_DATABASE_CLEARTEXT_PLUGIN=on');
    expect(standIn.received).toEqual([]);
    expect(await readWith('on')).toHaveLength(1);
  } finally {
    standIn.close();
  }
});
