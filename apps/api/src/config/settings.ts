import { createPrivateKey, X509Certificate } from 'node:crypto';
import { z } from 'zod';
import { parseApiKey } from '../shared/credentials.js';
import { databaseTlsOf } from './database-tls.js';
import { DatabaseUrlError, parseDatabaseUrl } from './database-url.js';
import { isRedactionPath } from './redaction-path.js';
import {
  encryptionKeys,
  groupRoles,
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
import { readTlsParameters, strictest, type TlsMode } from './tls-parameters.js';

/** Every setting of the service: one environment variable each. `npm run docs:settings` writes them to docs/reference/settings.md. */
export const environmentSchema = z
  .object({
    PORT: wholeNumber(1, 65_535).default(3_000).describe('Port of the REST API and the console'),
    HOST: text('a host name or address')
      .default('127.0.0.1')
      .describe('Address to listen on; `0.0.0.0` for all'),
    DATABASE_URL: z
      .string('is required: mysql://user:password@host:port/name')
      .meta({ range: '`mysql://user:password@host:port/name`' })
      .describe('[The database](../running/connecting.md). Without it, `npm start` provides a private one'),
    SPOOL_DATABASE_PASSWORD: optional(text('a text')).describe(
      'Password of the database, without encoding; it applies when `DATABASE_URL` has none',
    ),
    SPOOL_DATA_DIR: text('a folder')
      .default('.data')
      .describe('Folder of the private database and of `first-credentials.json`'),
    SPOOL_PUBLIC_URL: optional(
      text('an http or https address without a path, such as https://spool.example', isOrigin),
    ).describe('Address under which browsers reach Spool, behind a proxy'),
    SPOOL_TRUSTED_PROXIES: optional(
      list('a comma-separated list of addresses and networks, such as 10.0.0.0/8', isAddressRange),
    ).describe('Proxies whose `X-Forwarded-*` headers are trusted'),
    SPOOL_CORS_ORIGINS: optional(
      list(
        'a comma-separated list of origins, such as https://shop.example, or `*`',
        (entry) => entry === '*' || isOrigin(entry),
      ),
    ).describe('Origins whose pages may call the API with a key'),
    SPOOL_PUSH_ALLOW: optional(hostList).describe(
      'What pushes and alerts may reach; loopback with the private database',
    ),
    SPOOL_PUSH_PROXY: optional(
      text(
        'an address such as http://user:password@proxy.example:3128',
        (value) => isHttpUrl(value) && parseUrl(value)?.pathname === '/',
      ),
    ).describe('The proxy for pushes, and for alerts to Slack and webhooks'),
    SPOOL_PUSH_NO_PROXY: optional(hostList).describe('What is reached without that proxy'),
    SPOOL_ENCRYPTION_KEY: optional(encryptionKeys).describe(
      '[Encrypts the stored secrets](../running/encryption.md) of pushes and alert channels with the first key',
    ),
    SPOOL_PUBLIC_OPENAPI: oneOf('on', 'off')
      .default('on')
      .describe('Whether `/openapi.json` can be read without credentials'),
    SPOOL_ADMIN_PASSWORD: optional(
      text('8 to 1000 characters', ({ length }) => length >= 8 && length <= 1_000),
    ).describe('First start: the password of the operator `admin`, instead of a random one'),
    SPOOL_API_KEY: optional(
      text(
        'spool_<id>_<secret>, with an id of 1 to 32 characters a-z and 0-9 and a secret of 32 to 128 of A-Z, a-z, 0-9, - and _',
        (value) => parseApiKey(value) !== null,
      ).meta({ range: '`spool_<id>_<secret>`, a secret of 32 to 128 characters' }),
    ).describe('First start: the first API key, instead of a random one'),
    SPOOL_LOCAL_SIGN_IN: oneOf('on', 'off')
      .default('on')
      .describe('Whether operators may sign in with a password that Spool stores'),
    SPOOL_OIDC_ISSUER: optional(
      text('an https address, such as https://login.example/realm', isIssuer),
    ).describe('Issuer of the OpenID Connect provider'),
    SPOOL_OIDC_CLIENT_ID: optional(text('a text')).describe('Client ID of Spool at the provider'),
    SPOOL_OIDC_CLIENT_SECRET: optional(text('a text')).describe('Client secret of Spool at the provider'),
    SPOOL_OIDC_ROLES: optional(groupRoles).describe(
      'Role of the members of each group; other operators cannot sign in',
    ),
    SPOOL_OIDC_GROUPS_CLAIM: text('a name, or a path with dots')
      .default('groups')
      .describe('Claim that lists the groups of an operator'),
    SPOOL_OIDC_SCOPES: text('scopes separated by spaces, openid among them', (value) =>
      value.split(' ').includes('openid'),
    )
      .default('openid profile email')
      .describe('Scopes that Spool requests from the provider'),
    SPOOL_OIDC_NAME: text('1 to 50 characters', ({ length }) => length <= 50)
      .default('OpenID Connect')
      .describe('Name of the provider on the sign-in page'),
    SPOOL_OIDC_SIGN_OUT: oneOf('on', 'off')
      .default('on')
      .describe('Whether a sign-out also leads to the sign-out of the provider'),
    SPOOL_DATABASE_TLS: oneOf('off', 'required', 'verify-ca', 'verify-identity')
      .default('off')
      .describe('Encryption of connections to the database; a stricter mode in `DATABASE_URL` wins'),
    SPOOL_DATABASE_TLS_CA: optional(
      pemFile('a file of certificates in PEM', (pem) => new X509Certificate(pem)),
    ).describe(
      'Authorities that issue the certificate of the database; by default those that Node.js trusts',
    ),
    SPOOL_DATABASE_TLS_CERT: optional(
      pemFile('a file of certificates in PEM', (pem) => new X509Certificate(pem)),
    ).describe('Client certificate of Spool for the database'),
    SPOOL_DATABASE_TLS_KEY: optional(
      pemFile('a file with a private key in PEM, without a passphrase', createPrivateKey),
    ).describe('Private key of that certificate, without a passphrase'),
    SPOOL_DATABASE_POOL_SIZE: wholeNumber(2, 1_000)
      .default(10)
      .describe('Database connections of a replica; three more serve credentials, health and keepalives'),
    SPOOL_DATABASE_WAIT_MS: wholeNumber(0, 3_600_000, 'ms')
      .default(60_000)
      .describe('How long a start waits for the database to respond'),
    SPOOL_MIGRATIONS: oneOf('auto', 'manual')
      .default('auto')
      .describe('Whether a start runs missing migrations or refuses to start without them (`manual`)'),
    SPOOL_CONSOLE_DIR: optional(text('a folder')).describe(
      'Folder of the built console, instead of the one beside the API',
    ),
    SPOOL_LOG_LEVEL: oneOf('fatal', 'error', 'warn', 'info', 'debug', 'trace', 'silent')
      .default('info')
      .describe('Least important log line to write; `debug` has a line for each request'),
    SPOOL_DRAIN_DELAY_MS: wholeNumber(0, 300_000, 'ms')
      .default(0)
      .describe(
        'How long a stopping replica still serves while readiness is 503, so that load balancers remove it',
      ),
    SPOOL_SHUTDOWN_TIMEOUT_MS: wholeNumber(100, 600_000, 'ms')
      .default(15_000)
      .describe('How long a stop may take after that before it is forced'),
    SPOOL_REDACTED_PATHS: optional(
      list(
        'a comma-separated list of paths such as /card/number, /items/*/iban and /**/password',
        isRedactionPath,
      ).meta({ range: 'a comma-separated list of paths, such as /card/number' }),
    ).describe('Parts of payloads, results and progress that only workers see'),
    SPOOL_REQUESTS_PER_CALLER: wholeNumber(0, 1_000_000)
      .default(0)
      .describe('Requests per second that a replica accepts from one API key or operator; 0 for no limit'),
    SPOOL_REQUESTS_PER_ADDRESS: wholeNumber(0, 1_000_000)
      .default(0)
      .describe('Requests per second that a replica accepts from one address; 0 for no limit'),
    SPOOL_AUDIT_RETENTION_DAYS: wholeNumber(1, 3_650, 'days')
      .default(400)
      .describe('Retention of the audit log'),
    SPOOL_SLOW_REQUEST_MS: wholeNumber(1, 600_000, 'ms')
      .default(2_000)
      .describe('The log warns of a response that takes this long, except of calls that wait'),
    SPOOL_TRACE_URL: optional(
      text('an http or https URL with {traceId}', (value) => isHttpUrl(value) && value.includes('{traceId}')),
    ).describe('The page of a trace, to which the console links a task'),
    SPOOL_METRICS_QUEUES: wholeNumber(1, 5_000)
      .default(200)
      .describe('Queues with metrics of their own, the oldest first; the others share one series'),
    SPOOL_EXPIRE_LEASES_INTERVAL_MS: wholeNumber(10, 60_000, 'ms')
      .default(250)
      .describe('Interval of the job that expires lapsed leases (R7)'),
  })
  // Runs even when a setting has an issue of its own, so that one message names every issue. An absent setting is null
  // here; a wrong one is not.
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
      if (given[variable] !== null) addIssue(variable, 'needs SPOOL_OIDC_ISSUER');
    if (given.SPOOL_LOCAL_SIGN_IN === 'off')
      addIssue('SPOOL_LOCAL_SIGN_IN', 'must be on without SPOOL_OIDC_ISSUER');
    return;
  }
  for (const variable of [...client, 'SPOOL_PUBLIC_URL'] as const)
    if (given[variable] === null) addIssue(variable, 'is required with SPOOL_OIDC_ISSUER');
  if (publicUrl !== null && !isSecureOrigin(publicUrl))
    addIssue('SPOOL_PUBLIC_URL', 'must be an https address with SPOOL_OIDC_ISSUER, except on this machine');
};

/** Returns the mode of TLS that the URL asks for; null when the URL is missing or wrong. */
const checkDatabaseUrl = (given: Environment, addIssue: AddIssue): TlsMode | null => {
  if (typeof given.DATABASE_URL !== 'string') return null;
  try {
    const url = parseDatabaseUrl(given.DATABASE_URL);
    databaseTlsOf(url, tlsSettingsOf(given));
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
  if (mode === 'off' && urlMode === 'off') {
    for (const file of files)
      if (given[file] !== null) addIssue(file, 'needs SPOOL_DATABASE_TLS, which is off');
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

/** False for a file that cannot be read, which is an issue of its own setting. */
const isOfAnotherCertificate = (key: string, cert: string): boolean => {
  try {
    return !new X509Certificate(cert).checkPrivateKey(createPrivateKey(key));
  } catch {
    return false;
  }
};
