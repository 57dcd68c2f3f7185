/**
 * The workload `libraries`. Each worker drains 1,000 threads after a warm-up. Its handlers only print two
 * lines.
 */
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { Ledger } from '../ledger.js';
import { memoryReading, ratioReading, type Reading, sized, tasksText } from '../readings.js';
import { sendBatches } from '../sides/side.js';
import { queue, type SpoolSide, taskInput } from '../sides/spool-side.js';
import { buildWorkerPrograms, startWorker, type Command } from '../sides/worker-programs.js';
import { residentMemoryMb } from '../task-costs.js';
import { type BenchTask, TaskGenerator } from '../task.js';
import { batches, rateOf, scaled, stallTimeoutMs, type Workload } from './workload.js';

const slots = 64;

/** Returns the tasks by their ids, which are all that a worker prints. */
const fill = async ({ client }: SpoolSide, count: number): Promise<Map<string, BenchTask>> => {
  const byId = new Map<string, BenchTask>();
  await sendBatches(new TaskGenerator().spread(count, 1_000), batches.enqueue, async (batch) => {
    const orders = batch.map((task) => ({ ...taskInput(task), type: 'order', payload: {} }));
    const { tasks } = await client.tasks.enqueueBatch(queue, orders);
    for (const [index, task] of batch.entries()) byId.set(tasks[index]?.id ?? '', task);
  });
  return byId;
};

/** Drains twice the count. The first half warms the worker up. */
const drain = async (side: SpoolSide, name: string, command: Command, count: number) => {
  const tasks = await fill(side, 2 * count);
  const ledger = new Ledger({ isOrdered: true });
  const worker = startWorker(side, command, {
    CONFORMANCE_MODE: 'work',
    CONFORMANCE_SLOTS: String(slots),
    CONFORMANCE_GRACE_MS: String(stallTimeoutMs),
  });
  const stall = setTimeout(() => worker.kill('SIGKILL'), stallTimeoutMs);
  const marks: { atMs: number; memoryMb: number | null }[] = [];
  let ended = 0;
  createInterface(worker.stdout).on('line', (line) => {
    const [event, id = ''] = line.split(' ');
    const task = tasks.get(id);
    if (task === undefined) return;
    if (event === 'start') ledger.begin(task);
    if (event !== 'end') return;
    ledger.end(task, 'completed');
    stall.refresh();
    ended += 1;
    if (ended % count === 0)
      marks.push({ atMs: performance.now(), memoryMb: residentMemoryMb(worker.pid ?? 0) });
    if (ended === tasks.size) worker.kill('SIGTERM');
  });
  await once(worker, 'close').finally(() => clearTimeout(stall));
  const [warm, end] = marks;
  if (warm === undefined || end === undefined)
    throw new Error(`The ${name} worker ended after ${ended} tasks.`);
  const rate: Reading = {
    metric: `drained by ${name}`,
    unit: 'tasks/s',
    value: rateOf(count, end.atMs - warm.atMs),
  };
  const memory = [
    ...memoryReading(`memory of ${name} after the warm-up`, warm.memoryMb),
    ...memoryReading(`memory of ${name} at the end`, end.memoryMb),
  ];
  return { rate, memory, violations: ledger.violations(tasks.size) };
};

export const libraries: Workload<SpoolSide> = {
  question: `How fast is one worker of each library with ${slots} slots, and how much memory does it need? Java's heap is limited to 128 MB.`,
  answer: /^drained by | at the end$/,
  async run(side, size, { checkout }) {
    const count = scaled(30_000, size);
    const readings: Reading[] = [];
    const violations: string[] = [];
    for (const [name, command] of await buildWorkerPrograms(checkout)) {
      const run = await drain(side, name, command, count);
      const [ofNode] = readings;
      const ratio = ofNode === undefined ? [] : [ratioReading(`${name} ÷ Node`, run.rate, ofNode)];
      readings.push(run.rate, ...ratio, ...run.memory);
      violations.push(...run.violations);
    }
    return { readings: sized(tasksText(count), readings), violations };
  },
};
