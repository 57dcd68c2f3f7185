import { setTimeout as pause } from 'node:timers/promises';
import type { Reading } from '../readings.js';
import { readColumn, readNumber, withConnection } from './connection.js';
import { type DayShape, lastIdOf } from './shape.js';

const pollMs = 250;
/** Longer than the interval of the job. It leaves out the newest tasks, so the spans may end before the day does. */
const quietMs = 20_000;
/** With more ids left, the job is only slow, and a measurement would come too early. */
const mostLeftOut = 50_000;
const stalledMs = 180_000;

/** Waits until a new replica has noted the enqueue times of the day's ids. An older schema has no such table. */
export const awaitIdSpans = (url: string, shape: DayShape): Promise<Reading[]> =>
  withConnection(url, async (connection) => {
    if (!(await readColumn(connection, 'SHOW TABLES')).includes('id_spans')) return [];
    const startedAtMs = performance.now();
    let last = { id: 0, atMs: startedAtMs };
    while (last.id < lastIdOf(shape)) {
      const waitedMs = performance.now() - last.atMs;
      if (waitedMs > quietMs && lastIdOf(shape) - last.id <= mostLeftOut) break;
      if (waitedMs > stalledMs) throw new Error(`The spans of ids have stopped at ${last.id}.`);
      await pause(pollMs);
      const id = await readNumber(connection, 'SELECT MAX(last_id) FROM id_spans');
      if (id > last.id) last = { id, atMs: performance.now() };
    }
    return [{ metric: 'filling the spans of ids', unit: 'ms', value: last.atMs - startedAtMs }];
  });
