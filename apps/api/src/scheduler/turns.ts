/** How a job shares its time, so that the backlog of one queue does not delay the others. */
import { isDatabaseDown } from '../database/database-error.js';
import { batchesWithin, groupBy, indexBy } from '../shared/collections.js';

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
  /** Afterwards, the items are no longer due. */
  work(batch: Item[]): Promise<unknown>;
}

/** A larger backlog is read from both ends, because the items that have just become due are the latest. */
const mostFound = { earliest: 100_000, latest: 10_000 } as const;
/** The work between two searches takes this long, or twice as long as a search if that is more. */
const searchEveryMs = 200;

const search = async <Item>(backlog: Backlog<Item>): Promise<Item[]> => {
  const earliest = await backlog.find('earliest', mostFound.earliest);
  if (earliest.length < mostFound.earliest) return earliest;
  const latest = await backlog.find('latest', mostFound.latest);
  return [...indexBy([...earliest, ...latest.toReversed()], (item) => backlog.keyOf(item)).values()];
};

/** Works a backlog off in batches of which each queue has an equal share. An empty backlog costs one read. */
export const workOffInTurns = async <Item extends OfQueue>(backlog: Backlog<Item>): Promise<void> => {
  for (;;) {
    const startedAtMs = performance.now();
    const due = inTurns(await search(backlog));
    const foundAtMs = performance.now();
    const searchAtMs = foundAtMs + Math.max(searchEveryMs, 2 * (foundAtMs - startedAtMs));
    for (const batch of batchesWithin(due, backlog.batchSize, () => 1)) {
      await backlog.work(batch);
      if (performance.now() >= searchAtMs) break;
    }
    if (due.length < backlog.batchSize) return;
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
