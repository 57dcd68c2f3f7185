import { expect, it } from '@jest/globals';
import { stuckOf } from './stuck.js';

const minute = 60_000;
const now = 1_000 * minute;
const ago = (minutes) => now - minutes * minute;
const thread = (front, rest = {}) => ({
  heldAtMs: null,
  size: 2,
  nextDueAtMs: null,
  lastEndedAtMs: null,
  front: front && {
    startedAtMs: null,
    readyAtMs: null,
    enqueuedAtMs: 0,
    isQueuePaused: false,
    isRunLong: false,
    ...front,
  },
  ...rest,
});

it.each([
  ['held', thread(null, { heldAtMs: ago(0) }), 'held', ago(0)],
  ['ready for over five minutes', thread({ readyAtMs: ago(5) - 1 }), 'ready', ago(5) - 1],
  ['ready since its last task', thread({ readyAtMs: ago(60) }, { lastEndedAtMs: ago(6) }), 'ready', ago(6)],
  ['paused for over an hour', thread({ readyAtMs: ago(61), isQueuePaused: true }), 'ready', ago(61)],
  ['waiting behind a retry', thread({ readyAtMs: now + 1 }, { nextDueAtMs: ago(9) }), 'retry', ago(9)],
  ['waiting behind a long run', thread({ startedAtMs: ago(2), isRunLong: true }), 'long-run', ago(2)],
])('a thread that is %s is stuck', (_, state, kind, sinceMs) => {
  expect(stuckOf(state, now)).toEqual({ kind, sinceMs });
});

it.each([
  ['empty', thread(null)],
  ['not eligible', thread({})],
  ['ready for just five minutes', thread({ readyAtMs: ago(5) })],
  ['ready with a time in the past', thread({ readyAtMs: ago(60), enqueuedAtMs: ago(1) })],
  ['working off a backlog', thread({ readyAtMs: ago(60) }, { lastEndedAtMs: ago(1) })],
  ['paused for an hour', thread({ readyAtMs: ago(60), isQueuePaused: true })],
  ['scheduled', thread({ readyAtMs: now + 1 }, { lastEndedAtMs: ago(60) })],
  ['due again after a retry', thread({ readyAtMs: now }, { nextDueAtMs: ago(9) })],
  ['briefly behind a retry', thread({ readyAtMs: now + 1 }, { nextDueAtMs: ago(4) })],
  ['running', thread({ startedAtMs: ago(60), readyAtMs: ago(70) })],
  ['alone in a long run', thread({ startedAtMs: ago(60), isRunLong: true }, { size: 1 })],
])('a thread that is %s is not stuck', (_, state) => {
  expect(stuckOf(state, now)).toBeNull();
});
