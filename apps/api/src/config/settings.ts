import { createPrivateKey, X509Certificate } from 'node:crypto';
import { strictest, type TlsMode } from '@spool/contracts/database-url';
import { z } from 'zod';
import { parseApiKey } from '../shared/credentials.js';
import { databaseTlsOf, protectsPassword } from './database-tls.js';
import { DatabaseUrlError, parseDatabaseUrl } from './database-url.js';
import { isRedactionPath } from './redaction-path.js';
import { groupRoles } from './group-roles.js';
import { publicAddress } from './public-url.js';
import {
  encryptionKeys,
  hostList,
  isAddressRange,
  isHttpUrl,
  isIssuer,
  isOrigin,
  isSecureOrigin,
  list,
  oneOf,
  optional,
  parseUrl,
  pemFile,
  text,
  wholeNumber,
} from './setting-types.js';
import { readTlsParameters } from './tls-parameters.js';

/** Every setting of the service: one environment variable each. `npm run docs:reference` writes them to docs/reference/settings.md. */
export const environmentSchema = z
  .object({
    PORT: wholeNumber(1, 65_535)
      .default(3_000)
      .describe('The port on which Spool serves the REST API and the console.'),
    HOST: text('a host name or address')
      .default('127.0.0.1')
      .describe(
        'The address on which Spool listens. Use `0.0.0.0` to accept connections from other machines.',
      ),
    DATABASE_URL: z
      .string('is required: mysql://user:password@host:port/name')
      .meta({ range: '`mysql://user:password@host:port/name`' })
      .describe(
        'The URL of [the database](../running/connecting.md). If you do not set it, `npm start` and `spool server` start a private database on this machine.',
      ),
    SPOOL_DATABASE_PASSWORD: optional(text('any text')).describe(
      'The password of the database user, without URL encoding. Spool uses this password only if `DATABASE_URL` has no password before the host.',
    ),
    SPOOL_DATA_DIR: text('a folder')
      .default('.data')
      .describe(
        'The folder in which Spool stores the private database and the file `first-credentials.json`.',
      ),
    SPOOL_PUBLIC_URL: optional(publicAddress).describe(
      'The address at which browsers reach Spool, which may have [a path](../running/deploy.md#under-a-path). Set it when Spool runs behind a proxy.',
    ),
    SPOOL_TRUSTED_PROXIES: optional(
      list('a comma-separated list of addresses and networks, such as 10.0.0.0/8', isAddressRange),
    ).describe(
      'The addresses of your reverse proxies. Spool trusts the `X-Forwarded-*` headers only in requests from these addresses.',
    ),
    // It cannot be lower, because released clients reuse a connection that has been idle for up to 55 s.
    SPOOL_HTTP_IDLE_TIMEOUT_MS: wholeNumber(72_000, 7_200_000, 'ms')
      .default(72_000)
      .describe("How long Spool keeps an idle HTTP connection open. Set it above your proxy's idle time."),
    SPOOL_CORS_ORIGINS: optional(
      list(
        'a comma-separated list of origins, such as https://shop.example, or `*`',
        (entry) => entry === '*' || isOrigin(entry),
      ),
    ).describe('The web origins whose pages may call the API from a browser with an API key (CORS).'),
    SPOOL_PUSH_ALLOW: optional(hostList).describe(
      'The hosts and networks to which Spool may send pushed tasks and alerts. By default Spool may send to no host. With the private database, the default allows the loopback addresses.',
    ),
    SPOOL_PUSH_PROXY: optional(
      text(
        'an address such as http://user:password@proxy.example:3128',
        (value) => isHttpUrl(value) && parseUrl(value)?.pathname === '/',
      ),
    ).describe('The HTTP proxy through which Spool sends pushed tasks, Slack alerts and webhook alerts.'),
    SPOOL_PUSH_NO_PROXY: optional(hostList).describe(
      'The hosts and networks to which Spool connects directly, bypassing `SPOOL_PUSH_PROXY`.',
    ),
    SPOOL_ENCRYPTION_KEY: optional(encryptionKeys).describe(
      'The keys that [encrypt the stored secrets](../running/encryption.md) of push queues and alert channels. Spool encrypts with the first key, and can decrypt with any of the keys. With `DATABASE_URL`, Spool accepts a secret that replaces no stored one only if this is set. `none` stores them as plain text.',
    ),
    SPOOL_PUBLIC_OPENAPI: oneOf('on', 'off')
      .default('on')
      .describe('Whether anyone can read `/openapi.json` without credentials.'),
    SPOOL_ADMIN_PASSWORD: optional(
      text('8 to 1000 characters', ({ length }) => length >= 8 && length <= 1_000),
    ).describe(
      'The password that the operator `admin` gets at the first start of Spool. If you do not set it, Spool generates a random password.',
    ),
    SPOOL_API_KEY: optional(
      text(
        'spool_<id>_<secret>, where the id has 1 to 32 characters (a-z, 0-9) and the secret has 32 to 128 characters (A-Z, a-z, 0-9, - and _)',
        (value) => parseApiKey(value) !== null,
      ).meta({ range: '`spool_<id>_<secret>`, where the secret has 32 to 128 characters' }),
    ).describe(
      'The API key that Spool creates at its first start. If you do not set it, Spool generates a random key.',
    ),
    SPOOL_LOCAL_SIGN_IN: oneOf('on', 'off')
      .default('on')
      .describe(
        'Whether operators may sign in with a password that Spool stores. Turn it off to allow only OpenID Connect.',
      ),
    SPOOL_OIDC_ISSUER: optional(
      text('an https address, such as https://login.example/realm', isIssuer),
    ).describe(
      'The issuer URL of your OpenID Connect provider, for single sign-on. The provider must answer each request within 5 seconds.',
    ),
    SPOOL_OIDC_CLIENT_ID: optional(text('any text')).describe(
      'The client ID under which Spool is registered at the OpenID Connect provider.',
    ),
    SPOOL_OIDC_CLIENT_SECRET: optional(text('any text')).describe(
      'The client secret that the OpenID Connect provider issued for Spool. The provider may ask for `client_secret_post` or `client_secret_basic`.',
    ),
    SPOOL_OIDC_ROLES: optional(groupRoles).describe(
      'Maps groups of the OpenID Connect provider to roles in Spool, and optionally to queues, as in `shop-on-call=operator:shop-*,mail;owners=admin`. A user who is in none of these groups cannot sign in through the provider. The name of a group may contain `=` and `,`.',
    ),
    SPOOL_OIDC_GROUPS_CLAIM: text('the name of a claim, or a path with dots to a nested claim')
      .default('groups')
      .describe(
        'The OpenID Connect claim that lists the groups of a user. Spool looks in the ID token first, and then asks the userinfo endpoint.',
      ),
    SPOOL_OIDC_SCOPES: text('a list of scopes that includes openid, separated by spaces', (value) =>
      value.split(' ').includes('openid'),
    )
      .default('openid profile email')
      .describe('The scopes that Spool requests from the OpenID Connect provider.'),
    SPOOL_OIDC_NAME: text('1 to 50 characters', ({ length }) => length <= 50)
      .default('OpenID Connect')
      .describe('The name that the sign-in page shows for the OpenID Connect provider.'),
    SPOOL_OIDC_SIGN_OUT: oneOf('on', 'off')
      .default('on')
      .describe(
        'Whether signing out of Spool also sends the operator to the sign-out page of the OpenID Connect provider.',
      ),
    SPOOL_DATABASE_TLS: optional(
      oneOf('off', 'preferred', 'required', 'verify-ca', 'verify-identity'),
    ).describe(
      'The TLS mode of the connections to the database. If `DATABASE_URL` asks for a stricter mode, Spool uses the stricter mode. If neither names a mode, it is `preferred` for a database on another host, which uses TLS if the server offers it, and otherwise `off`.',
    ),
    SPOOL_DATABASE_TLS_CA: optional(
      pemFile('a file of certificates in PEM', (pem) => new X509Certificate(pem)),
    ).describe(
      'The CA certificates with which Spool verifies the certificate of the database. By default Spool uses the CAs that Node.js trusts.',
    ),
    SPOOL_DATABASE_TLS_CERT: optional(
      pemFile('a file of certificates in PEM', (pem) => new X509Certificate(pem)),
    ).describe('The client certificate that Spool presents to the database.'),
    SPOOL_DATABASE_TLS_KEY: optional(
      pemFile('a file with a private key in PEM, without a passphrase', createPrivateKey),
    ).describe('The private key of the client certificate. The key must not have a passphrase.'),
    SPOOL_DATABASE_CLEARTEXT_PLUGIN: oneOf('on', 'off')
      .default('off')
      .describe(
        'Whether Spool sends the password in clear text when the database asks for that, as sign-in by token, LDAP and PAM do. `on` needs a Unix socket, or TLS with a verified certificate.',
      ),
    SPOOL_DATABASE_POOL_SIZE: wholeNumber(2, 1_000)
      .default(10)
      .describe(
        'The size of the main pool of database connections in each replica. A replica opens up to six more connections, for example for health checks and keepalives.',
      ),
    SPOOL_DATABASE_WAIT_MS: wholeNumber(0, 3_600_000, 'ms')
      .default(60_000)
      .describe(
        'How long a starting replica waits for the database to respond before the replica gives up. It exits at once if waiting cannot help, as with a wrong password.',
      ),
    SPOOL_MIGRATIONS: oneOf('auto', 'manual')
      .default('auto')
      .describe(
        'With `auto`, a starting replica runs any missing database migrations. With `manual`, a replica refuses to start while a migration is missing.',
      ),
    SPOOL_RAISE_IDS: oneOf('on', 'off')
      .default('on')
      .describe(
        'Whether Spool raises its ids and lease tokens when the database server has changed or has lost commits. Ids then have 15 digits. With `off`, a failover that loses commits can give two tasks one id. The default is `off` for the private database.',
      ),
    SPOOL_PRIMARY_CHECK_MS: wholeNumber(0, 3_600_000, 'ms')
      .default(2_000)
      .describe(
        'How often a replica opens a connection to see whether the address of the database has [moved](../running/failover.md#the-periodic-check). Raise the value if your database account has a limit of connections per hour. With 0, Spool does not check periodically. The default is 0 for the private database.',
      ),
    SPOOL_DATABASE_IS_PRIVATE: oneOf('on', 'off')
      .default('off')
      .describe(
        'The launcher sets this to `on` for the private database, which has no standby. Do not set it yourself.',
      ),
    SPOOL_QUOTED_SETTINGS: optional(text('a list of settings')).describe(
      'The settings that may contain a `${NAME}` or be a `$NAME`, separated by commas. The launcher sets this for the values that have single quotes in `spool.env`.',
    ),
    SPOOL_CONSOLE_DIR: optional(text('a folder')).describe(
      'The folder from which Spool serves the files of the web console. By default Spool serves the console that comes with it.',
    ),
    SPOOL_LOG_LEVEL: oneOf('fatal', 'error', 'warn', 'info', 'debug', 'trace', 'silent')
      .default('info')
      .describe(
        'The lowest level of message that Spool logs. At `debug`, Spool logs a line for each request.',
      ),
    SPOOL_DRAIN_DELAY_MS: wholeNumber(0, 300_000, 'ms')
      .default(0)
      .describe(
        'How long a replica keeps serving requests after it is told to stop. During this time `/health/ready` returns 503, so that load balancers stop sending traffic to the replica. The replica also closes each connection after its response, and dequeues do not wait.',
      ),
    SPOOL_SHUTDOWN_TIMEOUT_MS: wholeNumber(100, 600_000, 'ms')
      .default(15_000)
      .describe(
        'How long a replica may take to shut down after the drain delay. When this time is over, the process exits even if work is unfinished.',
      ),
    SPOOL_REDACTED_PATHS: optional(
      list(
        'a comma-separated list of paths such as /card/number, /items/*/iban and /**/password',
        isRedactionPath,
      ).meta({ range: 'a comma-separated list of paths, such as /card/number' }),
    ).describe(
      'The fields of payloads, results and progress that Spool [shows as `[redacted]`](../running/security.md#redaction). Workers and push endpoints still get the whole payload.',
    ),
    SPOOL_REQUESTS_PER_CALLER: wholeNumber(0, 1_000_000)
      .default(0)
      .describe(
        'How many requests per second each replica accepts from one API key or operator. 0 means no limit.',
      ),
    SPOOL_REQUESTS_PER_ADDRESS: wholeNumber(0, 1_000_000)
      .default(0)
      .describe(
        'How many requests per second each replica accepts from one client IP address, or from one /64 network of IPv6. Health checks do not count. 0 means no limit.',
      ),
    SPOOL_AUDIT_RETENTION_DAYS: wholeNumber(1, 3_650, 'days')
      .default(400)
      .describe('How many days Spool keeps the entries of the audit log.'),
    SPOOL_SLOW_REQUEST_MS: wholeNumber(1, 600_000, 'ms')
      .default(2_000)
      .describe(
        'Spool logs a warning when a response takes at least this long. Calls that are meant to wait, such as long polls, cause no warning.',
      ),
    SPOOL_TRACE_URL: optional(
      text(
        'an http or https URL that contains {traceId}',
        (value) => isHttpUrl(value) && value.includes('{traceId}'),
      ),
    ).describe(
      'The URL of a trace in your tracing tool, with `{traceId}` as a placeholder. The console uses this URL to link a task to its trace.',
    ),
    SPOOL_METRICS_QUEUES: wholeNumber(1, 5_000)
      .default(200)
      .describe(
        'How many queues get their own series in the metrics. If you have more queues, the newest queues are reported together as `queue="(other)"`.',
      ),
    SPOOL_EXPIRE_LEASES_INTERVAL_MS: wholeNumber(10, 60_000, 'ms')
      .default(250)
      .describe('How often each replica looks for [expired leases](guarantees.md#r7-lapse).'),
    SPOOL_LEASE_GRACE_MS: wholeNumber(0, 600_000, 'ms')
      .default(30_000)
      .describe(
        'How long a replica leaves [expired leases](guarantees.md#r7-lapse) alone after its start or after an outage of the database, so that workers can send their results. 0 turns the grace off.',
      ),
  })
  // Check how the settings fit together. This runs even if a setting is invalid, so that one message lists every issue.
  // In `given`, null always means that a setting is absent, never that it is invalid.
  .superRefine(
    (given, context) => {
      const addIssue: AddIssue = (variable, message) =>
        context.addIssue({ code: 'custom', path: [variable], message });
      checkSignIn(given, addIssue);
      checkDatabaseTls(given, checkDatabaseUrl(given, addIssue), addIssue);
    },
    { when: () => true },
  );

