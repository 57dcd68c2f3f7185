import { describe, expect, it } from '@jest/globals';
import { collectEvidence, type FinalState, type Lineage, noLineage } from '../src/checker/evidence.js';
import { checkIntervals } from '../src/checker/interval-checks.js';
import type { CallResponse, ClaimedTask, Entry, Item, ServiceResult } from '../src/history.js';
import { makeEntry, type Span } from './simulated-service.js';

const claim = { max: 1, waitMs: 0, workerId: 'worker', keepaliveTimeoutMs: 5_000 };

const dequeue = (span: Span, id: number, token: number, more: Partial<ClaimedTask> = {}): Entry => {
  const task = {
    id,
    token,
    queue: 'q',
    threadId: 'T',
    type: null,
    marker: `m${id}`,
    attempt: 1,
    maxAttempts: 3,
  };
  const times = { enqueuedAtMs: 0, scheduledAtMs: 0, leaseExpiresAtMs: span[1] + claim.keepaliveTimeoutMs };
  return makeEntry(span, { queue: 'q', claim }, { claimed: [{ ...task, ...times, ...more }] });
};

const perform = (span: Span, item: Item, result: Partial<ServiceResult> = {}): Entry =>
  makeEntry(span, { items: [item] }, { results: [{ status: 'ok', ...result }] });

const complete = (id: number, token: number): Item => ({ verb: 'complete', id, token });

const queues = [{ name: 'q', maxRunMs: 9_000 }];

const findingsOf = (
  entries: readonly Entry[],
  finalStates: ReadonlyMap<number, FinalState> = new Map(),
  lineage?: Lineage,
) =>
  checkIntervals({
    evidence: collectEvidence(entries, lineage),
    entries,
    finalStates,
    queues,
    nameThread: (_queue, threadId) => threadId,
  });

const rulesBroken = (...entries: readonly Entry[]): string[] => findingsOf(entries).map(({ rule }) => rule);

