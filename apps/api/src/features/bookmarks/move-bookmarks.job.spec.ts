import { describe, expect, it, jest } from '@jest/globals';
import { Bookmarks, QueueBookmark } from '../../store/bookmarks/bookmarks.js';
import { indexStart } from '../../store/claim/ready-index.js';
import { MoveBookmarks } from './move-bookmarks.job.js';

const nowMs = 10_000_000;
const backlogMs = 1_000_000;

/** Runs the job ten times, while every read is slow. Returns the number of the type's reads, and where its claims begin. */
const moveType = async (firstOfTypeMs, betweenRuns = () => undefined) => {
  const bookmarks = new Bookmarks();
  bookmarks.byQueue.set(1, new QueueBookmark());
  const job = new MoveBookmarks(null, { bookmarks });
  const read = jest.spyOn(job, 'read').mockImplementation(({ type }) => {
    const result = indexStart.map(() => (type === undefined ? backlogMs : firstOfTypeMs));
    return Promise.resolve({ result, tookMs: 20, nowMs });
  });
  for (let run = 0; run < 10; run += 1) {
    await job.run();
    bookmarks.ofType(1, 'mail', indexStart);
    betweenRuns(bookmarks.byQueue.get(1).byType.get('mail'));
  }
  const reads = read.mock.calls.filter(([{ type }]) => type !== undefined).length;
  return { reads, startMs: bookmarks.ofType(1, 'mail', indexStart)[0] };
};

describe('The bookmark of a type', () => {
  it('passes the backlog of another type, and keeps moving', async () => {
    const { reads, startMs } = await moveType(nowMs - 1_000);
    expect([reads >= 10, startMs]).toEqual([true, nowMs - 1_000]);
  });

  it('rests if the backlog is its own', async () => {
    expect((await moveType(backlogMs)).reads).toBe(2);
  });

  it('rests if old tasks keep becoming ready', async () => {
    const promote = (bookmark) => bookmark.notice(indexStart.map(() => backlogMs));
    expect((await moveType(Infinity, promote)).reads).toBe(2);
  });
});
