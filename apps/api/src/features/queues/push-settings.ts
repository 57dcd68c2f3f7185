/** Divides the push settings of a request into the part that a queue shows and the secrets, and checks them. */
import { isDeepStrictEqual } from 'node:util';
import {
  type ConfigurationCheck,
  hiddenValue,
  type QueueConfiguration,
  type QueuePush,
} from '@spool/contracts';
import type { AddressGuard } from '../../core/outbound/address-guard.js';
import { newSigningSecret } from '../../core/outbound/signature.js';
import type { Sql } from '../../database/pipelined-session.js';
import { type Caller, coversEveryQueue, mayCompareSecrets } from '../../shared/caller.js';
import { type RequestIssue, SpoolError, validationFailed } from '../../shared/spool-error.js';
import {
  type PushAddress,
  readPushTarget,
  removePushTarget,
  storePushTarget,
} from '../../store/push-targets.js';
import type { QueueRecord } from '../../store/queues.js';

/** The push of a queue. */
interface PushSettings {
  readonly shown: QueuePush;
  readonly address: PushAddress;
}

const hiddenQuery = `?${hiddenValue}`;

const shownUrlOf = (text: string): string => {
  const url = new URL(text);
  if (url.username !== '' || url.password !== '') Object.assign(url, { username: hiddenValue, password: '' });
  if (url.search !== '') url.search = hiddenQuery;
  return url.href;
};

const giveAgain = (path: string, stored: PushAddress | null): RequestIssue => ({
  path,
  message:
    stored === null
      ? `There is no stored value for "${hiddenValue}" to keep: give the value itself.`
      : 'The address has another origin, so its secrets are not kept: give this again, or remove it.',
});

const missingValue = (path: string): RequestIssue => giveAgain(path, null);

/** The address with its hidden parts filled in. Secrets never go to another origin. Throws `validation_failed`. */
const addressOf = (given: QueuePush, stored: PushAddress | null): PushAddress => {
  const url = new URL(given.url);
  url.hash = '';
  const storedUrl = stored === null ? null : new URL(stored.url);
  const keptUrl = storedUrl?.origin === url.origin ? storedUrl : null;
  const issues: RequestIssue[] = [];
  const hidesCredentials = url.username === hiddenValue;
  const hidesQuery = url.search === hiddenQuery;
  if (keptUrl === null && (hidesCredentials || hidesQuery)) issues.push(giveAgain('/push/url', stored));
  if (hidesCredentials) Object.assign(url, { username: keptUrl?.username, password: keptUrl?.password });
  if (hidesQuery) url.search = keptUrl?.search ?? '';
  const storedValues = new Map(
    Object.entries(stored?.headers ?? {}).map(([name, value]) => [name.toLowerCase(), value]),
  );
  const headers = Object.entries(given.headers ?? hiddenHeadersOf(stored?.headers ?? {})).map(
    ([name, value]) => {
      if (value !== hiddenValue) return [name, value] as const;
      const kept = storedValues.get(name.toLowerCase());
      if (kept === undefined) issues.push(missingValue(`/push/headers/${name}`));
      else if (keptUrl === null) issues.push(giveAgain(`/push/headers/${name}`, stored));
      return [name, kept ?? ''] as const;
    },
  );
  if (issues.length > 0) throw validationFailed(issues);
  return { url: url.href, headers: Object.fromEntries(headers) };
};

const hiddenHeadersOf = (headers: PushAddress['headers']): Record<string, string> =>
  Object.fromEntries(Object.keys(headers).map((name) => [name, hiddenValue]));

/** The push that a configuration leads to; null for none. Throws `validation_failed`. */
const pushSettingsOf = (
  { push, maxRunMs }: QueueConfiguration,
  stored: PushAddress | null,
): PushSettings | null => {
  if (push === null) return null;
  const leaseMs = push.timeoutMs + push.graceMs;
  if (maxRunMs !== 0 && maxRunMs < leaseMs) {
    const message = `"maxRunMs" is 0, or at least "push.timeoutMs" plus "push.graceMs": ${leaseMs}.`;
    throw validationFailed([{ path: '/maxRunMs', message }]);
  }
  const address = addressOf(push, stored);
  return {
    address,
    shown: { ...push, url: shownUrlOf(address.url), headers: hiddenHeadersOf(address.headers) },
  };
};

