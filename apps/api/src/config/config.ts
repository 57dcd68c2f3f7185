import { issueMessage } from '@spool/contracts';
import { parseAllowed } from './allowed-hosts.js';
import { CredentialFiles } from './credential-files.js';
import { parameterWarnings, parseDatabaseUrl } from './database-url.js';
import { baseUrlOf } from './public-url.js';
import { readSecretFiles } from './secret-files.js';
import type { GroupGrant } from './group-roles.js';
import { type Environment, environmentSchema, tlsSettingsOf } from './settings.js';
import { readTracingSettings, type Variables } from './tracing-settings.js';
import { quotedSettings, unexpandedSettings } from './unexpanded-settings.js';
import { misspeltSettings } from './unknown-settings.js';

const configOf = (environment: Environment, variables: Variables) => ({
  port: environment.PORT,
  host: environment.HOST,
  databaseUrl: environment.DATABASE_URL,
  databasePassword: environment.SPOOL_DATABASE_PASSWORD,
  databaseCredentialFiles: CredentialFiles.of(variables, environment),
  dataDirectory: environment.SPOOL_DATA_DIR,
  publicUrl: environment.SPOOL_PUBLIC_URL,
  trustedProxies: environment.SPOOL_TRUSTED_PROXIES ?? [],
  httpIdleTimeoutMs: environment.SPOOL_HTTP_IDLE_TIMEOUT_MS,
  corsOrigins: environment.SPOOL_CORS_ORIGINS ?? [],
  pushAllow: (environment.SPOOL_PUSH_ALLOW ?? []).flatMap((entry) => parseAllowed(entry) ?? []),
  pushProxy: environment.SPOOL_PUSH_PROXY,
  pushNoProxy: (environment.SPOOL_PUSH_NO_PROXY ?? []).flatMap((entry) => parseAllowed(entry) ?? []),
  encryptionKeys: environment.SPOOL_ENCRYPTION_KEY ?? [],
  isOpenApiPublic: environment.SPOOL_PUBLIC_OPENAPI === 'on',
  adminPassword: environment.SPOOL_ADMIN_PASSWORD,
  quotedSettings: quotedSettings(variables),
  apiKey: environment.SPOOL_API_KEY,
  localSignIn: environment.SPOOL_LOCAL_SIGN_IN,
  oidcIssuer: environment.SPOOL_OIDC_ISSUER,
  oidcClientId: environment.SPOOL_OIDC_CLIENT_ID,
  oidcClientSecret: environment.SPOOL_OIDC_CLIENT_SECRET,
  oidcRoles: environment.SPOOL_OIDC_ROLES ?? new Map<string, GroupGrant>(),
  oidcGroupsClaim: environment.SPOOL_OIDC_GROUPS_CLAIM,
  oidcScopes: environment.SPOOL_OIDC_SCOPES,
  oidcName: environment.SPOOL_OIDC_NAME,
  oidcSignOut: environment.SPOOL_OIDC_SIGN_OUT,
  ...tlsSettingsOf(environment),
  databaseAllowsCleartext: environment.SPOOL_DATABASE_CLEARTEXT_PLUGIN === 'on',
  databasePoolSize: environment.SPOOL_DATABASE_POOL_SIZE,
  databaseWaitMs: environment.SPOOL_DATABASE_WAIT_MS,
  migrations: environment.SPOOL_MIGRATIONS,
  raisesIds: environment.SPOOL_RAISE_IDS === 'on',
  primaryCheckMs: environment.SPOOL_PRIMARY_CHECK_MS,
  hasPrivateDatabase: environment.SPOOL_DATABASE_IS_PRIVATE === 'on',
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
  leaseGraceMs: environment.SPOOL_LEASE_GRACE_MS,
});

/** The service's settings, read and checked. */
export type Config = Readonly<ReturnType<typeof configOf>>;

/** The injection token of {@link Config}. */
export const CONFIG = Symbol('Config');

/** Settings that cannot be used. The message names every issue. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
}

const wrongSettings = (issues: readonly string[]): ConfigError =>
  new ConfigError(
    `These settings are wrong:\n${issues.map((issue) => `  ${issue}.\n`).join('')}Every setting is described in docs/reference/settings.md.`,
  );

/** Reads the chosen settings, and leaves the others at their defaults. */
const readChosen = (all: Variables, isRead: (name: string) => boolean): Config => {
  const variables = Object.fromEntries(Object.entries(all).filter(([name]) => isRead(name)));
  const { secrets, issues } = readSecretFiles(variables);
  const slips = [...misspeltSettings(all, isRead), ...unexpandedSettings(all, isRead)];
  if (issues.length > 0) throw wrongSettings([...slips, ...issues]);
  const set = Object.entries({ ...variables, ...secrets }).filter(([, value]) => value !== '');
  const { data, error } = environmentSchema.safeParse(Object.fromEntries(set), { error: issueMessage });
  if (data !== undefined && slips.length === 0) return configOf(data, variables);
  const invalid = error?.issues.map(({ path, message }) => `${String(path[0])} ${message}`) ?? [];
  throw wrongSettings([...slips, ...invalid]);
};

/** Reads the settings from the environment. Throws one {@link ConfigError} that names every issue. */
export const readConfig = (variables: Variables): Config => readChosen(variables, () => true);

const connectionVariables = /^(DATABASE_URL|SPOOL_DATABASE_(PASSWORD|CLEARTEXT_PLUGIN|TLS(_.*)?))(_FILE)?$/;

/** A sentence for each parameter of `DATABASE_URL` that has no effect. */
export const databaseUrlWarnings = ({ databaseUrl, databasePassword }: Config): string[] =>
  parameterWarnings(parseDatabaseUrl(databaseUrl, databasePassword));

/**
 * Reads only the settings of the database connection, and leaves the others at their defaults. So a program such as
 * `migrate` works even if the service's other settings are incomplete. Such a program has no log, so warnings go to
 * standard error. Throws like {@link readConfig}.
 */
export const readDatabaseConfig = (variables: Variables): Config => {
  const config = readChosen(variables, (name) => connectionVariables.test(name));
  for (const sentence of databaseUrlWarnings(config)) process.stderr.write(`${sentence}\n`);
  return config;
};

/** Reads `SPOOL_ENCRYPTION_KEY`, which {@link readDatabaseConfig} leaves out. Throws like {@link readConfig}. */
export const readEncryptionKeys = (variables: Variables): readonly string[] => {
  const isRead = (name: string): boolean =>
    connectionVariables.test(name) || name.startsWith('SPOOL_ENCRYPTION_KEY');
  return readChosen(variables, isRead).encryptionKeys;
};

/** The address under which users reach the service, without a last slash. */
export const serviceUrl = (config: Config): string => {
  if (config.publicUrl !== null) return baseUrlOf(config.publicUrl);
  const host = config.host === '0.0.0.0' || config.host === '::' ? '127.0.0.1' : config.host;
  return `http://${host.includes(':') ? `[${host}]` : host}:${config.port}`;
};
