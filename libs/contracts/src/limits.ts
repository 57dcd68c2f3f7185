/** Every limit of the REST API. `npm run docs:reference` writes the numbers into docs/reference/limits.md. */
export const limits = {
  /** Of a batch. */
  requestBodyBytes: 16 * 1024 * 1024,
  /** Of one task: white space and escapes may make its JSON six times as long. */
  taskBodyBytes: 2 * 1024 * 1024,
  /** Of a failure, and of an item of a batch: the texts of an error are cut, not refused. */
  itemBodyBytes: 4 * 1024 * 1024,
  /** Of every other request. */
  smallBodyBytes: 64 * 1024,
  payloadBytes: 256 * 1024,
  payloadLevels: 100,
  numberCharacters: 1_000,
  /** The capacity of the column. */
  resultBytes: 64 * 1024 - 1,
  /** The items of one list that an edit can change while the list has placeholders of redacted values. */
  editedRedactedItems: 200,
  /** The reason why a completed task has no result. */
  resultErrorBytes: 1_000,
  progressBytes: 8 * 1024,
  responseBytes: 8 * 1024 * 1024,
  errorMessageBytes: 8 * 1024,
  errorStackBytes: 32 * 1024,
  batchItems: 1_000,
  /** Of all completions of one request. */
  followUps: 1_000,
  dequeueTasks: 500,
  dequeueTypes: 200,
  lookahead: 250,
  /** The reserved members of all tasks of one response. */
  reservedMembers: 1_000,
  waitMs: 30_000,
  urlCharacters: 2_048,
  minPushTimeoutMs: 100,
  pushTimeoutMs: 3_600_000,
  pushGraceMs: 3_600_000,
  pushConcurrency: 500,
  pushHeaders: 20,
  pushHeaderCharacters: 4_096,
  pushResponseBytes: 16 * 1024 * 1024,
  pushThrottledThreads: 5,
  pushRestMs: 60_000,
  pushRetryAfterMs: 86_400_000,
  pushSecretOverlapMs: 86_400_000,
  /** How long waiting reads find an awaited task after its end, whatever its queue retains. */
  awaitedEndingMs: 60_000,
  logLineBytes: 2 * 1024,
  logLinesPerCall: 100,
  /** Of one task, over all its attempts: the oldest lines are dropped. */
  logLines: 1_000,
  logBytes: 64 * 1024,
  idempotencyKeyCharacters: 255,
  idempotencyKeyMs: 86_400_000,
  requestIdCharacters: 64,
  listItems: 200,
  defaultListItems: 50,
  historyCompletions: 50_000,
  queueNameCharacters: 100,
  threadIdBytes: 255,
  limitKeyBytes: 255,
  tags: 8,
  tagBytes: 100,
  leastUrgentPriority: 9,
  maxInProgress: 100_000,
  maxLive: 1_000_000_000,
  rateTasks: 1_000_000,
  ratePerMs: 86_400_000,
  /** The limit keys of a queue that are paused or have their own limits. */
  overrides: 10_000,
  /** With this many overrides, a worker can pause no further key. The rest is left for operators. */
  overridesOfWorkers: 9_000,
  /** Of a pause that a worker asks for. */
  shortestWorkerPauseMs: 1_000,
  longestWorkerPauseMs: 3_600_000,
  breakerAttempts: 1_000_000,
  /** Of the window, the time between probes, and the ramp. */
  breakerMs: 86_400_000,
  breakerErrorTypes: 20,
  errorTypeCharacters: 200,
  /** The keys and the holders of slots that a response names. */
  namedInUse: 10,
  /** A larger payload is stored apart from its task. */
  inlinePayloadBytes: 1_000,
  /** The live tasks of a queue, and likewise its dead tasks, that are counted by limit key. */
  countedByKey: 500_000,
  /** With more live and dead tasks, callers share the counts behind a queue's backlog. */
  freshBacklogTasks: 5_000,
  /** The tasks of a thread or a queue that a look ahead shows, and that a forecast plays. */
  lookAheadTasks: 100,
  strips: 50,
  defaultStrips: 20,
  /** The tasks on each side of the front of a strip: in a list, and in the strip of one thread. */
  stripTasks: 20,
  oneStripTasks: 100,
  /** How far a strip in a list looks back. */
  stripHistoryMs: 7_200_000,
  /** Up to here, a strip counts the tasks that run before a task. */
  stripTasksCounted: 20_000,
  /** Up to here, the summary of a thread's history counts its completed tasks, and likewise its events. */
  historyCounted: 100_000,
  labelCharacters: 100,
  descriptionCharacters: 500,
  reasonCharacters: 500,
  noteCharacters: 500,
  groupHours: 24,
  histogramBuckets: 60,
  /** The newest dead tasks that a histogram looks at. */
  histogramTasks: 100_000,
  /** The same for a search by text, which reads the trace of each task. */
  histogramTextTasks: 5_000,
  /** So many fit into an address. */
  exportIds: 500,
  /** The error groups, or the queues, in a filter of dead tasks. A preview lists as many groups. */
  filterValues: 100,
  /** Of one replica. */
  exportsPerCaller: 10,
  /** A read that takes longer counts as long, and a replica runs only a few of those at once. */
  shortReadMs: 500,
  /** The threads with a task that stays dead, which the preview of a restart compares. */
  previewSplitThreads: 10_000,
  /** A failed task that is due within this time counts in a preview, because it may soon match the filter. */
  previewReturnMs: 60_000,
  eventStreams: 1_000,
  eventStreamsPerCaller: 50,
  eventQueues: 1_000,
  statisticsPoints: 1_000,
  statisticsDeploys: 100,
  activityDepths: 12,
  problems: 200,
  recentErrors: 50,
  recentErrorsPerQueue: 10,
  listedErrorCharacters: 200,
  pushResponses: 10,
  alertChannels: 20,
  alertRecipients: 20,
  alertSilences: 100,
  minSilenceMs: 1_000,
  silenceMs: 30 * 86_400_000,
  /** Further ones wait for the next message. */
  alertsPerMessage: 200,
  problemsPerAlert: 3,
  alertTextCharacters: 500,
  alertMessageBytes: 64 * 1024,
  alertTimeoutMs: 10_000,
  alertMailTimeoutMs: 300_000,
  alertMailTestTimeoutMs: 25_000,
  filterCharacters: 1_000,
  filterParts: 10,
  suggestions: 5,
  chainSteps: 3_000,
  chainDepth: 100,
  explainedJoinTasks: 25_000,
  ownViews: 50,
  sharedViews: 200,
  queuePatterns: 50,
  keyOverlapMs: 30 * 86_400_000,
  defaultKeyOverlapMs: 86_400_000,
  minPasswordCharacters: 8,
  passwordCharacters: 1_000,
  auditIds: 1_000,
  attempts: 1_000,
  delayMs: 400 * 86_400_000,
  maxRunMs: 30 * 86_400_000,
  minKeepaliveTimeoutMs: 1_000,
  keepaliveTimeoutMs: 86_400_000,
  backoffInitialMs: 86_400_000,
  backoffMaxMs: 30 * 86_400_000,
  backoffFactor: 10,
  dedupWindowMs: 30 * 86_400_000,
  retentionMs: 400 * 86_400_000,
  scheduleSpecs: 10,
  cronCharacters: 200,
  minEveryMs: 1_000,
  everyMs: 400 * 86_400_000,
  jitterMs: 86_400_000,
  minCatchUpWindowMs: 10_000,
  catchUpWindowMs: 30 * 86_400_000,
  scheduleRuns: 100,
  backfillRuns: 100,
  previewTimes: 20,
  operationTasks: 1_000_000,
  /** Of an operation with `first` or with a search by text. Each of its statements lists their ids. */
  pickedTasks: 100_000,
  /** A permanent change of more tasks asks for their count to be typed. */
  untypedCount: 100,
  operationRatePerSecond: 10_000,
  operationCanary: 1_000,
  operationGroups: 1_000,
  /** The tasks that the result of a restart follows through later restarts. */
  followedTasks: 10_000,
} as const;
