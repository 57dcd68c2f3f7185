/**
 * The workload `large-payloads`. A worker with 8 slots drains payloads of 243 KiB, and its handler only reads each one.
 * The first quarter of the tasks warms it up. A typed handler of Python gets dataclasses, with a Decimal for each price.
 */
import { once } from 'node:events';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { ownCheckout } from '../checkouts.js';
import { ratioReading, sized, tasksText, type Reading } from '../readings.js';
import { queue, type SpoolSide } from '../sides/spool-side.js';
import { installPython, startWorker, type Command } from '../sides/worker-programs.js';
import { chosenOf } from '../variants.js';
import { largePayloads, shapes, type Shape } from './large-payloads.js';
import { scaled, sideBySide, stallTimeoutMs, type Workload, type WorkloadRun } from './workload.js';

const nodeWorker = fileURLToPath(new URL('../sides/payload-worker.js', import.meta.url));
const pythonWorker = path.join(ownCheckout, 'bench/src/sides/payload_worker.py');
const handlers = ['untyped', 'typed'] as const;
const batchTasks = 16;

const drain = async (side: SpoolSide, shape: Shape, count: number, [name, command]: [string, Command]) => {
  const payload = largePayloads[shape]();
  for (let sent = 0; sent < count; sent += batchTasks) {
    const tasks = Array.from({ length: Math.min(batchTasks, count - sent) }, () => ({ payload }));
    await side.client.tasks.enqueueBatch(queue, tasks);
  }
  const worker = startWorker(side, command, {
    PYTHONPATH: path.join(side.endpoint.checkout ?? ownCheckout, 'sdks/python/src'),
  });
  const stall = setTimeout(() => worker.kill('SIGKILL'), stallTimeoutMs);
  const lines: number[][] = [];
  createInterface(worker.stdout).on('line', (line) => {
    stall.refresh();
    if (lines.push(line.split(' ').map(Number)) === count) worker.kill('SIGTERM');
  });
  await once(worker, 'close').finally(() => clearTimeout(stall));
  const warmUp = Math.floor(count / 4);
  const usedUs = (lines.at(-1)?.[0] ?? 0) - (lines[warmUp - 1]?.[0] ?? 0);
  const reading: Reading = { metric: `CPU of ${name}`, unit: 'µs/task', value: usedUs / (count - warmUp) };
  const [content] = Object.values<string | unknown[]>(payload);
  const isRight = lines.length === count && lines.every(([, length]) => length === content?.length);
  return { reading, violations: isRight ? [] : [`${name} did not get each payload once and whole`] };
};

export const payloadWorkers: Workload<SpoolSide> = {
  question:
    'How much processor time does a worker in Python need for a payload of 243 KiB, beside one in Node?',
  variants: [...shapes, ...handlers, 'async'],
  async run(side, size, { checkout = ownCheckout }, choice) {
    const count = scaled(64, size, 32);
    const python = await installPython(ownCheckout);
    const style = choice.variants.includes('async') ? 'async' : 'sync';
    const runs: Record<string, WorkloadRun> = {};
    for (const shape of chosenOf(shapes, choice)) {
      const node = await drain(side, shape, count, ['Node', [process.execPath, nodeWorker, checkout]]);
      const [readings, violations] = [[node.reading], node.violations];
      for (const handler of chosenOf(handlers, choice)) {
        const name = `${handler} ${style} Python`;
        const run = await drain(side, shape, count, [name, [python, '-B', pythonWorker, handler, style]]);
        readings.push(run.reading, ratioReading(`${name} ÷ Node`, run.reading, node.reading));
        violations.push(...run.violations);
      }
      runs[shape] = { readings: sized(tasksText(count), readings), violations };
    }
    return sideBySide(runs);
  },
};
