import { describe, expect, it } from '@jest/globals';
import { fit, piecesOf } from './chips.js';

const nowMs = Date.parse('2026-11-30T10:00:00.000Z');
const at = (minutes: number): string => new Date(nowMs + minutes * 60_000).toISOString();
const task = (id: number, type: string | null, change = {}) => ({
  id: String(id),
  queue: 'orders',
  type,
  state: 'ENQUEUED',
  attempt: 0,
  scheduledAt: at(-1),
  ...change,
});
const done = (id: number, minutes: number) =>
  task(id, 'sync', { state: 'COMPLETED', attempt: 1, scheduledAt: at(minutes), endedAt: at(minutes) });
const pieces = (change, selectedId?: string) =>
  piecesOf(
    {
      ended: [],
      gaps: [],
      hasMoreEnded: false,
      front: null,
      waiting: [],
      moreWaiting: 0,
      hold: null,
      ...change,
    },
    { nowMs, selectedId },
  );
const texts = (side) =>
  side.map((piece) => piece.text ?? (piece.count > 1 ? `${piece.name} ×${piece.count}` : piece.name));

describe('the chips of a strip', () => {
  it('merge equal neighbours, but not the selected task, nor a task that is due later', () => {
    const waiting = [...[1, 2, 3, 4].map((id) => task(id, 'a')), task(5, 'a', { scheduledAt: at(5) })];
    expect(texts(pieces({ waiting }).waiting)).toEqual(['a ×4', 'a']);
    expect(texts(pieces({ waiting }, '3').waiting)).toEqual(['a ×2', 'a', 'a', 'a']);
  });

  it('mark an expired task, and keep it apart from its neighbours', () => {
    const [expired, fresh] = [task(1, 'otp', { expiresAt: at(0) }), task(2, 'otp', { expiresAt: at(1) })];
    expect(pieces({ front: expired, waiting: [expired, fresh] })).toMatchObject({
      front: { note: 'expired' },
      waiting: [{ note: 'expired' }, { note: '' }],
    });
  });

  it('give the time of a run in one unit', () => {
    const front = task(1, 'a', { state: 'IN_PROGRESS', lease: { startedAt: at(-8.5) } });
    expect(pieces({ front }).front.note).toBe('running 8 min');
  });

  it('have a label for idle time', () => {
    const ended = [done(1, -130), done(2, -10), done(3, -9)];
    expect(texts(pieces({ ended }).ended)).toEqual(['sync ×2', '2 h idle', 'sync']);
  });

  it('have each gap in its place, merge only gaps of one cause, and count the gaps without room', () => {
    const gap = (id: number, reason: string) => ({
      kind: 'deleted',
      taskId: String(id),
      queue: 'orders',
      type: 'sync',
      at: at(-3),
      by: null,
      reason,
    });
    const { ended } = pieces({
      ended: [done(1, -4), done(5, -2)],
      gaps: [gap(2, 'a'), gap(3, 'b'), gap(4, 'b')],
    });
    expect(ended.map(({ note, count }) => `${count} ${note}`)).toEqual([
      '1 ',
      '2 deleted',
      '1 deleted',
      '1 ',
    ]);
    expect(texts(fit(ended, 'ended', 150))).toEqual(['sync', '… 3 gaps']);
  });

  it('are named by queue or by id without a type, and count hidden tasks', () => {
    const [first, hidden] = [task(1, null), { hidden: true }];
    expect(texts(pieces({ waiting: [first, hidden, hidden] }).waiting)).toEqual(['#1', 'hidden ×2']);
    expect(texts(pieces({ waiting: [first, task(2, null, { queue: 'mail' })] }).waiting)).toEqual([
      'orders',
      'mail',
    ]);
  });

  it('place a task among 10,000', () => {
    const strip = {
      waiting: [task(1, 'a')],
      moreWaiting: 9_999,
      outside: { task: task(9, 'b'), ahead: 7_000 },
    };
    expect(texts(pieces(strip, '9').waiting)).toEqual(['a', '+6,999', 'b', '+2,999']);
  });

  it('count the tasks that do not fit, and keep one chip at any width', () => {
    const waiting = [task(1, 'a'.repeat(200)), task(2, 'b'), task(3, 'b')];
    expect(texts(fit(pieces({ waiting, moreWaiting: 9_997 }).waiting, 'waiting', 0)).slice(1)).toEqual([
      '+9,999',
    ]);
  });
});
