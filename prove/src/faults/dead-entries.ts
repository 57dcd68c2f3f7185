import { setTimeout as pause } from 'node:timers/promises';
import { type Connection, createConnection, type RowDataPacket } from 'mysql2/promise';
import { ApiReader, RecordingClient } from '../traffic/clients.js';
import { type Item, Recorder } from '../history.js';
import type { Installation } from '../installation.js';
import { Random } from '../random.js';

const batchSize = 500;
const priority = 5;
/**
 * A replica gives a queue a bookmark when its reads take 2 ms. How many dead entries that needs depends on the machine.
 * This time has a margin for the spread of the measurements, so that a bookmark is certainly due.
 */
const slowReadMs = 3;
/** The tasks per queue. The upper limit bounds the time, and the undo log that the snapshot holds on to. */
const passed = { first: 20_000, step: 10_000, most: 200_000 } as const;
/** A busy processor delays single reads, whereas dead entries delay every read. So the quickest of these counts. */
const timings = { count: 20, pauseMs: 5 } as const;

/**
 * Passes each dead entry of a ready task once, which is the least that a claim does. The claim's own statement would
 * mislead: in a nearly empty queue, it passes the entries once more for each more urgent priority. `NOW` is the start
 * of the statement, and `SYSDATE` the moment at which the server has found the task.
 */
const timeFirstTask = `
  SELECT TIMESTAMPDIFF(MICROSECOND, NOW(6), SYSDATE(6)), payload_bytes FROM tasks FORCE INDEX (tasks_ready)
  WHERE queue_id = ? AND lane = '' AND ready_priority = ${priority} AND ready_at >= '1000-01-01'
  ORDER BY ready_at, id LIMIT 1`;

/** Queues whose reads from the start are to become slow. */
export interface Filler {
  /** Passes so many tasks through a queue. */
  pass(queue: string, count: number): Promise<void>;
  /** The time of a read from the start of a queue, in milliseconds. */
  timeRead(queue: string): Promise<number>;
}

/** What the dead index entries of some queues cost. */
export interface DeadEntries {
  /** Whether the reads of every queue are so slow that a replica must set a bookmark. */
  readonly areReadsSlow: boolean;
  /** The measurement of the quickest queue. */
  readonly summary: string;
}

/** Passes tasks through each queue until its reads are slow, or until it has had the most tasks. */
export const fillUntilSlow = async (filler: Filler, queues: readonly string[]): Promise<DeadEntries> => {
  const states = queues.map((queue) => ({ queue, tasks: 0, readMs: 0 }));
  const isOpen = ({ tasks, readMs }: (typeof states)[number]): boolean =>
    readMs < slowReadMs && tasks < passed.most;
  for (let open = states; open.length > 0; open = states.filter(isOpen)) {
    await Promise.all(
      open.map(async (state) => {
        const count = state.tasks === 0 ? passed.first : passed.step;
        await filler.pass(state.queue, count);
        state.tasks += count;
      }),
    );
    // The reads are timed one at a time and without traffic, which would make them look slower than they are.
    for (const state of open) state.readMs = await filler.timeRead(state.queue);
  }
  const { queue, tasks, readMs } = states.reduce((left, right) =>
    right.readMs < left.readMs ? right : left,
  );
  return {
    areReadsSlow: readMs >= slowReadMs,
    summary: `${readMs.toFixed(1)} ms in the queue ${queue}, after ${tasks.toLocaleString('en-GB')} tasks`,
  };
};

/** Makes its calls outside the history. It times reads by itself, because Spool's timing is under test. */
class QueueFiller implements Filler {
  private readonly reader: ApiReader;
  private readonly client: RecordingClient;

  constructor(
    installation: Installation,
    private readonly connection: Connection,
  ) {
    const { credentials, runningIndexes } = installation;
    const urlOf = (index: number) => installation.urlOf(index);
    const unrecorded = { credentials, runningIndexes, urlOf, recorder: new Recorder() };
    this.reader = new ApiReader(installation);
    this.client = new RecordingClient('filler', unrecorded, new Random(1), 60_000);
  }

  async pass(queue: string, count: number): Promise<void> {
    for (let sent = 0; sent < count; sent += batchSize) await this.enqueue(queue, batchSize);
    await this.complete(queue, count);
  }

  async timeRead(queue: string): Promise<number> {
    const queueId = await this.selectNumber('SELECT id FROM queues WHERE name = ?', queue);
    // Without a task to find, the read would run on through the dead entries of the following queues.
    await this.enqueue(queue, 1);
    let leastUs = Infinity;
    for (let turn = 0; turn < timings.count; turn += 1, await pause(timings.pauseMs))
      leastUs = Math.min(leastUs, await this.selectNumber(timeFirstTask, queueId));
    await this.complete(queue, 1);
    return leastUs / 1_000;
  }

  private async selectNumber(statement: string, value: string | number): Promise<number> {
    const [[row]] = await this.connection.query<RowDataPacket[]>(statement, [value]);
    if (row === undefined) throw new Error(`There is no row for ${value}: ${statement}`);
    return Number(Object.values(row)[0]);
  }

  private async enqueue(queue: string, length: number): Promise<void> {
    await this.reader.enqueue(
      queue,
      Array.from({ length }, () => ({ payload: 'filler', priority })),
    );
  }

  private async complete(queue: string, count: number): Promise<void> {
    const { client } = this;
    const claim = { max: batchSize, waitMs: 1_000, workerId: client.name, keepaliveTimeoutMs: 120_000 };
    for (let left = count; left > 0;) {
      const { response, reason } = await client.dequeue(queue, claim);
      const items = (response?.claimed ?? []).map(({ id, token }): Item => ({ verb: 'complete', id, token }));
      const settled = items.length === 0 ? null : await client.settle(items);
      if (settled?.status !== 'answered')
        throw new Error(
          `${left} tasks do not pass through ${queue}: ${reason ?? settled?.reason ?? 'none is handed out'}`,
        );
      left -= items.length;
    }
  }
}

/** Makes the reads of new queues slow, under a snapshot. The queues retain no task, so only dead index entries remain. */
export const leaveDeadEntries = async (
  installation: Installation,
  queues: readonly string[],
): Promise<DeadEntries> => {
  const reader = new ApiReader(installation);
  await Promise.all(queues.map((queue) => reader.putQueue(queue, { retention: { completedMs: 0 } })));
  const connection = await createConnection({ uri: installation.databaseUrl });
  try {
    return await fillUntilSlow(new QueueFiller(installation, connection), queues);
  } finally {
    connection.destroy();
  }
};
