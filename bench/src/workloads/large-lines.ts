/**
 * The workload `large-lines`. `spool enqueue` reads a file of payloads of 243 KiB, or of small ones. The times include the
 * start of the command and both of its passes. The service's work counts in the time, but not in the processor time.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createReadStream } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { devNull } from 'node:os';
import path from 'node:path';
import type { Readable } from 'node:stream';
import { text as readText } from 'node:stream/consumers';
import { isDeepStrictEqual } from 'node:util';
import { ownCheckout } from '../checkouts.js';
import { sized, tasksText } from '../readings.js';
import { queue, type SpoolSide } from '../sides/spool-side.js';
import { chosenOf } from '../variants.js';
import { largePayloads, shapes } from './large-payloads.js';
import { scaled, sideBySide, type Workload, type WorkloadRun } from './workload.js';

const usageProbe = new URL('../sides/usage-probe.js', import.meta.url).href;

const payloads = { ...largePayloads, small: () => ({ id: 1_042, sku: 'SKU-7', price: 19.5 }) };

const forms = {
  lines: { options: [], textOf: (json: string, count: number) => `${json}\n`.repeat(count) },
  stdin: { options: [], textOf: (json: string, count: number) => `${json}\n`.repeat(count) },
  array: {
    options: ['--array'],
    textOf: (json: string, count: number) => `[${`${json},\n`.repeat(count - 1)}${json}]`,
  },
  csv: {
    options: ['--tasks'],
    textOf: (json: string, count: number) => `payload\n${`"${json.replaceAll('"', '""')}"\n`.repeat(count)}`,
  },
};

type Form = keyof typeof forms;
const otherForms: readonly Form[] = ['stdin', 'array', 'csv'];

const runCommand = async ({ api, endpoint }: SpoolSide, file: string, form: Form) => {
  const program = path.join(endpoint.checkout ?? ownCheckout, 'apps/cli/bin/spool.js');
  const input = ['--file', form === 'stdin' ? '-' : file, ...forms[form].options];
  const startedAtMs = performance.now();
  const command = spawn(
    process.execPath,
    ['--import', usageProbe, program, '--env-file', devNull, 'enqueue', queue, '--json', ...input],
    { env: { SPOOL_URL: api.url, SPOOL_API_KEY: api.apiKey }, stdio: ['pipe', 'pipe', 'inherit', 'pipe'] },
  );
  if (form === 'stdin' && command.stdin !== null) createReadStream(file).pipe(command.stdin);
  const [printed, usage] = await Promise.all([
    readText(command.stdio[1] as Readable),
    readText(command.stdio[3] as Readable),
    once(command, 'close'),
  ]);
  const elapsedMs = performance.now() - startedAtMs;
  if (command.exitCode !== 0) throw new Error(`spool enqueue ended with ${command.exitCode}.`);
  const [processorMs = 0, memoryMb = 0] = usage.split(' ').map(Number);
  const batches = printed.trim().split('\n');
  const ids = batches.flatMap((line) => (JSON.parse(line) as { ids: string[] }).ids);
  return { elapsedMs, processorMs, memoryMb, ids };
};

const enqueueFile = async (side: SpoolSide, payload: unknown, count: number, form: Form) => {
  const file = path.join(side.endpoint.directory, 'tasks.txt');
  await writeFile(file, forms[form].textOf(JSON.stringify(payload), count));
  const run = await runCommand(side, file, form).finally(() => rm(file));
  const last = await side.client.tasks.get(run.ids.at(-1) ?? '');
  return {
    readings: sized(tasksText(count), [
      { metric: 'time', unit: 'µs/task', value: (run.elapsedMs * 1_000) / count },
      { metric: 'CPU of the command', unit: 'µs/task', value: (run.processorMs * 1_000) / count },
      { metric: 'peak memory', unit: 'MB', value: run.memoryMb },
    ]),
    violations: [
      ...(new Set(run.ids).size === count ? [] : [`${run.ids.length} of ${count} tasks were enqueued`]),
      ...(isDeepStrictEqual(last.payload, payload) ? [] : ['a payload has changed']),
    ],
  };
};

export const largeLines: Workload<SpoolSide> = {
  question: 'How much time and memory does `spool enqueue` need for payloads of 243 KiB?',
  variants: [...shapes, 'small', 'lines', ...otherForms],
  async run(side, size, _endpoint, choice) {
    const runs: Record<string, WorkloadRun> = {};
    // The other payloads and forms run only when they are named.
    const named = <Variant extends string>(usual: Variant, others: readonly Variant[]) =>
      others.some((other) => choice.variants.includes(other))
        ? chosenOf([usual, ...others], choice)
        : [usual];
    for (const shape of named<keyof typeof payloads>('objects', ['text', 'numbers', 'small']))
      for (const form of named('lines', otherForms)) {
        const count = scaled(shape === 'small' ? 20_000 : 300, size, 2);
        runs[`${shape}, ${form}`] = await enqueueFile(side, payloads[shape](), count, form);
      }
    return sideBySide(runs);
  },
};
