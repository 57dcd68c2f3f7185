import { randomUUID } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import {
  type AlertChannel,
  type AlertChannelConfiguration,
  type AlertChannelSecret,
  type AlertDelivery,
  hiddenValue,
  limits,
} from '@spool/contracts';
import { type Config, CONFIG, serviceUrl } from '../../config/config.js';
import { writeOnce } from '../../http/idempotency.js';
import { toSecretResponse } from '../../http/secret-presenter.js';
import { newSigningSecret, rotated } from '../../outbound/signature.js';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { type AuditContext, type Caller, requireEveryQueue } from '../../shared/caller.js';
import { Keyring } from '../../shared/keyring.js';
import { SpoolError, validationFailed } from '../../shared/spool-error.js';
import { isoTimeOrNull } from '../../shared/time.js';
import {
  type ChannelRecord,
  type ChannelTarget,
  deleteChannel,
  findChannel,
  listChannels,
  lockAlertLimits,
  lockChannel,
  signingSecretsOf,
  storeChannel,
  storeSettings,
  storeSigningSecrets,
  storeWorking,
  urlOf,
} from '../../store/alerts/alert-channels.js';
import { recordAudit } from '../../store/access/audit-log.js';
import { ifReadable, openChannel } from './channel-secrets.js';
import { testMessageOf } from './message.js';
import { AlertSender } from './sender.js';

const existing = (name: string, channel: ChannelRecord | null): ChannelRecord => {
  if (channel === null) throw new SpoolError('not_found', `There is no alert channel "${name}".`);
  return channel;
};

const toChannelResponse = (channel: ChannelRecord): AlertChannel => ({
  name: channel.name,
  ...channel.settings,
  url: hiddenValue,
  lastSentAt: isoTimeOrNull(channel.lastSentAtMs),
  failingSince: isoTimeOrNull(channel.failingSinceMs),
  error: channel.error,
});

const targetOf = (name: string) => ({ type: 'alert-channel', id: name }) as const;

const webhook = (channel: ChannelRecord): ChannelRecord => {
  if (channel.settings.type === 'webhook') return channel;
  throw new SpoolError(
    'conflict',
    `Only a webhook signs its messages, and "${channel.name}" is not a webhook.`,
  );
};

const withKeptUrl = (stored: ChannelRecord | null, { type }: AlertChannelConfiguration): ChannelRecord => {
  if (stored?.settings.type === type) return stored;
  const message = 'To create a channel or change its type, send a "url".';
  throw validationFailed([{ path: '/url', message }]);
};

/** The path of a webhook's URL is often its token. The URL of a mail server is secret only with an account. */
const hasSecretUrl = ({ settings, url }: Pick<ChannelTarget, 'settings' | 'url'>): boolean =>
  settings.type !== 'email' || url.includes('@');

const requireRoom = async (sql: Sql): Promise<void> => {
  if ((await listChannels(sql)).length >= limits.alertChannels)
    throw new SpoolError(
      'conflict',
      `You can have at most ${limits.alertChannels} channels: delete one first.`,
    );
};