describe('The interval checks', () => {
  it('accept consecutive holds', () => {
    const first = [dequeue([0, 10], 1, 1), perform([20, 30], complete(1, 1))];
    expect(rulesBroken(...first, dequeue([25, 40], 2, 2), perform([50, 60], complete(2, 2)))).toEqual([]);
  });

  it('R1: find a second member that is claimed before the first hold can have ended', () => {
    const both = [dequeue([0, 10], 1, 1), dequeue([12, 20], 2, 2)];
    expect(rulesBroken(...both, perform([30, 40], complete(1, 1)))).toEqual(['R1']);
  });

  it('R1: accept a second member after a deletion or the end of the lease', () => {
    expect(
      rulesBroken(
        dequeue([0, 10], 1, 1),
        perform([15, 25], { verb: 'delete', id: 1 }),
        dequeue([20, 30], 2, 2),
      ),
    ).toEqual([]);
    expect(rulesBroken(dequeue([0, 10], 1, 1), dequeue([5_011, 5_020], 2, 2))).toEqual([]);
  });

  it('R12: find tokens that decrease and stale tokens that are accepted', () => {
    const settled = perform([20, 30], { verb: 'release', id: 1, token: 5 });
    expect(rulesBroken(dequeue([0, 10], 1, 5), settled, dequeue([40, 50], 1, 4))).toContain('R12');
    const superseded = [dequeue([0, 10], 1, 5), settled, dequeue([40, 50], 1, 6)];
    expect(rulesBroken(...superseded, perform([60, 70], { verb: 'keepalive', id: 1, token: 5 }))).toEqual([
      'R12',
    ]);
  });

  it('R13: find a task that is completed twice or exists twice', () => {
    expect(rulesBroken(perform([0, 10], complete(1, 1)), perform([20, 30], complete(1, 2)))).toEqual(['R13']);
    expect(
      rulesBroken(
        dequeue([0, 10], 1, 1, { threadId: 'A', marker: 'm' }),
        dequeue([20, 30], 2, 2, { threadId: 'B', marker: 'm' }),
      ),
    ).toEqual(['R13']);
  });

  it('R13: accept a second task with the same marker after a restart, even without a response', () => {
    const restart: Item = { verb: 'restart', id: 1 };
    const first = dequeue([0, 10], 1, 1, { threadId: 'A', marker: 'm' });
    const second = dequeue([40, 50], 2, 2, { threadId: 'B', marker: 'm' });
    expect(rulesBroken(first, perform([20, 30], restart, { newId: 2 }), second)).toEqual([]);
    expect(rulesBroken(first, makeEntry([20, 30], { items: [restart] }, null), second)).toEqual([]);
  });

  it('R2: find a task that is claimed before its time', () => {
    expect(rulesBroken(dequeue([0, 10], 1, 1, { scheduledAtMs: 11 }))).toEqual(['R2']);
  });

  it('R5: find a retry before or after the delay that its worker asked for', () => {
    const fail: Item = { verb: 'fail', id: 1, token: 1, retryable: true, retryAfterMs: 900 };
    expect(rulesBroken(perform([0, 10], fail, { scheduledAtMs: 905 }))).toEqual([]);
    expect(rulesBroken(perform([0, 10], fail, { scheduledAtMs: 5 }))).toEqual(['R5']);
    expect(rulesBroken(perform([0, 10], fail, { scheduledAtMs: 1_161 }))).toEqual(['R5']);
  });

  const failedAt = (endedAtMs: number, outcome: 'failed' | 'lapsed'): ReadonlyMap<number, FinalState> => {
    const attempt = { attempt: 1, workerId: 'worker', startedAtMs: 10, endedAtMs, outcome };
    const place = { queue: 'q', threadId: 'T', state: 'ENQUEUED', type: null, result: null } as const;
    const state = { id: 1, marker: 'm1', ...place, enqueuedAtMs: 0, restartedFrom: null };
    return new Map([[1, { ...state, attempts: [attempt] }]]);
  };

  it.each([
    ['failed', 1_025, []],
    ['failed', 1_026, ['R5']],
    ['failed', 1_024, ['R5']],
    ['lapsed', 525, []],
    ['lapsed', 1_025, ['R5']],
  ] as const)(
    'R5: find a retry that is off by a millisecond: %s, scheduled at %d',
    (outcome, atMs, rules) => {
      const backoff = { type: 'fixed', initialMs: 500, factor: 1, maxMs: 500 } as const;
      const sent = [{ marker: 'm1', threadId: 'T', backoff }];
      const enqueued = [{ id: 1, scheduledAtMs: 0, enqueuedAtMs: 0 }];
      const fail: Item = { verb: 'fail', id: 1, token: 1, retryable: true, retryAfterMs: 1_000 };
      const entries = [
        makeEntry([0, 1], { queue: 'q', sent }, { enqueued }),
        dequeue([5, 10], 1, 1),
        ...(outcome === 'failed' ? [perform([20, 30], fail, { scheduledAtMs: atMs })] : []),
        dequeue([6_000, 6_010], 1, 2, { attempt: 2, scheduledAtMs: atMs }),
      ];
      expect(findingsOf(entries, failedAt(25, outcome)).map(({ rule }) => rule)).toEqual(rules);
    },
  );

  it.each([
    [5_000, 5_010, []],
    [5_000, 5_300, ['lease']],
    [5_000, 4_700, ['lease']],
    [20_000, 9_010, []],
    [20_000, 20_010, ['lease']],
  ])('find a lease extended by %d ms that ends at %d ms', (extendMs, leaseExpiresAtMs, rules) => {
    const keepalive: Item = { verb: 'keepalive', id: 1, token: 1, extendMs };
    expect(rulesBroken(dequeue([0, 10], 1, 1), perform([10, 20], keepalive, { leaseExpiresAtMs }))).toEqual(
      rules,
    );
  });

  it.each([
    ['payload', { marker: 'm1?' }],
    ['type', { type: 'another' }],
    ['tag', { tags: ['another'] }],
    ['thread', { threadId: 'U' }],
    ['queue', { queue: 'r' }],
    ['maxAttempts', { maxAttempts: 4 }],
  ] satisfies [string, Partial<ClaimedTask>][])(
    'R13: find a task that is handed out with another %s, restarted or not',
    (_, changed) => {
      const sent = [{ marker: 'm1', threadId: 'T', type: 'mail', maxAttempts: 3 }];
      const enqueued = [{ id: 1, scheduledAtMs: 0, enqueuedAtMs: 0 }];
      const sending = makeEntry([0, 1], { queue: 'q', sent }, { enqueued });
      const restart = perform([20, 30], { verb: 'restart', id: 1 }, { newId: 2 });
      const claiming = (id: number, more: Partial<ClaimedTask>) =>
        dequeue([id * 9_000, id * 9_000 + 5], id, id, { marker: 'm1', type: 'mail', ...more });
      expect(rulesBroken(sending, claiming(1, {}), restart, claiming(2, {}))).toEqual([]);
      expect(rulesBroken(sending, claiming(1, changed))).toContain('R13');
      expect(rulesBroken(sending, restart, claiming(2, changed))).toContain('R13');
    },
  );

  it('find a task of a type that its dequeue did not ask for', () => {
    const asking = (types: readonly (string | null)[], type: string | null): Entry => {
      const entry = dequeue([0, 10], 1, 1, { type });
      return { ...entry, request: { ...entry.request, claim: { ...claim, types } } };
    };
    expect(rulesBroken(asking(['mail'], 'mail'))).toEqual([]);
    expect(rulesBroken(asking(['mail', null], null))).toEqual([]);
    expect(rulesBroken(asking(['mail'], 'print'))).toEqual(['types']);
    expect(rulesBroken(asking(['mail'], null))).toEqual(['types']);
  });

  it('R13: find a result that is not kept', () => {
    const completed = perform([20, 30], { verb: 'complete', id: 1, token: 1, result: 'done' });
    const final = (result: string | null): ReadonlyMap<number, FinalState> =>
      new Map(
        [...failedAt(25, 'failed')].map(([id, state]) => [id, { ...state, state: 'COMPLETED', result }]),
      );
    expect(findingsOf([completed], final('done'))).toEqual([]);
    expect(findingsOf([completed], final(null)).map(({ rule }) => rule)).toEqual(['R13']);
  });

  it('R13: find a repeated key that makes another task, also without the first response', () => {
    const sent = [{ marker: 'm1', threadId: 'T', dedupKey: 'k' }];
    const enqueued = (id: number, more = {}) => [{ id, scheduledAtMs: 5, enqueuedAtMs: 5, ...more }];
    const send = (span: Span, response: Partial<CallResponse> | null) =>
      makeEntry(span, { queue: 'q', sent }, response);
    const repeated = send([20, 30], { enqueued: enqueued(1, { deduplicated: true }) });
    expect(rulesBroken(send([0, 10], null), repeated, dequeue([40, 50], 1, 1))).toEqual([]);
    const another = send([20, 30], { enqueued: enqueued(2) });
    expect(rulesBroken(send([0, 10], null), another, dequeue([40, 50], 1, 1))).toEqual(['R13']);
  });

  it('R9: find a second restart, unless an operation has undone the first', () => {
    const restart = (span: Span, newId: number) => perform(span, { verb: 'restart', id: 1 }, { newId });
    const revert = perform([40, 50], { verb: 'revert', id: 2 });
    expect(rulesBroken(restart([0, 10], 2), restart([60, 70], 3))).toEqual(['R9']);
    expect(rulesBroken(restart([0, 10], 2), revert, restart([60, 70], 3))).toEqual([]);
    expect(rulesBroken(restart([0, 10], 2), revert, restart([60, 70], 3), restart([80, 90], 4))).toEqual([
      'R9',
    ]);
  });

  it('accept a forwarded task in another queue and without its thread', () => {
    const sent = [{ marker: 'm1', threadId: 'T' }];
    const enqueued = [{ id: 1, scheduledAtMs: 0, enqueuedAtMs: 0 }];
    const entries = [
      makeEntry([0, 1], { queue: 'q', sent }, { enqueued }),
      dequeue([40, 50], 2, 2, { marker: 'm1', threadId: null, queue: 'r', maxAttempts: 9 }),
    ];
    expect(findingsOf(entries).map(({ rule }) => rule)).toContain('R13');
    const forwarded = { ...noLineage, forwardedAs: new Map([[1, 2]]), sourceOf: new Map([[2, 1]]) };
    expect(findingsOf(entries, new Map(), forwarded)).toEqual([]);
  });

  it('R14: find a dequeue between the response to a pause and the next resume that gets a task', () => {
    const pause = makeEntry([0, 10], { queue: 'q', queueCommand: 'pause' }, {});
    const resume = makeEntry([100, 110], { queue: 'q', queueCommand: 'resume' }, {});
    expect(rulesBroken(pause, dequeue([20, 30], 1, 1), resume)).toEqual(['R14']);
    expect(rulesBroken(pause, dequeue([5, 30], 1, 1), resume)).toEqual([]);
    expect(rulesBroken(pause, dequeue([20, 105], 1, 1), resume)).toEqual([]);
  });
});
