import { describe, expect, it } from '@jest/globals';
import { LeaseLostError, WorkerStoppedError } from './errors.js';
import { HeldTasks, type HeldTask } from './held-task.js';
import { release, settlementOf } from './settlement.js';

const at = '2026-11-30T01:02:03.004Z';
const heldTask = (tasks = new HeldTasks()): HeldTask => {
  const ids = { id: '1', queue: 'orders', threadId: null, type: null, leaseToken: '7' };
  const times = { scheduledAt: at, enqueuedAt: at, leaseExpiresAt: at };
  const task = { ...ids, ...times, payload: null, attempt: 1, maxAttempts: 5, priority: 5 };
  return tasks.add(task, { endsAtMs: 0, timeoutMs: 30_000, clockOffsetMs: 0 });
};

describe('A held task', () => {
  const cancelTwice = (held: HeldTask): void => {
    held.cancel(new Error('First.'));
    held.cancel(new Error('Second.'));
  };

  it('keeps the first reason, and tells its listener of each cancellation', () => {
    const held = heldTask();
    let calls = 0;
    held.onCancel(() => (calls += 1));
    cancelTwice(held);
    expect([calls, held.cancelReason]).toEqual([2, new Error('First.')]);
  });

  it('fires its signal, whether that was read before or after the cancellation', () => {
    const [before, after] = [heldTask(), heldTask()];
    const signal = before.signal.take();
    cancelTwice(before);
    cancelTwice(after);
    expect([signal.reason, after.signal.take().reason]).toEqual([new Error('First.'), new Error('First.')]);
  });
});

describe('The stage of a held task', () => {
  const reservation = {
    members: [],
    next: undefined,
    begin: () => null,
    finish: () => undefined,
    close: () => undefined,
  };
  const steps = {
    start: (held) => held.start(),
    release: (held) => held.release(),
    endRun: (held) => held.endRun(settlementOf({ kind: 'returned', value: 1 }, held.cancelReason)),
    send: (held) => held.send(),
    keep: (held) => held.keep(),
    confirm: (held) => held.confirm(),
    lose: (held) => held.lose(new LeaseLostError('refused'), () => undefined),
    stop: (held) => held.cancel(new WorkerStoppedError()),
    join: (held) => held.joinReservation(reservation),
    leave: (held) => held.leaveReservation(),
  } satisfies Record<string, (held: HeldTask) => void>;

  it.each<[(keyof typeof steps)[], string]>([
    [['start'], 'running'],
    [['release'], 'unsent'],
    [['start', 'release'], 'running'],
    [['start', 'endRun', 'send'], 'sending'],
    [['start', 'endRun', 'send', 'keep'], 'unsent'],
    [['start', 'endRun', 'send', 'confirm'], 'done'],
    [['lose', 'start'], 'done'],
    [['start', 'lose'], 'running'],
    [['start', 'lose', 'endRun'], 'done'],
    [['start', 'stop', 'endRun'], 'unsent'],
    [['start', 'stop', 'lose', 'endRun'], 'done'],
    [['release', 'send', 'lose', 'keep'], 'done'],
    [['start', 'join', 'endRun', 'send', 'keep'], 'unreported'],
    [['start', 'join', 'endRun', 'leave'], 'unsent'],
  ])('after %j is %s', (names, stage) => {
    const tasks = new HeldTasks();
    const held = heldTask(tasks);
    for (const name of names) steps[name](held);
    const stages = ['waiting', 'running', 'unsent', 'unreported', 'sending'] as const;
    expect(held.stage).toBe(stage);
    expect(stages.filter((one) => tasks.in(one).has(held))).toEqual(stage === 'done' ? [] : [stage]);
  });

  it('has a release as its settlement if it never ran', () => {
    const held = heldTask();
    held.release();
    expect(held.settlement).toBe(release);
  });
});
