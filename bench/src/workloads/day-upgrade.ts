/**
 * The workload `day-upgrade`. The database starts with the schema of the version in `--against`, and MySQL
 * writes a binary log. Three replicas of that version get up to 100 tasks per second, as plain requests
 * without retries. A transaction reads `finished_tasks` and stays open. The workload kills this checkout's
 * migration during the first index build, and then runs the migration again. Three new replicas then start to
 * serve requests, and the old replicas stop. At the end, the workload looks up tasks by thread and by time.
 *
 * The round counts as wrong if one of the requests fails, or if `spool check` finds an inconsistency. If the
 * transaction stays open for the full minute, the round also counts as wrong when a call takes over 3 s.
 *
 * If the starting schema already has the indexes of finished tasks by thread and by queue, the workload drops both
 * so that the migration builds them again. Without `--against`, all replicas run this checkout.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { askQuestions, defaultPatienceMs } from '../day/ask.js';
import { withConnection } from '../day/connection.js';
import type { DayWorkload, Findings } from '../day/day-workload.js';
import { dropHistoryIndexes } from '../day/history-indexes.js';
import { awaitIdSpans } from '../day/id-spans.js';
import { withCopyOf } from '../day/kept-days.js';
import { checkDatabase } from '../day/programs.js';
import type { DayShape } from '../day/shape.js';
import { loadedQueues, TimedLoad } from '../day/timed-load.js';
import { migrateWithTroubles, type Moment, moments } from '../day/troubled-migration.js';
import { withSpool } from '../day/with-spool.js';
import { SpoolSide } from '../sides/spool-side.js';
import { chosenOf, durationMsOf } from '../variants.js';

const replicas = 3;
const fullOpenMs = 60_000;
/** Only a run with the full minute judges speed. A trial run must be correct on any machine. */
const slowestAllowedMsOf = (openMs: number): number => (openMs < fullOpenMs ? Infinity : 3_000);
const calmMs = 2_000;
const withBinaryLog = ['--log-bin=binlog', '--sync-binlog=1'];

/** Undoes the migration `IndexFinishedTasks` if it has run, so that the upgrade has indexes to build. */
const forgetIndexes = (url: string): Promise<void> =>
  withConnection(url, async (connection) => {
    await dropHistoryIndexes(connection);
    await connection.query("DELETE FROM migrations WHERE name LIKE 'IndexFinishedTasks%'");
  });

const upgrade = async (
  older: SpoolSide,
  shape: DayShape,
  moment: Moment,
  openMs: number,
): Promise<Findings[]> => {
  const own = { ...older.endpoint, checkout: undefined };
  await older.prepare(loadedQueues, replicas);
  await forgetIndexes(own.url);
  const load = new TimedLoad();
  await load.during('before the migration', [older], () => pause(calmMs));
  const migration = await load.during('during the migration', [older], () =>
    migrateWithTroubles(own, moment, openMs),
  );
  const newer = await load.during('after the migration', [older], () => SpoolSide.start(own));
  try {
    const [spans] = await load.during('with both versions', [older, newer], () =>
      Promise.all([awaitIdSpans(own.url, shape), newer.prepare([], replicas)]),
    );
    await load.during('with the new version', [newer], () => older.close().then(() => pause(calmMs)));
    // Rows of the older version lie elsewhere in the index by thread.
    const answers = await askQuestions(newer, shape, ['thread', 'time'], defaultPatienceMs);
    return [
      migration,
      load.findings(slowestAllowedMsOf(openMs)),
      { readings: spans },
      answers,
      await checkDatabase(own),
    ];
  } finally {
    await newer.close();
  }
};

export const dayUpgrade: DayWorkload = {
  question: 'Do calls fail or wait while a migration meets a long transaction, is killed, and runs again?',
  variants: moments,
  async run(day, size, endpoint, choice) {
    const parts: Findings[] = [];
    for (const moment of chosenOf(moments, choice)) {
      const found = await withCopyOf(day, endpoint, withBinaryLog, (copy) =>
        withSpool(copy, (older) => upgrade(older, day.shape, moment, durationMsOf(fullOpenMs, size, choice))),
      );
      const named = (text: string): string => `transaction ${moment} the build, ${text}`;
      for (const { readings, violations = [] } of found)
        parts.push({
          readings: readings.map((reading) => ({ ...reading, metric: named(reading.metric) })),
          violations: violations.map(named),
        });
    }
    return parts;
  },
};
