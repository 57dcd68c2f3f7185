import { expect, it } from '@jest/globals';
import { readDatabaseSettings } from './settings.js';

const read = (settings: Record<string, string>) =>
  readDatabaseSettings(
    Object.fromEntries(
      Object.entries(settings).map(([name, value]) => [`SPOOL_OUTBOX_DATABASE_${name}`, value]),
    ),
  );

it('decodes a URL, and takes the stricter mode of TLS', async () => {
  expect(
    await read({ URL: 'mariadb://a%40b:c%2F@[::1]/my%20shop?ssl-mode=VERIFY_CA', TLS: 'required' }),
  ).toEqual({
    dialect: 'mysql',
    host: '::1',
    port: 3306,
    user: 'a@b',
    password: 'c/',
    database: 'my shop',
    tls: { rejectUnauthorized: true, verifyIdentity: false },
  });
});

it.each([
  [{}, 'Set SPOOL_OUTBOX_DATABASE_URL'],
  [{ URL: 'jdbc:postgresql://db/shop?password=secret' }, 'must look like'],
  [{ URL: 'mysql://a:secret#@db/shop' }, 'must look like'],
  [{ URL: 'mysql://a:x@secret/y@db/shop' }, 'must look like'],
  [{ URL: 'mysql://a:secret%@db/shop' }, 'must look like'],
  [{ URL: 'mysql://a:secret@db' }, 'must look like'],
  [{ URL: 'mysql://a:secret@db/shop?useSSL=true' }, 'only the parameter'],
  [{ URL: 'postgres://a:secret@db/shop?sslmode=prefer' }, 'must be one of'],
  [{ URL: 'postgres://a@db/shop', TLS_CA: 'ca.pem' }, 'has no effect'],
  [{ URL: 'postgres://a@db/shop', PASSWORD: 'secret', PASSWORD_FILE: 'file' }, 'not both'],
])('refuses %j without repeating the password', async (settings, message) => {
  const error = await read(settings).catch((thrown) => thrown);
  expect(error).toMatchObject({ exitCode: 2, message: expect.stringContaining(message) });
  expect(error.message).not.toContain('secret');
});
