import { setTimeout as pause } from 'node:timers/promises';
import { type Connection, createConnection } from 'mysql2/promise';
import type { DeadEntries } from './dead-entries.js';
import type { Installation } from '../installation.js';
import type { StageResult } from '../stage.js';

const sampleEveryMs = 250;
const bookmarkTimeoutMs = 30_000;

/** Keeps a snapshot open during the work, as a dump does. InnoDB purges no deleted index entry meanwhile. */
export const underSnapshot = async <Result>(
  { databaseUrl }: Pick<Installation, 'databaseUrl'>,
  work: (snapshot: Connection) => Promise<Result>,
): Promise<Result> => {
  const connection = await createConnection({ uri: databaseUrl });
  try {
    await connection.query('SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ');
    await connection.query('START TRANSACTION WITH CONSISTENT SNAPSHOT');
    await connection.query('SELECT id FROM queues LIMIT 1');
    const result = await work(connection);
    // This fails if the server has ended the connection, and with it the snapshot.
    await connection.query('COMMIT');
    return result;
  } finally {
    connection.destroy();
  }
};

/** Waits while traffic runs until every replica starts reads at a bookmark. Returns the indexes of those that do not. */
export const awaitBookmarks = async (
  installation: Pick<Installation, 'indexes' | 'metricOf'>,
  timeoutMs = bookmarkTimeoutMs,
): Promise<number[]> => {
  const read = () =>
    Promise.all(
      installation.indexes.map((index) => installation.metricOf(index, 'spool_bookmarked_reads_total')),
    );
  const deadlineMs = performance.now() + timeoutMs;
  const before = await read();
  for (;;) {
    await pause(sampleEveryMs);
    const now = await read();
    const unused = installation.indexes.filter((index) => now[index] === before[index]);
    if (unused.length === 0 || performance.now() > deadlineMs) return unused;
  }
};

export type Judgement = Required<Pick<StageResult, 'findings' | 'shortfalls'>>;

/** Judges the replicas that used no bookmark. A replica needs a bookmark only if reads without a bookmark are slow. */
export const judgeBookmarks = (
  unusedIndexes: readonly number[],
  part: string,
  { areReadsSlow, summary }: DeadEntries,
): Judgement => {
  const texts = unusedIndexes.map(
    (index) => `replica ${index + 1} started no read at a bookmark during ${part}`,
  );
  if (areReadsSlow) return { findings: texts.map((text) => ({ rule: 'bookmarks', text })), shortfalls: [] };
  return { findings: [], shortfalls: texts.map((text) => `${text}, but reads stayed quick (${summary})`) };
};
