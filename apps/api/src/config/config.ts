import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { BlockList, isIP } from 'node:net';
import { isNativeError } from 'node:util/types';
import { issueMessage, role, type Role } from '@spool/contracts';
import { z } from 'zod';
import { parseApiKey } from '../shared/credentials.js';
import { isKeyEntry } from '../shared/keyring.js';
import { parseAllowed } from './allowed-hosts.js';
import { databaseTlsOf } from './database-tls.js';
import { DatabaseUrlError, parameterWarnings, parseDatabaseUrl } from './database-url.js';
import { isRedactionPath } from './redaction-path.js';
import { readSecretFiles, secretNames } from './secret-files.js';
import { readTlsParameters, strictest, type TlsMode } from './tls-parameters.js';
import { readTracingSettings, type Variables } from './tracing-settings.js';

declare module 'zod' {
  interface GlobalMeta {
    /** The values that a setting may have, for the documentation. */
    range?: string;
  }
}

const wholeNumber = (minimum: number, maximum: number, unit = '') => {
  const error = `must be a whole number from ${minimum} to ${maximum}`;
  return z
    .string()
    .regex(/^[0-9]+$/, error)
    .transform(Number)
    .pipe(z.int(error).min(minimum, error).max(maximum, error))
    .meta({ range: `${minimum} to ${maximum} ${unit}`.trim() });
};

const oneOf = <const Choice extends string>(...choices: readonly Choice[]) =>
  z.enum(choices, `must be one of ${choices.join(', ')}`).meta({ range: choices.join(', ') });

/** The error never repeats the text, which may be a secret. */
const text = (range: string, isValid: (value: string) => boolean = () => true) =>
  z.string().refine(isValid, `must be ${range}`).meta({ range });

const optional = <Schema extends z.ZodType>(schema: Schema) => schema.nullable().default(null);

/** A comma-separated list. */
const list = (range: string, isValid: (entry: string) => boolean) =>
  z
    .string()
    .transform((value) => value.split(',').map((entry) => entry.trim()))
    .transform((entries) => entries.filter((entry) => entry !== ''))
    .refine((entries) => entries.every(isValid), `must be ${range}`)
    .meta({ range });

const hostList = list(
  'a comma-separated list of hosts and networks, such as *.shop.example,10.0.0.0/8',
  (entry) => parseAllowed(entry) !== null,
).meta({ range: 'hosts and networks, such as `*.shop.example,10.0.0.0/8`' });

/** A file that is read once, at the start. The value of the setting is its content; `parse` throws for a wrong one. */
const pemFile = (kind: string, parse: (content: string) => unknown) =>
  z
    .string()
    .transform((file, context) => {
      try {
        return readFileSync(file, 'utf8');
      } catch (error) {
        const code: unknown = isNativeError(error) ? Reflect.get(error, 'code') : error;
        context.addIssue(`must be a file that can be read (${String(code)})`);
        return z.NEVER;
      }
    })
    .refine((content) => doesNotThrow(() => parse(content)), `must be ${kind}`)
    .meta({ range: 'a PEM file' });

const doesNotThrow = (work: () => unknown): boolean => {
  try {
    work();
    return true;
  } catch {
    return false;
  }
};

const parseUrl = (value: string): URL | null => (URL.canParse(value) ? new URL(value) : null);

const isHttpUrl = (value: string): boolean => /^https?:$/.test(parseUrl(value)?.protocol ?? '');

const isPlainUrl = ({ search, hash, username }: URL): boolean => `${search}${hash}${username}` === '';

const isOrigin = (value: string): boolean => {
  const url = parseUrl(value);
  return url !== null && isHttpUrl(value) && isPlainUrl(url) && url.pathname === '/';
};

const loopbackHost = /^(localhost|127(\.[0-9]{1,3}){3}|\[::1\])$/;

/** Whether nobody on the network can read a request to this address: it uses HTTPS or stays on this machine. */
export const isSecureOrigin = (value: string): boolean => {
  const url = parseUrl(value);
  return url?.protocol === 'https:' || (url?.protocol === 'http:' && loopbackHost.test(url.hostname));
};