export type Environment = z.output<typeof environmentSchema>;

export const tlsSettingsOf = (environment: Environment) => ({
  databaseTls: environment.SPOOL_DATABASE_TLS,
  databaseTlsCa: environment.SPOOL_DATABASE_TLS_CA,
  databaseTlsCert: environment.SPOOL_DATABASE_TLS_CERT,
  databaseTlsKey: environment.SPOOL_DATABASE_TLS_KEY,
});

type AddIssue = (variable: keyof Environment, message: string) => void;

const checkSignIn = (given: Environment, addIssue: AddIssue): void => {
  const { SPOOL_OIDC_ISSUER: issuer, SPOOL_PUBLIC_URL: publicUrl } = given;
  const client = ['SPOOL_OIDC_CLIENT_ID', 'SPOOL_OIDC_CLIENT_SECRET', 'SPOOL_OIDC_ROLES'] as const;
  if (issuer === null) {
    for (const variable of client)
      if (given[variable] !== null) addIssue(variable, 'needs SPOOL_OIDC_ISSUER, which is not set');
    if (given.SPOOL_LOCAL_SIGN_IN === 'off')
      addIssue(
        'SPOOL_LOCAL_SIGN_IN',
        'must be on without SPOOL_OIDC_ISSUER, because nobody could sign in otherwise',
      );
    return;
  }
  for (const variable of [...client, 'SPOOL_PUBLIC_URL'] as const)
    if (given[variable] === null) addIssue(variable, 'is required with SPOOL_OIDC_ISSUER');
  if (publicUrl !== null && !isSecureOrigin(publicUrl))
    addIssue(
      'SPOOL_PUBLIC_URL',
      'must be an https address when SPOOL_OIDC_ISSUER is set, unless its host is localhost or a loopback address',
    );
};

