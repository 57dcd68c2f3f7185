import { describe, expect, it } from '@jest/globals';
import { nextRequest, reportsToSend, type PendingResult, type WorkerState } from './planning.js';

const results = (count: number, more: Partial<PendingResult> = {}): PendingResult[] =>
  Array.from({ length: count }, () => ({ bytes: 100, isSentAlone: false, ...more }));

const state = (more: Partial<WorkerState> = {}): WorkerState => ({
  capacity: 10,
  held: 0,
  requested: 0,
  pending: [],
  settling: 0,
  isPolling: false,
  isStopping: false,
  ...more,
});

describe('The next request of a worker', () => {
  it('polls for as many tasks as the worker may hold', () => {
    expect(nextRequest(state())).toEqual({ kind: 'poll', max: 10 });
  });

  it('subtracts held and requested tasks', () => {
    expect(nextRequest(state({ held: 4, requested: 3 }))).toEqual({ kind: 'poll', max: 3 });
    expect(nextRequest(state({ held: 6, requested: 9 }))).toEqual({ kind: 'none' });
  });

  it('is none while a poll is in flight and there are no results', () => {
    expect(nextRequest(state({ isPolling: true, requested: 5 }))).toEqual({ kind: 'none' });
  });

  it('settles and dequeues in one round trip, also during a poll', () => {
    const step = nextRequest(state({ pending: results(1), isPolling: true, requested: 9 }));
    expect(step).toEqual({ kind: 'settle', count: 1, max: 1 });
  });

  it('settles without a dequeue when the worker holds as many tasks as it may', () => {
    expect(nextRequest(state({ pending: results(2), held: 10 }))).toEqual({
      kind: 'settle',
      count: 2,
      max: 0,
    });
  });

  it('is none while two settling requests are in flight', () => {
    expect(nextRequest(state({ pending: results(3), settling: 2 }))).toEqual({ kind: 'none' });
    expect(nextRequest(state({ pending: results(3), settling: 1 }))).toMatchObject({ count: 3 });
  });

  it('settles without a dequeue when the worker stops', () => {
    expect(nextRequest(state({ isStopping: true }))).toEqual({ kind: 'none' });
    expect(nextRequest(state({ isStopping: true, pending: results(1) }))).toEqual({
      kind: 'settle',
      count: 1,
      max: 0,
    });
  });

  it('polls for at most 500 tasks', () => {
    expect(nextRequest(state({ capacity: 2_000 }))).toEqual({ kind: 'poll', max: 500 });
  });

  it('sends as many results as fit by count and by size, and at least one', () => {
    expect(nextRequest(state({ pending: results(2_000) }))).toMatchObject({ count: 500 });
    expect(nextRequest(state({ pending: results(9, { bytes: 1_000_000 }) }))).toMatchObject({ count: 4 });
    expect(nextRequest(state({ pending: results(2, { bytes: 5_000_000 }) }))).toMatchObject({ count: 1 });
  });

  it('sends a result alone that must be sent alone', () => {
    const alone: PendingResult = { bytes: 100, isSentAlone: true };
    expect(nextRequest(state({ pending: [alone, ...results(5)] }))).toMatchObject({ count: 1 });
    expect(nextRequest(state({ pending: [...results(2), alone, ...results(2)] }))).toMatchObject({
      count: 2,
    });
  });
});

describe('The next request of a worker with reservations', () => {
  it('is none while one settling request is in flight', () => {
    expect(nextRequest(state({ pending: results(1), settling: 1, isReserving: true }))).toEqual({
      kind: 'none',
    });
  });

  it('does not dequeue while 500 members are left to settle', () => {
    const next = (members: number) =>
      nextRequest(state({ pending: [...results(1, { members: 900 }), ...results(1, { members })] }));
    expect(next(499)).toEqual({ kind: 'settle', count: 1, max: 10 });
    expect(next(500)).toEqual({ kind: 'settle', count: 1, max: 0 });
  });

  it('has the reports that fit, unless two requests with reports are in flight', () => {
    const due = results(5, { members: 250 });
    expect([0, 1, 2].map((inFlight) => reportsToSend(due, inFlight))).toEqual([4, 4, 0]);
    expect(reportsToSend([], 0)).toBe(0);
  });
});
