/** Reads the secrets of a channel, and handles those that this replica cannot decrypt. */
import type { Logger } from 'pino';
import type { Database } from '../../database/database.js';
import { type Keyring, nullIfUnreadable, UnreadableSecret, unreadableWords } from '../../shared/keyring.js';
import {
  type ChannelRecord,
  type ChannelTarget,
  signingSecretsOf,
  storeFailure,
  urlOf,
} from '../../store/alerts/alert-channels.js';

const lostSecretRemedy = 'Start Spool with the right key, or rotate the secret of the channel.';

/** Decrypts a channel's URL and signing secrets. Throws `UnreadableSecret` if they cannot be decrypted. */
export const openChannel = (keyring: Keyring, channel: ChannelRecord): ChannelTarget => {
  const url = urlOf(keyring, channel);
  try {
    return { name: channel.name, settings: channel.settings, url, ...signingSecretsOf(keyring, channel) };
  } catch (error) {
    throw error instanceof UnreadableSecret ? new UnreadableSecret(error.reason, lostSecretRemedy) : error;
  }
};

/** Returns the result of `read`, or null if a secret cannot be decrypted. */
export const ifReadable = <Result>(read: () => Result): Result | null => {
  try {
    return read();
  } catch (error) {
    return nullIfUnreadable(error);
  }
};

const failureOf = (keyring: Keyring, channel: ChannelRecord): string | null => {
  try {
    openChannel(keyring, channel);
    return null;
  } catch (error) {
    if (error instanceof UnreadableSecret) return error.message;
    throw error;
  }
};

/**
 * Marks a channel as failing while its secrets cannot be decrypted, so that operators find out before they miss an
 * alert.
 */
export const noteUnreadable = async (
  { database, keyring, logger }: { database: Database; keyring: Keyring; logger: Logger },
  channels: readonly ChannelRecord[],
): Promise<void> => {
  for (const channel of channels) {
    const { name, error } = channel;
    const reason = failureOf(keyring, channel);
    const wasUnreadable = error?.startsWith(unreadableWords) === true;
    if (reason === null ? !wasUnreadable : reason === error) continue;
    if (reason !== null) logger.error({ channel: name, reason }, 'an alert channel fails');
    await database.write(async (sql) => storeFailure(sql, name, reason));
  }
};
