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

const tlsWith = async (variables: Record<string, string>, url = 'postgres://a@db/shop') => {
  const warnings: string[] = [];
  const { tls } = await readDatabaseSettings({ SPOOL_OUTBOX_DATABASE_URL: url, ...variables }, (message) =>
    warnings.push(message),
  );
  return { tls, warnings };
};
const required = { rejectUnauthorized: false, verifyIdentity: false };
const verified = { rejectUnauthorized: true, verifyIdentity: true };

it.each([
  [{ PGSSLMODE: '' }, null],
  [{ PGSSLMODE: 'disable', PGSSLCERT: 'absent.pem' }, null],
  [{ PGSSLMODE: 'allow' }, { ...required, isOptional: true }],
  [{ PGSSLMODE: 'prefer' }, { ...required, isOptional: true }],
  [{ PGSSLMODE: 'require', SPOOL_OUTBOX_DATABASE_TLS: 'off' }, required],
  [{ PGSSLMODE: 'no-verify' }, required],
  [{ PGSSLMODE: 'verify-ca' }, { ...verified, verifyIdentity: false }],
  [{ PGSSLMODE: 'verify-full' }, verified],
  [{ PGSSLMODE: 'disable', SPOOL_OUTBOX_DATABASE_TLS: 'required' }, required],
  [{ PGREQUIRESSL: '1' }, required],
  [{ PGSSLNEGOTIATION: 'direct' }, required],
  [{ PGSSLROOTCERT: 'system' }, verified],
  [
    { PGSSLMODE: 'require', PGSSLMINPROTOCOLVERSION: 'TLSv1.3' },
    { ...required, minVersion: 'TLSv1.3' },
  ],
])('follows %j on PostgreSQL', async (variables, tls) => {
  expect(await tlsWith(variables)).toEqual({ tls, warnings: [] });
});

it.each([
  [{ PGCHANNELBINDING: 'require' }, required],
  [{ PGGSSENCMODE: 'require' }, required],
  [{ PGSERVICE: 'shop' }, null],
  [{ SPOOL_OUTBOX_DATABASE_SSLMODE: 'require' }, null],
  [{ PGSSLCERT: 'absent.pem', PGSSLMODE: 'require' }, required],
  [{ PGSSLROOTCERT: 'absent.pem', PGSSLMODE: 'require' }, required],
])('warns of the part of %j that it cannot follow', async (variables, tls) => {
  expect(await tlsWith(variables)).toEqual({
    tls,
    warnings: [expect.stringContaining(Object.keys(variables)[0])],
  });
});

it('refuses an unknown PGSSLMODE, except on MySQL', async () => {
  const variables = { PGSSLMODE: 'true', PGSERVICE: 'shop' };
  await expect(tlsWith(variables)).rejects.toThrow('PGSSLMODE must be one of disable, allow');
  expect(await tlsWith(variables, 'mysql://a@db/shop')).toEqual({ tls: null, warnings: [] });
});
