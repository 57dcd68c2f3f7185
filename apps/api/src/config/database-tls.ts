import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { createSecureContext } from 'node:tls';
import { defaultTlsMode, strictest, type TlsMode, verifiesCertificate } from '@spool/contracts/database-url';
import { type DatabaseUrl, DatabaseUrlError } from './database-url.js';
import { readTlsParameters, turnsTlsOff, type TlsRequest } from './tls-parameters.js';

/** The TLS mode (`SPOOL_DATABASE_TLS`), and the contents of the CA, certificate and key files from the settings. */
export interface TlsSettings {
  readonly databaseTls: TlsMode | null;
  readonly databaseTlsCa: string | null;
  readonly databaseTlsCert: string | null;
  readonly databaseTlsKey: string | null;
}

/** The TLS options for all database connections. `ca`, `cert` and `key` hold PEM text, not paths. */
export type DatabaseTls = TlsRequest;

const noSettings: TlsSettings = {
  databaseTls: null,
  databaseTlsCa: null,
  databaseTlsCert: null,
  databaseTlsKey: null,
};

const readPem = (what: string, given: string | undefined, parse: (pem: string) => unknown) => {
  if (given === undefined) return undefined;
  try {
    const pem = given.includes('-----BEGIN') ? given : readFileSync(given, 'utf8');
    parse(pem);
    return pem;
  } catch (error) {
    const isUnreadable = Error.isError(error) && 'syscall' in error;
    const cause = isUnreadable
      ? `cannot be read (${String(Reflect.get(error, 'code'))})`
      : 'is not valid PEM';
    throw new DatabaseUrlError(`names ${what} that ${cause}`);
  }
};

const parseCertificate = (pem: string): unknown => new X509Certificate(pem);

const clientCertificateOf = ({ cert, key, passphrase }: TlsRequest) => {
  if ((cert === undefined) !== (key === undefined))
    throw new DatabaseUrlError('must name a client certificate and its key together: ssl-cert and ssl-key');
  const pair = {
    cert: readPem('a client certificate', cert, parseCertificate),
    key: readPem('a private key', key, (pem) => createPrivateKey({ key: pem, passphrase })),
  };
  if (pair.cert === undefined || pair.key === undefined) return pair;
  if (!new X509Certificate(pair.cert).checkPrivateKey(createPrivateKey({ key: pair.key, passphrase })))
    throw new DatabaseUrlError('names a private key that is not the key of its client certificate');
  return pair;
};

const checkCiphers = ({ ciphers }: TlsRequest): void => {
  try {
    if (ciphers !== undefined) createSecureContext({ ciphers });
  } catch {
    throw new DatabaseUrlError('lists no TLS cipher that Node.js supports');
  }
};

/** Whether only the database server can read what Spool sends over the connection. */
export const protectsPassword = ({ socketPath }: DatabaseUrl, { mode }: DatabaseTls): boolean =>
  socketPath !== null || verifiesCertificate(mode);

/**
 * Combines the TLS options of the URL and of the settings. The stricter mode wins, and a file in the settings overrides
 * the same file in the URL. Throws {@link DatabaseUrlError}.
 */
export const databaseTlsOf = (url: DatabaseUrl, settings: TlsSettings = noSettings): DatabaseTls => {
  const { databaseTls, databaseTlsCa: ca, databaseTlsCert: cert, databaseTlsKey: key } = settings;
  const request = readTlsParameters(url.tlsParameters);
  const mode = strictest(
    request.mode,
    databaseTls ??
      (url.tlsParameters.some(turnsTlsOff) ? 'off' : defaultTlsMode(url.host, url.socketPath !== null)),
    ca === null ? 'off' : 'verify-ca',
    cert === null ? 'off' : 'required',
  );
  // The driver can verify a certificate against a host name, but not against an IP address.
  if (mode === 'verify-identity' && isIP(url.host) !== 0)
    throw new DatabaseUrlError(
      databaseTls === mode
        ? 'must name the host of the certificate, not an IP address, because SPOOL_DATABASE_TLS is verify-identity'
        : 'must name the host of the certificate, not an IP address, because one of its parameters asks to verify the host name. To connect by IP address, replace that parameter with ssl-mode=VERIFY_CA',
    );
  checkCiphers(request);
  return {
    ...request,
    mode,
    ca: ca ?? readPem('a file of CA certificates', request.ca, parseCertificate),
    ...(cert === null || key === null ? clientCertificateOf(request) : { cert, key }),
  };
};