/** An address reaches the network of the whole installation. Throws `forbidden`. */
const checkMayChangePush = <Push>(caller: Caller, before: Push, after: Push): void => {
  if (coversEveryQueue(caller) || isDeepStrictEqual(before, after)) return;
  throw new SpoolError(
    'forbidden',
    'Only an admin of every queue sets, changes or removes "push": send it back as it is.',
  );
};

const readPushSettings = async (sql: Sql, queue: QueueRecord | null): Promise<PushSettings | null> => {
  const shown = queue?.configuration.push ?? null;
  const target = queue === null || shown === null ? null : await readPushTarget(sql, queue.id);
  return shown === null || target === null
    ? null
    : { shown, address: { url: target.url, headers: target.headers } };
};

const unchangedPartsOf = (before: PushAddress, after: PushAddress): string[] => [
  ...(before.url === after.url ? ['/push/url'] : []),
  ...Object.keys(after.headers)
    .filter((name) => before.headers[name] === after.headers[name])
    .map((name) => `/push/headers/${name}`),
];

const givesSecrets = ({ url, headers = {} }: QueuePush): boolean =>
  shownUrlOf(url) !== new URL(url).href || Object.values(headers).some((value) => value !== hiddenValue);

/**
 * Throws as {@link separateSecrets} does, and compares the secrets. For a caller who may not set them, nothing in the
 * result depends on their values.
 */
export const checkPush = async (
  sql: Sql,
  current: QueueRecord | null,
  given: QueueConfiguration,
  caller: Caller,
): Promise<Omit<ConfigurationCheck, 'issues'>> => {
  const before = await readPushSettings(sql, current);
  const after = pushSettingsOf(given, before?.address ?? null);
  checkMayChangePush(caller, before?.shown, after?.shown);
  if (before === null || after === null) return { warnings: [], unchangedSecrets: [] };
  if (mayCompareSecrets(caller))
    return { warnings: [], unchangedSecrets: unchangedPartsOf(before.address, after.address) };
  const warning = `Only an admin of every queue compares or changes the secrets of a push. "${hiddenValue}" keeps a secret.`;
  return { warnings: given.push !== null && givesSecrets(given.push) ? [warning] : [], unchangedSecrets: [] };
};

/**
 * The configuration to store for a locked or new queue, and a function that stores its secrets. A queue without push
 * costs no statement. Throws `validation_failed`, `forbidden`.
 */
export const separateSecrets = async (
  sql: Sql,
  current: QueueRecord | null,
  given: QueueConfiguration,
  caller: Caller,
): Promise<{
  readonly configuration: QueueConfiguration;
  readonly storeSecrets: (queueId: number) => void;
}> => {
  const before = await readPushSettings(sql, current);
  const after = pushSettingsOf(given, before?.address ?? null);
  checkMayChangePush(caller, before, after);
  return {
    configuration: { ...given, push: after?.shown ?? null },
    storeSecrets: (queueId) => {
      if (after !== null) storePushTarget(sql, queueId, after.address, newSigningSecret());
      else if (before !== null) removePushTarget(sql, queueId);
    },
  };
};

/** Throws `validation_failed` for a URL that the guard refuses. It resolves a name, so no transaction waits for it. */
export const checkPushUrl = async (guard: AddressGuard, caller: Caller, text: unknown): Promise<void> => {
  if (!coversEveryQueue(caller) || typeof text !== 'string' || !/^https?:/i.test(text) || !URL.canParse(text))
    return;
  const message = await guard.refusalOfUrl(new URL(text));
  if (message !== null) throw validationFailed([{ path: '/push/url', message }]);
};