/** Validates `DATABASE_URL`. Returns the TLS mode that it asks for, or null if the URL is missing or invalid. */
const checkDatabaseUrl = (given: Environment, addIssue: AddIssue): TlsMode | null => {
  if (typeof given.DATABASE_URL !== 'string') return null;
  try {
    const url = parseDatabaseUrl(given.DATABASE_URL);
    const tls = databaseTlsOf(url, tlsSettingsOf(given));
    if (given.SPOOL_DATABASE_CLEARTEXT_PLUGIN === 'on' && !protectsPassword(url, tls))
      addIssue(
        'SPOOL_DATABASE_CLEARTEXT_PLUGIN',
        'needs SPOOL_DATABASE_TLS verify-identity or verify-ca, or a Unix socket: otherwise others could read the password',
      );
    return readTlsParameters(url.tlsParameters).mode;
  } catch (error) {
    if (!(error instanceof DatabaseUrlError)) throw error;
    addIssue('DATABASE_URL', error.message);
    return null;
  }
};

const checkDatabaseTls = (given: Environment, urlMode: TlsMode | null, addIssue: AddIssue): void => {
  const { SPOOL_DATABASE_TLS: mode, SPOOL_DATABASE_TLS_CERT: cert, SPOOL_DATABASE_TLS_KEY: key } = given;
  const files = ['SPOOL_DATABASE_TLS_CA', 'SPOOL_DATABASE_TLS_CERT', 'SPOOL_DATABASE_TLS_KEY'] as const;
  if ((mode ?? 'off') === 'off' && urlMode === 'off') {
    for (const file of files)
      if (given[file] !== null) addIssue(file, `needs SPOOL_DATABASE_TLS, which is ${mode ?? 'not set'}`);
    return;
  }
  if (
    mode === 'required' &&
    urlMode !== null &&
    strictest(mode, urlMode) === mode &&
    given.SPOOL_DATABASE_TLS_CA !== null
  )
    addIssue(
      'SPOOL_DATABASE_TLS_CA',
      'needs SPOOL_DATABASE_TLS verify-ca or verify-identity: "required" does not verify the certificate',
    );
  if (cert === null && key !== null)
    addIssue('SPOOL_DATABASE_TLS_CERT', 'is required with SPOOL_DATABASE_TLS_KEY');
  if (cert !== null && key === null)
    addIssue('SPOOL_DATABASE_TLS_KEY', 'is required with SPOOL_DATABASE_TLS_CERT');
  if (cert !== null && key !== null && isOfAnotherCertificate(key, cert))
    addIssue('SPOOL_DATABASE_TLS_KEY', 'is not the key of SPOOL_DATABASE_TLS_CERT');
};

/**
 * Whether the private key does not match the certificate. Returns false if either cannot be parsed, because that error
 * is reported separately.
 */
const isOfAnotherCertificate = (key: string, cert: string): boolean => {
  try {
    return !new X509Certificate(cert).checkPrivateKey(createPrivateKey(key));
  } catch {
    return false;
  }
};
