/**
 * The soak. Two replicas get about 100 tasks per second for an hour, with a retention of two minutes. The
 * calls alternate between the replicas. Thread ids, limit keys, deduplication keys, tags, worker ids and
 * error texts are always new. The soak creates a join every second. Every five seconds, it creates, uses and
 * deletes a queue.
 *
 * The latency is the time from the start of an enqueue until a worker has the task. The heap includes
 * buffers, and is read after a full collection. `growth.ts` has the growth that each figure is allowed.
 */
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { quantile, sized, tasksText } from '../readings.js';
import type { SpoolSide } from '../sides/spool-side.js';
import type { Workload } from '../workloads/workload.js';
import { growthOf, longKeptTables, type Sampled } from './growth.js';
import { readTableSizes } from './table-sizes.js';
import { Traffic } from './traffic.js';

const sampleCount = 60;
const samplesFile = new URL('../../.data/soak.jsonl', import.meta.url);

const takeSample = async (side: SpoolSide, traffic: Traffic): Promise<Sampled[]> => {
  const latenciesMs = traffic.latenciesMs.splice(0);
  const sample = (latenciesMs.length === 0 ? [] : [50, 95]).map((rank): Sampled => ({
    metric: `latency, p${rank}`,
    unit: 'ms',
    kind: 'latency',
    value: quantile(latenciesMs, rank / 100),
  }));
  for (const [index, replica] of side.replicas.entries())
    sample.push(
      {
        metric: `resident memory of replica ${index + 1}`,
        unit: 'MB',
        kind: 'memory',
        value: replica.memoryMb() ?? 0,
      },
      { metric: `heap of replica ${index + 1}`, unit: 'MB', kind: 'heap', value: await replica.heapMb() },
    );
  for (const { table, rows, bytes } of await readTableSizes(side.endpoint.url)) {
    const isRetained = longKeptTables.includes(table);
    sample.push(
      { metric: `rows of ${table}`, unit: 'rows', kind: isRetained ? 'retained' : 'rows', value: rows },
      {
        metric: `file of ${table}`,
        unit: 'MB',
        kind: isRetained ? 'retained' : 'file',
        value: bytes / 2 ** 20,
      },
    );
  }
  return sample;
};

const takeSamples = async (side: SpoolSide, traffic: Traffic, durationMs: number): Promise<Sampled[][]> => {
  mkdirSync(new URL('.', samplesFile), { recursive: true });
  writeFileSync(samplesFile, '');
  const startedAtMs = performance.now();
  const samples: Sampled[][] = [];
  for (let number = 1; number <= sampleCount; number += 1) {
    await pause(Math.max(0, startedAtMs + (number * durationMs) / sampleCount - performance.now()));
    const sample = await takeSample(side, traffic);
    samples.push(sample);
    const values = Object.fromEntries(sample.map(({ metric, value }) => [metric, value]));
    appendFileSync(samplesFile, `${JSON.stringify({ tasks: traffic.ended, ...values })}\n`);
    console.error(`Sample ${number} of ${sampleCount}, after ${tasksText(traffic.ended)}`);
  }
  return samples;
};

export const soak: Workload<SpoolSide> = {
  question: 'Do memory, latency or a table grow during a long run on two replicas?',
  async run(side, size) {
    const durationMs = 3_600_000 * size;
    const traffic = new Traffic([side.client, await side.openReplica()], performance.now() + durationMs);
    const [samples] = await Promise.all([takeSamples(side, traffic, durationMs), traffic.run()]);
    const growths = growthOf(samples);
    const readings = growths.flatMap(({ metric, unit, early, late }) => [
      { metric: `${metric}, early`, unit, value: early },
      { metric: `${metric}, late`, unit, value: late },
    ]);
    const violations = growths
      .filter(({ isFlat }) => !isFlat)
      .map(
        ({ metric, unit, early, late }) =>
          `the ${metric} grew from ${early.toFixed(1)} to ${late.toFixed(1)} ${unit}`,
      );
    if (traffic.ended !== traffic.enqueued)
      violations.push(`${traffic.ended} of ${traffic.enqueued} tasks ended`);
    return { readings: sized(tasksText(traffic.enqueued), readings), violations };
  },
};
