import { describe, expect, it } from '@jest/globals';
import type { DeadTask } from '@spool/contracts';
import { DeathWatch, lateCommitMs } from './death-watch.js';

/** A list of dead tasks whose first page is empty, as that of a long search can be. */
const setUp = (watchedType?: string) => {
  const state = { dead: [] as DeadTask[], nowMs: 0, lastId: 0, rowsInRange: 0 };
  const watch = new DeathWatch(
    ({ from = '', type, cursor, limit }) => {
      if (cursor === undefined) return Promise.resolve({ items: [], nextCursor: '0' });
      const range = state.dead.filter(({ diedAt }) => diedAt >= from);
      state.rowsInRange = range.length;
      const found = range
        .filter((task) => type === undefined || task.type === type)
        .sort((a, b) => b.diedAt.localeCompare(a.diedAt) || Number(b.id) - Number(a.id));
      const end = Number(cursor) + limit;
      const nextCursor = end < found.length ? String(end) : null;
      return Promise.resolve({ items: found.slice(Number(cursor), end), nextCursor });
    },
    watchedType,
    () => state.nowMs,
  );
  const die = (count: number, atMs: number, type = 'mail') =>
    Array.from({ length: count }, () => {
      const id = String(++state.lastId);
      state.dead.push({ id, type, diedAt: new Date(atMs).toISOString() } as DeadTask);
      return id;
    });
  const read = async (afterMs = 0) => {
    state.nowMs += afterMs;
    return (await watch.read()).map(({ id }) => id);
  };
  return { state, die, read };
};

describe('The watch for deaths', () => {
  it.each([0, 450])('reports each of many new deaths once, and none of %i older deaths', async (older) => {
    const { die, read } = setUp();
    die(older, 1_000);
    expect(await read()).toEqual([]);
    const ids = die(450, 2_000);
    expect(await read()).toEqual(ids);
    for (const afterMs of [0, lateCommitMs, lateCommitMs]) expect(await read(afterMs)).toEqual([]);
  });

  it('reports a death that is committed after a later one', async () => {
    const { die, read } = setUp();
    await read();
    die(1, 2_000);
    await read();
    await read(lateCommitMs - 1);
    const late = die(1, 1_990);
    expect(await read(60_000)).toEqual(late);
  });

  it('reports no older death when the newest tasks are restarted', async () => {
    const { state, die, read } = setUp();
    die(450, 1_000);
    die(1, 2_000);
    await read();
    state.dead.length = 100;
    for (let reading = 0; reading < 3; reading++) expect(await read(lateCommitMs)).toEqual([]);
  });

  it('reports only its type, and stops reading past deaths of any type', async () => {
    const { state, die, read } = setUp('mail');
    await read();
    const ids = die(2, 1_000);
    die(450, 2_000, 'sms');
    expect(await read()).toEqual(ids);
    await read(lateCommitMs);
    expect(await read()).toEqual([]);
    expect(state.rowsInRange).toBe(0);
  });
});
