import { userInfo } from 'node:os';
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
  [{ URL: 'mysql://a:secret@db:0/shop' }, 'must look like'],
  [{ URL: 'mysql://a:secret@db:65536/shop?port=3306' }, 'must look like'],
  [{ URL: 'mysql://a:secret@[db]/shop' }, 'must look like'],
  [{ URL: 'mysql://a:secret@db/shop?ssl=true' }, 'The parameter ssl of SPOOL_OUTBOX_DATABASE_URL must be'],
  [{ URL: 'mysql://a:secret@db' }, 'must look like'],
  [{ URL: 'mysql://a:secret@db/shop?useSSL=true' }, 'only the parameter'],
  [{ URL: 'postgres://a:secret@db/shop?sslmode=perhaps' }, 'must be one of'],
  [{ URL: 'postgres://a:secret@db/shop?sslmode=require&options=-csearch_path%3Dx' }, 'parameter number 2'],
  [{ URL: 'mysql://a:secret@db/shop?sslrootcert=ca.pem' }, 'parameter number 1'],
  [{ URL: 'postgres://a:secret@/shop?host=a&host=b' }, 'one host or socket'],
  [{ URL: 'postgres://a:secret@a,b/shop' }, 'one host or socket'],
  [{ URL: 'postgres://a:secret@/shop?host=/run&port=secret' }, 'must look like'],
  [{ URL: 'postgres://a:secret@/var/run/postgresql:5432/shop' }, 'host=/var/run/postgresql'],
  [{ URL: 'postgres://db/shop' }, 'must look like'],
  [{ URL: 'sqlite+pysqlite:///shop' }, 'must look like'],
  [{ URL: 'mysql+pymysql://a:secret@/shop' }, 'needs a host'],
  [{ URL: 'mysql://a:secret@/shop?unix_socket=mysql.sock' }, 'begins with a slash'],
  [{ URL: 'postgres://a@db/shop', TLS_CA: 'ca.pem' }, 'has no effect'],
  [{ URL: 'postgres://a@db/shop', PASSWORD: 'secret', PASSWORD_FILE: 'file' }, 'not both'],
  [{ URL: 'mysql://a:secret@db/shop', CLEARTEXT_PLUGIN: 'on' }, 'others could read'],
  [{ URL: 'mysql://a:secret@db/shop', CLEARTEXT_PLUGIN: 'on', TLS: 'preferred' }, 'others could read'],
  [{ URL: 'mysql://a:secret@db/shop', CLEARTEXT_PLUGIN: 'on', TLS: 'required' }, 'others could read'],
  [{ URL: 'mysql://a:secret@db/shop', CLEARTEXT_PLUGIN: 'true', TLS: 'verify-ca' }, 'on or off'],
  [{ URL: 'postgres://a:secret@db/shop', CLEARTEXT_PLUGIN: 'on', TLS: 'verify-ca' }, 'only for MySQL'],
])('refuses %j without repeating the password', async (settings, message) => {
  const error = await read(settings).catch((thrown) => thrown);
  expect(error).toMatchObject({ exitCode: 2, message: expect.stringContaining(message) });
  expect(error.message).not.toContain('secret');
});

