/** A worker program. It prints its events, a line each, and stops gracefully on SIGTERM. */
import { setTimeout as pause } from 'node:timers/promises';
import { Worker } from '@spool/client';

const { SPOOL_URL: url, SPOOL_API_KEY: apiKey, SPOOL_QUEUE: queue, GRACE_MS: graceMs } = process.env;

/** @param {string} line */
const print = (line) => void process.stdout.write(`${line}\n`);

const worker = new Worker({
  url: String(url),
  apiKey: String(apiKey),
  queue: String(queue),
  workerId: String(process.env.WORKER_ID),
  concurrency: Number(process.env.CONCURRENCY ?? 1),
  handlers: {
    quick: ({ id }) => print(`ran ${id}`),
    slow: async ({ id, signal, payload }) => {
      print(`began ${id}`);
      await pause(Number(payload), undefined, { signal });
      print(`ran ${id}`);
    },
  },
});
worker.on('taken', ({ tasks }) => tasks.forEach(({ id }) => print(`took ${id}`)));
worker.on('leaseLost', ({ task }) => print(`lost ${task.id}`));
worker.on('settled', ({ task, outcome }) => print(`${outcome} ${task.id}`));
void worker.start();
process.once('SIGTERM', () => {
  print('stopping');
  void worker.stop({ graceMs: Number(graceMs) }).then(() => print('stopped'));
});
