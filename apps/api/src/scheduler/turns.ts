/** How a job shares its time, so that the backlog of one queue does not delay the others. */
import { isDatabaseDown } from '../database/database-error.js';
import { groupBy } from '../shared/collections.js';

interface OfQueue {
  readonly queueId: number;
}

/** The first item of each queue, then the second of each, and so on. */
export const inTurns = <Item extends OfQueue>(items: Iterable<Item>): Item[] => {
  const rounds: Item[][] = [];
  for (const ofQueue of groupBy(items, ({ queueId }) => queueId).values())
    for (const [place, item] of ofQueue.entries()) (rounds[place] ??= []).push(item);
  return rounds.flat();
};

/** Due items of all queues, which one index has in the order of their times. */
export interface Backlog<Item> {
  readonly batchSize: number;
  find(end: 'earliest' | 'latest', limit: number): Promise<Item[]>;
  keyOf(item: Item): string;
  /** Returns how many items it has done. It may leave items to another replica. */
  work(batch: Item[]): Promise<number>;
}

const mostFound = { earliest: 100_000, latest: 2_000 } as const;
/** The work between two searches from the start takes this long, or twice as long as a search if that is more. */
const searchEveryMs = 300;

/** Before each batch it reads the latest items, which finds those that have just become due for little cost. */
const workUntil = async <Item extends OfQueue>(
  backlog: Backlog<Item>,
  found: readonly Item[],
  endMs: number,
): Promise<number> => {
  const seen = new Set(found.map((item) => backlog.keyOf(item)));
  let due = inTurns(found);
  let done = 0;
  do {
    const latest = await backlog.find('latest', mostFound.latest);
    const added = latest.filter((item) => !seen.has(backlog.keyOf(item))).toReversed();
    for (const item of added) seen.add(backlog.keyOf(item));
    if (added.length > 0) due = inTurns([...due, ...added]);
    done += await backlog.work(due.splice(0, backlog.batchSize));
  } while (due.length > 0 && (done === 0 || performance.now() < endMs));
  return done;
};

/** Works a backlog off in batches of which each queue has an equal share. An empty backlog costs one read. */
export const workOffInTurns = async <Item extends OfQueue>(backlog: Backlog<Item>): Promise<void> => {
  for (;;) {
    const startedAtMs = performance.now();
    const found = await backlog.find('earliest', mostFound.earliest);
    if (found.length <= backlog.batchSize) {
      if (found.length > 0) await backlog.work(found);
      return;
    }
    const nowMs = performance.now();
    const endMs = nowMs + Math.max(searchEveryMs, 2 * (nowMs - startedAtMs));
    // What other replicas have locked would be found again at once.
    if ((await workUntil(backlog, found, endMs)) === 0) return;
  }
};

/** Does one transaction of some work, and returns whether more may be left. */
export type Turn = () => Promise<boolean>;

/**
 * Gives each piece of work a turn, round after round, until all are done. During a long run it calls `find` again at
 * the interval, and a turn replaces the one of the same key. Work that fails drops out, and its error is thrown at the end.
 */
export const takeTurns = async <Key>(
  find: () => Promise<ReadonlyMap<Key, Turn>> | ReadonlyMap<Key, Turn>,
  intervalMs: number,
): Promise<void> => {
  const turns = new Map<Key, Turn>();
  const errors: unknown[] = [];
  const dropOut = (error: unknown): false => {
    if (isDatabaseDown(error)) throw error;
    errors.push(error);
    return false;
  };
  let findAtMs = 0;
  do {
    if (performance.now() >= findAtMs) {
      for (const [key, turn] of await find()) turns.set(key, turn);
      findAtMs = performance.now() + intervalMs;
    }
    for (const [key, turn] of turns) if (!(await turn().catch(dropOut))) turns.delete(key);
  } while (turns.size > 0);
  if (errors.length > 0) throw errors[0];
};
