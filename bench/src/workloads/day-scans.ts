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

/** A search goes on in the next turn. If it began again, it would read only pages that are in memory. */
interface Search {
  cursor: string | null;
}

const besideScans = async (
  side: SpoolSide,
  operators: readonly Search[],
  run: () => Promise<number[]>,
): Promise<Findings> => {
  const reader = new Reader(side.api);
  const ended = new AbortController();
  const scan = async (search: Search): Promise<void> => {
    while (!ended.signal.aborted) {
      const query = {
        q: `payload:${rareWord}`,
        ...(search.cursor === null ? {} : { cursor: search.cursor }),
      };
      search.cursor = (await reader.json<Page>('/v1/search', query)).nextCursor;
    }
  };
  const measure = async (): Promise<Findings> => {
    const startedAtMs = performance.now();
    const delaysMs = await run().finally(() => ended.abort());
    const elapsedMs = performance.now() - startedAtMs;
    const searches = {
      metric: 'searches',
      unit: 'calls/s',
      value: rateOf(reader.requests, elapsedMs),
    } as const;
    return { readings: [...delayReadings(delaysMs, elapsedMs), ...(operators.length > 0 ? [searches] : [])] };
  };
  const [findings] = await Promise.all([measure(), ...operators.map(scan)]);
  return findings;
};

export const dayScans: DayWorkload = {
  title: 'Workers beside searches that scan',
  purpose: 'Whether three operators who search all payloads slow down the workers of the same replica.',
  variants: loads,
  run: (day, size, endpoint, choice) =>
    withCopyOf(day, endpoint, [], (copy) =>
      withSpool(copy, async (spool) => {
        await awaitIdSpans(copy.url, day.shape);
        const side = new SpoolQueues(spool);
        await side.prepare(queues, 1);
        const traffic = new Traffic(side);
        const stopWorkers = traffic.startWorkers();
        const turnMs = durationMsOf(fullTurnMs, size, choice);
        await traffic.run('peak', turnMs);
        const searches = Array.from({ length: 3 }, (): Search => ({ cursor: null }));
        const cases: [string, Search[]][] = [
          ['alone', []],
          ['beside three scans', searches],
        ];
        const parts: Findings[] = [];
        for (const load of chosenOf(loads, choice))
          parts.push(
            await compareInTurns(loadText(load), scaled(fullTurns, size, 1), cases, (operators) =>
              besideScans(spool, operators, () => traffic.run(load, turnMs)),
            ),
          );
        return [...parts, { readings: [], violations: [...(await stopWorkers()), ...traffic.violations()] }];
      }),
    ),
};
