import { readFile } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';

/** The limits that each row of the page states, in the order of its numbers. */
const limitsByRow: Readonly<Record<string, readonly (keyof typeof limits)[]>> = {
  'Size of a payload, written as JSON without white space': ['payloadBytes'],
  'Levels of nested objects and arrays in a payload': ['payloadLevels'],
  'Length of a number in a payload, result or progress': ['numberCharacters'],
  'Size of the result of a completed task': ['resultBytes'],
  'Size of the progress that a worker reports': ['progressBytes'],
  'Length of a `threadId`': ['threadIdBytes'],
  'Length of a `limitKey`': ['limitKeyBytes'],
  'Length of a `type` or `dedupKey`, and of the name of a worker, API key, operator or join': [
    'labelCharacters',
  ],
  'Number of tags on a task': ['tags'],
  'Length of a tag': ['tagBytes'],
  'Largest `priority`, which is the least urgent': ['leastUrgentPriority'],
  '`delayMs` and `ttlMs` of a task': ['delayMs'],
  'Length of the type of an error': ['errorTypeCharacters'],
  'Size of the message of an error': ['errorMessageBytes'],
  'Size of the stack trace of an error': ['errorStackBytes'],
  "Size of a task's log, over all attempts": ['logLines', 'logBytes'],
  'Number of log lines that a worker sends in one call': ['logLinesPerCall'],
  'Size of one log line': ['logLineBytes'],

  'Length of a queue name': ['queueNameCharacters'],
  'Length of a `description`': ['descriptionCharacters'],
  'Length of the `reason` that you give for a change, such as a pause': ['reasonCharacters'],
  'Length of a note on an error group or on a schedule': ['noteCharacters'],
  '`maxAttempts`': ['attempts'],
  '`backoff.initialMs`': ['backoffInitialMs'],
  '`backoff.maxMs`': ['backoffMaxMs'],
  '`backoff.factor`': ['backoffFactor'],
  '`keepaliveTimeoutMs`': ['minKeepaliveTimeoutMs', 'keepaliveTimeoutMs'],
  '`maxRunMs`': ['maxRunMs'],
  '`dedupWindowMs`': ['dedupWindowMs'],
  'Each of the durations in `retention`': ['retentionMs'],
  '`maxInProgress`': ['maxInProgress'],
  '`maxLive`': ['maxLive'],
  '`tasks` and `burst` of a rate limit': ['rateTasks'],
  '`perMs` of a rate limit': ['ratePerMs'],
  '`minAttempts` of a breaker': ['breakerAttempts'],
  '`windowMs`, `probeEveryMs` and `rampMs` of a breaker': ['breakerMs'],
  'Number of `errorTypes` of a breaker': ['breakerErrorTypes'],

  '`push.timeoutMs`': ['minPushTimeoutMs', 'pushTimeoutMs'],
  '`push.graceMs`': ['pushGraceMs'],
  '`push.concurrency`': ['pushConcurrency'],
  'Length of `push.url`': ['urlCharacters'],
  'Number of `push.headers`': ['pushHeaders'],
  'Length of the value of a header in `push.headers`': ['pushHeaderCharacters'],
  "Size of your endpoint's response": ['pushResponseBytes'],
  'Number of different threads whose pushes get status 429 with no success in between': [
    'pushThrottledThreads',
  ],
  'Time for which a replica stops pushing after those 429 responses': ['pushRestMs'],
  "Time by which your endpoint's `Retry-After` header can delay the retry of a task": ['pushRetryAfterMs'],
  'Time for which Spool also signs with the old secret after you rotate the signing secret': [
    'pushSecretOverlapMs',
  ],

  'Number of `specs` (cron expressions and intervals) in a schedule': ['scheduleSpecs'],
  'Length of a `cron` expression': ['cronCharacters'],
  '`everyMs`': ['minEveryMs', 'everyMs'],
  '`jitterMs`': ['jitterMs'],
  '`catchUpWindowMs`': ['minCatchUpWindowMs', 'catchUpWindowMs'],
  'Number of past runs that Spool keeps for each schedule': ['scheduleRuns'],
  'Number of due times in the range of one backfill': ['backfillRuns'],
  'Number of upcoming times that the preview of a schedule lists': ['previewTimes'],
  'Number of tasks in one bulk operation': ['operationTasks'],
  'Number of tasks in a bulk operation with `first` or with a search by text': ['pickedTasks'],
  'Number of tasks that you can delete without typing their count': ['untypedCount'],
  '`ratePerSecond` of a bulk operation': ['operationRatePerSecond'],
  '`canary` of a bulk restart, which is the number of tasks to try first': ['operationCanary'],
  'Error groups of a bulk restart with `canaryPerGroup`': ['operationGroups'],

  'Number of items in a batch': ['batchItems'],
  'Size of the body of an exchange, or of a batch that enqueues, completes, fails, releases or extends tasks':
    ['requestBodyBytes'],
  'Size of one item of a batch, and of the body of a call that completes one task, fails one task or adds log lines':
    ['itemBodyBytes'],
  'Size of the body of a call that enqueues one task, restarts dead tasks, saves a schedule, checks a configuration, checks leases or takes back several tasks':
    ['taskBodyBytes'],
  'Size of the body of any other request': ['smallBodyBytes'],
  'Number of follow-ups in one request, over all its completions': ['followUps'],
  'Number of tasks that one dequeue can ask for': ['dequeueTasks'],
  'Number of `types` in a dequeue': ['dequeueTypes'],
  'Size of the tasks in the response to a dequeue': ['responseBytes'],
  '`lookahead` of a queue or of a dequeue': ['lookahead'],
  'Number of tasks that one dequeue reserves with lookahead, over all threads': ['reservedMembers'],
  '`waitMs` of a long poll': ['waitMs'],
  'Length of an `Idempotency-Key` header': ['idempotencyKeyCharacters'],
  'Time for which Spool remembers an `Idempotency-Key`': ['idempotencyKeyMs'],
  'Length of an `X-Request-Id` header': ['requestIdCharacters'],
  'Number of items on one page of a list': ['listItems', 'defaultListItems'],
  'Length of a search query': ['filterCharacters'],
  'Number of words and `key:value` terms in a search query': ['filterParts'],
  'Number of task ids in a request to export dead tasks': ['exportIds'],
  'Number of error groups, or of queues, in a filter of dead tasks': ['filterValues'],
  'Number of exports that one caller has open on one replica': ['exportsPerCaller'],
  'Time after which a list, a search, a preview or another read counts as long': ['shortReadMs'],
  'Number of event streams that one caller has open on one replica': ['eventStreamsPerCaller'],
  'Number of event streams that are open on one replica': ['eventStreams'],

  'Number of alert channels': ['alertChannels'],
  'Number of recipients of an e-mail channel': ['alertRecipients'],
  'Number of silences': ['alertSilences'],
  'Duration of a silence': ['minSilenceMs', 'silenceMs'],
  'Number of alerts in one message to a channel': ['alertsPerMessage'],
  'Size of one message to a channel, as JSON': ['alertMessageBytes'],
  'Number of problems that one alert lists': ['problemsPerAlert'],
  'Length of a text in an alert': ['alertTextCharacters'],
  'Time for one attempt to send a message to Slack or to a webhook': ['alertTimeoutMs'],
  'Time for one attempt to send an alert by e-mail': ['alertMailTimeoutMs'],
  'Time for sending a test e-mail': ['alertMailTestTimeoutMs'],

  'Number of queue patterns of an API key or an operator': ['queuePatterns'],
  'Time for which the old API key still works after you rotate a key': [
    'keyOverlapMs',
    'defaultKeyOverlapMs',
  ],
  "Length of an operator's password": ['minPasswordCharacters', 'passwordCharacters'],
  'Number of views that one operator can save in the console': ['ownViews'],
  'Number of saved views that are shared with all operators': ['sharedViews'],

  'Time after its end for which you can still read an [awaited task](rest.md#waiting-for-a-task), even if its queue keeps no finished tasks':
    ['awaitedEndingMs'],
  "Number of completed tasks that one page of a restart's preview reads, to count those that ran past a dead task":
    ['historyCompletions'],
  'Number of strips in a page': ['strips', 'defaultStrips'],
  'Number of tasks on each side of a strip': ['stripTasks', 'oneStripTasks'],
  'Age of the ended tasks of a strip in a list': ['stripHistoryMs'],
  'Number of tasks that a strip counts before a task': ['stripTasksCounted'],
  'Number of tasks that a forecast considers': ['lookAheadTasks'],
  'Size of a queue up to which the backlog of each limit key is exact': ['backlogSample'],
  'Size of a queue up to which the estimated backlog covers all tasks': ['backlogTasks'],
  'Number of busiest limit keys that a response lists, and number of running tasks that it lists as occupying a concurrency limit':
    ['namedInUse'],
  'Number of problems in the list of problems': ['problems'],
  'Number of errors in the list of recent errors': ['recentErrors', 'recentErrorsPerQueue'],
  'Length of the text of a recent error': ['listedErrorCharacters'],
  "Number of a push endpoint's latest responses that Spool shows": ['pushResponses'],
  'Number of data points in a response with statistics (Spool refuses a request for more)': [
    'statisticsPoints',
  ],
  'Number of deployments that a response with statistics lists': ['statisticsDeploys'],
  "Number of samples of a queue's depth over the last hour": ['activityDepths'],
  'Number of hours for which an error group shows its deaths per hour': ['groupHours'],
  "Number of threads with a task that stays dead, in which a restart's preview looks for `earlierDead`": [
    'previewSplitThreads',
  ],
  'Time within which a failed task must be due to count in `mayReturn` of a preview': ['previewReturnMs'],
  'Number of buckets in the histogram of dead tasks over time': ['histogramBuckets'],
  'Number of dead tasks that Spool reads for the histogram of a search by text': ['histogramTextTasks'],
  'Number of dead tasks that Spool reads for the histogram of dead tasks, newest first': ['histogramTasks'],
  'Number of tasks that the chain of a task lists': ['chainSteps'],
  'Number of steps that the chain of a task follows in each direction': ['chainDepth'],
  'Number of tasks of a join up to which its explanation counts every task': ['explainedJoinTasks'],
  'Number of search suggestions of each kind, such as queues or threads': ['suggestions'],
  'Number of queues that one event of the event stream lists (with more, `queues` is null)': ['eventQueues'],
  'Recent audit entries about batches or holds that Spool searches for a task': ['auditEntriesSearched'],
  'Number of task ids that one entry of the audit log lists': ['auditIds'],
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
    const documented = [...page.matchAll(/^\| ([^|]+?) *\| (\d[^|]*)\|/gm)].map(([, row, cell = '']) => [
      row,
      numbersIn(cell),
    ]);
    expect(documented).toEqual(
      Object.entries(limitsByRow).map(([row, names]) => [row, names.map((name) => limits[name])]),
    );
  });
});
