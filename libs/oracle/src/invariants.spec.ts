import { describe, expect, it } from '@jest/globals';
import {
  brokenByStep,
  brokenInvariants,
  type EndedTask,
  type LiveTask,
  type LiveThread,
  type Observation,
  type Step,
} from './invariants.js';
import { modelWith } from './scenario.js';

const free: LiveTask = {
  id: 1,
  queue: 'q',
  thread: null,
  state: 'ENQUEUED',
  attempt: 0,
  maxAttempts: 3,
  scheduledAtMs: 10,
  token: null,
  leaseExpiresAtMs: null,
  eligibleAtMs: 10,
  reservedIds: [],
  isPossiblyRun: false,
};
const head: LiveTask = { ...free, thread: '/T' };
const waiting: LiveTask = { ...head, id: 2, scheduledAtMs: 20, eligibleAtMs: null };
const held = {
  state: 'IN_PROGRESS',
  attempt: 1,
  token: 7,
  leaseExpiresAtMs: 99,
  eligibleAtMs: null,
} as const;
const running: LiveTask = { ...head, ...held };
const thread: LiveThread = { thread: '/T', currentId: 1, size: 2, lastArrivalMs: 10 };
const dead: EndedTask = { id: 5, state: 'DEAD', replacedBy: null };

function seeing(seen: Partial<Observation>): Observation {
  return { pausedQueues: [], live: [], threads: [], ended: [], ...seen };
}

describe('the invariants of a state', () => {
  it('hold for the model', () => {
    const model = modelWith();
    model.perform({ kind: 'enqueue', tasks: [{ queue: 'q', threadId: 'T' }] }, 0);
    expect(brokenInvariants(model.observe())).toEqual([]);
  });

  it('hold for a head and a running member with a waiting member behind them', () => {
    expect(brokenInvariants(seeing({ live: [head, waiting], threads: [thread] }))).toEqual([]);
    expect(brokenInvariants(seeing({ live: [running, waiting], threads: [thread] }))).toEqual([]);
  });

  it.each<[string, RegExp, Partial<Observation>]>([
    [
      'two members run',
      /^R1: .* 2 members in progress: 1, 2/m,
      { live: [running, { ...waiting, ...held }], threads: [thread] },
    ],
    [
      'a member is eligible behind a running one',
      /^R2: task 2 is eligible while 1 runs/m,
      { live: [running, { ...waiting, eligibleAtMs: 20 }], threads: [thread] },
    ],
    [
      'a displaced head stays eligible',
      /^R2, R3: task 2 .* 1 is earlier/m,
      { live: [head, { ...waiting, eligibleAtMs: 20 }], threads: [thread] },
    ],
    [
      'a running task is eligible',
      /^R2: task 1 .* in progress/m,
      { live: [{ ...running, eligibleAtMs: 10 }] },
    ],
    [
      'no member is eligible',
      /^R2: thread \/T is stuck/m,
      { live: [{ ...head, eligibleAtMs: null }, waiting], threads: [thread] },
    ],
    [
      'the current task has left',
      /^R2: the current task 3 .* not a member/m,
      { live: [head, waiting], threads: [{ ...thread, currentId: 3 }] },
    ],
    [
      'the current task is not the running member',
      /^R2: .* not the running member/m,
      { live: [running, waiting], threads: [{ ...thread, currentId: 2 }] },
    ],
    [
      'a free task is not eligible',
      /^R2: task 1 without a thread/m,
      { live: [{ ...free, eligibleAtMs: null }] },
    ],
    ['a task is eligible early', /^R2: task 1 .* before its time/m, { live: [{ ...free, eligibleAtMs: 9 }] }],
    ['a thread is empty', /^R10: thread \/T has size 2, not 0/m, { threads: [thread] }],
    ['a thread is missing', /^R10: thread \/T has members/m, { live: [head, waiting] }],
    ['a task has run too often', /^R11: task 1/m, { live: [{ ...free, attempt: 3 }] }],
    [
      'a running task has no lease',
      /^R12: task 1 .* no lease/m,
      { live: [{ ...running, token: null }, waiting], threads: [thread] },
    ],
    [
      'a task is live and dead',
      /^R13: task 1 .* more than one/m,
      { live: [free], ended: [{ ...dead, id: 1 }] },
    ],
    [
      'a restarted task has no replacement',
      /^R13: RESTARTED task 5 has no/m,
      { ended: [{ ...dead, state: 'RESTARTED' }] },
    ],
    ['a dead task is replaced', /^R13: DEAD task 5/m, { live: [free], ended: [{ ...dead, replacedBy: 1 }] }],
    [
      'one task replaces two',
      /^R9: task 1 replaces 2/m,
      { live: [free], ended: [5, 6].map((id) => ({ id, state: 'RESTARTED', replacedBy: 1 })) },
    ],
  ])('are broken when %s', (_case, message, seen) => {
    expect(brokenInvariants(seeing(seen)).join('\n')).toMatch(message);
  });
});

describe('the invariants of a step', () => {
  const quiet: Step = {
    before: seeing({}),
    command: { kind: 'lapse' },
    nowMs: 50,
    results: [],
    after: seeing({}),
  };
  const dequeue = { kind: 'dequeue', queue: 'q', max: 1, workerId: 'worker' } as const;
  const restart = { kind: 'restart', ids: [5] } as const;

  it.each<[string, RegExp, Partial<Step>]>([
    [
      'a task is claimed from a paused queue',
      /^R14/m,
      {
        before: seeing({ pausedQueues: ['q'], live: [free] }),
        command: dequeue,
        results: [{ id: 1, status: 'ok', token: 1 }],
      },
    ],
    [
      'a waiting task is dequeued',
      /^R2: task 2/m,
      {
        before: seeing({ live: [head, waiting] }),
        command: dequeue,
        results: [{ id: 2, status: 'ok', token: 1 }],
      },
    ],
    [
      'a task is dequeued early',
      /^R2: task 1/m,
      {
        before: seeing({ live: [free] }),
        nowMs: 9,
        command: dequeue,
        results: [{ id: 1, status: 'ok', token: 1 }],
      },
    ],
    [
      'a token decreases',
      /^R12: task 2/m,
      { before: seeing({ live: [running] }), command: dequeue, results: [{ id: 2, status: 'ok', token: 6 }] },
    ],
    [
      'a running task is interrupted',
      /^R3: lapse took task 1/m,
      { before: seeing({ live: [running] }), after: seeing({ live: [head] }) },
    ],
    [
      'a refusal changes the state',
      /^R12: .* refused changed/m,
      { results: [{ id: 1, status: 'error', code: 'lease_lost' }], after: seeing({ live: [free] }) },
    ],
    ['a task vanishes', /^R13: task 1 vanished/m, { before: seeing({ live: [free] }) }],
    [
      'a dead task is live again',
      /^R13: ended task 5/m,
      { before: seeing({ ended: [dead] }), after: seeing({ live: [{ ...free, id: 5 }] }) },
    ],
    [
      'a task is restarted twice',
      /^R9: task 5/m,
      {
        before: seeing({ ended: [{ ...dead, replacedBy: 1 }] }),
        after: seeing({ ended: [{ ...dead, replacedBy: 2 }] }),
      },
    ],
    [
      'a restarted task keeps an earlier time',
      /^R9: restarted task 1/m,
      { command: restart, results: [{ id: 5, status: 'ok', newId: 1 }], after: seeing({ live: [free] }) },
    ],
  ])('are broken when %s', (_case, message, step) => {
    expect(brokenByStep({ ...quiet, ...step }).join('\n')).toMatch(message);
  });
});
