import { unescape } from 'node:querystring';
import { Injectable } from '@nestjs/common';
import { hiddenValue, limits, textWithoutSecrets } from '@spool/contracts';
import { AddressGuard, hostOf } from '../../outbound/address-guard.js';
import type { PostResult } from '../../outbound/answer.js';
import { Endpoint } from '../../outbound/endpoint.js';
import { signatureHeaders } from '../../outbound/signature.js';
import { withDeadline } from '../../shared/time.js';
import type { ChannelTarget } from '../../store/alerts/alert-channels.js';
import { sendMail, smtpServerOf } from './mail.js';
import { type AlertMessage, oneLine } from './message.js';
import type { SendResult } from './shorter-forms.js';
import { slackBodyOf } from './slack.js';

const ipAddress = /\b\d{1,3}(?:\.\d{1,3}){3}\b|(?<![\w:])[\da-f]{0,4}(?::[\da-f]{0,4}){2,8}(?![\w:])/gi;

/** Removes the host and credentials of a channel's URL from an error, because anyone who can list problems sees it. */
export const withoutAddress = (error: string, address: string): string => {
  const url = new URL(address);
  const secrets = [hostOf(url), url.username, url.password]
    .flatMap((part) => [part, unescape(part)])
    .filter((part) => part !== '')
    .toSorted((left, right) => right.length - left.length)
    .map((part) => part.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`));
  return textWithoutSecrets(error)
    .replace(/(?<=altnames):.*/s, '.')
    .replaceAll(new RegExp(String.raw`(?<!\w)(?:${secrets.join('|')})(?!\w)`, 'gi'), hiddenValue)
    .replaceAll(ipAddress, hiddenValue);
};

/** These statuses mean that the receiver is busy, slow or down, so the message is not to blame. */
const outageStatuses: ReadonlySet<number> = new Set([408, 429, 502, 503, 504]);

const blameOf = (status: number): SendResult['blame'] => {
  if (outageStatuses.has(status) || status < 400) return undefined;
  return status < 500 ? 'likely' : 'possible';
};

/**
 * Converts an HTTP result into a send result. The response body could echo the secret URL, so the error quotes the body
 * only if it is a short code, such as Slack's `channel_is_archived`.
 */
const deliveryOf = (result: PostResult, url: string): SendResult => {
  // A firewall can break the connection because of the content. A timeout is no refusal.
  if (result.kind !== 'answered')
    return {
      delivered: false,
      error: result.message,
      blame: result.kind === 'broken' ? 'possible' : undefined,
    };
  if (result.status >= 200 && result.status < 300) return { delivered: true, error: null };
  const body = result.body.toString('utf8', 0, 100).trim();
  const code = /^[a-z_]{1,50}$/.test(body) && !url.includes(body) ? ` (${body})` : '';
  return {
    delivered: false,
    error: `The receiver responded with ${result.status}${code}.`,
    blame: blameOf(result.status),
  };
};

/** Sends messages to channels, at addresses that the address guard allows. */
@Injectable()
export class AlertSender {
  constructor(private readonly guard: AddressGuard) {}

  /** Why the address guard refuses an address; null if the address is allowed. */
  refusalOf(address: string): Promise<string | null> {
    const url = new URL(address);
    if (url.protocol.startsWith('http')) return this.guard.refusalOfUrl(url);
    const { host, port } = smtpServerOf(url);
    return this.guard.refusalOf(host, port);
  }

  /** Tries once to send a message, and never throws. `id` stays the same when a message is retried. */
  async send(channel: ChannelTarget, id: string, message: AlertMessage): Promise<SendResult> {
    const { error, ...result } = await (channel.settings.type === 'email'
      ? this.mail(channel, id, message)
      : this.post(channel, id, message));
    return { ...result, error: error === null ? null : oneLine(withoutAddress(error, channel.url)) };
  }

  private async mail(channel: ChannelTarget, id: string, message: AlertMessage): Promise<SendResult> {
    const attempt = new AbortController();
    // A test mail has a shorter timeout, so that it ends before the API call times out.
    const timeoutMs =
      message.type === 'spool.test' ? limits.alertMailTestTimeoutMs : limits.alertMailTimeoutMs;
    try {
      const sending = sendMail(this.guard, channel, { id, message, signal: attempt.signal });
      return await withDeadline(sending, timeoutMs);
    } catch {
      return { delivered: false, error: `The mail was not accepted within ${timeoutMs} ms.` };
    } finally {
      attempt.abort();
    }
  }

  private async post(
    { url, secret, previous, settings }: ChannelTarget,
    id: string,
    message: AlertMessage,
  ): Promise<SendResult> {
    const isSlack = settings.type === 'slack';
    const body = Buffer.from(JSON.stringify(isSlack ? slackBodyOf(message) : message));
    const secrets = previous === null ? [secret] : [secret, previous.secret];
    const headers = isSlack ? {} : signatureHeaders(secrets, { id, sentAtMs: Date.now(), body });
    const endpoint = new Endpoint(url, this.guard);
    const result = await endpoint.post({ headers, body, timeoutMs: limits.alertTimeoutMs });
    endpoint.close();
    return deliveryOf(result, url);
  }
}
