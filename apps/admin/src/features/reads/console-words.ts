/** Spool's messages are written for programmers, and name the members of a request. This rewords them for the console. */
import { formatExactDuration, passedTimeText } from '../../ui/format.js';

/** What the console calls a member, where its name in plain words would not do. */
const nouns: Readonly<Record<string, string>> = {
  canaryPerGroup: 'canary for each error',
  cron: 'expression',
  dedupWindowMs: 'dedup window',
  endAt: 'end',
  everyMs: 'interval',
  failureRatio: 'failure ratio',
  forMs: 'duration',
  graceMs: 'grace',
  ids: 'task ids',
  initialMs: 'first delay',
  jitterMs: 'jitter',
  limitKey: 'limit key',
  maxAttempts: 'attempts',
  maxCount: 'maximum number of tasks',
  maxInProgress: 'limit of tasks in progress',
  maxLive: 'maximum size',
  maxMs: 'maximum delay',
  maxRunMs: 'maximum run time',
  perMs: 'period',
  q: 'search',
  scheduledAt: 'time to run at',
  scopes: 'permissions',
  specs: 'times',
  startAt: 'start',
  threadId: 'thread',
  threadScope: 'scope of thread ids',
  toQueue: 'new queue',
  ttlMs: 'time to live',
  url: 'address',
};

const nounOf = (member: string): string =>
  Object.hasOwn(nouns, member)
    ? String(nouns[member])
    : member.replace(/Ms$/, '').replaceAll(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Advice that only a program can follow, and members whose names are ordinary words. */
const rewordings: readonly (readonly [RegExp | string, string])[] = [
  [/^\/\S* (?=["A-Z])/, ''],
  [/^(?:"\w+"|A limitKey|A threadId) has at least one character.*/, 'Fill in this field.'],
  [/^"(?:name|username|note|type|reason|step|limit)" (?=has|must|is)/, 'This '],
  ['A limitKey ', 'A limit key '],
  ['A threadId ', 'A thread id '],
  [' If yours is longer, send a hash of it.', ''],
  ['This must have at least 1 item.', 'Give at least one.'],
  [/ To create it, use PUT \S+/, ''],
  [
    /^The If-Match condition failed: the (\w+) does not exist\./,
    'The $1 has been deleted, so nothing was saved.',
  ],
  [
    /^The If-Match condition failed:.*/,
    'This was changed by someone else. Close this form and open it again to see the change.',
  ],
  [/^This time is in the past\b.*/, passedTimeText],
  ['with "overlapMs" 0', 'choose “not at all” for the old secret'],
  [/^Forwarding needs "queue":/, 'Choose'],
  [/^"(?:to|endAt)" must be later than "(?:from|startAt)"/, '“To” must be later than “From”'],
  ['"from" must be before "to"', 'The start must be before the end'],
  [/The time of "\w*[uU]ntil" must be after the time of "\w+"/, 'The end must be after the start'],
  ['send it in parts', 'backfill it in parts'],
  ['send a "url"', 'enter its address'],
  ['send the "queue" of', 'choose the queue of'],
  ['"perKey" limits of the queue', 'queue’s limits for each key'],
  ['has no "limitKey"', 'has no limit key'],
  [/(has no|with) "canaryPerGroup"/, '$1 canaries for each error'],
  ['with "threadScope": "installation"', 'whose threads span the whole installation'],
  [/: send another key, or "dedupMatch".*/, '. Enter another key.'],
  ['Use "resolve" with "retry", "skip" or "drop".', 'Retry, skip or drop that task.'],
  ['Send "skip" to move on.', 'Skip it to move on.'],
  ['"hold" needs a "reason"', 'A hold needs a reason'],
  [/^"\w+" (cannot be undone, .* or the like\.).*/, 'This action $1'],
  ['add "breaker" to its configuration', 'turn it on in its configuration'],
  ['add "push" with a "url" to its configuration', 'set up push first'],
  [/remove "push"\..*/, 'remove the push.'],
  [/^"push" can/, 'A push can'],
  ['The filter "payload"', 'The search in payloads'],
  ['values "payload" has', 'values the payload has'],
  [/by "ids" or/, 'by their ids or'],
  ['"everyMs" and "anchor" must', 'an interval and its start must'],
  ['several specs', 'several times'],
  ['send that as "timeZone"', 'enter that under “Time zone”'],
  [/(?:send it as|use) "everyMs"/, 'choose “At an interval”'],
  ['with "scheduledAt"', 'with “Run at”'],
  ['"startAt" and "endAt" limit', '“From” and “To” limit'],
];

/** A quoted name in camel case, such as "push.timeoutMs". After these words, it is the name of a user's own thing. */
const quotedMember =
  /(?<!\b(?:[Qq]ueue|[Tt]hread|[Ss]chedule|[Kk]ey|[Cc]hannel|operator|header|view|zone|named|into|in|to) )"(?:[a-z]+\.)*([a-z]+(?:[A-Z][a-z]+)+)"/g;

/** A message of the service or of a contract, without names of the API. */
export const inConsoleWords = (message: string): string =>
  rewordings
    .reduce((text, [pattern, words]) => text.replace(pattern, words), message)
    .replaceAll(quotedMember, (_quoted, member: string, at: number, text: string) => {
      const beginsSentence = /(?:^|\. )$/.test(text.slice(0, at));
      return `${beginsSentence ? 'The' : 'the'} ${nounOf(member)}`;
    });

/** What is wrong with one value. `path` is a JSON Pointer. */
export interface Issue {
  readonly path: string;
  readonly message: string;
}

const memberOf = (path: string): string | undefined => path.split('/').findLast((part) => /^\D/.test(part));

/** The text of an issue below its field. A duration is typed with a unit, so its bounds get one too. */
export const describeAtField = ({ path, message }: Issue): string => {
  const words = inConsoleWords(message);
  return memberOf(path)?.endsWith('Ms') === true
    ? words.replaceAll(/(?<=at least |at most |: )\d+(?=\.$)/g, (ms) => formatExactDuration(Number(ms)))
    : words;
};

/** The text of an issue that stands away from its field. */
export const describeIssue = (issue: Issue): string => {
  const member = memberOf(issue.path);
  const words = describeAtField(issue);
  if (member === undefined) return words;
  const noun = nounOf(member);
  return words.startsWith(`The ${noun} `) ? words : `${capitalized(noun)}: ${words}`;
};
