import { describe, expect, it } from '@jest/globals';
import {
  decideAdvance,
  decideReport,
  decideReservation,
  possiblyRunIds,
  type ReportItem,
  type ReservableMember,
  reservationSize,
  type ReservationState,
  standingIds,
} from './lookahead.js';

const member = (id: number, change: Partial<ReservableMember> = {}): ReservableMember => ({
  id: String(id),
  scheduledAtMs: 10,
  queueId: 1,
  limitKey: null,
  type: null,
  attempt: 0,
  isPossiblyRun: false,
  ...change,
});

describe('the size of a reservation (A2)', () => {
  it.each([
    [100, 20, 1, 20],
    [20, 100, 1, 20],
    [0, 100, 1, 0],
    [250, 250, 7, 142],
    [250, 250, 0, 250],
  ])(
    'of a queue with %d and a request for %d, behind each of %d tasks, is %d',
    (ofQueue, ofRequest, tasks, size) => {
      expect(reservationSize({ ofQueue, ofRequest }, { tasks, total: 1_000 })).toBe(size);
    },
  );
});

describe('a reservation (A2)', () => {
  const reserved = (third: Partial<ReservableMember>, task = member(1)): string =>
    decideReservation(task, [member(2), member(3, third), member(4), member(5)], {
      max: 3,
      nowMs: 10,
      types: new Set([null]),
    })
      .map(({ id }) => id)
      .join();

  it('has the next members, up to its size', () => {
    expect(reserved({})).toBe('2,3,4');
  });

  it.each([
    { scheduledAtMs: 11 },
    { queueId: 2 },
    { limitKey: 'key' },
    { type: 'mail' },
    { attempt: 1 },
    { isPossiblyRun: true },
  ])('stops at a member with %j', (third) => {
    expect(reserved(third)).toBe('2');
  });

  it('has members of every type if the dequeue names none', () => {
    expect(decideReservation(member(1), [member(2, { type: 'mail' })], { max: 1, nowMs: 10 })).toHaveLength(
      1,
    );
  });

  it('is empty behind a task that is possibly run (A6)', () => {
    expect(reserved({}, member(1, { isPossiblyRun: true }))).toBe('');
  });
});

describe('what stands of a reservation (A5)', () => {
  const [second, third, fourth] = [member(2), member(3), member(4)];

  it.each<[string, Partial<ReservationState>, string]>([
    ['nothing has changed', {}, '2,3,4'],
    ['its time is up', { nowMs: 11 }, ''],
    ['its thread or queue is stopped', { isStopped: true }, ''],
    ['a member is gone', { others: [second, fourth] }, '2'],
    ['the last member is gone', { others: [second, third] }, '2,3'],
    ['another member comes between', { others: [second, member(9), third] }, '2'],
    ['a member is moved', { others: [second, member(3, { queueId: 2 }), fourth] }, '2'],
    ['a member is postponed', { others: [second, third, member(4, { scheduledAtMs: 11 })] }, '2,3'],
  ])('when %s', (_title, change, ids) => {
    const state = { nowMs: 10, queueId: 1, isStopped: false, others: [second, third, fourth], ...change };
    expect(standingIds({ ids: ['2', '3', '4'], untilMs: 11 }, state).join()).toBe(ids);
  });
});

describe('a report (A3) to a line whose third member is gone and whose fourth is moved', () => {
  const line = { ids: ['1', '2', '3', '4', '5'], goneIds: new Set(['3']), movedIds: new Set(['4']) };
  const kinds = ['complete', 'fail', 'release', 'running'] as const;
  const decide = (text: string) =>
    decideReport(
      line,
      text.split(', ').flatMap((part): ReportItem[] => {
        const [word, ...ids] = part.split(' ');
        return kinds.filter((kind) => kind === word).flatMap((kind) => ids.map((id) => ({ kind, id })));
      }),
    );

  it.each([
    ['running 1', [], line.ids],
    ['complete 9', [], line.ids],
    ['complete 1', ['1'], []],
    ['complete 1, fail 2', ['1', '2'], []],
    ['release 1 1', ['1'], []],
    ['complete 9 1 1, running 2', ['1'], ['2', '3', '4', '5']],
    ['complete 1 2 3 4, running 5', ['1', '2', '4'], ['5']],
    ['complete 1 2 4 5', ['1', '2', '4', '5'], []],
  ])('accepts %s', (text, settledIds, ids) => {
    expect(decide(text)).toEqual({ kind: 'accepted', settledIds, ids });
  });

  it.each([
    ['complete 2', '2', '1'],
    ['complete 1 4', '4', '2'],
    ['running 2', '2', '1'],
    ['complete 1, running 1', '1', '2'],
    ['complete 1 2 4 5, running 5', '5', null],
    ['fail 1 2', '2', null],
    ['release 1 2', '2', null],
    ['fail 1, running 2', '2', null],
    ['running 1 2', '2', null],
  ])('refuses %s', (text, id, expectedId) => {
    expect(decide(text)).toEqual({ kind: 'out_of_order', id, expectedId });
  });

  it.each(['3', '4', '9'])('cannot pass the lease to %s', (id) => {
    expect(decide(`complete 1 2, running ${id}`)).toEqual({ kind: 'running_is_gone', id });
  });
});

describe('a lease', () => {
  it('passes to a member without making any eligible (A1)', () => {
    const current = { kind: 'member', id: '3', scheduledAtMs: 10 };
    expect(decideAdvance(7, 2, member(3))).toEqual({
      size: 5,
      current,
      promoted: null,
      demotedId: null,
      isPinned: false,
    });
  });

  it('marks its tasks at its lapse only if it has several (A6)', () => {
    expect(possiblyRunIds('1', { ids: ['2', '3'], untilMs: 0 })).toEqual(['1', '2', '3']);
    expect(possiblyRunIds('1', { ids: [], untilMs: 0 })).toEqual([]);
    expect(possiblyRunIds('1', null)).toEqual([]);
  });
});