const isIssuer = (value: string): boolean => {
  const url = parseUrl(value);
  return url !== null && isPlainUrl(url) && isSecureOrigin(value);
};

/** Whether a text is an IP address or a network in CIDR notation. */
const isAddressRange = (value: string): boolean => {
  const [address = '', prefix = '0', ...rest] = value.split('/');
  const family = isIP(address) === 6 ? 'ipv6' : 'ipv4';
  return (
    isIP(address) !== 0 &&
    rest.length === 0 &&
    /^[0-9]{1,3}$/.test(prefix) &&
    doesNotThrow(() => new BlockList().addSubnet(address, Number(prefix), family))
  );
};

/** The role of the members of each group of the identity provider. */
export type GroupRoles = ReadonlyMap<string, Role>;

const groupRole = (entry: string): readonly [group: string, role: Role] | null => {
  // The last equals sign separates: names of directory groups contain others, as in CN=spool,OU=groups=admin.
  const separator = Math.max(entry.lastIndexOf('='), 0);
  const group = entry.slice(0, separator).trim();
  const { data } = role.safeParse(entry.slice(separator + 1).trim());
  return group === '' || data === undefined ? null : [group, data];
};

const groupRoles = z
  .string()
  .transform((value, context): GroupRoles => {
    const parts = value.split(';').filter((part) => part.trim() !== '');
    const entries = parts.flatMap((part) => {
      const entry = groupRole(part);
      return entry === null ? [] : [entry];
    });
    const roles = new Map(entries);
    if (entries.length < parts.length || entries.length === 0)
      context.addIssue(
        `must be group=role, several separated by semicolons; roles are ${role.options.join(', ')}`,
      );
    else if (roles.size < entries.length) context.addIssue('must not name a group twice');
    return roles;
  })
  .meta({ range: 'group=role, separated by semicolons' });

/** A file may have one key per line. */
const encryptionKeys = z
  .string()
  .transform((value) => value.split(/[\s,]+/).filter((entry) => entry !== ''))
  .refine(
    (entries) => entries.length > 0 && entries.every(isKeyEntry),
    'must be keys of 32 bytes in base64 or hex, separated by commas; `openssl rand -base64 32` makes one',
  )
  .meta({ range: 'keys of 32 bytes in base64 or hex, or `none`, separated by commas' });

/** Every setting of the service: one environment variable each. `npm run docs:settings` writes them to docs/reference/settings.md. */
const environmentSchema = z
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

type Environment = z.output<typeof environmentSchema>;

const tlsSettingsOf = (environment: Environment) => ({
  databaseTls: environment.SPOOL_DATABASE_TLS,
  databaseTlsCa: environment.SPOOL_DATABASE_TLS_CA,
  databaseTlsCert: environment.SPOOL_DATABASE_TLS_CERT,
  databaseTlsKey: environment.SPOOL_DATABASE_TLS_KEY,
});

