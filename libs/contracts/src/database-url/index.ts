/**
 * The syntax of database URLs and the modes of TLS, for the service and for the outbox relay. Each program decides
 * which schemes and parameters it accepts, because the same parameter can mean different things to them: the service
 * verifies only the certificate for `ssl_ca`, and the relay also verifies the host name.
 */
export { whenServerOffersNoTls } from './server-greeting.js';
export {
  defaultTlsMode,
  strictest,
  type TlsMode,
  tlsModeNamed,
  tlsModes,
  verifiesCertificate,
} from './tls-modes.js';
export { decodeEscapes, isPort, splitAddress, splitAt, splitDatabaseUrl } from './url-parts.js';
