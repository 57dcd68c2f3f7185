import { setTimeout as pause } from 'node:timers/promises';
import { type Connection, createConnection } from 'mysql2/promise';
import { ApiReader, RecordingClient } from '../traffic/clients.js';
import { type Finding, type Item, Recorder } from '../history.js';
import type { Installation } from '../installation.js';
import { Random } from '../random.js';

const batchSize = 500;
/** Enough dead index entries to make a read from the start slow, with a margin for fast machines. */
const passedPerQueue = 20_000;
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

/** Passes tasks through new queues outside the history. The queues retain none, so only dead index entries remain. */
export const leaveDeadEntries = async (
  installation: Installation,
  queues: readonly string[],
): Promise<void> => {
  const reader = new ApiReader(installation);
  const { credentials, runningIndexes } = installation;
  const urlOf = (index: number) => installation.urlOf(index);
  const unrecorded = { credentials, runningIndexes, urlOf, recorder: new Recorder() };
  const client = new RecordingClient('filler', unrecorded, new Random(1), 60_000);
  const tasks = Array.from({ length: batchSize }, () => ({ payload: 'filler' }));
  const claim = { max: batchSize, waitMs: 1_000, workerId: client.name, keepaliveTimeoutMs: 120_000 };
  await Promise.all(
    queues.map(async (queue) => {
      await reader.putQueue(queue, { retention: { completedMs: 0 } });
      for (let sent = 0; sent < passedPerQueue; sent += batchSize) await reader.enqueue(queue, tasks);
      for (let left = passedPerQueue; left > 0;) {
        const { response, reason } = await client.dequeue(queue, claim);
        const items = (response?.claimed ?? []).map(({ id, token }): Item => ({
          verb: 'complete',
          id,
          token,
        }));
        const settled = items.length === 0 ? null : await client.settle(items);
        if (settled?.status !== 'answered')
          throw new Error(
            `${left} tasks do not pass through ${queue}: ${reason ?? settled?.reason ?? 'none is handed out'}`,
          );
        left -= items.length;
      }
    }),
  );
};

/** Waits while traffic runs until every replica starts reads at a bookmark. Returns a finding for each that does not. */
export const awaitBookmarks = async (installation: Installation, part: string): Promise<Finding[]> => {
  const read = () =>
    Promise.all(
      installation.indexes.map((index) => installation.metricOf(index, 'spool_bookmarked_reads_total')),
    );
  const deadlineMs = performance.now() + bookmarkTimeoutMs;
  const before = await read();
  for (;;) {
    await pause(sampleEveryMs);
    const now = await read();
    const unused = installation.indexes.filter((index) => now[index] === before[index]);
    if (unused.length === 0 || performance.now() > deadlineMs)
      return unused.map((index) => ({
        rule: 'bookmarks',
        text: `replica ${index + 1} started no read at a bookmark during ${part}`,
      }));
  }
};
