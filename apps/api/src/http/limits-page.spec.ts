import { readFile } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';

/** The limits that each row of the page states, in the order of its numbers. */
const limitsByRow: Readonly<Record<string, readonly (keyof typeof limits)[]>> = {
  'payload, as compact JSON': ['payloadBytes', 'payloadLevels'],
  'result, progress': ['resultBytes', 'progressBytes'],
  '`threadId`': ['threadIdBytes'],
  '`limitKey`': ['limitKeyBytes'],
  '`type`, `dedupKey`, names of workers, keys, operators and joins': ['labelCharacters'],
  tags: ['tags', 'tagBytes'],
  'least urgent priority': ['leastUrgentPriority'],
  '`delayMs`, `ttlMs`': ['delayMs'],
  'error type (truncated)': ['errorTypeCharacters'],
  'error message, stack (truncated)': ['errorMessageBytes', 'errorStackBytes'],
  'log (oldest lines dropped)': ['logLines', 'logBytes'],
  'log lines per call (truncated)': ['logLinesPerCall', 'logLineBytes'],

  'name, of letters, digits and `._-`': ['queueNameCharacters'],
  description: ['descriptionCharacters'],
  'reason of a change': ['reasonCharacters'],
  'note of an error group or schedule': ['noteCharacters'],
  '`maxAttempts`': ['attempts'],
  'backoff: `initialMs`, `maxMs`, `factor`': ['backoffInitialMs', 'backoffMaxMs', 'backoffFactor'],
  '`keepaliveTimeoutMs`': ['minKeepaliveTimeoutMs', 'keepaliveTimeoutMs'],
  '`maxRunMs`': ['maxRunMs'],
  '`dedupWindowMs`': ['dedupWindowMs'],
  retention: ['retentionMs'],
  '`maxInProgress`': ['maxInProgress'],
  'rate: `tasks` or `burst`, `perMs`': ['rateTasks', 'ratePerMs'],
  'breaker: `minAttempts`, durations, `errorTypes`': ['breakerAttempts', 'breakerMs', 'breakerErrorTypes'],
  'push: `timeoutMs`, `graceMs`': ['minPushTimeoutMs', 'pushTimeoutMs', 'pushGraceMs'],
  'push: `concurrency`': ['pushConcurrency'],
  'push: characters of `url`, headers, characters of a value': [
    'urlCharacters',
    'pushHeaders',
    'pushHeaderCharacters',
  ],
  'push: bytes of a response that are read': ['pushResponseBytes'],
  'push: threads with a 429 before a rest, length of a rest': ['pushThrottledThreads', 'pushRestMs'],
  'push: `Retry-After` (cut), overlap of a rotated secret': ['pushRetryAfterMs', 'pushSecretOverlapMs'],

  '`specs`': ['scheduleSpecs'],
  '`cron`': ['cronCharacters'],
  '`everyMs`': ['minEveryMs', 'everyMs'],
  '`jitterMs`': ['jitterMs'],
  '`catchUpWindowMs`': ['minCatchUpWindowMs', 'catchUpWindowMs'],
  'runs kept': ['scheduleRuns'],
  'times of a backfill': ['backfillRuns'],
  'times of a preview': ['previewTimes'],
  operation: ['operationTasks', 'operationRatePerSecond', 'operationCanary'],

  batch: ['batchItems', 'requestBodyBytes'],
  'body of a batch item, a complete or a fail': ['itemBodyBytes'],
  'body of an enqueue, restart, schedule or check': ['taskBodyBytes'],
  'follow-ups of a request': ['followUps'],
  'any other body': ['smallBodyBytes'],
  dequeue: ['dequeueTasks', 'dequeueTypes', 'responseBytes'],
  '`lookahead`, reserved members of a response': ['lookahead', 'reservedMembers'],
  '`waitMs`': ['waitMs'],
  '`Idempotency-Key`': ['idempotencyKeyCharacters', 'idempotencyKeyMs'],
  '`X-Request-Id` (replaced)': ['requestIdCharacters'],
  'page of a list': ['listItems', 'defaultListItems'],
  search: ['filterCharacters', 'filterParts'],
  'saved views (409)': ['ownViews', 'sharedViews'],
  'alert channels (409), recipients of one': ['alertChannels', 'alertRecipients'],
  'silences (409), duration of one': ['alertSilences', 'minSilenceMs', 'silenceMs'],
  'alerts per message, problems per alert, text (truncated)': [
    'alertsPerMessage',
    'problemsPerAlert',
    'alertTextCharacters',
  ],
  'message of a channel, as JSON': ['alertMessageBytes'],
  'attempt to send an alert, a mail, a test mail': [
    'alertTimeoutMs',
    'alertMailTimeoutMs',
    'alertMailTestTimeoutMs',
  ],
  'queue patterns of a key or operator': ['queuePatterns'],
  'overlap of a rotated key': ['keyOverlapMs', 'defaultKeyOverlapMs'],
  password: ['minPasswordCharacters', 'passwordCharacters'],
  'export: ids, open ones of a caller (429)': ['exportIds', 'exportsPerCaller'],
  'event streams (429, 503)': ['eventStreamsPerCaller', 'eventStreams'],

  'an awaited task is found after its end for': ['awaitedEndingMs'],
  'completions searched per page of history': ['historyCompletions'],
  'tasks of a forecast': ['lookAheadTasks'],
  'busiest keys, slot holders': ['namedInUse'],
  problems: ['problems'],
  'recent errors, per queue, text (truncated)': [
    'recentErrors',
    'recentErrorsPerQueue',
    'listedErrorCharacters',
  ],
  'last responses of a push': ['pushResponses'],
  statistics: ['statisticsPoints', 'statisticsDeploys', 'activityDepths'],
  'hourly deaths of an error group': ['groupHours'],
  'histogram of deaths: buckets, tasks read': ['histogramBuckets', 'histogramTasks'],
  'suggestions per kind': ['suggestions'],
  'queues of an event': ['eventQueues'],
  'ids of an audit entry': ['auditIds'],
};

const unitSizes: Readonly<Record<string, number>> = {
  KiB: 1024,
  MiB: 1024 * 1024,
  s: 1_000,
  hour: 3_600_000,
  day: 86_400_000,
};

/** Sizes are returned in bytes, and durations in milliseconds. */
const numbersIn = (cell: string): number[] =>
  [...cell.matchAll(/(\d+(?:,\d{3})*)(?: (KiB|MiB|s\b|hour|day))?/g)].map(
    ([, digits = '', unit = '']) => Number(digits.replaceAll(',', '')) * (unitSizes[unit] ?? 1),
  );

describe('docs/reference/limits.md', () => {
  it('has a row for every limit', () => {
    expect(Object.values(limitsByRow).flat().toSorted()).toEqual(Object.keys(limits).toSorted());
  });

  it('has the number of each limit', async () => {
    const page = await readFile(new URL('../../../../docs/reference/limits.md', import.meta.url), 'utf8');
    const documented = [...page.matchAll(/^\| (.+?) *\| (\d.*)\|$/gm)].map(([, row, cell = '']) => [
      row,
      numbersIn(cell),
    ]);
    expect(documented).toEqual(
      Object.entries(limitsByRow).map(([row, names]) => [row, names.map((name) => limits[name])]),
    );
  });
});
