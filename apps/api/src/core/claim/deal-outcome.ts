/** What follows from a deal (`dealing.ts`) for the rows of lanes, the replica's cursor, and the callers that still wait. */
import { advance, splitRank } from '@spool/thread-engine';
import { idsOf } from '../../shared/collections.js';
import { placeAt } from '../../store/claim/lanes.js';
import type { ReadyTask } from '../../store/claim/ready-index.js';
import type { FoundEntry } from '../../store/claim/ready-ranges.js';
import type { Dealing, DealtTask } from './dealing.js';
import type { LockedReady, Selection } from './main-lane.js';

/** While the database cannot purge, a lane that is served gets its true position this often. */
const raiseEveryMs = 1_000;

/** Records what the deal has shown about the lanes and the main lane, and tells what it has left. */
export const noteDeal = (
  { transaction: { cache, lanes }, queue, types, refusedKeys = [] }: Selection,
  dealing: Dealing,
  dealt: readonly DealtTask[],
): Pick<LockedReady, 'end' | 'noteStarted'> => {
  const { main, keys } = dealing;
  const dealtIds = new Set(dealt.map(({ task }) => task.id));
  const isLeft = ({ id }: FoundEntry): boolean => !dealtIds.has(id) && !dealing.isSkipped(id);
  const fronts = [...keys.byKey.values()];
  for (const { limitKey, row, tasks, hasMore, isFiltered, isLocked } of fronts) {
    if (row === undefined || isLocked) continue;
    const next = tasks.find(isLeft);
    const known = next ?? tasks.at(-1);
    if (next === undefined && !hasMore) {
      if (tasks.length > 0 || !isFiltered) lanes.closeIfEmpty(queue.id, limitKey);
    } else if (known === undefined) continue;
    else if (!isFiltered && splitRank(known.rank).priority > row.priority)
      lanes.raisePosition(queue.id, limitKey);
    else if (cache.bookmarks.isPurgeBehind && !cache.raisedLanes.has(`${queue.id} ${limitKey}`)) {
      cache.raisedLanes.add(`${queue.id} ${limitKey}`, raiseEveryMs);
      lanes.raisePosition(queue.id, limitKey);
    }
  }
  const hasUnparked = main.hasMore || main.hasSkippedKeys || [...main.byKey.values()].flat().some(isLeft);
  if (hasUnparked) cache.noteBacklog(queue.id);
  const state = cache.rings.of(queue.id, types);
  state.hasShortLanes = fronts.some(({ hasMore }) => !hasMore);
  const isEmpty =
    !hasUnparked &&
    !keys.hasRefused &&
    keys.frontier === undefined &&
    refusedKeys.length === 0 &&
    !main.backlog.tasks.some(isLeft) &&
    fronts.every(({ tasks, hasMore }) => !hasMore && !tasks.some(isLeft));
  const noteStarted = (started: readonly ReadyTask[], nowMs: number): void => {
    const startedIds = new Set(idsOf(started));
    const hasStarted = ({ id }: FoundEntry): boolean => startedIds.has(id);
    advance(
      state.cursor,
      dealt.filter(({ task }) => hasStarted(task)),
      placeAt(nowMs, Infinity),
    );
    for (const { limitKey, tasks, hasMore, isFiltered } of fronts)
      if (!hasMore && !isFiltered && tasks.every(hasStarted))
        lanes.noteTakenAll(queue.id, limitKey, tasks.length);
  };
  return { end: isEmpty ? 'empty' : 'ready', noteStarted };
};
