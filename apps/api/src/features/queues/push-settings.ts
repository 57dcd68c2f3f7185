/** Validates a request's push settings, and separates the secrets from the settings that the API displays. */
import { isDeepStrictEqual } from 'node:util';
import {
  type ConfigurationCheck,
  givenValue,
  hiddenValue,
  maskClearTokens,
  type QueueConfiguration,
  type QueuePush,
  type QueuePushRequest,
} from '@spool/contracts';
import { pushUrlFor, withStoredPath } from '../../shared/shown-push.js';
import type { AddressGuard } from '../../outbound/address-guard.js';
import { newSigningSecret, rotated } from '../../outbound/signature.js';
import type { Sql } from '../../database/pipelined-session.js';
import { type Caller, coversEveryQueue, mayCompareSecrets } from '../../shared/caller.js';
import { type Keyring, UnreadableSecret } from '../../shared/keyring.js';
import { Refusals } from '../../shared/refusals.js';
import { type RequestIssue, SpoolError, validationFailed } from '../../shared/spool-error.js';
import {
  type PushAddress,
  type PushTarget,
  readPushTarget,
  removePushTarget,
  storePushTarget,
} from '../../store/push/push-targets.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import type { SigningSecrets } from '../../store/encryption/secret-columns.js';

/**
 * A request to change a queue. `current` is the stored queue, or null for a new queue. Its row is locked, except in a
 * dry run.
 */
export interface QueueChange {
  readonly current: QueueRecord | null;
  readonly given: QueueConfiguration;
  readonly caller: Caller;
}

/** The push settings and secrets that result from a queue change. */
interface PushPlan {
  readonly shown: QueuePush | null;
  /** The secrets stored before the change. Null if there are none or they were not read. */
  readonly before: PushTarget | null;
  /** The secrets to store. Null if the change writes none. */
  readonly after: (PushAddress & SigningSecrets) | null;
}

const hiddenQuery = `?${hiddenValue}`;

const shownUrlOf = (text: string): string => {
  const url = new URL(text);
  if (url.username !== '' || url.password !== '') Object.assign(url, { username: hiddenValue, password: '' });
  url.pathname = maskClearTokens(url.pathname, hiddenValue);
  if (url.search !== '') url.search = hiddenQuery;
  return url.href;
};

/** The parts of a URL that stand for a stored secret. */
const hiddenPartsOf = (text: string): ('credentials' | 'path' | 'query')[] => {
  const { username, pathname, search } = new URL(text);
  return [
    ...(username === hiddenValue ? (['credentials'] as const) : []),
    ...(pathname.includes(hiddenValue) ? (['path'] as const) : []),
    ...(search === hiddenQuery ? (['query'] as const) : []),
  ];
};

const giveAgain = (path: string, stored: PushAddress | null): RequestIssue => ({
  path,
  message:
    stored === null
      ? `There is no stored value for "${hiddenValue}" to keep: give the value itself.`
      : 'The new URL has a different origin, so Spool does not reuse the stored secrets: send this value again, or remove it.',
});

const missingValue = (path: string): RequestIssue => giveAgain(path, null);

/**
 * Replaces the placeholders in a push URL and its headers with the stored secrets. Throws `validation_failed` if a
 * secret is not stored or the URL's origin has changed, because secrets are never reused for another origin.
 */
