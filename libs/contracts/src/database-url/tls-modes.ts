/** From the weakest to the strictest. `preferred` encrypts when the server offers TLS. */
export const tlsModes = ['off', 'preferred', 'required', 'verify-ca', 'verify-identity'] as const;

export type TlsMode = (typeof tlsModes)[number];

/** The names that the clients of MySQL, MariaDB and PostgreSQL use, in lower case and without `-` and `_`. */
const namesOfMode: Readonly<Record<TlsMode, readonly string[]>> = {
  off: ['off', 'disable', 'disabled', 'none'],
  preferred: ['allow', 'prefer', 'preferred'],
  required: ['require', 'required', 'trust', 'skipverify', 'noverify'],
  'verify-ca': ['verifyca'],
  'verify-identity': ['verifyfull', 'verifyidentity'],
};

/** Reads a name such as `VERIFY_CA` or `verify-full`. Returns undefined for an unknown name. */
export const tlsModeNamed = (text: string): TlsMode | undefined => {
  const name = text.trim().toLowerCase().replaceAll(/[-_]/g, '');
  return tlsModes.find((mode) => namesOfMode[mode].includes(name));
};

export const strictest = (...modes: readonly TlsMode[]): TlsMode =>
  tlsModes.findLast((mode) => modes.includes(mode)) ?? 'off';

export const verifiesCertificate = (mode: TlsMode): boolean =>
  mode === 'verify-ca' || mode === 'verify-identity';

/** The mode where no setting names one. A connection that stays on this machine gains nothing from TLS. */
export const defaultTlsMode = (host: string, hasSocket: boolean): TlsMode =>
  hasSocket || /^(localhost|127(\.\d+){3}|::1)$/i.test(host) ? 'off' : 'preferred';
