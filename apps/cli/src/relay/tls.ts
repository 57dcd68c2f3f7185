import { existsSync } from 'node:fs';
import type { Dialect } from '@spool/client/outbox';
import {
  defaultTlsMode,
  strictest,
  type TlsMode,
  tlsModeNamed,
  tlsModes,
  verifiesCertificate,
} from '@spool/contracts/database-url';
import { usageError } from '../errors.js';
import { readTextFile } from '../input/text.js';

export const prefix = 'SPOOL_OUTBOX_DATABASE';

/** `ssl` is from asyncpg. */
const modeParameter = /^ssl([-_]?mode)?$/i;

/** The other parameters of a URL, with the variables that they override. */
const variablesOfParameters = {
  postgres: new Map([
    ['sslrootcert', 'PGSSLROOTCERT'],
    ['sslcert', 'PGSSLCERT'],
    ['sslkey', 'PGSSLKEY'],
    ['sslcrl', 'PGSSLCRL'],
    ['channel_binding', 'PGCHANNELBINDING'],
  ]),
  mysql: new Map([
    ['ssl_ca', `${prefix}_TLS_CA`],
    ['ssl_cert', `${prefix}_TLS_CERT`],
    ['ssl_key', `${prefix}_TLS_KEY`],
  ]),
};

export const isTlsParameter = (name: string, dialect: Dialect): boolean =>
  modeParameter.test(name) || variablesOfParameters[dialect].has(name);

/** With these values, PostgreSQL's own client refuses plain text. */
const postgresDemands: readonly (readonly [name: string, value: string, mode: TlsMode])[] = [
  ['PGREQUIRESSL', '1', 'required'],
  ['PGSSLNEGOTIATION', 'direct', 'required'],
  ['PGSSLCERTMODE', 'require', 'required'],
  ['PGCHANNELBINDING', 'require', 'required'],
  ['PGGSSENCMODE', 'require', 'required'],
  ['PGSSLROOTCERT', 'system', 'verify-identity'],
];

/** Settings that may ask for more protection than the relay gives. */
const unsupported = {
  own: /^SPOOL_OUTBOX_DATABASE_(?!TLS(_CA|_CERT|_KEY)?=)\w*(TLS|SSL)/,
  postgres:
    /^(PG(SERVICE|SSLCRLDIR|SSLMAXPROTOCOLVERSION)=|PG(CHANNELBINDING|GSSENCMODE|SSLCERTMODE)=require$)/,
};

const postgresFiles = { ca: 'PGSSLROOTCERT', cert: 'PGSSLCERT', key: 'PGSSLKEY', crl: 'PGSSLCRL' } as const;
type Files = { -readonly [Part in keyof typeof postgresFiles]?: string };

export interface Tls extends Readonly<Files> {
  readonly rejectUnauthorized: boolean;
  readonly verifyIdentity: boolean;
  readonly minVersion?: 'TLSv1.3';
  /** Plain text will do if the server takes no TLS. */
  readonly isOptional?: true;
}

export type Warn = (message: string) => void;

const tlsModeOf = (text: string, origin: string, names = tlsModes.join(', ')): TlsMode => {
  const mode = tlsModeNamed(text);
  if (mode === undefined) throw usageError(`${origin} must be one of ${names}.`);
  return mode;
};

const urlModesOf = (parameters: URLSearchParams): TlsMode[] => {
  const modes = [...parameters]
    .filter(([name]) => modeParameter.test(name))
    .map(([name, value]) => tlsModeOf(value, `The parameter ${name} of ${prefix}_URL`));
  // An authority makes PyMySQL check the name, and makes PostgreSQL's client verify under `require`.
  if (modes.length === 0 && parameters.has('ssl_ca')) return ['verify-identity'];
  return modes.includes('required') && parameters.has('sslrootcert') ? [...modes, 'verify-ca'] : modes;
};

const postgresModesOf = (variables: NodeJS.ProcessEnv): TlsMode[] => {
  const hasTlsSetting = Object.entries(variables).some(([name, value]) => name.startsWith('PGSSL') && value);
  // As for PostgreSQL's own client, a certificate without a mode means prefer.
  const text = variables['PGSSLMODE'] || (hasTlsSetting ? 'prefer' : 'disable');
  const mode = tlsModeOf(text, 'PGSSLMODE', 'disable, allow, prefer, require, verify-ca, verify-full');
  const rootFile = variables[postgresFiles.ca] ?? '';
  return [
    // It also verifies the certificate whenever it has the file of an authority.
    mode === 'required' && existsSync(rootFile) ? 'verify-ca' : mode,
    ...postgresDemands.filter(([name, value]) => variables[name] === value).map(([, , demand]) => demand),
  ];
};

