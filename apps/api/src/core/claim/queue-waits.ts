import type { Database } from '../../database/database.js';
import { readWaitsAtBookmarks } from '../../store/bookmarked-reads.js';
import { type Bookmark, type QueueWait, readWaits } from '../../store/ready-index.js';
import type { Bookmarks } from '../transaction/bookmarks.js';

/** Looks `aheadMs` into the main lane of each queue, from its bookmark if it has one. A deleted queue is missing. */
export const lookIntoEach = async (
  database: Database,
  bookmarks: Bookmarks,
  queueIds: readonly number[],
  aheadMs: number,
): Promise<Map<number, QueueWait>> => {
  if (queueIds.length === 0) return new Map();
  const marked = new Map<number, Bookmark>();
  for (const id of queueIds) {
    const bookmark = bookmarks.of(id);
    if (bookmark !== undefined) marked.set(id, bookmark);
  }
  const others = queueIds.filter((id) => !marked.has(id));
  const startedAtMs = performance.now();
  const waits = await database.read((sql) => readWaits(sql, others, aheadMs));
  for (const id of others) bookmarks.noteUse(id, (performance.now() - startedAtMs) / others.length);
  if (marked.size === 0) return waits;
  const ofMarked = await database.readInTransaction((sql) => readWaitsAtBookmarks(sql, marked, aheadMs));
  return new Map([...waits, ...ofMarked]);
};
