import { describe, expect, it } from '@jest/globals';
import { collectEvidence, noLineage } from '../src/checker/evidence.js';
import { checkDeletedQueue, checkQueues, checkRefusals } from '../src/checker/queue-checks.js';
import { makeEntry } from './simulated-service.js';

const sent = [{ marker: 'm1', threadId: null }];
const claim = { max: 1, waitMs: 0, workerId: 'worker' };

const enqueue = (queue, more = {}) =>
  makeEntry([0, 1], { queue, sent }, { enqueued: [{ id: 1, shown: { queue, marker: 'm1' }, ...more }] });
const lostEnqueue = (queue) => makeEntry([0, 1], { queue, sent }, null);
const dequeue = (queue, more = {}) =>
  makeEntry([2, 3], { queue, claim }, { claimed: [{ id: 1, token: 1, queue, marker: 'm1', ...more }] });

const format = (findings) => findings.map(({ rule, text }) => `${rule}: ${text}`);
const findingsOf = (entries, lineage = {}, finalStates = []) =>
  format(
    checkQueues(
      entries,
      collectEvidence(entries, { ...noLineage, ...lineage }),
      new Map(finalStates.map((state) => [state.id, state])),
    ),
  );
const listedIn = (queue) => ({ queueOf: new Map([[1, queue]]) });

describe('The checks of queues', () => {
  it('accept a task that stays in its queue', () => {
    expect(findingsOf([enqueue('a'), dequeue('a')], listedIn('a'))).toEqual([]);
  });

  it.each([
    ['the response', [dequeue('b', { queue: 'a' })], {}],
    ['its enqueue', [enqueue('a'), dequeue('b')], {}],
    ['the list of its queue', [dequeue('b')], listedIn('a')],
  ])("find a caller that gets another queue's task, by %s", (_, entries, lineage) => {
    expect(findingsOf(entries, lineage)).toEqual(['queue: task 1 of a was handed out to a dequeue of b']);
  });

  it('find an enqueue that is answered with the task of another queue or caller', () => {
    expect(findingsOf([enqueue('a', { shown: { queue: 'b', marker: 'm1' }, deduplicated: true })])).toEqual([
      'queue: an enqueue into a was answered with task 1 of b (m1)',
    ]);
    expect(findingsOf([enqueue('a', { shown: { queue: 'a', marker: 'm2' } })])).toHaveLength(1);
    expect(findingsOf([enqueue('a', { shown: undefined, deduplicated: true })])).toEqual([]);
  });

  it('find an enqueue that is stored in another queue, also without its response', () => {
    const wrong = ['queue: task 1 was enqueued into a, and is stored in b'];
    const inB = [{ id: 1, marker: 'm1', queue: 'b' }];
    expect(findingsOf([enqueue('a')], listedIn('b'))).toEqual(wrong);
    expect(findingsOf([lostEnqueue('a')], {}, inB)).toEqual(wrong);
    expect(findingsOf([lostEnqueue('b')], {}, inB)).toEqual([]);
  });

  it('accept a forwarded task in another queue, also if its source was deleted', () => {
    const copy = { id: 2, marker: 'm1', queue: 'b' };
    expect(findingsOf([enqueue('a')], { sourceOf: new Map([[2, 1]]) }, [copy])).toEqual([]);
  });
});

describe('The check of refusals', () => {
  const ended = (status, reason, request = {}) =>
    format(
      checkRefusals([{ ...makeEntry([0, 1], { queue: 'a', sent, ...request }, {}), status, reason }], 'gone'),
    );
  const full = { dueRefusal: 'queue_full' };

  it('accepts a due refusal, a call without a verdict, and a deleted queue that is missing', () => {
    expect([
      ...ended('answered', null),
      ...ended('refused', '409 queue_full', full),
      ...ended('refused', 'connection refused', full),
      ...ended('unknown', '503 unavailable', full),
      ...ended('refused', '404 queue_not_found', { queue: 'gone' }),
    ]).toEqual([]);
  });

  it("finds a call that gets another call's refusal, or not its own", () => {
    expect([
      ...ended('refused', '409 queue_full'),
      ...ended('refused', '409 queue_full', { queue: 'gone' }),
      ...ended('refused', '404 queue_not_found', full),
      ...ended('answered', null, full),
    ]).toEqual([
      'refusal: a call of a got queue_full instead of a result',
      'refusal: a call of gone got queue_full instead of a result',
      'refusal: a call of a got queue_not_found instead of queue_full',
      'refusal: a call of a got no refusal instead of queue_full',
    ]);
  });
});

describe('The check of a deleted queue', () => {
  it('finds an accepted task that was never handed out', () => {
    expect(checkDeletedQueue([enqueue('gone'), dequeue('gone'), enqueue('a', { id: 2 })], 'gone')).toEqual(
      [],
    );
    expect(format(checkDeletedQueue([enqueue('gone')], 'gone'))).toEqual([
      'R13: task 1 was accepted by gone, and never handed out',
    ]);
  });
});