const readPem = async (name: string, file: string): Promise<string> => {
  const text = await readTextFile(file);
  if (!text.includes('-----BEGIN ')) throw usageError(`${name} must name a PEM file.`);
  return text;
};

const readOwnFiles = async (environment: NodeJS.ProcessEnv, mode: TlsMode): Promise<Files> => {
  const files: Files = {};
  for (const part of ['ca', 'cert', 'key'] as const) {
    const name = `${prefix}_TLS_${part.toUpperCase()}`;
    const file = environment[name];
    if (!file) continue;
    if (mode === 'off' || mode === 'preferred' || (mode === 'required' && part === 'ca'))
      throw usageError(`${name} has no effect: set ${prefix}_TLS to verify-identity or verify-ca.`);
    files[part] = await readPem(name, file);
  }
  if ('cert' in files !== 'key' in files)
    throw usageError(`Set both ${prefix}_TLS_CERT and ${prefix}_TLS_KEY.`);
  return files;
};

/** The variables may be meant for other programs too, so an unusable client certificate is only a warning. */
const withPostgresFiles = async (
  own: Files,
  variables: NodeJS.ProcessEnv,
  verifies: boolean,
  warn: Warn,
): Promise<Files> => {
  const read = async (part: keyof Files): Promise<Files> => {
    const file = variables[postgresFiles[part]];
    if (!file || part in own || (part === 'ca' && file === 'system')) return {};
    return { [part]: await readPem(postgresFiles[part], file) };
  };
  if (!verifies && variables[postgresFiles.ca])
    warn(
      'The certificate of the outbox database is not checked against PGSSLROOTCERT: set PGSSLMODE=verify-full.',
    );
  const authority = verifies ? { ...(await read('ca')), ...(await read('crl')) } : {};
  const client = await Promise.all([read('cert'), read('key')]).then(
    ([cert, key]) => ('cert' in cert === 'key' in key ? { ...cert, ...key } : null),
    () => null,
  );
  if (client === null)
    warn('The relay sends no client certificate: PGSSLCERT and PGSSLKEY must both name PEM files.');
  return { ...authority, ...client, ...own };
};

/** Takes the strictest of the modes that the settings ask for. Null means plain text. Throws a usage error. */
export const readTls = async (
  variables: NodeJS.ProcessEnv,
  parameters: URLSearchParams,
  {
    dialect,
    host,
    socketPath,
  }: { readonly dialect: Dialect; readonly host: string; readonly socketPath?: string | undefined },
  warn: Warn,
): Promise<Tls | null> => {
  const environment = { ...variables };
  for (const [parameter, name] of variablesOfParameters[dialect])
    environment[name] = parameters.get(parameter) || variables[name];
  const postgres = dialect === 'postgres' ? environment : {};
  const urlModes = urlModesOf(parameters);
  const isNamed = urlModes.length > 0 || Boolean(postgres['PGSSLMODE']);
  const byDefault = isNamed ? 'off' : defaultTlsMode(host, socketPath !== undefined);
  const mode = strictest(
    tlsModeOf(environment[`${prefix}_TLS`] || byDefault, `${prefix}_TLS`),
    ...urlModes,
    ...postgresModesOf(postgres),
  );
  const misnamed = Object.keys(environment).find(
    (name) => environment[name] && unsupported.own.test(`${name}=`),
  );
  if (misnamed !== undefined && !isNamed && !environment[`${prefix}_TLS`])
    throw usageError(`${misnamed} is not a setting of the relay: set ${prefix}_TLS, or remove it.`);
  for (const [name, value] of Object.entries(environment))
    if (
      value &&
      (unsupported.own.test(`${name}=`) ||
        (name in postgres && unsupported.postgres.test(`${name}=${value}`)))
    )
      warn(`The relay does not support ${name}. Its mode of TLS is ${mode}, which ${prefix}_TLS can raise.`);
  const own = await readOwnFiles(environment, mode);
  if (mode === 'off') return null;
  const verifies = verifiesCertificate(mode);
  return {
    rejectUnauthorized: verifies,
    verifyIdentity: mode === 'verify-identity',
    ...(mode === 'preferred' && { isOptional: true }),
    // Node.js refuses the versions before 1.2 anyway.
    ...(postgres['PGSSLMINPROTOCOLVERSION']?.toLowerCase() === 'tlsv1.3' && { minVersion: 'TLSv1.3' }),
    ...(await withPostgresFiles(own, postgres, verifies, warn)),
  };
};