/** Manages alert channels. Every method throws `forbidden` unless the caller has access to every queue. */
@Injectable()
export class AlertChannelsService {
  constructor(
    private readonly database: Database,
    private readonly sender: AlertSender,
    private readonly keyring: Keyring,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  async list(caller: Caller): Promise<AlertChannel[]> {
    requireEveryQueue(caller);
    return (await this.database.read(listChannels)).map(toChannelResponse);
  }

  /** Throws `not_found` if the channel does not exist. */
  async get(name: string, caller: Caller): Promise<AlertChannel> {
    requireEveryQueue(caller);
    return toChannelResponse(existing(name, await this.database.read((sql) => findChannel(sql, name))));
  }

  /**
   * Creates or replaces a channel. Throws `validation_failed` if Spool is not allowed to connect to its URL or to store
   * it, and `conflict` if there are too many channels.
   */
  async put(
    name: string,
    given: AlertChannelConfiguration,
    audit: AuditContext,
  ): Promise<{ readonly channel: AlertChannel; readonly isNew: boolean }> {
    requireEveryQueue(audit.caller);
    const { type, minSeverity, queues, from = null, to } = given;
    const settings = { type, minSeverity, queues, from, to: [...new Set(to)] };
    const newUrl = given.url === hiddenValue ? undefined : given.url;
    // This check looks up the host in DNS, so it runs before the transaction.
    const refusal = newUrl === undefined ? null : await this.sender.refusalOf(newUrl);
    if (refusal !== null) throw validationFailed([{ path: '/url', message: refusal }]);
    return await writeOnce(this.database, audit, async (sql) => {
      await lockAlertLimits(sql);
      const stored = await lockChannel(sql, name);
      if (newUrl === undefined) storeSettings(sql, withKeptUrl(stored, given), settings);
      else await this.storeWithUrl(sql, stored, { name, settings, url: newUrl });
      const storedUrl = stored && ifReadable(() => urlOf(this.keyring, stored));
      recordAudit(sql, audit, {
        target: targetOf(name),
        before: stored?.settings ?? null,
        after: newUrl === undefined || newUrl === storedUrl ? settings : { ...settings, url: hiddenValue },
      });
      const channel = toChannelResponse(existing(name, await findChannel(sql, name)));
      return { channel, isNew: stored === null };
    });
  }

  private async storeWithUrl(
    sql: Sql,
    stored: ChannelRecord | null,
    channel: Pick<ChannelTarget, 'name' | 'settings' | 'url'>,
  ): Promise<void> {
    const { keyring } = this;
    const secret = newSigningSecret();
    if (stored === null) await requireRoom(sql);
    // Replacing a secret that has leaked must not wait for a restart with a key.
    const replacesSecret =
      stored !== null &&
      hasSecretUrl({ settings: stored.settings, url: ifReadable(() => urlOf(keyring, stored)) ?? '' });
    if (hasSecretUrl(channel) && !replacesSecret) keyring.requireSetting('/url');
    storeChannel(sql, keyring, { ...channel, secret });
    // Replace a signing secret that cannot be decrypted, unless the channel was and still is a webhook. A webhook's
    // receiver verifies messages with that secret, so only an explicit rotation may replace it.
    const isUsed = stored?.settings.type === 'webhook' && channel.settings.type === 'webhook';
    if (stored !== null && !isUsed && ifReadable(() => signingSecretsOf(keyring, stored)) === null)
      storeSigningSecrets(sql, keyring, channel.name, { secret, previous: null });
  }

  /** Throws `not_found` if the channel does not exist. */
  async delete(name: string, audit: AuditContext): Promise<void> {
    requireEveryQueue(audit.caller);
    await writeOnce(this.database, audit, async (sql) => {
      const { settings } = existing(name, await lockChannel(sql, name));
      deleteChannel(sql, name);
      recordAudit(sql, audit, { target: targetOf(name), before: settings });
    });
  }

  /** Returns a webhook's signing secret. Throws `not_found`, or `conflict` if the channel is not a webhook. */
  async readSecret(name: string, audit: AuditContext): Promise<AlertChannelSecret> {
    requireEveryQueue(audit.caller);
    return await this.database.write(async (sql) => {
      const target = openChannel(this.keyring, webhook(existing(name, await findChannel(sql, name))));
      recordAudit(sql, audit, { target: targetOf(name) });
      return toSecretResponse(target);
    });
  }

  /**
   * Gives a webhook a new signing secret. Throws `not_found`, or `conflict` if the channel is not a webhook. The old
   * secret need not be decryptable, but the channel's URL must be. If the URL is not, this replica may simply have the
   * wrong encryption key, so the call fails and the secret stays.
   */
  async rotateSecret(name: string, audit: AuditContext): Promise<AlertChannelSecret> {
    requireEveryQueue(audit.caller);
    const { keyring } = this;
    return await writeOnce(this.database, audit, async (sql) => {
      await lockAlertLimits(sql);
      const channel = webhook(existing(name, await lockChannel(sql, name)));
      urlOf(keyring, channel);
      const present = ifReadable(() => signingSecretsOf(keyring, channel));
      const secret = newSigningSecret();
      const secrets = present === null ? { secret, previous: null } : rotated(present, secret, channel.nowMs);
      storeSigningSecrets(sql, keyring, name, secrets);
      recordAudit(sql, audit, { target: targetOf(name) });
      return toSecretResponse(secrets);
    });
  }

  /**
   * Sends a test message. If the test succeeds, any alert message that is waiting for a retry skips the rest of its
   * backoff. Throws `not_found`.
   */
  async test(name: string, audit: AuditContext): Promise<AlertDelivery> {
    requireEveryQueue(audit.caller);
    const channel = await this.database.write(async (sql) => {
      const found = existing(name, await findChannel(sql, name));
      recordAudit(sql, audit, { target: targetOf(name) });
      return found;
    });
    const message = testMessageOf({ channel: name, baseUrl: serviceUrl(this.config), nowMs: channel.nowMs });
    const target = openChannel(this.keyring, channel);
    const { delivered, error } = await this.sender.send(target, `test_${randomUUID()}`, message);
    if (error === null && channel.error !== null)
      await this.database.write(async (sql) => storeWorking(sql, name));
    return { delivered, error };
  }
}
