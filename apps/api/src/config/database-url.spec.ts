import { describe, expect, it } from '@jest/globals';
import { ConfigError, databaseUrlWarnings, readConfig } from './config.js';
import { databaseTlsOf } from './database-tls.js';
import { parseDatabaseUrl } from './database-url.js';
import { readTlsParameters } from './tls-parameters.js';

const base = 'mysql://app:s3cret@db.example/spool';
const parts = {
  host: 'db.example',
  port: 3306,
  socketPath: null,
  user: 'app',
  password: 's3cret',
  database: 'spool',
};

const requestOf = (query: string) => readTlsParameters(parseDatabaseUrl(`${base}?${query}`).tlsParameters);

const problemOf = (url: string): string => {
  try {
    readConfig({ DATABASE_URL: url });
  } catch (error) {
    if (error instanceof ConfigError) return error.message;
    throw error;
  }
  return '';
};

describe('DATABASE_URL', () => {
  it.each([
    [base, {}],
    [` "${base}"\r\n`, {}],
    [`'${base}'`, {}],
    ['mysql2://app:s3cret@db.example:25060/spool', { port: 25_060 }],
    ['MariaDB://app:s3cret@db.example:/spool?', {}],
    ['mysql+pymysql://app:s3cret@db.example/spool', {}],
    ['mysql://app:s3cret@tcp(db.example:3307)/spool', { port: 3307 }],
    ['jdbc:mysql://db.example/spool?user=app@db&amp;password=a+b/%26', { user: 'app@db', password: 'a+b/&' }],
    [`${base}?user=other&password=other&host=other&port=1&database=other`, {}],
    ['mysql://app:s3cret@[2001:db8::1]:3307/spool', { host: '2001:db8::1', port: 3307 }],
    ['mysql://app@db:s3cret@db.example/spool', { user: 'app@db' }],
    ['mysql://app@shop#east:s3cret@db.example/spool', { user: 'app@shop#east' }],
    ['mysql://app%40shop%23east:s3cret@db.example/spool', { user: 'app@shop#east' }],
    ['mysql://app:100%@db.example/spool', { password: '100%' }],
    ['mysql://app:%41%zz@db.example/spool', { password: '%41%zz' }],
    ['mysql://app:x^y=z@db.example/spool', { password: 'x^y=z' }],
    ['mysql://app%3Aa:s3cret@[fe80::1%25eth0]/spool', { user: 'app:a', host: 'fe80::1%eth0' }],
    ['mysql://app:a%2Fb%25@db.example/spool', { password: 'a/b%' }],
    ['mysql://app:p@s:s#w+ö d&@db.example/spool', { password: 'p@s:s#w+ö d&' }],
    ['mysql://app:s3cret@db.example/my%20sp%C3%B6%C3%B6l', { database: 'my spööl' }],
    ['mysql://app:s3cret@db.example/spool@east', { database: 'spool@east' }],
    [`${base}?socketPath=/run/db.sock`, { socketPath: '/run/db.sock' }],
    [`${base}?socket=(/run/db.sock)`, { socketPath: '/run/db.sock' }],
    ['mysql://app:s3cret@/spool?unix_socket=/sql/a:b:c', { host: 'localhost', socketPath: '/sql/a:b:c' }],
    ['mysql://app:s3cret@%2Frun%2Fdb.sock/spool', { host: 'localhost', socketPath: '/run/db.sock' }],
  ])('is read from %j', (url, differences) => {
    expect(parseDatabaseUrl(url)).toMatchObject({ ...parts, ...differences });
  });

  it('takes any password from the setting, unless it has its own', () => {
    const password = `p@ss/w:o?r#d %41 100% '"\\$ä`;
    expect(parseDatabaseUrl('mysql://app@db.example/spool', password).password).toBe(password);
    expect(parseDatabaseUrl(base, password).password).toBe('s3cret');
  });

  it.each([
    ['postgres://app:s3cret@db.example/spool', 'must begin with mysql://'],
    ['mysql+ssl://app:s3cret@db.example/spool', 'must begin with mysql://'],
    ['app:s3cret@tcp(db.example)/spool', 'must begin with mysql://'],
    ['mysql://app:s3cret@db.example?ssl=true', 'must name one database'],
    ['mysql://app:s3cret@/spool', 'must name a host'],
    ['mysql://app:s3cret@a:1,b:2/spool', 'must name one host'],
    ['mysql://app:s3cret@::1/spool', 'IPv6 address in brackets'],
    ['mysql://app:s3cret@db.example:65536/spool', 'port from 1 to 65535'],
    ['mysql://app:s3cret/spool', 'port from 1 to 65535'],
    ['mysql://app:12/s3cret@db.example/spool', 'write / as %2F'],
    ['mysql://app:a?s3cret@db.example/spool', 'write / as %2F'],
    ['mysql://app:a@b/c?s3cret@db.example/spool', 'write / as %2F'],
    [`${base}?charset=utf8?ssl=true`, 'must separate its parameters with &'],
    [`${base}?charset=utf8;sslMode=REQUIRED`, 'must separate its parameters with &'],
    [`${base}?ssl-mode=s3cret`, 'ssl-mode about TLS, whose value Spool does not understand'],
    [`${base}?ssl-mode=`, 'does not understand'],
    [`${base}?tls=constructor`, 'does not understand'],
    [`${base}?ssl={"pfx":"s3cret"}`, 'does not understand'],
    [`${base}?tls-version=TLSv1.1`, 'does not understand'],
    [`${base}?sslpassword=s3cret`, 'sslpassword about TLS, which Spool does not support'],
    [`${base}?trustCertificateKeyStoreUrl=file:a.jks`, 'does not support'],
    [`${base}?ssl-ca=/nowhere/s3cret.pem`, 'a file of CA certificates that cannot be read (ENOENT)'],
    [`${base}?ssl={"ca":"-----BEGIN s3cret"}`, 'is not valid PEM'],
    [`${base}?ssl-cert=client.pem`, 'a client certificate and its key together'],
    [`${base}?ssl-cipher=s3cret`, 'no TLS cipher that Node.js supports'],
    ['mysql://app:s3cret@10.0.0.1/spool?sslaccept=strict', 'must name the host of the certificate'],
  ])('%s is refused in one line, without its secret', (url, cause) => {
    const problem = problemOf(url);
    expect(problem.split('\n').slice(1, -1)).toEqual([expect.stringContaining(cause)]);
    expect(problem).not.toContain('s3cret');
  });

  it('names the parameters that have no effect, and nothing of their values', () => {
    const query = 'user=app&password=a&s3cret&ssl=true&socket=/a&pool=5&pool=6&insecureAuth=true';
    expect(databaseUrlWarnings(readConfig({ DATABASE_URL: `mysql://db.example/spool?${query}` }))).toEqual([
      'DATABASE_URL has a malformed parameter, which Spool ignores.',
      'DATABASE_URL has the parameter pool, which Spool ignores.',
      'DATABASE_URL has the parameter insecureAuth, which Spool ignores.',
    ]);
  });
});

