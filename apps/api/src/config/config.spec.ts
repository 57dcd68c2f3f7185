import { fileURLToPath } from 'node:url';
import { describe, expect, it } from '@jest/globals';
import { ConfigError, readConfig, readDatabaseConfig, serviceUrl } from './config.js';
import { unknownSettings } from './unknown-settings.js';
import { settingsTable } from './settings-table.js';

const databaseUrl = 'mysql://root@127.0.0.1:3306/spool';
const key = `spool_test_${'a'.repeat(40)}`;

const provider = {
  SPOOL_PUBLIC_URL: 'https://spool.example',
  SPOOL_OIDC_ISSUER: 'https://login.example/realm',
  SPOOL_OIDC_CLIENT_ID: 'spool',
  SPOOL_OIDC_CLIENT_SECRET: 'secret',
  SPOOL_OIDC_ROLES: 'owners=admin',
};

const problemOf = (environment: Record<string, string>): string => {
  try {
    readConfig({ DATABASE_URL: databaseUrl, ...environment });
  } catch (error) {
    if (error instanceof ConfigError) return error.message;
    throw error;
  }
  return '';
};

describe('The settings', () => {
  it('have defaults, except for the database', () => {
    expect(readConfig({ DATABASE_URL: databaseUrl, PORT: '' })).toMatchObject({
      port: 3_000,
      host: '127.0.0.1',
      dataDirectory: '.data',
      publicUrl: null,
      apiKey: null,
      trustedProxies: [],
      databasePoolSize: 10,
      logLevel: 'info',
    });
    expect(() => readConfig({})).toThrow('DATABASE_URL is required');
  });

  it.each(['javascript:open("{traceId}")', 'https://traces.example/'])('refuse the trace URL %s', (url) => {
    expect(problemOf({ SPOOL_TRACE_URL: url })).toContain('an http or https URL that contains {traceId}');
  });

  it('refuse an unexpanded variable, unless it was quoted', () => {
    const environment = { SPOOL_ADMIN_PASSWORD: '${CONSOLE_SECRET}', PS1: '${debian_chroot}' };
    expect(problemOf(environment)).toContain('SPOOL_ADMIN_PASSWORD has a ${NAME} that nothing has expanded');
    expect(problemOf({ ...environment, SPOOL_QUOTED_SETTINGS: 'HOST,SPOOL_ADMIN_PASSWORD' })).toBe('');
  });

  it('are read from the environment', () => {
    const config = readConfig({
      DATABASE_URL: databaseUrl,
      PORT: '8080',
      SPOOL_PUBLIC_URL: 'https://spool.example/',
      SPOOL_TRUSTED_PROXIES: '10.0.0.0/8, ::1',
      SPOOL_API_KEY: key,
    });
    expect(config).toMatchObject({ port: 8_080, trustedProxies: ['10.0.0.0/8', '::1'], apiKey: key });
    expect(serviceUrl(config)).toBe('https://spool.example');
  });

  it('are refused with every issue in one message', () => {
    const message = problemOf({ PORT: '99999', SPOOL_LOG_LEVEL: 'loud', SPOOL_DATABASE_POOL_SIZE: '1.5' });
    expect(message).toContain('PORT must be a whole number from 1 to 65535');
    expect(message).toContain('SPOOL_LOG_LEVEL must be one of fatal, error');
    expect(message).toContain('SPOOL_DATABASE_POOL_SIZE must be a whole number');
  });

  it.each([
    ['PORT', '0'],
    ['PORT', '1e3'],
    ['PORT', ' 80'],
    ['DATABASE_URL', 'postgres://localhost/spool'],
    ['DATABASE_URL', 'mysql://localhost'],
    ['DATABASE_URL', 'mysql://spool:a/b@localhost/spool'],
    ['SPOOL_PUBLIC_URL', 'spool.example'],
    ['SPOOL_PUBLIC_URL', 'https://spool.example/path?query'],
    ['SPOOL_PUBLIC_URL', 'https://spool.example/path#part'],
    ['SPOOL_PUBLIC_URL', 'https://ann@spool.example/path'],
    ['SPOOL_TRUSTED_PROXIES', 'everyone'],
    ['SPOOL_TRUSTED_PROXIES', '10.0.0.0/99'],
    ['SPOOL_API_KEY', 'secret'],
    ['SPOOL_ADMIN_PASSWORD', 'short'],
  ])('refuses %s=%s', (name, text) => {
    expect(problemOf({ [name]: text })).toContain(name);
  });

  describe('of a path in the public address', () => {
    it.each([
      ['https://tools.example/', 'https://tools.example'],
      ['https://tools.example/spool', 'https://tools.example/spool'],
      ['https://Tools.example:443/Team_1/spool-v1.2~/', 'https://tools.example/Team_1/spool-v1.2~'],
      ['https://tools.example/tasks', 'https://tools.example/tasks'],
      ['https://tools.example/v10/docs', 'https://tools.example/v10/docs'],
    ])('accept %s', (given, address) => {
      expect(serviceUrl(readConfig({ DATABASE_URL: databaseUrl, SPOOL_PUBLIC_URL: given }))).toBe(address);
    });

    it.each(['v1', 'health/', 'metrics', 'openapi.json', 'docs/spool', 'assets', 'spool/../v1'])(
      'refuse /%s, which Spool serves itself',
      (path) => {
        expect(problemOf({ SPOOL_PUBLIC_URL: `https://tools.example/${path}` })).toContain(
          "SPOOL_PUBLIC_URL must not have a path whose first segment is one of Spool's own (assets, docs, health, metrics, openapi.json, v1)",
        );
      },
    );

    it.each(['/', 'a//b', 'a b', 'a%2Fb', '%761', 'a"b', "a'b", 'a<b', 'a&b', 'a:b', '$1', 'a;b', 'é'])(
      'refuse /%s, which is not plain',
      (path) => {
        expect(problemOf({ SPOOL_PUBLIC_URL: `https://tools.example/${path}` })).toContain(
          'SPOOL_PUBLIC_URL must have a path of only ASCII letters',
        );
      },
    );
  });

  describe('of OpenID Connect', () => {
    it('are accepted together', () => {
      expect(problemOf(provider)).toBe('');
      expect(problemOf({ ...provider, SPOOL_LOCAL_SIGN_IN: 'off' })).toBe('');
      const onThisMachine = {
        SPOOL_OIDC_ISSUER: 'http://localhost:9',
        SPOOL_PUBLIC_URL: 'http://[::1]:3000',
      };
      expect(problemOf({ ...provider, ...onThisMachine })).toBe('');
    });

    it('are named together when they are missing', () => {
      const message = problemOf({ SPOOL_OIDC_ISSUER: provider.SPOOL_OIDC_ISSUER });
      for (const name of Object.keys(provider).filter((one) => one !== 'SPOOL_OIDC_ISSUER'))
        expect(message).toContain(`${name} is required with SPOOL_OIDC_ISSUER`);
    });

    it.each([
      [
        { ...provider, SPOOL_PUBLIC_URL: 'http://spool.example' },
        'SPOOL_PUBLIC_URL must be an https address',
      ],
      [
        { ...provider, SPOOL_OIDC_ISSUER: 'http://login.example' },
        'SPOOL_OIDC_ISSUER must be an https address',
      ],
      [
        { ...provider, SPOOL_OIDC_ISSUER: 'https://login.example/?a' },
        'SPOOL_OIDC_ISSUER must be an https address',
      ],
      [{ ...provider, SPOOL_OIDC_ROLES: 'owners=root' }, 'SPOOL_OIDC_ROLES must be group=role'],
      [
        { ...provider, SPOOL_OIDC_SCOPES: 'profile' },
        'SPOOL_OIDC_SCOPES must be a list of scopes that includes openid',
      ],
      [{ SPOOL_OIDC_ROLES: 'owners=admin' }, 'SPOOL_OIDC_ROLES needs SPOOL_OIDC_ISSUER'],
      [{ SPOOL_LOCAL_SIGN_IN: 'off' }, 'SPOOL_LOCAL_SIGN_IN must be on without SPOOL_OIDC_ISSUER'],
    ])('refuses %j', (environment, problem) => {
      expect(problemOf(environment)).toContain(problem);
    });
  });

  describe('of TLS to the database', () => {
    const noCertificate = fileURLToPath(import.meta.url);
    const byName = 'mysql://root@database.example/spool';

    it('are accepted together', () => {
      expect(problemOf({ SPOOL_DATABASE_TLS: 'required' })).toBe('');
      expect(problemOf({ SPOOL_DATABASE_TLS: 'verify-ca' })).toBe('');
      expect(problemOf({ SPOOL_DATABASE_TLS: 'verify-identity', DATABASE_URL: byName })).toBe('');
    });

    it.each([
      [
        { SPOOL_DATABASE_TLS: 'on' },
        'SPOOL_DATABASE_TLS must be one of off, preferred, required, verify-ca, verify-identity',
      ],
      [
        { SPOOL_DATABASE_TLS_CA: '/nowhere/ca.pem' },
        'SPOOL_DATABASE_TLS_CA must be a file that can be read (ENOENT)',
      ],
      [{ SPOOL_DATABASE_TLS_CA: '/' }, 'SPOOL_DATABASE_TLS_CA must be a file that can be read (EISDIR)'],
      [
        { SPOOL_DATABASE_TLS_CA: noCertificate },
        'SPOOL_DATABASE_TLS_CA must be a file of certificates in PEM',
      ],
      [
        { SPOOL_DATABASE_TLS_CERT: noCertificate },
        'SPOOL_DATABASE_TLS_CERT must be a file of certificates in PEM',
      ],
      [
        { SPOOL_DATABASE_TLS_KEY: noCertificate },
        'SPOOL_DATABASE_TLS_KEY must be a file with a private key in PEM',
      ],
      [
        { SPOOL_DATABASE_TLS_CA: noCertificate },
        'SPOOL_DATABASE_TLS_CA needs SPOOL_DATABASE_TLS, which is not set',
      ],
      [
        { SPOOL_DATABASE_TLS: 'required', SPOOL_DATABASE_TLS_CA: noCertificate },
        'SPOOL_DATABASE_TLS_CA needs SPOOL_DATABASE_TLS verify-ca or verify-identity',
      ],
      [
        { SPOOL_DATABASE_TLS: 'required', SPOOL_DATABASE_TLS_CERT: noCertificate },
        'SPOOL_DATABASE_TLS_KEY is required with SPOOL_DATABASE_TLS_CERT',
      ],
      [
        { SPOOL_DATABASE_TLS: 'required', SPOOL_DATABASE_TLS_KEY: noCertificate },
        'SPOOL_DATABASE_TLS_CERT is required with SPOOL_DATABASE_TLS_KEY',
      ],
      [{ SPOOL_DATABASE_TLS: 'verify-identity' }, 'DATABASE_URL must name the host of the certificate'],
      [
        { SPOOL_DATABASE_TLS: 'verify-identity', DATABASE_URL: 'mysql://root@[::1]/spool' },
        'DATABASE_URL must name the host of the certificate',
      ],
    ])('refuses %j', (environment, problem) => {
      expect(problemOf(environment)).toContain(problem);
    });
  });

  it('never appear in a message, since they may be secrets', () => {
    const secret = 'pass-w0rd';
    expect(problemOf({ DATABASE_URL: `mysql://root:${secret}@`, SPOOL_API_KEY: secret })).not.toContain(
      secret,
    );
  });
});

