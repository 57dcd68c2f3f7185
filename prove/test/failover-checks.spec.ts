import { describe, expect, it } from '@jest/globals';
import {
  checkFailover,
  type Enqueue,
  type FailoverRecords,
  type Run,
} from '../src/checker/failover-checks.js';

/** Task `n` is sent at `100 n` ms, and runs 20 ms later with the id and the token `n`. */
const enqueue = (n: number, more: Partial<Enqueue> = {}): Enqueue => ({
  name: `task ${n}`,
  threadId: 'a',
  id: String(n),
  joinId: null,
  errorStatus: null,
  fromMs: 100 * n,
  untilMs: 100 * n + 10,
  ...more,
});
const run = (n: number, more: Partial<Run> = {}): Run => ({
  name: `task ${n}`,
  threadId: 'a',
  id: String(n),
  token: String(n),
  attempt: 1,
  fromMs: 100 * n + 20,
  untilMs: 100 * n + 30,
  ...more,
});
const late = { fromMs: 900, untilMs: 910, token: '9' };
const lostPeriods = [{ fromMs: 150, untilMs: 250 }];

const check = (records: Partial<FailoverRecords>): string[] =>
  checkFailover({
    enqueues: [enqueue(1), enqueue(2), enqueue(3)],
    runs: [run(1), run(2), run(3)],
    lostPeriods: [],
    splitPeriods: [],
    ...records,
  }).map(({ rule, text }) => `${rule}: ${text.split(',')[0]}`);

describe('the check of a failover', () => {
  it('accepts tasks that run once and in order', () => {
    expect(check({})).toEqual([]);
  });

  it('accepts the loss of only those tasks whose commits were lost', () => {
    expect(check({ runs: [run(1), run(3)] })).toEqual(['R13: 1 confirmed tasks never ran']);
    expect(check({ runs: [run(1), run(3)], lostPeriods })).toEqual([]);
    expect(check({ runs: [run(2)], lostPeriods })).toEqual(['R13: 2 confirmed tasks never ran']);
  });

  it('accepts a second run only of a task whose completion may be lost', () => {
    const runs = [run(1), run(2), run(3), run(1, late)];
    expect(check({ runs })).toEqual([
      'R7: 1 finished tasks ran again',
      'order: 1 tasks ran after a successor',
    ]);
    expect(check({ runs, lostPeriods })).toEqual([]);
    expect(check({ runs: [run(1), run(2), run(3), run(3, late)], lostPeriods })).toEqual([
      'R7: 1 finished tasks ran again',
    ]);
  });

  it('refuses an id that names two things, even after a loss', () => {
    const enqueues = [enqueue(1), enqueue(2, { joinId: '1' }), enqueue(3, { id: '2', joinId: '1' })];
    expect(check({ enqueues, runs: [run(1), run(3, { id: '2' })], lostPeriods })).toEqual([
      'R13: 1 task ids were issued twice',
      'R13: 1 join ids were issued twice',
    ]);
  });

  it('refuses a token that names two leases, even of different threads', () => {
    const runs = [run(1), run(2), run(3, { threadId: 'b', token: '2' })];
    expect(check({ runs, lostPeriods, splitPeriods: lostPeriods })).toEqual([
      'R12: 1 tokens were issued twice',
    ]);
  });

  it('accepts a smaller token only while two servers are in use', () => {
    const runs = [run(1, { token: '100000000000000' }), run(2), run(3)];
    expect(check({ runs, lostPeriods })).toEqual(['R12: 2 tokens did not grow']);
    expect(check({ runs, splitPeriods: lostPeriods })).toEqual(['R12: 1 tokens did not grow']);
  });

  it('lets a task without a confirmation run at any time, or never', () => {
    const enqueues = [enqueue(1, { id: null, errorStatus: 503 }), enqueue(2), enqueue(3)];
    expect(check({ enqueues, runs: [run(2), run(3), run(1, late)] })).toEqual([]);
    expect(check({ enqueues, runs: [run(2), run(3)] })).toEqual([]);
  });

  it('refuses runs that overlap, and an error other than 503', () => {
    const enqueues = [enqueue(1), enqueue(2), enqueue(3, { id: null, errorStatus: 500 })];
    expect(check({ enqueues, runs: [run(1, { untilMs: 225 }), run(2)] })).toEqual([
      'R1: 1 runs overlapped in their thread',
      'status: 1 enqueues got another error than 503',
    ]);
  });
});