describe('TLS in DATABASE_URL', () => {
  it.each(
    Object.entries({
      off: [
        'charset=utf8mb4',
        'ssl=false',
        'ssl=',
        'ssl-mode=DISABLED',
        'useSSL=false&verifyServerCertificate=false&enabledTLSProtocols=TLSv1.2',
      ],
      preferred: ['ssl-mode=PREFERRED', 'tls=preferred', 'sslmode=prefer'],
      required: [
        'ssl-mode=REQUIRED',
        'ssl_mode=required',
        'sslmode=require',
        'ssl=true',
        'ssl',
        'tls=skip-verify',
        'useSSL=true&requireSSL=false',
        'ssl=true&ssl=false',
        'sslaccept=accept_invalid_certs',
        'ssl={"rejectUnauthorized":false}',
        'tls-version=TLSv1.3',
        'ssl_ca=',
      ],
      'verify-ca': [
        'ssl={"rejectUnauthorized":true}',
        'ssl=%7B%22rejectUnauthorized%22%3Atrue%7D',
        'ssl={rejectUnauthorized:true}',
        'ssl=Amazon+RDS',
        'useSSL=true&verifyServerCertificate=true',
        'ssl-mode=REQUIRED&ssl-ca=ca.pem',
      ],
      'verify-identity': [
        'sslaccept=strict',
        'tls=true',
        'sslmode=verify-full',
        'useSSL=true&requireSSL=true&sslMode=VERIFY_IDENTITY',
        'ssl_verify_cert=True&ssl_verify_identity=True',
        'ssl={"verifyIdentity":true}',
      ],
    }).flatMap(([mode, queries]) => queries.map((query) => [query, mode])),
  )('%s means %s', (query, mode) => {
    expect(requestOf(query).mode).toBe(mode);
  });

  it('takes sslcert as the authority, unless a key goes with it', () => {
    expect(requestOf('sslcert=a.pem')).toEqual({ mode: 'verify-ca', ca: 'a.pem' });
    expect(requestOf('sslcert=a.pem&sslkey=a.key')).toEqual({
      mode: 'required',
      cert: 'a.pem',
      key: 'a.key',
    });
  });

  it.each([
    ['db.example/spool', '', 'preferred'],
    ['10.0.0.7/spool', '', 'preferred'],
    ['db.example/spool?verifyServerCertificate=false', '', 'preferred'],
    ['db.example/spool', 'off', 'off'],
    ['db.example/spool?ssl-mode=DISABLED', '', 'off'],
    ['db.example/spool?useSSL=false', '', 'off'],
    ['db.example/spool?socket=/run/mysqld.sock', '', 'off'],
    ['localhost/spool', '', 'off'],
    ['127.0.0.1/spool', '', 'off'],
    ['[::1]/spool', '', 'off'],
  ])('of %s with SPOOL_DATABASE_TLS=%s mean %s', (rest, setting, mode) => {
    const config = readConfig({ DATABASE_URL: `mysql://spool@${rest}`, SPOOL_DATABASE_TLS: setting });
    expect(databaseTlsOf(parseDatabaseUrl(config.databaseUrl), config).mode).toBe(mode);
  });

  it.each([
    ['ssl=false', 'required', 'required'],
    ['ssl-mode=REQUIRED', 'off', 'required'],
    ['ssl-mode=PREFERRED', 'verify-ca', 'verify-ca'],
    ['sslaccept=strict', 'required', 'verify-identity'],
  ])('%s with SPOOL_DATABASE_TLS=%s means %s', (query, setting, mode) => {
    const config = readConfig({ DATABASE_URL: `${base}?${query}`, SPOOL_DATABASE_TLS: setting });
    expect(databaseTlsOf(parseDatabaseUrl(config.databaseUrl), config).mode).toBe(mode);
  });
});
