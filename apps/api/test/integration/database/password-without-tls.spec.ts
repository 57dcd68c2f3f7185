// @eachServer MySQL's default authentication needs the server's public key.
import { randomBytes } from 'node:crypto';
import { expect, it } from '@jest/globals';
import { createTestDatabase, forAllTests, isOceanBase } from '@spool/test-bed/support/spool.js';
import { createConnection } from 'mysql2/promise';
import { openDataSource, readDataSourceOptions } from '../../../src/database/data-source.js';

const database = forAllTests(createTestDatabase, (created) => created.drop());

it('signs in without TLS, inside and outside the pool, when the server has not cached the password', async () => {
  const user = `plain_${randomBytes(6).toString('hex')}`;
  const account = `${user}@'${isOceanBase() ? '%' : '127.0.0.1'}'`;
  const url = Object.assign(new URL(database().url), { username: user, password: 'secret' });
  const root = await createConnection(database().url);
  const createAccount = async () => {
    await root.query(`CREATE USER ${account} IDENTIFIED BY 'secret'`);
    await root.query(`GRANT ALL ON ${url.pathname.slice(1)}.* TO ${account}`);
  };
  await createAccount();
  try {
    const options = await readDataSourceOptions({ url: url.href, poolSize: 1 });
    // MySQL forgets the cached password with the account, as it does at a restart.
    await root.query(`DROP USER ${account}`);
    await createAccount();
    const pool = await openDataSource(options);
    const rows = await pool.query('SELECT CURRENT_USER() AS account').finally(() => pool.destroy());

    expect(rows).toEqual([{ account: expect.stringContaining(user) }]);
  } finally {
    await root.query(`DROP USER ${account}`);
    await root.end();
  }
});