describe('The settings of the connection to the database', () => {
  it('are read and checked without the others', () => {
    const others = {
      DATABASE_URL: databaseUrl,
      SPOOL_OIDC_CLIENT_SECRET: 'secret',
      PORT: 'tcp://10.0.0.1:80',
    };
    expect(readDatabaseConfig({ ...others, SPOOL_DATABASE_TLS: 'required' }).databaseTls).toBe('required');
    expect(() => readDatabaseConfig({ ...others, SPOOL_DATABASE_TLS_CA: '/' })).toThrow(
      'SPOOL_DATABASE_TLS_CA',
    );
  });
});

describe('The roles of groups', () => {
  const rolesOf = (roles: string) => {
    const environment = { DATABASE_URL: databaseUrl, ...provider, SPOOL_OIDC_ROLES: roles };
    return [...readConfig(environment).oidcRoles].map(([group, grant]) => [
      group,
      grant.role,
      ...(grant.queuePatterns ?? []),
    ]);
  };

  it('are separated by semicolons', () => {
    expect(rolesOf('on-call=operator; spool-admins = admin;')).toEqual([
      ['on-call', 'operator'],
      ['spool-admins', 'admin'],
    ]);
  });

  it('follow the last equals sign, since names of directory groups contain others', () => {
    expect(rolesOf('CN=spool,OU=groups=viewer')).toEqual([['CN=spool,OU=groups', 'viewer']]);
  });

  it.each([';', 'staff', '=admin', 'staff=', 'staff=root', 'staff=Admin', 'a=admin;b'])(
    'are refused in %j',
    (roles) => {
      expect(() => rolesOf(roles)).toThrow(
        'SPOOL_OIDC_ROLES must be group=role, several separated by semicolons',
      );
    },
  );

  it('may name queues, also for a group with colons in its name', () => {
    expect(rolesOf('urn:a=b:c = operator : shop-*, mail')).toEqual([
      ['urn:a=b:c', 'operator', 'shop-*', 'mail'],
    ]);
  });

  it.each(['', 'a,', 'a b', 'a:b', 'ü', `${'a,'.repeat(50)}a`])(
    'are refused with the queues %j',
    (queues) => {
      expect(() => rolesOf(`shop=operator:${queues}`)).toThrow(
        'must give the group "shop" 1 to 50 queue names',
      );
    },
  );

  it.each([',', ' ', '\n'])('are refused when %j follows the queues instead of a semicolon', (separator) => {
    expect(() => rolesOf(`shop=operator:shop-*${separator}pay=viewer`)).toThrow('one is missing in "shop=');
  });

  it('may belong to a directory group that is named like a role', () => {
    expect(rolesOf('cn=admin,ou=groups=admin:pay')).toEqual([['cn=admin,ou=groups', 'admin', 'pay']]);
  });

  it('are refused when a group has two', () => {
    expect(() => rolesOf('staff=viewer;staff=admin')).toThrow('SPOOL_OIDC_ROLES must not name a group twice');
  });
});

