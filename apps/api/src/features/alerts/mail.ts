/** Sends an alert message as a plain-text e-mail. */
import { isIP, type Socket } from 'node:net';
import { hostname } from 'node:os';
import { unescape } from 'node:querystring';
import { limits } from '@spool/contracts';
import { type AddressGuard, hostOf } from '../../outbound/address-guard.js';
import { dial } from '../../outbound/dial.js';
import type { ChannelTarget } from '../../store/alerts/alert-channels.js';
import { type AlertMessage, paragraphsOf } from './message.js';
import type { SendResult } from './shorter-forms.js';

const submissionPort = 587;
const tlsPort = 465;
/** How long to wait for the mail server's greeting. Some servers delay it by several seconds to catch spammers. */
const greetingMs = 15_000;

export const smtpServerOf = (url: URL): { readonly host: string; readonly port: number } => ({
  host: hostOf(url).toLowerCase(),
  port: Number(url.port || (url.protocol === 'smtps:' ? tlsPort : submissionPort)),
});

const textOf = ({ data, timestamp }: AlertMessage): string => {
  const paragraphs = paragraphsOf(data).map(({ heading, lines, url }) =>
    [heading, ...lines.map((line) => `  ${line}`), url].join('\n'),
  );
  const footer = `Written at ${timestamp} for the channel ${data.channel} of ${data.url}`;
  return `${[...(paragraphs.length === 0 ? [data.summary] : paragraphs), footer].join('\n\n')}\n`;
};

/**
 * Opens the connection for Nodemailer, which would otherwise resolve the host itself and bypass the address guard. The
 * signal closes the connection.
 */
const open = async (url: URL, guard: AddressGuard, signal: AbortSignal): Promise<Socket> => {
  const { host, port } = smtpServerOf(url);
  const socket = await dial(
    await guard.addressesOf(host, port),
    port,
    AbortSignal.timeout(limits.alertTimeoutMs),
  );
  if (signal.aborted) socket.destroy();
  signal.addEventListener('abort', () => socket.destroy());
  return socket;
};

/** Chooses the TLS and login options. A login requires TLS, unless the URL has `?tls=off`. */
const securityOf = (url: URL) => {
  const isTlsOff = url.searchParams.has('tls');
  const hasUser = url.username !== '';
  return {
    secure: url.protocol === 'smtps:',
    ignoreTLS: isTlsOff,
    requireTLS: hasUser && !isTlsOff,
    ...(hasUser ? { auth: { user: unescape(url.username), pass: unescape(url.password) } } : {}),
  };
};

/**
 * Chooses the name that Spool sends in the SMTP greeting (EHLO). Mail relays require a fully qualified name, which a
 * container usually lacks. The fallbacks are the console's host, and then the sender's domain.
 */
export const clientNameOf = (names: {
  readonly machine: string;
  readonly origin: string;
  readonly from: string;
}): string => {
  const domain = names.from.split('@')[1] ?? '';
  const isFull = (name: string): boolean => name.includes('.') && isIP(name) === 0;
  return [names.machine, hostOf(new URL(names.origin))].find(isFull) ?? domain;
};

const memberOf = (error: unknown, name: string): unknown =>
  error instanceof Error ? Reflect.get(error, name) : undefined;

const blameOf = (error: unknown): SendResult['blame'] => {
  if (memberOf(error, 'code') !== 'EMESSAGE') return undefined;
  return Number(memberOf(error, 'responseCode')) >= 500 ? 'likely' : 'possible';
};

/** Shows only the status codes, because the rest of the server's response can repeat the encoded credentials. */
const explainRefusedLogin = (response: unknown): string => {
  const [codes] = /^\d{3}(?:[ -]\d\.\d{1,3}\.\d{1,3})?/.exec(String(response)) ?? [];
  return codes === undefined
    ? 'The mail server refused the login.'
    : `The mail server refused the login with ${codes.replace('-', ' ')}. Check the user and the password, and that they may use SMTP.`;
};

const explain = (error: unknown, url: URL): string => {
  if (!(error instanceof Error)) return String(error);
  const code = memberOf(error, 'code');
  if (code === 'EAUTH') return explainRefusedLogin(memberOf(error, 'response'));
  if (
    url.protocol === 'smtps:' &&
    /wrong version number|packet length too long|unknown protocol/i.test(error.message)
  )
    return 'The mail server does not begin with TLS on this port. Use smtp:// in the address, which upgrades by STARTTLS.';
  if (url.protocol === 'smtp:' && /^Greeting never received|^Connection closed/.test(error.message))
    return `${error.message}. If this port begins with TLS, as 465 does, use smtps:// in the address.`;
  if (/certificate/i.test(error.message))
    return `The mail server’s certificate is not trusted; NODE_EXTRA_CA_CERTS adds an authority: ${error.message}`;
  return code === 'ETLS'
    ? `TLS failed; to send without TLS, add ?tls=off to an smtp address: ${error.message}`
    : error.message;
};

export interface Mail {
  readonly id: string;
  readonly message: AlertMessage;
  /** Fires when the attempt to send has finished or timed out. */
  readonly signal: AbortSignal;
}

/** Sends the mail, and never throws. The returned error text may contain the channel's URL, which is a secret. */
export const sendMail = async (
  guard: AddressGuard,
  { url: text, settings: { from, to } }: ChannelTarget,
  { id, message, signal }: Mail,
): Promise<SendResult> => {
  const url = new URL(text);
  try {
    // Loaded here, since most installations send no mail.
    const { createTransport } = await import('nodemailer');
    const connection = await open(url, guard, signal);
    const name = clientNameOf({ machine: hostname(), origin: message.data.url, from: from ?? '' });
    const transport = createTransport({
      ...smtpServerOf(url),
      ...securityOf(url),
      connection,
      name,
      greetingTimeout: greetingMs,
    });
    const { rejected } = await transport.sendMail({
      from: { name: 'Spool', address: from ?? '' },
      to: to.map((address) => ({ name: '', address })),
      messageId: `<${id}@${from?.split('@')[1] ?? ''}>`,
      subject: `[Spool] ${message.data.summary}`,
      text: textOf(message),
      headers: { 'Auto-Submitted': 'auto-generated' },
    });
    // The mail counts as delivered even if some recipients were refused, because a retry would repeat it for the
    // others.
    const error = rejected.length === 0 ? null : `The mail server refused ${rejected.join(', ')}.`;
    return { delivered: true, error };
  } catch (error) {
    return { delivered: false, error: explain(error, url), blame: blameOf(error) };
  }
};
