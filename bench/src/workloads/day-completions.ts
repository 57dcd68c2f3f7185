/**
 * The workload `day-completions` compares three database servers, each with a buffer pool of 64 MB. The
 * server `without` lacks the two indexes that find finished tasks by thread and by queue. The server
 * `shipped` has both indexes. The server `plain` has a plain index on `(thread_key, finished_at)` instead.
 *
 * Each server is measured in five turns, and the results are the medians. In a turn, 64 workers complete
 * 10,000 tasks one by one, or four workers complete 20,000 in batches. Each task has a new thread. When the
 * workers start, the retention job begins to delete the same number of old tasks. The rate "completed and
 * deleted" is based on the time until both the workers and the job have finished.
 */
import { readStatus, withConnection } from '../day/connection.js';
import type { DayWorkload, Findings } from '../day/day-workload.js';
import { addPlainIndex, dropHistoryIndexes } from '../day/history-indexes.js';
import { awaitIdSpans } from '../day/id-spans.js';
import { type KeptDay, withCopyOf } from '../day/kept-days.js';
import { besideRetention } from '../day/retention.js';
import { compareInTurns } from '../day/turns.js';
import { withSpool } from '../day/with-spool.js';
import { Ledger } from '../ledger.js';
import type { Endpoint, Load } from '../sides/side.js';
import { queue, type SpoolSide } from '../sides/spool-side.js';
import { type BenchTask, TaskGenerator } from '../task.js';
import { chosenOf } from '../variants.js';
import { batches, Drain, fillAndDrain, rateOf, scaled } from './workload.js';

const indexings = ['without', 'shipped', 'plain'] as const;
type Indexing = (typeof indexings)[number];
const titles = { without: 'without the indexes', shipped: 'as shipped', plain: 'with a plain index' };

const calls = ['singles', 'batches'] as const;
const loads = {
  singles: { count: 10_000, dequeue: { batchSize: 1, inFlight: 64 } },
  batches: { count: 20_000, dequeue: batches.dequeue },
};
const fullTurns = 5;
const smallPool = ['--innodb-buffer-pool-size=64M'];

type Sides = readonly (readonly [title: string, side: SpoolSide])[];

/** Each indexing has a server of its own, because building an index takes much longer than a turn. */
const withSides = <Result>(
  day: KeptDay,
  endpoint: Endpoint,
  [indexing, ...others]: readonly Indexing[],
  use: (sides: Sides) => Promise<Result>,
): Promise<Result> =>
  indexing === undefined
    ? use([])
    : withCopyOf(day, endpoint, smallPool, async (copy) => {
        if (indexing !== 'shipped') await withConnection(copy.url, dropHistoryIndexes);
        if (indexing === 'plain') await withConnection(copy.url, addPlainIndex);
        return withSpool(copy, async (side) => {
          await side.client.queues.put(queue);
          return withSides(day, endpoint, others, (sides) => use([[titles[indexing], side], ...sides]));
        });
      });

const takeTurn = (side: SpoolSide, tasks: readonly BenchTask[], load: Load): Promise<Findings> =>
  withConnection(side.endpoint.url, async (connection) => {
    const count = tasks.length;
    await side.enqueue(tasks, batches.enqueue);
    const ledger = new Ledger({ isOrdered: true });
    const pagesBefore = await readStatus(connection, 'Innodb_pages_read');
    const { result, elapsedMs } = await besideRetention(connection, count, () =>
      new Drain({ side, ledger, load, target: count }).run(),
    );
    const pages = (await readStatus(connection, 'Innodb_pages_read')) - pagesBefore;
    return {
      readings: [
        { metric: 'completed', unit: 'tasks/s', value: rateOf(result.ended, result.elapsedMs) },
        { metric: 'completed and deleted', unit: 'tasks/s', value: rateOf(count, elapsedMs) },
        { metric: 'pages read from disk', unit: 'per task', value: pages / count },
      ],
      violations: ledger.violations(count),
    };
  });

export const dayCompletions: DayWorkload = {
  question: 'What do the indexes of finished tasks cost when they are much larger than the buffer pool?',
  variants: [...indexings, ...calls],
  run: (day, size, endpoint, choice) =>
    withSides(day, endpoint, chosenOf(indexings, choice), async (sides) => {
      await Promise.all(sides.map(([, side]) => awaitIdSpans(side.endpoint.url, day.shape)));
      const generator = new TaskGenerator();
      let turn = 0;
      const parts: Findings[] = [];
      for (const call of chosenOf(calls, choice)) {
        const { dequeue } = loads[call];
        const count = scaled(loads[call].count, size);
        // A new thread for each task spreads the keys over the whole index.
        const newTasks = () => generator.spread(count, count, `turn-${++turn}`);
        for (const [, side] of sides) {
          const { violations } = await fillAndDrain(side, newTasks(), { ...batches, dequeue });
          parts.push({ readings: [], violations });
        }
        parts.push(
          await compareInTurns(call, scaled(fullTurns, size, 1), sides, (side) =>
            takeTurn(side, newTasks(), dequeue),
          ),
        );
      }
      return parts;
    }),
};