describe('A variable that is not a setting', () => {
  it.each([
    ['SPOOL_LOGLEVEL', 'SPOOL_LOG_LEVEL'],
    ['SPOOL_DRAIN_DELAY', 'SPOOL_DRAIN_DELAY_MS'],
    ['SPOOL_TRUSTED_PROXY', 'SPOOL_TRUSTED_PROXIES'],
    ['SPOOL_DATABASE_POOLSIZE', 'SPOOL_DATABASE_POOL_SIZE'],
  ])('is reported with the nearest setting: %s, %s', (given, meant) => {
    expect(unknownSettings({ [given]: 'x' })).toEqual([
      `${given} is not a setting of Spool and has no effect. The most similar setting is ${meant}.`,
    ]);
  });

  it('is not reported when it belongs to another program or is a setting', () => {
    const names = [...settingsTable().matchAll(/^\| `(\w+)`/gm)].map(([, name]) => name);
    expect(names).toContain('SPOOL_LOG_LEVEL');
    const others = ['PATH', 'SPOOL_URL', 'SPOOL_TEST_MYSQLD', 'SPOOL_SERVICE_HOST', 'SPOOL_PORT_3000_TCP'];
    expect(unknownSettings(Object.fromEntries([...names, ...others].map((name) => [name, 'x'])))).toEqual([]);
  });
});

