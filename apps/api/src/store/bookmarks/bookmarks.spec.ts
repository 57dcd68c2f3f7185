import { describe, expect, it } from '@jest/globals';
import { rankOf } from '@spool/thread-engine';
import { indexStart } from '../claim/ready-index.js';
import { Bookmarks, maxDelayMs, QueueBookmark } from './bookmarks.js';
import { ReadyNotices } from '../claim/ready-notices.js';

const none = indexStart.map(() => Infinity);
const only = (priority: number, atMs: number) => none.with(priority, atMs);

/** A bookmark that was swept at 0, and moved up when the database's time was 10,250. */
const movedUp = (): QueueBookmark => {
  const bookmark = new QueueBookmark();
  bookmark.swept(none, 0);
  bookmark.moveUp(none, 10_250);
  return bookmark;
};

describe('The bookmark of a queue', () => {
  it('moves up to the first task of each priority, and stays behind commits that may be open', () => {
    const bookmark = movedUp();
    bookmark.moveUp(only(3, 10_100).with(5, 19_900), 20_000);
    expect(bookmark.at(1)).toEqual(none.map(() => 19_750).with(3, 10_100));
  });

  it('goes back for a task of its own priority only', () => {
    const bookmark = movedUp();
    bookmark.notice(only(5, 7));
    expect(bookmark.at(1)).toEqual(none.map(() => 10_000).with(5, 7));
  });

  it('does not pass a task that was committed during a look', () => {
    const bookmark = movedUp();
    bookmark.notice(only(5, 7));
    bookmark.moveUp(none, 20_000);
    expect(bookmark.at(1)[5]).toBe(7);
    bookmark.moveUp(none, 20_000);
    expect(bookmark.at(1)[5]).toBe(19_750);
  });

  it('is not trusted before a sweep, nor five seconds after the last one began', () => {
    expect(new QueueBookmark().at(0)).toEqual(indexStart);
    expect(movedUp().at(maxDelayMs - 1)[5]).toBe(10_000);
    expect(movedUp().at(maxDelayMs)).toEqual(indexStart);
  });
});

describe('The bookmarks of a replica', () => {
  it('count the uncommitted tasks of a transaction, in every priority', () => {
    const [bookmarks, bookmark, ready] = [new Bookmarks(), movedUp(), new ReadyNotices()];
    bookmark.swept(none, performance.now());
    bookmarks.byQueue.set(1, bookmark);
    ready.add(1, 'mail', rankOf(2, 9_000));
    ready.add(1, 'mail', rankOf(5, 40));
    expect(bookmarks.of(1, ready)).toEqual(
      none
        .map(() => 10_000)
        .with(2, 9_000)
        .with(5, 40),
    );
    expect(bookmarks.of(1)).toEqual(none.map(() => 10_000));
    expect(bookmarks.of(2, ready)).toBeUndefined();
  });
});
