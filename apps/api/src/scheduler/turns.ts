/** How a job shares its time, so that the backlog of one queue does not delay the others. */
import { isDatabaseDown } from '../database/database-error.js';

interface OfQueue {
  readonly queueId: number;
}

/** The first item of each queue, then the second of each, and so on. */
export const inTurns = <Item extends OfQueue>(items: Iterable<Item>): Item[] => {
  const rounds: Item[][] = [];
  for (const ofQueue of Map.groupBy(items, ({ queueId }) => queueId).values())
    for (const [place, item] of ofQueue.entries()) (rounds[place] ??= []).push(item);
  return rounds.flat();
};

/** The due items of a job, for all queues. They come from one index that is ordered by time. */
export interface Backlog<Item> {
  readonly batchSize: number;
  find(end: 'earliest' | 'latest', limit: number): Promise<Item[]>;
  keyOf(item: Item): string;
  /** Processes a batch, and returns how many items it has finished. It may leave items to another replica. */
  work(batch: Item[]): Promise<number>;
}

const mostFound = { earliest: 100_000, latest: 2_000 } as const;
/**
 * How long to process found items before searching the backlog from its start again. After a slow search, this period
 * is extended to twice the search's duration.
 */
const searchEveryMs = 300;

/**
 * Works through the found items until `endMs`. Before each batch it also reads the latest due items, which is a cheap
 * way to find items that have just become due.
 */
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

/** Works through a backlog in batches, giving each queue an equal share. An empty backlog costs one read. */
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
    // Stop if nothing was done. Other replicas have locked the items, and a new search would only find them again.
    if ((await workUntil(backlog, found, endMs)) === 0) return;
  }
};

/** Runs one transaction's worth of work, and returns whether more may be left. */
export type Turn = () => Promise<boolean>;

/**
 * Runs the turns that `find` returns in a round robin, until none has work left. During a long run, `find` is called
 * again every `intervalMs`, and a new turn replaces an existing turn with the same key.
 *
 * A turn that throws is dropped, and the first such error is rethrown at the end. If the database is down, the error is
 * rethrown at once.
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