describe('A name that is almost that of a setting which protects data', () => {
  const read = (variables) => () => readConfig({ DATABASE_URL: databaseUrl, ...variables });

  it.each([
    ['SPOOL_REDACTED_PATH', 'SPOOL_REDACTED_PATHS'],
    ['SPOL_REDACTED_PATHS', 'SPOOL_REDACTED_PATHS'],
    ['SPOOL_ENCRYPTION_KEYS', 'SPOOL_ENCRYPTION_KEY'],
    ['SPOOL_ENCRYPTION_KEYFILE', 'SPOOL_ENCRYPTION_KEY_FILE'],
    ['SPOOL_DATABASE_SSL', 'SPOOL_DATABASE_TLS'],
    ['SPOOL_LOCAL_SIGNIN', 'SPOOL_LOCAL_SIGN_IN'],
  ])('refuses the start: %s', (given, meant) => {
    expect(read({ [given]: 'x' })).toThrow(`${given} is not a setting of Spool: rename it to ${meant},`);
  });

  it.each([
    { SPOOL_REDACTED_PATH: '/a', SPOOL_REDACTED_PATHS: '/a' },
    { SPOOL_REDACTED_PATH: '' },
    { SPOOL_DATABASE_PORT: 'tcp://10.0.0.1:3306', SPOOL_DATABASE_PORT_3306_TCP_ADDR: '10.0.0.1' },
    { SPOOL_DATABASE_SERVICE_HOST: '10.0.0.1', SPOOL_DATABASE_TLS_PORT: 'tcp://10.0.0.1:3306' },
    { SPOOL_DATABASE_URL: databaseUrl, SPOOL_DATABASE_HOST: 'db' },
  ])('is not found in %j', (variables) => {
    expect(read(variables)).not.toThrow();
  });

  it('stops a program only if that reads the setting', () => {
    const variables = { DATABASE_URL: databaseUrl, SPOOL_REDACTED_PATH: '/a' };
    expect(() => readDatabaseConfig(variables)).not.toThrow();
    expect(() => readDatabaseConfig({ ...variables, SPOOL_DATABASE_SSL: 'required' })).toThrow('rename it');
  });
});