const configOf = (environment: Environment, variables: Variables) => ({
  port: environment.PORT,
  host: environment.HOST,
  databaseUrl: environment.DATABASE_URL,
  databasePassword: environment.SPOOL_DATABASE_PASSWORD,
  dataDirectory: environment.SPOOL_DATA_DIR,
  publicUrl: environment.SPOOL_PUBLIC_URL,
  trustedProxies: environment.SPOOL_TRUSTED_PROXIES ?? [],
  corsOrigins: environment.SPOOL_CORS_ORIGINS ?? [],
  pushAllow: (environment.SPOOL_PUSH_ALLOW ?? []).flatMap((entry) => parseAllowed(entry) ?? []),
  pushProxy: environment.SPOOL_PUSH_PROXY,
  pushNoProxy: (environment.SPOOL_PUSH_NO_PROXY ?? []).flatMap((entry) => parseAllowed(entry) ?? []),
  encryptionKeys: environment.SPOOL_ENCRYPTION_KEY ?? [],
  isOpenApiPublic: environment.SPOOL_PUBLIC_OPENAPI === 'on',
  adminPassword: environment.SPOOL_ADMIN_PASSWORD,
  apiKey: environment.SPOOL_API_KEY,
  localSignIn: environment.SPOOL_LOCAL_SIGN_IN,
  oidcIssuer: environment.SPOOL_OIDC_ISSUER,
  oidcClientId: environment.SPOOL_OIDC_CLIENT_ID,
  oidcClientSecret: environment.SPOOL_OIDC_CLIENT_SECRET,
  oidcRoles: environment.SPOOL_OIDC_ROLES ?? new Map(),
  oidcGroupsClaim: environment.SPOOL_OIDC_GROUPS_CLAIM,
  oidcScopes: environment.SPOOL_OIDC_SCOPES,
  oidcName: environment.SPOOL_OIDC_NAME,
  oidcSignOut: environment.SPOOL_OIDC_SIGN_OUT,
  ...tlsSettingsOf(environment),
  databasePoolSize: environment.SPOOL_DATABASE_POOL_SIZE,
  databaseWaitMs: environment.SPOOL_DATABASE_WAIT_MS,
  migrations: environment.SPOOL_MIGRATIONS,
  consoleDirectory: environment.SPOOL_CONSOLE_DIR,
  logLevel: environment.SPOOL_LOG_LEVEL,
  drainDelayMs: environment.SPOOL_DRAIN_DELAY_MS,
  shutdownTimeoutMs: environment.SPOOL_SHUTDOWN_TIMEOUT_MS,
  redactedPaths: environment.SPOOL_REDACTED_PATHS ?? [],
  callerRequestsPerSecond: environment.SPOOL_REQUESTS_PER_CALLER,
  addressRequestsPerSecond: environment.SPOOL_REQUESTS_PER_ADDRESS,
  auditRetentionDays: environment.SPOOL_AUDIT_RETENTION_DAYS,
  slowRequestMs: environment.SPOOL_SLOW_REQUEST_MS,
  tracing: readTracingSettings(variables),
  traceUrl: environment.SPOOL_TRACE_URL,
  metricsQueues: environment.SPOOL_METRICS_QUEUES,
  expireLeasesIntervalMs: environment.SPOOL_EXPIRE_LEASES_INTERVAL_MS,
});

/** The service's settings, read and checked. */
export type Config = Readonly<ReturnType<typeof configOf>>;

/** The injection token of {@link Config}. */
export const CONFIG = Symbol('Config');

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

/** Settings that cannot be used. The message names every issue. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
}

const wrongSettings = (issues: readonly string[]): ConfigError =>
  new ConfigError(
    `These settings are wrong:\n${issues.map((issue) => `  ${issue}.\n`).join('')}Every setting is described in docs/reference/settings.md.`,
  );

/** Reads the settings from the environment. Throws one {@link ConfigError} that names every issue. */
export const readConfig = (variables: Variables): Config => {
  const { secrets, issues } = readSecretFiles(variables);
  if (issues.length > 0) throw wrongSettings(issues);
  const set = Object.entries({ ...variables, ...secrets }).filter(([, value]) => value !== '');
  const { data, error } = environmentSchema.safeParse(Object.fromEntries(set), { error: issueMessage });
  if (data !== undefined) return configOf(data, variables);
  throw wrongSettings(error.issues.map(({ path, message }) => `${String(path[0])} ${message}`));
};

const connectionVariables = /^(DATABASE_URL|SPOOL_DATABASE_(PASSWORD|TLS(_.*)?))(_FILE)?$/;

/** A sentence for each parameter of `DATABASE_URL` that has no effect. */
export const databaseUrlWarnings = ({ databaseUrl, databasePassword }: Config): string[] =>
  parameterWarnings(parseDatabaseUrl(databaseUrl, databasePassword));