it.each([
  ['postgresql+psycopg://a:b@db/shop', { dialect: 'postgres', host: 'db', port: 5432, password: 'b' }],
  ['postgresql+psycopg_async://a@db:6432/shop?application_name=x&connect_timeout=3', { port: 6432 }],
  ['postgresql+asyncpg://a@db/shop?ssl=require', { tls: { rejectUnauthorized: false } }],
  ['postgis://a@db/shop?sslmode=prefer', { tls: { isOptional: true } }],
  ['postgres://a@db/shop?sslrootcert=system', { tls: { verifyIdentity: true } }],
  [' MySQL+pymysql://a@db/shop?charset=utf8mb4\r\n', { dialect: 'mysql', host: 'db', port: 3306 }],
  ['mariadb+mariadbconnector://a@db/shop?ssl_mode=PREFERRED', { tls: { isOptional: true } }],
  ['postgresql://a:b@c@/shop?host=db&port=6432', { host: 'db', port: 6432, password: 'b@c' }],
  ['postgresql+psycopg2://a:b@/shop?host=/sql/p:eu:db/', { socketPath: '/sql/p:eu:db/.s.PGSQL.5432' }],
  [
    'postgresql://a@unused:5433/shop?host=/run&sslmode=require',
    { socketPath: '/run/.s.PGSQL.5433', tls: null },
  ],
  ['postgresql://a@:5433/shop?host=/run', { socketPath: '/run/.s.PGSQL.5433' }],
  ['postgresql+pg8000://a@/shop?unix_sock=/run/.s.PGSQL.5433', { socketPath: '/run/.s.PGSQL.5433' }],
  ['postgres://a@%2FRun%2Fp%3Adb/shop', { socketPath: '/Run/p:db/.s.PGSQL.5432' }],
  ['postgres:///shop', { user: userInfo().username, socketPath: expect.stringMatching(/PGSQL.5432$/) }],
  ['mysql+pymysql://a@localhost/shop?unix_socket=/run/my.sock', { socketPath: '/run/my.sock' }],
  ['mysql://a@%2Frun%2Fmy.sock/shop?ssl-mode=PREFERRED', { socketPath: '/run/my.sock', tls: null }],
  ['mysql://a@%2Frun%2Fmy(1).sock/shop', { socketPath: '/run/my(1).sock' }],
  ['mysql://a@/shop?socket=/a+b%zz%20c', { socketPath: '/a b%zz c' }],
  ['mysql://a:b:c@[0:0::A]:03307/shop', { host: '::a', port: 3307, password: 'b:c' }],
  ['mysql://a:b\n@db:/other/../shop#', { host: 'db', port: 3306, password: 'b' }],
  ['mysql://a@db:0/shop?port=3307', { port: 3307 }],
  ['mysql://a@db/shop?ssl=off', { tls: null }],
  ['mysql://a@db/shop?ssl=no_verify', { tls: { rejectUnauthorized: false } }],
  ['mysql://a@db/shop?sslmode=VerifyFull', { tls: { rejectUnauthorized: true, verifyIdentity: true } }],
])('reads %j', async (URL, settings) => {
  expect(await read({ URL })).toMatchObject({ user: 'a', database: 'shop', ...settings });
});

it.each([
  ['postgres:///shop', { host: 'other', port: 6432, user: 'b' }],
  ['postgres://a@db/shop', { host: 'db', port: 5432, user: 'a' }],
])('fills only a missing host or user of %s from the variables of PostgreSQL', async (url, settings) => {
  const variables = { SPOOL_OUTBOX_DATABASE_URL: url, PGHOST: 'other', PGPORT: '6432', PGUSER: 'b' };
  expect(await readDatabaseSettings(variables)).toMatchObject(settings);
});

const tlsWith = async (variables: Record<string, string>, url = 'postgres://a@db/shop') => {
  const warnings: string[] = [];
  const { tls } = await readDatabaseSettings({ SPOOL_OUTBOX_DATABASE_URL: url, ...variables }, (message) =>
    warnings.push(message),
  );
  return { tls, warnings };
};
const required = { rejectUnauthorized: false, verifyIdentity: false };
const preferred = { ...required, isOptional: true };
const verified = { rejectUnauthorized: true, verifyIdentity: true };

it.each([
  [{ PGSSLMODE: '' }, preferred],
  [{ SPOOL_OUTBOX_DATABASE_TLS: 'off' }, null],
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
  [{ PGSERVICE: 'shop' }, preferred],
  [{ SPOOL_OUTBOX_DATABASE_SSLMODE: 'require', SPOOL_OUTBOX_DATABASE_TLS: 'off' }, null],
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
  expect(await tlsWith(variables, 'mysql://a@db/shop')).toEqual({ tls: preferred, warnings: [] });
});

it.each(['mysql://a@localhost/shop', 'postgres://a@127.0.0.1/shop', 'mysql://a@db/shop?ssl-mode=DISABLED'])(
  'uses no TLS for %s',
  async (url) => {
    expect((await tlsWith({}, url)).tls).toBeNull();
  },
);

it('refuses another name for the mode of TLS, if nothing else sets the mode', async () => {
  await expect(tlsWith({ SPOOL_OUTBOX_DATABASE_SSL: 'required' })).rejects.toThrow(
    'set SPOOL_OUTBOX_DATABASE_TLS',
  );
});
