import type { Sql } from '../../database/pipelined-session.js';
import { keyIdOf, type Keyring, noKey } from '../../shared/keyring.js';
import { listChannelSecrets } from '../../store/alerts/alert-channels.js';
import { listPushSecrets } from '../../store/push/push-targets.js';
import { storedSecretsOf } from '../../store/encryption/secret-columns.js';

/** A queue that pushes, or an alert channel. */
export interface SecretOwner {
  readonly kind: 'queue' | 'channel';
  readonly name: string;
}

/** A summary of how the secrets of all push queues and alert channels are encrypted. */
export interface SecretSurvey {
  /** A map from encryption key id to the number of secrets stored with that key. */
  readonly valuesByKey: Readonly<Record<string, number>>;
  /** The queues and channels with a readable secret that is not yet stored with the first configured key. */
  readonly unconverted: readonly SecretOwner[];
  readonly unreadable: readonly (SecretOwner & { readonly reason: string })[];
}

export const surveySecrets = async (sql: Sql, keyring: Keyring): Promise<SecretSurvey> => {
  const [pushes, channels] = await Promise.all([listPushSecrets(sql), listChannelSecrets(sql)]);
  const owners = [
    ...pushes.map((row) => ({ kind: 'queue' as const, ...row })),
    ...channels.map((row) => ({ kind: 'channel' as const, ...row })),
  ];
  const valuesByKey: Record<string, number> = {};
  const unconverted: SecretOwner[] = [];
  const unreadable: (SecretOwner & { readonly reason: string })[] = [];
  for (const { kind, name, columns } of owners) {
    const values = storedSecretsOf(columns).map((secret) => ({
      secret,
      keyId: keyIdOf(secret.stored),
      isReadable: keyring.tryOpen(secret) !== null,
    }));
    for (const { keyId } of values) valuesByKey[keyId] = (valuesByKey[keyId] ?? 0) + 1;
    if (values.some(({ keyId, isReadable }) => isReadable && keyId !== keyring.firstId))
      unconverted.push({ kind, name });
    const lost = values.find(({ isReadable }) => !isReadable);
    if (lost !== undefined) unreadable.push({ kind, name, reason: keyring.whyUnreadable(lost.secret) });
  }
  return { valuesByKey, unconverted, unreadable };
};

export const describeUnreadable = (unreadable: SecretSurvey['unreadable']): string[] =>
  unreadable.map(({ kind, name, reason }) => `The ${kind} ${name}: ${reason}`);

export const describeSurvey = (
  { valuesByKey, unconverted, unreadable }: SecretSurvey,
  { ids, firstId }: Keyring,
): string[] => {
  const counts = [...new Set([...ids, ...Object.keys(valuesByKey)])].map(
    (id) => `${valuesByKey[id] ?? 0} ${id === noKey ? 'in plain text' : `with the key ${id}`}`,
  );
  const lines = [`Stored secrets: ${counts.join(', ')}.`, ...describeUnreadable(unreadable)];
  if (ids.length > 0 && unconverted.length > 0)
    lines.push('Some secrets are not converted to the first key yet: keep every key.');
  else if (unreadable.length === 0)
    lines.push(
      firstId === noKey
        ? 'No secret is encrypted: no key is needed.'
        : 'Every secret is encrypted with the first key: no other key is needed.',
    );
  return lines;
};
