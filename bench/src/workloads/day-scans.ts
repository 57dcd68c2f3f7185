/**
 * The workload `day-scans` runs the traffic of `steady-load` on one replica: alone, beside three operators
 * who search all payloads, and beside ten consoles. The three cases take three turns each.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { DayWorkload, Findings } from '../day/day-workload.js';
import { awaitIdSpans } from '../day/id-spans.js';
import { withCopyOf } from '../day/kept-days.js';
import { type Page, Reader } from '../day/reader.js';
import { rareWord } from '../day/shape.js';
import { compareInTurns } from '../day/turns.js';
import { withSpool } from '../day/with-spool.js';
import { SpoolQueues } from '../sides/spool-queues.js';
import type { SpoolSide } from '../sides/spool-side.js';
import { chosenOf, durationMsOf } from '../variants.js';
import { delayReadings, loadText, queues, Traffic } from './steady-traffic.js';
import { rateOf, scaled } from './workload.js';

const loads = [100, 'peak'] as const;
const fullTurns = 3;
const fullTurnMs = 10_000;

/** What an operator asks for until the turn ends. */
type Operator = (reader: Reader, ended: AbortSignal) => Promise<void>;

/** A search goes on in the next turn. If it began again, it would read only pages that are in memory. */
const searcher = (): Operator => {
  let cursor: string | null = null;
  return async (reader, ended) => {
    while (!ended.aborted) {
      const query = { q: `payload:${rareWord}`, ...(cursor === null ? {} : { cursor }) };
      cursor = (await reader.json<Page>('/v1/search', query)).nextCursor;
    }
  };
};

const consoles = 10;
const refreshMs = 2_000;

/** A console that shows the page Threads. The consoles refresh one after the other. */
const watcher =
  (place: number): Operator =>
  async (reader, ended) => {
    await pause((place * refreshMs) / consoles);
    while (!ended.aborted)
      await Promise.all([reader.text('/v1/thread-strips'), reader.text('/v1/problems'), pause(refreshMs)]);
  };

const besideOperators = async (
  side: SpoolSide,
  operators: readonly Operator[],
  run: () => Promise<number[]>,
): Promise<Findings> => {
  const reader = new Reader(side.api);
  const ended = new AbortController();
  const measure = async (): Promise<Findings> => {
    const startedAtMs = performance.now();
    const delaysMs = await run().finally(() => ended.abort());
    const elapsedMs = performance.now() - startedAtMs;
    const calls = {
      metric: "operators' calls",
      unit: 'calls/s',
      value: rateOf(reader.requests, elapsedMs),
    } as const;
    return { readings: [...delayReadings(delaysMs, elapsedMs), ...(operators.length > 0 ? [calls] : [])] };
  };
  const [findings] = await Promise.all([measure(), ...operators.map((ask) => ask(reader, ended.signal))]);
  return findings;
};

export const dayScans: DayWorkload = {
  question:
    'Do three operators who search all payloads, or ten consoles that show Threads, slow down the workers of the same replica?',
  variants: loads,
  run: (day, size, endpoint, choice) =>
    withCopyOf(day, endpoint, [], (copy) =>
      withSpool(copy, async (spool) => {
        await awaitIdSpans(copy.url, day.shape);
        const side = new SpoolQueues(spool);
        await side.prepare(queues, {});
        const traffic = new Traffic(side);
        const stopWorkers = traffic.startWorkers();
        const turnMs = durationMsOf(fullTurnMs, size, choice);
        await traffic.run('peak', turnMs);
        const cases: [string, Operator[]][] = [
          ['alone', []],
          ['beside three scans', Array.from({ length: 3 }, searcher)],
          ['beside ten consoles', Array.from({ length: consoles }, (_, place) => watcher(place))],
        ];
        const parts: Findings[] = [];
        for (const load of chosenOf(loads, choice))
          parts.push(
            await compareInTurns(loadText(load), scaled(fullTurns, size, 1), cases, (operators) =>
              besideOperators(spool, operators, () => traffic.run(load, turnMs)),
            ),
          );
        return [...parts, { readings: [], violations: [...(await stopWorkers()), ...traffic.violations()] }];
      }),
    ),
};
