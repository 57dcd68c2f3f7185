import { describe, expect, it } from '@jest/globals';
import type { ReadyPosition } from '@spool/thread-engine';
import { firstPosition, type ReadyStep } from '../../store/claim/ready-index.js';
import { ReadyNotices } from '../../store/claim/ready-notices.js';
import { exactTasks, includesFor, TypeFilter, TypeScans } from '../transaction/type-scans.js';
import { TypePoll } from './type-poll.js';

const queueId = 7;
const mail = new TypeFilter(['mail']);
const at = (rank: number, id = '9'): ReadyPosition => ({ rank, id });
const many = exactTasks + 1;
const spentMs = 10;

/** Walks past tasks of other types up to a position, and finds one behind it. */
const walkTo = (
  walks: TypeScans,
  position: ReadyPosition,
  { tasks = many, nowMs = 0, isFinished = true } = {},
): void => {
  const walk = walks.begin(queueId, mail, nowMs);
  walk.pass(position, tasks, spentMs);
  walks.end(walk, isFinished, nowMs);
};

const startOf = (walks: TypeScans, nowMs = 1, filter = mail): ReadyPosition => {
  const walk = walks.begin(queueId, filter, nowMs);
  const { position } = walk;
  walks.end(walk, true, nowMs);
  return position;
};

const ready = (type: string | null | undefined, atMs: number) => new Map([[type, atMs]]);

describe('A walk past tasks of other types', () => {
  it('begins at the first task again as long as it passes few', () => {
    const walks = new TypeScans();
    walkTo(walks, at(500), { tasks: exactTasks });
    expect(startOf(walks)).toEqual(firstPosition);
  });

  it('goes on behind the many that it passed, for the same types of the same queue', () => {
    const walks = new TypeScans();
    walkTo(walks, at(500));
    expect(startOf(walks, 1, new TypeFilter(['mail', 'mail']))).toEqual(at(500));
    expect(startOf(walks, 1, new TypeFilter(['fax']))).toEqual(firstPosition);
    expect(walks.begin(8, mail, 1).position).toEqual(firstPosition);
  });

  it('begins again after twenty times its duration, and an unfinished one never', () => {
    const walks = new TypeScans();
    walkTo(walks, at(500), { isFinished: false });
    expect(startOf(walks, 1_000_000)).toEqual(at(500));
    // It was finished at that time.
    expect(startOf(walks, 1_000_000 + 20 * spentMs - 1)).toEqual(at(500));
    expect(startOf(walks, 1_000_000 + 20 * spentMs)).toEqual(firstPosition);
  });

  it('goes back for a task of its types that became eligible among those', () => {
    const walks = new TypeScans();
    walkTo(walks, at(500));
    walks.notice(queueId, ready('fax', 100));
    walks.notice(queueId, ready('mail', 501));
    walks.notice(8, ready('mail', 100));
    expect(startOf(walks)).toEqual(at(500));
    walks.notice(queueId, ready('mail', 100));
    expect(startOf(walks)).toEqual(at(100, '0'));
    walks.notice(queueId, ready(undefined, 50));
    expect(startOf(walks)).toEqual(at(50, '0'));
  });

  it('goes back for a task that became eligible while it walked', () => {
    const walks = new TypeScans();
    const walk = walks.begin(queueId, mail, 0);
    walks.notice(queueId, ready('mail', 300));
    walk.pass(at(500), many, spentMs);
    walks.end(walk, true, 0);
    expect(startOf(walks)).toEqual(at(300, '0'));
  });

  it('is not set back by a slower one that walks at the same time', () => {
    const walks = new TypeScans();
    const slow = walks.begin(queueId, mail, 0);
    walkTo(walks, at(500));
    slow.pass(at(400), many, spentMs);
    walks.end(slow, true, 0);
    expect(startOf(walks)).toEqual(at(500));
  });
});

describe('The notices of a transaction', () => {
  it('have the earliest time of each type in each queue', () => {
    const notices = new ReadyNotices();
    notices.add(1, 'mail', 20);
    notices.add(1, 'mail', 10);
    notices.add(1, 'mail', 30);
    notices.add(1, null, 5);
    notices.add(2, undefined, 7);
    expect([...notices.queueIds].map((id) => [id, [...notices.typesIn(id)]])).toEqual([
      [
        1,
        [
          ['mail', 10],
          [null, 5],
        ],
      ],
      [2, [[undefined, 7]]],
    ]);
  });

  it('concern callers that take every type, or one of the types, or where a type is not known', () => {
    expect(includesFor(ready('fax', 1), undefined)).toBe(true);
    expect(includesFor(ready('fax', 1), mail)).toBe(false);
    expect(includesFor(ready(null, 1), mail)).toBe(false);
    expect(includesFor(ready('mail', 1), mail)).toBe(true);
    expect(includesFor(ready(null, 1), new TypeFilter([null]))).toBe(true);
    expect(includesFor(ready(undefined, 1), mail)).toBe(true);
  });
});

const stepMs = 5;

interface Seen {
  readonly types: Record<string, number>;
  readonly end: ReadyPosition | null;
}

/** A search whose steps see these types in turn, each in 5 ms. */
const setUp = (...responses: Seen[]) => {
  const clock = { nowMs: 0 };
  const after: ReadyPosition[] = [];
  const search = new TypePoll();
  const read = (step: ReadyStep) => {
    after.push(step.after);
    clock.nowMs += stepMs;
    const { types, end } = responses[after.length - 1] ?? { types: {}, end: null };
    const seen = new Map(Object.entries(types));
    return Promise.resolve({ types: seen, end, lastRank: Math.max(0, ...seen.values()) });
  };
  const step = async () => [...(await search.step(queueId, read, () => clock.nowMs))];
  return { clock, after, step };
};

const endAt = (rank: number): ReadyPosition => at(rank, '3');

describe('A search for the types of ready tasks', () => {
  it('walks in steps, and looks behind the last task that it saw', async () => {
    const { after, step } = setUp(
      { types: { mail: 100 }, end: endAt(150) },
      { types: { fax: 170 }, end: null },
      { types: { mail: 160 }, end: null },
    );
    expect(await step()).toEqual([['mail', 100]]);
    expect(await step()).toEqual([
      ['fax', 170],
      ['mail', 160],
    ]);
    expect(after).toEqual([firstPosition, { rank: 100, id: '0' }, endAt(150)]);
  });

  it('rests after a walk for twenty times its duration, and only looks behind the last task meanwhile', async () => {
    const { clock, after, step } = setUp(
      { types: { mail: 100 }, end: null },
      { types: { fax: 200 }, end: null },
      { types: {}, end: null },
    );
    await step();
    expect(await step()).toEqual([['fax', 200]]);
    expect(after).toEqual([firstPosition, { rank: 100, id: '0' }]);
    clock.nowMs = stepMs + 20 * stepMs;
    await step();
    expect(after.at(-1)).toEqual(firstPosition);
  });
});
