/** Sends a message as an e-mail of plain text. */
import type { Socket } from 'node:net';
import { unescape } from 'node:querystring';
import type { AlertDelivery } from '@spool/contracts';
import { type AddressGuard, hostOf } from '../../core/outbound/address-guard.js';
import { dial } from '../../core/outbound/dial.js';
import type { ChannelTarget } from '../../store/alert-channels.js';
import { type AlertMessage, paragraphsOf } from './message.js';

const submissionPort = 587;
const tlsPort = 465;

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

/** Nodemailer gets an open connection, so it resolves no name behind the guard's back. The signal ends it. */
const open = async (url: URL, guard: AddressGuard, signal: AbortSignal): Promise<Socket> => {
  const { host, port } = smtpServerOf(url);
  const socket = await dial(await guard.addressesOf(host, port), port, signal);
  signal.addEventListener('abort', () => socket.destroy());
  return socket;
};

/** A password travels only over TLS, unless the address says otherwise. */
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

const explain = (error: unknown): string => {
  if (!(error instanceof Error)) return String(error);
  const code = 'code' in error ? error.code : null;
  // The server's response can repeat the encoded credentials.
  if (code === 'EAUTH') return 'The mail server refused the user or the password.';
  if (/certificate/i.test(error.message))
    return `The mail server’s certificate is not trusted; NODE_EXTRA_CA_CERTS adds an authority: ${error.message}`;
  return code === 'ETLS'
    ? `TLS failed; an smtp address with ?tls=off does without it: ${error.message}`
    : error.message;
};

export interface Mail {
  readonly id: string;
  readonly message: AlertMessage;
  /** Fires when the attempt has ended, or must end. */
  readonly signal: AbortSignal;
}

/** Never throws. Its error can contain the address. */
export const sendMail = async (
  guard: AddressGuard,
  { url: text, settings: { from, to } }: ChannelTarget,
  { id, message, signal }: Mail,
): Promise<AlertDelivery> => {
  try {
    const url = new URL(text);
    // Loaded here, since most installations send no mail.
    const { createTransport } = await import('nodemailer');
    const connection = await open(url, guard, signal);
    const transport = createTransport({ ...smtpServerOf(url), ...securityOf(url), connection });
    const { rejected } = await transport.sendMail({
      from: { name: 'Spool', address: from ?? '' },
      to: to.map((address) => ({ name: '', address })),
      messageId: `<${id}@${from?.split('@')[1] ?? ''}>`,
      subject: `[Spool] ${message.data.summary}`,
      text: textOf(message),
      headers: { 'Auto-Submitted': 'auto-generated' },
    });
    // Another attempt would repeat the mail for the other recipients.
    const error = rejected.length === 0 ? null : `The mail server refused ${rejected.join(', ')}.`;
    return { delivered: true, error };
  } catch (error) {
    return { delivered: false, error: explain(error) };
  }
};
