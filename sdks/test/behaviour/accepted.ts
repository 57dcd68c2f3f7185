import type { Entry } from './differences.js';

const failsUnstarted =
  'A fault, mended in 0.7.0: a value that may be unfinished work failed its task, even if the work was done.';
const completesAgain =
  'The worker cannot know that the work is missing, so the task completes as on 0.5.0, with a warning.';
const generatorFails = 'Nothing iterates a generator handler, so 0.5.0 completed its task without any work.';
const awaitsFutures =
  'The worker looks into nested futures and collections of futures, whose results and failures 0.5.0 lost.';

/** The entries of each subject. A release cannot change, so its faults stay here. A fault of the tree gets no entry. */
export const accepted: Record<string, readonly Entry[]> = {
  'values in node': [
    {
      build: '0.6.0',
      reason: failsUnstarted,
      outcomes: {
        'async-generator': 'DEAD LAZY_RESULT, 2 attempts, warns',
        'awaitables-in-list': 'DEAD LAZY_RESULT, 2 attempts, warns',
        'empty-publisher': 'DEAD LAZY_RESULT, 2 attempts, warns',
        'failing-publisher': 'DEAD LAZY_RESULT, 2 attempts, warns',
        'failing-stream': 'DEAD LAZY_RESULT, 2 attempts, warns',
        function: 'DEAD LAZY_RESULT, 2 attempts, warns',
        'functions-in-list': 'DEAD LAZY_RESULT, 2 attempts, warns',
        generator: 'DEAD LAZY_RESULT, 2 attempts, warns',
        'lazy-stream': 'DEAD LAZY_RESULT, 2 attempts, warns',
        'named-iterator': 'DEAD LAZY_RESULT, 2 attempts, warns',
        'observable-cut-half-way': 'DEAD LAZY_RESULT, 2 attempts, work 2, warns',
        'pipe-from-subject': 'DEAD LAZY_RESULT, 2 attempts, warns',
        publisher: 'DEAD LAZY_RESULT, 2 attempts, warns',
        'publisher-of-many': 'DEAD LAZY_RESULT, 2 attempts, warns',
        'publishers-in-list': 'DEAD LAZY_RESULT, 2 attempts, warns',
        'stream-cut-at-start': 'DEAD LAZY_RESULT, 2 attempts, work 2, warns',
        'stream-cut-half-way': 'DEAD LAZY_RESULT, 2 attempts, work 2, warns',
        subject: 'DEAD LAZY_RESULT, 2 attempts, warns',
      },
    },
    {
      build: '0.6.0',
      reason: generatorFails,
      outcomes: {
        'async-generator-handler': 'DEAD LAZY_RESULT, 2 attempts, warns',
        'generator-handler': 'DEAD LAZY_RESULT, 2 attempts, warns',
      },
    },
    {
      build: '0.7.0',
      reason: completesAgain,
      outcomes: {
        'async-generator': 'COMPLETED null, warns',
        'awaitables-in-list': 'COMPLETED null, warns',
        'failing-stream': 'COMPLETED null, warns',
        function: 'COMPLETED null, warns',
        'functions-in-list': 'COMPLETED null, warns',
        generator: 'COMPLETED null, warns',
        'lazy-stream': 'COMPLETED null, warns',
        'named-iterator': 'COMPLETED null, warns',
        'pipe-from-subject': 'COMPLETED null, warns',
        'publishers-in-list': 'COMPLETED null, warns',
        'stream-cut-at-start': 'COMPLETED null, work 1, warns',
        'stream-cut-half-way': 'COMPLETED null, work 1, warns',
        subject: 'COMPLETED null, warns',
      },
    },
    {
      build: '0.7.0',
      reason: 'The worker subscribes to an Observable, whose work never ran before.',
      outcomes: {
        'empty-publisher': 'COMPLETED null',
        'failing-publisher': 'DEAD Error, 2 attempts, work 2, warns',
        'observable-cut-half-way': 'COMPLETED [1,2,3,4,5,6,7,8,9,10], 2 attempts, work 17, warns',
        publisher: 'COMPLETED 7, work 1',
        'publisher-of-many': 'COMPLETED 2, work 2',
        'required-result-of-publisher': 'COMPLETED "7", work 1',
      },
    },
  ],
  'values in java': [
    {
      build: '0.6.0',
      reason: failsUnstarted,
      outcomes: {
        'closed-reader': 'DEAD java.io.UncheckedIOException, 2 attempts, warns',
        'closed-session': 'DEAD org.hibernate.LazyInitializationException, 2 attempts, work 4, warns',
        'closed-stream': 'DEAD java.lang.IllegalStateException, 2 attempts, warns',
        'consumed-stream': 'DEAD java.lang.IllegalStateException, 2 attempts, work 4, warns',
        'empty-publisher': 'DEAD java.lang.IllegalStateException, 2 attempts, warns',
        'failed-future-beside-data':
          'DEAD java.util.concurrent.CompletionException, 2 attempts, work 2, warns',
        'failing-publisher': 'DEAD java.lang.IllegalStateException, 2 attempts, warns',
        function: 'DEAD java.lang.IllegalStateException, 2 attempts, warns',
        'functions-in-list': 'DEAD java.lang.IllegalStateException, 2 attempts, warns',
        publisher: 'DEAD java.lang.IllegalStateException, 2 attempts, warns',
        'publisher-of-many': 'DEAD java.lang.IllegalStateException, 2 attempts, warns',
        'publishers-in-list': 'DEAD java.lang.IllegalStateException, 2 attempts, warns',
      },
    },
    {
      build: '0.6.0',
      reason: awaitsFutures,
      outcomes: {
        'failed-future-in-list': 'DEAD java.util.concurrent.CompletionException, 2 attempts, work 4, warns',
        'failed-future-in-map': 'DEAD java.util.concurrent.CompletionException, 2 attempts, work 2, warns',
        'failed-future-in-optional':
          'DEAD java.util.concurrent.CompletionException, 2 attempts, work 2, warns',
        'failed-future-in-stream': 'DEAD java.util.concurrent.CompletionException, 2 attempts, work 2, warns',
        'nested-future': 'COMPLETED 7, work 1',
      },
    },
    {
      build: '0.6.0',
      reason:
        'The worker reads a returned stream, and retries if that fails. 0.5.0 completed the task without that work.',
      outcomes: {
        'failing-stream': 'DEAD java.lang.IllegalArgumentException, 2 attempts, work 2, warns',
        'lazy-stream': 'COMPLETED [1,2], work 2',
        'primitive-stream': 'COMPLETED [1,2], work 2',
        'source-says-closed': 'DEAD java.lang.IllegalArgumentException, 2 attempts, work 4, warns',
        'stage-says-closed': 'DEAD java.lang.IllegalArgumentException, 2 attempts, work 2, warns',
        'stream-cut-at-start': 'COMPLETED [1,2,3,4,5,6,7,8,9,10], 2 attempts, work 12, warns',
        'stream-cut-half-way': 'COMPLETED [1,2,3,4,5,6,7,8,9,10], 2 attempts, work 17, warns',
        'stream-in-future': 'COMPLETED [1,2], work 2',
      },
    },
    {
      build: '0.7.0',
      reason: completesAgain,
      outcomes: {
        'closed-reader': 'COMPLETED null, warns',
        'closed-session': 'COMPLETED null, work 2, warns',
        'closed-stream': 'COMPLETED null, warns',
        'consumed-stream': 'COMPLETED null, work 2, warns',
        'empty-publisher': 'COMPLETED {"scanAvailable":true}, warns',
        'failed-future-beside-data': 'COMPLETED {"id":7,"mail":"<future>"}, work 1, warns',
        'failing-publisher': 'COMPLETED {"scanAvailable":true}, warns',
        function: 'COMPLETED {}, warns',
        'functions-in-list': 'COMPLETED [{}], warns',
        publisher: 'COMPLETED {"scanAvailable":true}, warns',
        'publisher-of-many': 'COMPLETED {"prefetch":-1,"scanAvailable":true}, warns',
        'publishers-in-list': 'COMPLETED [{"scanAvailable":true}], warns',
      },
    },
    {
      build: '0.7.0',
      reason:
        'A fault, mended in the next release: a stream whose source was cut completed its task with rows missing.',
      outcomes: {
        'source-says-closed': 'COMPLETED null, work 2, warns',
        'stream-cut-at-start': 'COMPLETED null, work 1, warns',
        'stream-cut-half-way': 'COMPLETED null, work 6, warns',
      },
    },
    {
      build: '0.8.0',
      reason: 'A stream whose source fails is retried again, as on 0.6.0, even if the error says "closed".',
      outcomes: {
        'source-says-closed': 'DEAD java.lang.IllegalArgumentException, 2 attempts, work 4, warns',
        'stream-cut-at-start': 'COMPLETED [1,2,3,4,5,6,7,8,9,10], 2 attempts, work 12, warns',
        'stream-cut-half-way': 'COMPLETED [1,2,3,4,5,6,7,8,9,10], 2 attempts, work 17, warns',
      },
    },
    {
      build: '0.6.0',
      reason: 'The worker reads every iterator itself, and retries if that fails.',
      outcomes: {
        'failing-named-iterator': 'DEAD java.lang.IllegalArgumentException, 2 attempts, work 4, warns',
      },
    },
    {
      build: '0.7.0',
      reason:
        'The codec gets an iterator of a named class unread, as on 0.5.0, so a failure only drops the result.',
      outcomes: { 'failing-named-iterator': 'COMPLETED null, work 2, warns' },
    },
  ],
  'values in python': [
    {
      build: '0.6.0',
      reason: failsUnstarted,
      outcomes: {
        'async-generator': 'DEAD TypeError, 2 attempts, warns',
        'awaitables-in-list': 'DEAD TypeError, 2 attempts, warns',
        'closed-reader': 'DEAD TypeError, 2 attempts, warns',
        'failed-future-beside-data': 'DEAD ValueError, 2 attempts, work 2, warns',
        'failing-stream': 'DEAD TypeError, 2 attempts, warns',
        function: 'DEAD TypeError, 2 attempts, warns',
        'functions-in-list': 'DEAD TypeError, 2 attempts, warns',
        generator: 'DEAD TypeError, 2 attempts, warns',
        'lazy-stream': 'DEAD TypeError, 2 attempts, warns',
        'stream-cut-at-start': 'DEAD TypeError, 2 attempts, work 2, warns',
        'stream-cut-half-way': 'DEAD TypeError, 2 attempts, work 2, warns',
      },
    },
    {
      build: '0.6.0',
      reason: generatorFails,
      outcomes: {
        'async-generator-handler': 'DEAD TypeError, 2 attempts, warns',
        'generator-handler': 'DEAD TypeError, 2 attempts, warns',
      },
    },
    {
      build: '0.6.0',
      reason: awaitsFutures,
      outcomes: {
        'failed-future-in-list': 'DEAD ValueError, 2 attempts, work 4, warns',
        'failed-future-in-map': 'DEAD ValueError, 2 attempts, work 2, warns',
        'nested-future': 'COMPLETED 7, work 1',
      },
    },
    {
      build: '0.7.0',
      reason: completesAgain,
      outcomes: {
        'async-generator': 'COMPLETED null, warns',
        'awaitables-in-list': 'COMPLETED null, warns',
        'closed-reader': 'COMPLETED null, warns',
        'failed-future-beside-data': 'COMPLETED null, work 1, warns',
        'failing-stream': 'COMPLETED null, warns',
        function: 'COMPLETED null, warns',
        'functions-in-list': 'COMPLETED null, warns',
        generator: 'COMPLETED null, warns',
        'lazy-stream': 'COMPLETED null, warns',
        'stream-cut-at-start': 'COMPLETED null, work 1, warns',
        'stream-cut-half-way': 'COMPLETED null, work 1, warns',
      },
    },
  ],
  'payloads in python': [
    {
      build: '0.6.0',
      reason: 'The constraints and validators in `Annotated` apply, which 0.5.0 ignored.',
      outcomes: {
        base64: 'stores "QWRh", COMPLETED "\'Ada\'"',
        'broken-constraint': 'stores -7, DEAD INVALID_PAYLOAD, warns',
        'euros-sent-as-cents': 'stores {"amount":2000}, COMPLETED "Charge(amount=Decimal(\'20\'))"',
        'negative-refund': 'stores {"amount":-50}, DEAD INVALID_PAYLOAD, warns',
        validator: 'stores "Ada", COMPLETED "\'ada\'"',
      },
    },
    {
      build: '0.6.0',
      reason:
        "A fault, mended in later releases: a validator converted a value that Spool's client had not serialized.",
      outcomes: {
        euros: 'stores {"amount":20}, COMPLETED "Charge(amount=Decimal(\'0.2\'))"',
        'euros-beside-named-tuple':
          'stores {"amount":20,"to":[1,2]}, COMPLETED "Ride(amount=Decimal(\'0.2\'), to=Point(x=1, y=2))"',
      },
    },
    {
      build: '0.7.0',
      reason:
        'The handler gets the value that was enqueued. Producers of the serialized form need `expect_serialized=True`.',
      outcomes: {
        base64: 'stores "QWRh", COMPLETED "\'QWRh\'"',
        euros: 'stores {"amount":20}, COMPLETED "Charge(amount=Decimal(\'20\'))"',
        'euros-sent-as-cents': 'stores {"amount":2000}, COMPLETED "Charge(amount=Decimal(\'2000\'))"',
      },
    },
    {
      build: '0.7.0',
      reason:
        'A fault, mended in the next release: a validator that only checks was skipped beside a serializer.',
      outcomes: {
        'negative-refund': 'stores {"amount":-50}, COMPLETED "Refund(amount=Decimal(\'-50\'))"',
      },
    },
    {
      build: '0.8.0',
      reason:
        'A `NamedTuple` no longer makes the validators of other fields apply, which turned 20 euros into 0.2.',
      outcomes: {
        'euros-beside-named-tuple':
          'stores {"amount":20,"to":[1,2]}, COMPLETED "Ride(amount=Decimal(\'20\'), to=Point(x=1, y=2))"',
      },
    },
    {
      build: '0.8.0',
      reason: 'An `AfterValidator` beside a serializer can refuse a value again, as on 0.6.0.',
      outcomes: {
        'negative-refund': 'stores {"amount":-50}, DEAD INVALID_PAYLOAD, warns',
      },
    },
  ],
  'errors in node': [
    {
      build: '0.8.0',
      reason: 'The log must not show the tokens of a call.',
      outcomes: { 'error-of-call': 'COMPLETED "Error: Failed. | {status:503}", 2 attempts' },
    },
    {
      build: '0.9.0',
      reason: 'Whoever may read a task must not get a token or a password from its error.',
      outcomes: {
        'data-of-call':
          'COMPLETED "NOT_AN_ERROR: {url:/orders,method:GET} | {name:NOT_AN_ERROR}", 2 attempts',
        'url-with-password': 'COMPLETED "Error: No answer from mysql://app:***@db/shop. | {}", 2 attempts',
      },
    },
  ],
  limits: [
    {
      build: '0.7.0',
      reason:
        'A fault, mended in the next release: a task type starved behind the backlog of another type, against L9.',
      outcomes: {
        'idle type, one slot': 'the mails starve until the backlog ends',
        'idle type, slots per key': 'the mails starve until the backlog ends',
        'idle type, two slots': 'the mails starve until the backlog ends',
      },
    },
    {
      build: '0.7.0',
      reason: 'Pauses and limits for one key are new.',
      outcomes: {
        'own rate of a key, a worker for each type': 'a3 b2 urgent b1 keyless',
        'own rate of a key, one worker': 'urgent a1 b1 b2 keyless',
        'own slots of a key, a worker for each type': 'a3 b2 a1 keyless, then urgent a2, then b1',
        'own slots of a key, one worker': 'urgent a1 a2 keyless, then a3 b1, then b2',
        'paused key, a worker for each type': 'b2 urgent b1 keyless',
        'paused key, one worker': 'urgent b1 b2 keyless',
      },
    },
    {
      build: '0.8.0',
      reason: 'Task types take turns under a limit (L9).',
      outcomes: {
        'idle type, one slot': 'the mails run beside the backlog',
        'idle type, slots per key': 'the mails run beside the backlog',
        'idle type, two slots': 'the mails run beside the backlog',
      },
    },
  ],
  backlogs: [
    {
      build: '0.7.0',
      reason: 'Pauses for one key are new.',
      outcomes: { 'paused key': 'other, then 0 1 2' },
    },
  ],
  'stored errors': [
    {
      build: '0.9.0',
      reason: 'Everybody who may read a task could read the password.',
      outcomes: { password: 'No connection to mysql://app:***@db/shop' },
    },
  ],
  'single scopes': [
    {
      build: '0.6.0',
      reason: 'A key without the scope `read` must not get a stored payload.',
      outcomes: {
        'enqueue: change a task': '200',
        'operate: change a task': '200',
        'operate: pause a schedule': '200',
      },
    },
  ],
  'responses sent back': [
    {
      build: '0.6.0',
      reason: 'A fault, mended in 0.7.0: the placeholder of a hidden payload replaced the stored payload.',
      outcomes: {
        'only admin: PATCH of a schedule': '200, changes task',
        'only admin: PUT of a schedule': '200, changes task',
      },
    },
    {
      build: '0.7.0',
      reason: 'The stored payload stays when its placeholder is sent back.',
      outcomes: {
        'only admin: PATCH of a schedule': '200, changes nothing',
        'only admin: PUT of a schedule': '200, changes nothing',
      },
    },
  ],
};