/**
 * Reads only the settings of the connection to the database; the others have their defaults. A program that shares its
 * environment with the service then works without the rest of the service's settings. Such a program has no log, so
 * warnings go to standard error. Throws as {@link readConfig}.
 */
export const readDatabaseConfig = (variables: Variables): Config => {
  const config = readConfig(
    Object.fromEntries(Object.entries(variables).filter(([name]) => connectionVariables.test(name))),
  );
  for (const sentence of databaseUrlWarnings(config)) process.stderr.write(`${sentence}\n`);
  return config;
};

/** Reads only `SPOOL_ENCRYPTION_KEY`, for such a program. Throws as {@link readConfig}. */
export const readEncryptionKeys = (variables: Variables): readonly string[] => {
  const isRead = (name: string): boolean =>
    connectionVariables.test(name) || name.startsWith('SPOOL_ENCRYPTION_KEY');
  return readConfig(Object.fromEntries(Object.entries(variables).filter(([name]) => isRead(name))))
    .encryptionKeys;
};

/** The address under which users reach the service. */
export const serviceUrl = (config: Config): string => {
  if (config.publicUrl !== null) return new URL(config.publicUrl).origin;
  const host = config.host === '0.0.0.0' || config.host === '::' ? '127.0.0.1' : config.host;
  return `http://${host.includes(':') ? `[${host}]` : host}:${config.port}`;
};

/** Variables of the other programs in the repository, and those that Kubernetes sets for a service called spool. */
const foreignVariables = /^SPOOL_(URL|PROFILE|MYSQLD|SCREENSHOTS|(TEST|BENCH|PROVE|SERVICE)_.*|PORT(_.*)?)$/;

/** The number of letters to insert, delete or replace between two texts (Levenshtein). */
const distance = (from: string, to: string): number => {
  let row = Array.from({ length: to.length + 1 }, (_, index) => index);
  for (const letter of from) {
    const next = [(row[0] ?? 0) + 1];
    for (const [index, other] of [...to].entries()) {
      const replaced = (row[index] ?? 0) + (letter === other ? 0 : 1);
      next.push(Math.min(replaced, (row[index + 1] ?? 0) + 1, (next[index] ?? 0) + 1));
    }
    row = next;
  }
  return row[to.length] ?? 0;
};

/** A sentence for each `SPOOL_` variable that is no setting, with the nearest name of a setting. */
export const unknownSettings = (variables: Variables): string[] => {
  const known = [
    ...Object.keys(environmentSchema.shape),
    ...secretNames.map((name) => `${name}_FILE`),
  ].filter((name) => name.startsWith('SPOOL_'));
  const nearest = (name: string): string | undefined =>
    known
      .map((setting) => ({ setting, letters: distance(name, setting) }))
      .toSorted((left, right) => left.letters - right.letters)[0]?.setting;
  return Object.keys(variables)
    .filter((name) => name.startsWith('SPOOL_') && !known.includes(name) && !foreignVariables.test(name))
    .map((name) => `${name} is no setting and has no effect; the nearest is ${nearest(name)}.`);
};

/** The table of settings in docs/reference/settings.md, in Markdown. */
export const settingsTable = (): string => {
  const rows = Object.entries(environmentSchema.shape).map(([variable, schema]) => {
    const fallback = schema.safeParse(undefined).data;
    let inner: z.core.$ZodType = schema;
    while (inner instanceof z.ZodDefault || inner instanceof z.ZodNullable) inner = inner.unwrap();
    return [
      `\`${variable}\``,
      schema.description,
      typeof fallback === 'string' || typeof fallback === 'number' ? `\`${fallback}\`` : '',
      z.globalRegistry.get(inner)?.range,
    ];
  });
  const head = [
    ['variable', 'meaning', 'default', 'range'],
    ['---', '---', '---', '---'],
  ];
  return [...head, ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
};

const manifest = new URL('../../package.json', import.meta.url);

/** The version of Spool, from the package's manifest. */
export const spoolVersion = (JSON.parse(readFileSync(manifest, 'utf8')) as { version: string }).version;
