import { expect, it } from '@jest/globals';
import { cases } from '../conformance/src/suite.js';
import { nodeProgram, testConformance } from './support/conformance.js';

const overlap = /started beside the handler/;
const notKeptAlive = /was not kept alive/;
const stoppedLate = /still running when its lease ended/;
const stoppedEarly = /at a limit that no longer applied/;
const lapsed = /should complete, but died of KEEPALIVE_LAPSED/;
const notReleased = /should be back in the queue/;
const rounded = /has other numbers/;

const findings = {
  // The task that runs again can meet its own retry, if a slow machine has let its lease expire.
  'random-kills': /ran twice under one lease|started beside the handler/,
  'poison-task': /Only task \d+ should die/,
  'frozen-spool': overlap,
  'restarted-spool': /in vain for the end of task/,
  'long-outage': /died of KEEPALIVE_LAPSED|in vain for the end of task/,
  'outage-log': /logged \d+ lines in one outage/,
  'frozen-worker': overlap,
  'unstoppable-keepalives': notKeptAlive,
  'unstoppable-handler': overlap,
  'blocked-task': /in vain for the release of task/,
  'unstoppable-slot': /no slot was free/,
  'take-back': /in vain for the worker to stop the handler/,
  'hanging-keepalives': stoppedLate,
  'max-run': stoppedLate,
  'max-run-raised': stoppedEarly,
  'max-run-removed': stoppedEarly,
  'max-run-lowered': stoppedLate,
  'revoked-key': stoppedLate,
  'long-handler': notKeptAlive,
  'blocked-handler': notKeptAlive,
  'late-dequeue': /started under a lease that had ended/,
  'sigterm-with-time': notKeptAlive,
  'sigterm-without-time': notReleased,
  'sigterm-early-return': /should be back in the queue with all its attempts, but is COMPLETED/,
  'sigterm-partial-result': /should be back in the queue with all its attempts, but is COMPLETED/,
  'sigterm-unstoppable': /tried to release task \d+ while its handler was still running/,
  'lost-release': notReleased,
  'lost-keepalive': /died of KEEPALIVE_LAPSED|was not kept alive/,
  'lost-dequeue': lapsed,
  'lost-cancel': lapsed,
  'lost-exchange': /ran twice under one lease/,
  'hanging-log': lapsed,
  'refused-progress': notKeptAlive,
  'retry-after': /although Retry-After asked for/,
  'repeated-dequeue-id': /needs a new Spool-Dequeue-Id/,
  'error-pages': lapsed,
  'foreign-200': lapsed,
  'refused-result': /ran again/,
  'passing-refusal': /has lost its result/,
  'refused-error': /not ERROR_REFUSED/,
  'refused-dequeues': /in vain for another dequeue/,
  pauses: /less than 20 ms apart/,
  result: /lacks its line/,
  failures: /should die at its first attempt/,
  'returned-function': /should complete, but died/,
  'returned-error': /has returned an error, but is COMPLETED/,
  'oversized-result': /ran again/,
  'result-error': /does not say why its result is missing/,
  'refused-follow-up': /completed without its follow-up/,
  'exact-numbers': rounded,
  'unknown-fields': /ended by itself/,
  'slots-and-types': /it has no handler/,
  'pause-key': /should be released, but is DEAD/,
  'pause-unanswered': /should be released, but is DEAD/,
  'pause-arriving-task': /should be released, but is DEAD/,
  'pause-refused': /should be due in an hour/,
  'producer-lost-response': /stored 2 tasks, not 1/,
  'producer-numbers': rounded,
  'producer-wait': /wait ended with "error unknown"/,
  'producer-error': /The code is task_not_found/,
};

testConformance('a wrong worker', () => nodeProgram('wrong'), findings);

it('has a mistake of the wrong worker for every case', () => {
  expect(Object.keys(findings)).toEqual(cases.map(({ name }) => name));
});
