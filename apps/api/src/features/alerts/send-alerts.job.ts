import { randomUUID } from 'node:crypto';
import { limits } from '@spool/contracts';
import type { Logger } from 'pino';
import type { Job } from '../../scheduler/job-scheduler.js';
import type { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { Keyring } from '../../shared/keyring.js';
import { withDeadline } from '../../shared/time.js';
import {
  type ChannelRecord,
  fromChannels,
  leaseMessage,
  listChannels,
  lockChannel,
  readChannelState,
  renewLease,
  settleMessage,
  storeCheck,
  storeMessage,
  storeChannelState,
} from '../../store/alerts/alert-channels.js';
import { listSilences } from '../../store/alerts/alert-silences.js';
import type { RowSet } from '../../store/sql/row-sets.js';
import { alertsOf, type Findings } from './alerts.js';
import { ifReadable, noteUnreadable, openChannel } from './channel-secrets.js';
import type { AlertMessage } from './message.js';
import { type ChannelState, emptyChannelState, type Pace, type Situation } from './news.js';
import { nextMessage } from './next-message.js';
import { PauseGaps } from './pause-gaps.js';
import type { AlertSender } from './sender.js';
import { sendOrShorten } from './shorter-forms.js';
import { dropUnsentErrors } from './unsent-errors.js';

export interface AlertDependencies {
  readonly database: Database;
  readonly logger: Logger;
  readonly sender: AlertSender;
  readonly keyring: Keyring;
  readonly readFindings: () => Promise<Findings>;
  /** The address of the console, for links. */
  readonly baseUrl: string;
  readonly pace: Pace;
}

/**
 * How long a replica leases a message for sending. The lease is renewed while sending, so a slow mail may take longer.
 * A crash delays a message by at most this time.
 */
const leaseMs = 30_000;
const firstBackoffMs = 5_000;
const longestBackoffMs = 300_000;

/** Finding the problems is costly, so a replica skips a channel that any replica has just checked. */
const needsCheck = ({ checkedAtMs, nowMs }: ChannelRecord, { gapMs }: Pace): boolean =>
  checkedAtMs === null || nowMs - checkedAtMs >= gapMs / 10;

/**
 * Composes and delivers alert messages. A message is committed together with the channel's state while the channel's
 * row is locked, so only one replica composes each message.
 */
export class SendAlerts implements Job {
  readonly name = 'send-alerts';
  readonly intervalMs = 5_000;
  private readonly gaps = new PauseGaps();

  constructor(private readonly service: AlertDependencies) {}

  workCondition(): RowSet[] {
    return [[fromChannels]];
  }

  async run(): Promise<void> {
    const { database, keyring, pace } = this.service;
    const channels = await database.read(listChannels);
    if (channels.length === 0) return;
    await noteUnreadable(this.service, channels);
    // Skip channels whose secrets this replica cannot decrypt. It could not send them a message until it gets the right
    // encryption key, and by then a message composed now would be out of date.
    const readable = channels.filter((channel) => ifReadable(() => openChannel(keyring, channel)) !== null);
    try {
      for (const channel of channels)
        if (channel.messageId !== null)
          await database.writeWithoutWaking((sql) => dropUnsentErrors(sql, channel));
      await this.check(readable.filter((channel) => needsCheck(channel, pace)));
    } finally {
      // Messages that are already written go out even if the problems cannot be read.
      await this.deliverDue();
    }
  }

  private async check(channels: readonly ChannelRecord[]): Promise<void> {
    if (channels.length === 0) return;
    const { database, readFindings, pace } = this.service;
    const findings = await readFindings();
    const moment = {
      nowMs: findings.nowMs,
      alerts: this.gaps.bridge(alertsOf(findings), findings.nowMs, pace.quietMs),
      silences: await database.read(listSilences),
    };
    for (const { name } of channels) await database.writeWithoutWaking((sql) => this.tell(sql, name, moment));
  }

  private async tell(
    sql: Sql,
    name: string,
    moment: Pick<Situation, 'nowMs' | 'alerts' | 'silences'>,
  ): Promise<void> {
    const { baseUrl, pace } = this.service;
    const { nowMs } = moment;
    const channel = await lockChannel(sql, name);
    // Stop if another replica has already checked this channel with newer data. Our older data could announce a problem
    // that has since ended.
    if (channel === null || nowMs <= (channel.checkedAtMs ?? -Infinity)) return;
    const stored = await readChannelState(sql, name);
    const before = stored === null ? emptyChannelState : (JSON.parse(stored) as ChannelState);
    const situation = { ...moment, pace, settings: channel.settings, isSending: channel.messageId !== null };
    const { state, message } = nextMessage(before, situation, { channel: name, baseUrl, nowMs });
    const told = JSON.stringify(state);
    storeCheck(sql, name, nowMs);
    if (told !== stored) storeChannelState(sql, name, told);
    if (message !== null) storeMessage(sql, name, `alert_${randomUUID()}`, message);
  }

  /**
   * Sends the messages that are due, and waits at most `alertTimeoutMs`. A slower delivery continues in the background,
   * so that it delays no other channel. The message stays leased meanwhile, so the job's next run does not send it
   * again.
   */
  private async deliverDue(): Promise<void> {
    const { database, logger } = this.service;
    const due = (await database.read(listChannels)).filter(({ isDue }) => isDue);
    const deliveries = due.map(({ name }) =>
      this.deliver(name).catch((error: unknown) =>
        logger.warn({ err: error, channel: name }, 'an alert is sent again later'),
      ),
    );
    await withDeadline(Promise.all(deliveries), limits.alertTimeoutMs).catch(() => undefined);
  }

  private async deliver(name: string): Promise<void> {
    const { database, sender, keyring, logger } = this.service;
    const leased = await database.writeWithoutWaking(async (sql) => {
      const channel = await lockChannel(sql, name);
      if (channel === null || channel.messageId === null || !channel.isDue) return null;
      const target = ifReadable(() => openChannel(keyring, channel));
      // Leave the message for a replica that has the encryption key.
      if (target === null) return null;
      const text = await leaseMessage(sql, name, leaseMs);
      return text === null ? null : { channel, target, id: channel.messageId, text };
    });
    if (leased === null) return;
    const { channel, target, id, text } = leased;
    const renew = (): void =>
      void database
        .writeWithoutWaking(async (sql) => renewLease(sql, channel, leaseMs))
        .catch(() => undefined);
    const renewals = setInterval(renew, leaseMs / 3).unref();
    const delivery = await sendOrShorten((formId, form) => sender.send(target, formId, form), {
      id,
      message: JSON.parse(text) as AlertMessage,
      earlierAttempts: channel.attempts,
    }).finally(() => clearInterval(renewals));
    if (delivery.error !== null)
      logger.warn({ channel: name, reason: delivery.error }, 'an alert channel fails');
    const backoffMs = Math.min(longestBackoffMs, firstBackoffMs * 2 ** channel.attempts);
    await database.writeWithoutWaking(async (sql) => settleMessage(sql, channel, delivery, backoffMs));
  }
}
