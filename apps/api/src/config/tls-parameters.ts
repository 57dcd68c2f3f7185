import { strictest, type TlsMode, tlsModeNamed } from '@spool/contracts/database-url';
import { z } from 'zod';
import { DatabaseUrlError, describeParameter, type UrlParameter } from './database-url.js';

/** The TLS options that a URL asks for. `ca`, `cert` and `key` are either paths or PEM text. */
export interface TlsRequest {
  readonly mode: TlsMode;
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
  readonly passphrase?: string | undefined;
  readonly ciphers?: string | undefined;
  readonly minVersion?: 'TLSv1.2' | 'TLSv1.3';
  readonly maxVersion?: 'TLSv1.2' | 'TLSv1.3';
  /** Whether to trust the CA certificates of Amazon RDS, which the driver ships. */
  readonly trustsAmazonRds?: boolean;
}

/** Reads the value of one URL parameter. Returns undefined if the value is not understood. */
type Reader = (value: string) => Partial<TlsRequest> | undefined;

const choice = (modes: Readonly<Record<string, TlsMode>>): Reader => {
  const byWord = new Map(Object.entries(modes));
  return (value) => {
    const mode = byWord.get(value.trim().toLowerCase().replaceAll(/[-_]/g, ''));
    return mode === undefined ? undefined : { mode };
  };
};

const flag = (yes: TlsMode, no: TlsMode = 'off'): Reader =>
  choice({ true: yes, 1: yes, yes, on: yes, false: no, 0: no, no, off: no });

const modeOrFlag =
  (yes: TlsMode): Reader =>
  (value) => {
    const mode = tlsModeNamed(value);
    return mode === undefined ? flag(yes)(value) : { mode };
  };

const pem = z.union([z.string(), z.array(z.string()).transform((parts) => parts.join('\n'))]);

/** The `ssl` option of the Node.js drivers. */
const sslObject = z
  .strictObject({
    rejectUnauthorized: z.boolean(),
    verifyIdentity: z.boolean(),
    require: z.boolean(),
    ca: pem,
    cert: pem,
    key: pem,
    passphrase: z.string(),
    ciphers: z.string(),
    minVersion: z.enum(['TLSv1', 'TLSv1.1', 'TLSv1.2', 'TLSv1.3']),
    maxVersion: z.enum(['TLSv1.2', 'TLSv1.3']),
  })
  .partial();

const parseJson = (text: string): unknown => {
  try {
    // A shell may have removed the quotes around the property names, so add them again.
    return JSON.parse(text.includes('"') ? text : text.replaceAll(/(\w+)\s*:/g, '"$1":'));
  } catch {
    return undefined;
  }
};

const readSslObject: Reader = (value) => {
  const { data } = sslObject.safeParse(parseJson(value));
  if (data === undefined) return undefined;
  const { ca, cert, key, passphrase, ciphers, minVersion, maxVersion } = data;
  const verifying = data.verifyIdentity === true ? 'verify-identity' : 'verify-ca';
  return {
    mode: data.rejectUnauthorized === false ? 'required' : verifying,
    ...Object.fromEntries(Object.entries({ ca, cert, key, passphrase, ciphers }).filter(([, text]) => text)),
    ...(minVersion === 'TLSv1.3' ? { minVersion } : {}),
    ...(maxVersion === undefined ? {} : { maxVersion }),
  };
};

const readSsl: Reader = (value) => {
  if (value === '' || value === 'null') return { mode: 'off' };
  if (/^"?Amazon RDS"?$/.test(value)) return { mode: 'verify-ca', trustsAmazonRds: true };
  return modeOrFlag('required')(value) ?? readSslObject(value);
};

const readVersions: Reader = (value) => {
  const versions = value.split(',').map((version) => version.trim());
  const [minVersion, maxVersion = minVersion] = (['TLSv1.2', 'TLSv1.3'] as const).filter((version) =>
    versions.includes(version),
  );
  return minVersion === undefined || maxVersion === undefined ? undefined : { minVersion, maxVersion };
};

const readAuthority: Reader = (ca) => (ca === '' ? {} : { mode: 'verify-ca', ca });

/** The reader of each parameter, by {@link UrlParameter.key}. */
const readers = new Map<string, Reader>(
  Object.entries({
    ssl: readSsl,
    sslmode: modeOrFlag('required'),
    // Go's driver
    tls: modeOrFlag('verify-identity'),
    // Prisma
    sslaccept: choice({ strict: 'verify-identity', acceptinvalidcerts: 'required' }),
    // JDBC
    usessl: flag('required'),
    requiressl: flag('required'),
    verifyservercertificate: flag('verify-ca'),
    trustservercertificate: flag('off', 'verify-ca'),
    serversslcert: readAuthority,
    enabledtlsprotocols: readVersions,
    tlsversions: readVersions,
    // Python's drivers
    ssldisabled: flag('off', 'required'),
    sslverifycert: flag('verify-ca', 'required'),
    sslverifyidentity: flag('verify-identity', 'required'),
    sslcheckhostname: flag('verify-identity', 'required'),
    // The command line clients
    sslverifyservercert: flag('verify-identity'),
    tlsversion: readVersions,
    sslca: readAuthority,
    sslrootcert: readAuthority,
    sslcert: (cert) => (cert === '' ? {} : { mode: 'required', cert }),
    sslkey: (key) => (key === '' ? {} : { mode: 'required', key }),
    sslcipher: (ciphers) => (ciphers === '' ? {} : { ciphers }),
  } satisfies Record<string, Reader>),
);

/** Other parameters, such as `requireSSL=false`, only refrain from asking for more. */
const switches = new Set(['ssl', 'sslmode', 'tls', 'usessl', 'ssldisabled']);

/** Whether a parameter asks for a connection without TLS. */
export const turnsTlsOff = ({ key, value }: UrlParameter): boolean =>
  switches.has(key) && readers.get(key)?.(value ?? 'true')?.mode === 'off';

const advice =
  'Set ssl-mode to REQUIRED, VERIFY_CA or VERIFY_IDENTITY, and give the paths of files in ssl-ca, ssl-cert and ssl-key';

/**
 * Combines the TLS parameters, and the strictest mode wins. Throws {@link DatabaseUrlError} for an unknown parameter.
 */
export const readTlsParameters = (parameters: readonly UrlParameter[]): TlsRequest => {
  const hasKey = parameters.some(({ key }) => key === 'sslkey');
  const requests = parameters.map((parameter) => {
    // `sslcert` without a client key names the CA, as in Prisma's URLs. With a key, it names the client certificate.
    // The spelling `ssl-cert` always names the client certificate.
    const reader = parameter.name === 'sslcert' && !hasKey ? readAuthority : readers.get(parameter.key);
    const request = reader?.(parameter.value ?? 'true');
    if (request !== undefined) return request;
    const what =
      reader === undefined ? 'which Spool does not support' : 'whose value Spool does not understand';
    throw new DatabaseUrlError(`has ${describeParameter(parameter)} about TLS, ${what}. ${advice}`);
  });
  const modes = requests.flatMap(({ mode }) => mode ?? []);
  // A URL that names only a TLS version or a cipher also asks for TLS.
  const mode = modes.length === 0 && requests.length > 0 ? 'required' : strictest(...modes);
  return { ...requests.reduce((all, request) => ({ ...all, ...request }), {}), mode };
};
