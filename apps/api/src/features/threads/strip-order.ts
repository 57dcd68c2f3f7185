/**
 * Decides which sampled threads the thread list shows, and in which order. Each entry of that list is a strip: a
 * summary of one thread's ended, current and waiting tasks (see `strips.ts`).
 */
import type { ThreadStripQuery } from '@spool/contracts';
import { stuckOf } from '@spool/thread-engine';
import type { ThreadFront } from '../../store/threads/thread-fronts.js';
import type { ThreadIdentity } from '../../store/threads/threads.js';
import type { ActiveSample } from './active-threads.js';

/**
 * The sections of the thread list, in display order. Threads that were paused or held on purpose come after the other
 * stuck threads, so that they do not hide real trouble. `dead` (on hold for a dead task) and `held` are read from the
 * table of holds. The other sections come from the cached sample of active threads.
 */
export const parts = { dead: 0, stuck: 1, paused: 2, held: 3, running: 4, next: 5 } as const;

export type StripPosition = readonly [part: number, sinceMs: number, key: string];

export interface Listed {
  readonly thread: ThreadIdentity;
  readonly position: StripPosition;
}

export const comparePositions = (left: StripPosition, right: StripPosition): number =>
  left[0] - right[0] || left[1] - right[1] || Number(left[2] > right[2]) - Number(left[2] < right[2]);

/**
 * Returns a thread's sort position, or null if the thread is not listed. Threads that are not stuck are sorted by key,
 * so that their order is stable as tasks start and end.
 */
const positionOf = (thread: ThreadFront, nowMs: number): StripPosition | null => {
  const stuck = stuckOf(thread, nowMs);
  const { front, nextDueAtMs, key } = thread;
  const isPaused = stuck?.kind === 'ready' && front?.isQueuePaused === true;
  if (stuck !== null) return [isPaused ? parts.paused : parts.stuck, stuck.sinceMs, key];
  if (front === null) return null;
  if (front.startedAtMs !== null) return [parts.running, 0, key];
  return Math.min(front.readyAtMs ?? Infinity, nextDueAtMs ?? Infinity) <= nowMs
    ? [parts.next, 0, key]
    : null;
};

/** The sampled threads in `queueIds` (null means all queues). */
export const listSample = (
  threads: readonly ThreadFront[],
  { nowMs, waitingQueueIds }: Pick<ActiveSample, 'nowMs' | 'waitingQueueIds'>,
  queueIds: readonly number[] | null,
) => {
  const covered = queueIds && new Set(queueIds);
  const isCovered = (id: number): boolean => covered?.has(id) ?? true;
  const selected = threads.filter(({ key, front }) =>
    [front?.queueId ?? 0, ...(waitingQueueIds.get(key) ?? [])].some(isCovered),
  );
  const inOrder = (place: (thread: ThreadFront) => StripPosition | null): Listed[] =>
    selected
      .flatMap((thread) => {
        const position = place(thread);
        return position === null ? [] : [{ thread, position }];
      })
      .sort((left, right) => comparePositions(left.position, right.position));
  return {
    /** Each thread in one section. Threads with a hold in those queues are left out, because holds are listed separately. */
    listed: inOrder((thread) =>
      thread.holdQueueId !== null && isCovered(thread.holdQueueId) ? null : positionOf(thread, nowMs),
    ),
    /** The threads whose task runs, even if they are also stuck or held. */
    running: inOrder(({ front, key }) =>
      front === null || front.startedAtMs === null ? null : [parts.running, 0, key],
    ),
  };
};

export const partsShown: Readonly<Record<Exclude<ThreadStripQuery['show'], 'all'>, readonly number[]>> = {
  active: Object.values(parts),
  stuck: [parts.dead, parts.stuck, parts.paused, parts.held],
  running: [parts.running],
};