const addressOf = (given: QueuePush, stored: PushAddress | null): PushAddress => {
  const url = new URL(given.url);
  url.hash = '';
  const storedUrl = stored === null ? null : new URL(stored.url);
  const keptUrl = storedUrl?.origin === url.origin ? storedUrl : null;
  const issues: RequestIssue[] = [];
  const hidden = hiddenPartsOf(url.href);
  if (keptUrl === null && hidden.length > 0) issues.push(giveAgain('/push/url', stored));
  if (hidden.includes('credentials'))
    Object.assign(url, { username: keptUrl?.username, password: keptUrl?.password });
  if (hidden.includes('query')) url.search = keptUrl?.search ?? '';
  if (hidden.includes('path') && keptUrl !== null) {
    if (url.pathname === maskClearTokens(keptUrl.pathname, hiddenValue)) url.pathname = keptUrl.pathname;
    else
      issues.push({
        path: '/push/url',
        message: `To change the path, write its token in place of "${hiddenValue}".`,
      });
  }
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

/** Throws `validation_failed` if `maxRunMs` is too short for a whole push delivery. */
const checkMaxRun = ({ push, maxRunMs }: QueueConfiguration): void => {
  const leaseMs = push === null ? 0 : push.timeoutMs + push.graceMs;
  if (maxRunMs === 0 || maxRunMs >= leaseMs) return;
  const message = `"maxRunMs" must be 0, or at least "push.timeoutMs" plus "push.graceMs": ${leaseMs}.`;
  throw validationFailed([{ path: '/maxRunMs', message }]);
};

const isGiven = (secret: string | undefined): secret is string =>
  secret !== undefined && secret !== hiddenValue;

/**
 * Whether a request leaves the secrets unchanged: it repeats the masked URL and headers, and sets no signing secret.
 */
const keepsSecrets = ({ url, headers, secret }: QueuePushRequest, shown: QueuePush): boolean =>
  Object.assign(new URL(url), { hash: '' }).href === shown.url &&
  (headers === undefined || isDeepStrictEqual(headers, shown.headers)) &&
  !isGiven(secret);

/** Returns the paths of the fields in which a request gives a secret. */
const givenPartsOf = ({ url, headers = {}, secret }: QueuePushRequest): string[] => [
  ...(shownUrlOf(url) === new URL(url).href ? [] : ['/push/url']),
  ...Object.keys(headers)
    .filter((name) => isGiven(headers[name]))
    .map((name) => `/push/headers/${name}`),
  ...(isGiven(secret) ? ['/push/secret'] : []),
];

/**
 * Returns the paths of the fields in which a request gives a secret that replaces no stored one. A queue that pushes
 * always has a signing secret.
 */
const firstSecretsOf = (given: QueuePushRequest, present: QueuePush | null): string[] => {
  if (present === null) return givenPartsOf(given);
  const ofUrl = hiddenPartsOf(shownUrlOf(present.url));
  const replaced = [
    ...(hiddenPartsOf(shownUrlOf(given.url)).every((part) => ofUrl.includes(part)) ? ['/push/url'] : []),
    ...Object.keys(present.headers ?? {}).map((name) => `/push/headers/${name.toLowerCase()}`),
    '/push/secret',
  ];
  return givenPartsOf(given).filter((path) => !replaced.includes(path.toLowerCase()));
};

/**
 * Returns the signing secrets to store, generating a secret if none is given or stored. Throws `validation_failed` if
 * the request asks to keep a secret that does not exist.
 */
const signingSecretsOf = (given: string | undefined, stored: PushTarget | null): SigningSecrets => {
  if (stored !== null) return rotated(stored, isGiven(given) ? given : stored.secret, stored.nowMs);
  if (given === hiddenValue) throw validationFailed([missingValue('/push/secret')]);
  return { secret: given ?? newSigningSecret(), previous: null };
};

/** Returns the paths of the fields for which a request relies on a stored secret. */
const keptPartsOf = ({ url, headers, secret }: QueuePushRequest, shown: QueuePush): string[] => [
  ...(hiddenPartsOf(url).length > 0 ? ['/push/url'] : []),
  ...Object.entries(headers ?? shown.headers ?? {})
    .filter(([, value]) => !isGiven(value))
    .map(([name]) => `/push/headers/${name}`),
  ...(isGiven(secret) ? [] : ['/push/secret']),
];

/**
 * Reads the stored push secrets. If they cannot be decrypted, the request must replace all of them, or this throws
 * `validation_failed`.
 */
const readStored = async (
  sql: Sql,
  keyring: Keyring,
  current: QueueRecord | null,
  given: QueuePushRequest,
): Promise<PushTarget | null> => {
  const shown = current?.configuration.push ?? null;
  if (current === null || shown === null) return null;
  try {
    return await readPushTarget(sql, keyring, current.id);
  } catch (error) {
    if (!(error instanceof UnreadableSecret)) throw error;
    const message = `${error.reason} Start Spool with the right key, or give this value again.`;
    const issues = keptPartsOf(given, shown).map((path) => ({ path, message }));
    if (issues.length > 0) throw validationFailed(issues);
    return null;
  }
};

/**
 * Works out a queue's push settings after a change. A push URL can reach the installation's whole network, so only a
 * caller with access to every queue may change these settings. For other callers the secrets are not even read, so the
 * response cannot confirm a guessed secret. Throws `validation_failed`, `forbidden`.
 */
const planPush = async (
  sql: Sql,
  keyring: Keyring,
  { current, given, caller }: QueueChange,
): Promise<PushPlan> => {
  checkMaxRun(given);
  const present = current?.configuration.push ?? null;
  const requireEveryQueue = (): void => {
    if (coversEveryQueue(caller)) return;
    throw new SpoolError(
      'forbidden',
      'Only an admin of every queue may set, change or remove "push". To keep it, send it exactly as you read it.',
    );
  };
  if (given.push === null) {
    if (present !== null) requireEveryQueue();
    return { shown: null, before: null, after: null };
  }
  const push = { ...given.push, url: withStoredPath(given.push.url, present) };
  const { secret, ...settings } = push;
  if (present !== null && keepsSecrets(push, present)) {
    const shown = { ...settings, url: present.url, headers: present.headers };
    if (!isDeepStrictEqual(shown, present)) requireEveryQueue();
    return { shown, before: null, after: null };
  }
  requireEveryQueue();
  const before = await readStored(sql, keyring, current, push);
  const address = addressOf(settings, before);
  // Replacing a secret that has leaked must not wait for a restart with a key.
  const [firstSecret] = firstSecretsOf(push, present);
  if (firstSecret !== undefined) keyring.requireSetting(firstSecret);
  return {
    shown: { ...settings, url: shownUrlOf(address.url), headers: hiddenHeadersOf(address.headers) },
    before,
    after: { ...address, ...signingSecretsOf(secret, before) },
  };
};

const unchangedPartsOf = ({ shown, before, after }: PushPlan): string[] => {
  const isSame = (partOf: (target: PushAddress & SigningSecrets) => string | undefined): boolean =>
    after === null || (before !== null && partOf(before) === partOf(after));
  if (shown === null) return [];
  return [
    ...(isSame(({ url }) => url) ? ['/push/url'] : []),
    ...Object.keys(shown.headers ?? {})
      .filter((name) => isSame(({ headers }) => headers[name]))
      .map((name) => `/push/headers/${name}`),
    ...(isSame(({ secret }) => secret) ? ['/push/secret'] : []),
  ];
};

/**
 * Validates push settings for a dry run, and reports which secrets are unchanged. If the caller may not set secrets,
 * the result reveals nothing about their values. Throws the same errors as {@link separateSecrets}.
 */
export const checkPush = async (
  sql: Sql,
  keyring: Keyring,
  change: QueueChange,
): Promise<Omit<ConfigurationCheck, 'issues'>> => {
  const { current, given, caller } = change;
  const plan = await planPush(sql, keyring, change);
  if (given.push === null || (current?.configuration.push ?? null) === null)
    return { warnings: [], unchangedSecrets: [] };
  if (mayCompareSecrets(caller)) {
    const isAsked = (path: string): boolean => path !== '/push/secret' || given.push?.secret !== undefined;
    return { warnings: [], unchangedSecrets: unchangedPartsOf(plan).filter(isAsked) };
  }
  const warning = `Only an admin of every queue may compare or change push secrets. Send "${hiddenValue}" to keep a stored secret.`;
  return { warnings: givenPartsOf(given.push).length > 0 ? [warning] : [], unchangedSecrets: [] };
};

/**
 * Returns the push settings of a request as a comparison shows them. A secret appears as in a response if it is known to
 * be unchanged, and otherwise as `givenValue`.
 */
export const maskedPush = async (
  sql: Sql,
  keyring: Keyring,
  change: QueueChange,
): Promise<QueuePushRequest | null> => {
  if (change.given.push === null) return null;
  const { secret, ...push } = change.given.push;
  const present = change.current?.configuration.push ?? null;
  const checked = await new Refusals().of('', () => checkPush(sql, keyring, change));
  const isKept = (path: string): boolean => checked?.unchangedSecrets.includes(`/push/${path}`) === true;
  const masked = (value: string): string => (value === hiddenValue ? value : givenValue);
  const url = Object.assign(new URL(withStoredPath(push.url, present)), { hash: '' });
  const keepsPath = present !== null && url.pathname === new URL(present.url).pathname;
  if (url.username !== '' || url.password !== '')
    Object.assign(url, { username: masked(url.username), password: '' });
  url.pathname = maskClearTokens(url.pathname, givenValue);
  if (url.search !== '') url.search = masked(url.search.slice(1));
  const shownUrl = present !== null && isKept('url') ? present.url : url.href;
  const headers = Object.entries(push.headers ?? present?.headers ?? {});
  return {
    ...push,
    ...(isGiven(secret) && !isKept('secret') && { secret: givenValue }),
    url: keepsPath ? pushUrlFor(change.caller, shownUrl) : shownUrl,
    headers: Object.fromEntries(
      headers.map(([name, value]) => [name, isKept(`headers/${name}`) ? hiddenValue : masked(value)]),
    ),
  };
};

/**
 * Splits the push secrets from a configuration. Returns the configuration to store, a version for the audit log, and a
 * function that stores the secrets. Runs no SQL for a queue without push. Throws `validation_failed`, `forbidden`.
 */
export const separateSecrets = async (
  sql: Sql,
  keyring: Keyring,
  change: QueueChange,
): Promise<{
  readonly configuration: QueueConfiguration;
  readonly audited: QueueConfiguration;
  readonly storeSecrets: (queueId: number) => void;
}> => {
  const { current, given } = change;
  const { shown, before, after } = await planPush(sql, keyring, change);
  const configuration = { ...given, push: shown };
  const setsSecret = shown !== null && isGiven(given.push?.secret) && after?.secret !== before?.secret;
  return {
    configuration,
    audited: setsSecret ? { ...given, push: { ...shown, secret: hiddenValue } } : configuration,
    storeSecrets: (queueId) => {
      if (after !== null) storePushTarget(sql, keyring, queueId, after);
      else if (shown === null && (current?.configuration.push ?? null) !== null)
        removePushTarget(sql, queueId);
    },
  };
};

/**
 * Throws `validation_failed` for a URL that the address guard refuses. The check looks up the host in DNS, so call it
 * outside a transaction.
 */
export const checkPushUrl = async (guard: AddressGuard, caller: Caller, text: unknown): Promise<void> => {
  if (!coversEveryQueue(caller) || typeof text !== 'string' || !/^https?:/i.test(text) || !URL.canParse(text))
    return;
  const message = await guard.refusalOfUrl(new URL(text));
  if (message !== null) throw validationFailed([{ path: '/push/url', message }]);
};
