/** A worker with default options that prints the lines of a conformance program. Node's own one reads JSON as text. */
import type { WorkerTask } from '@spool/client';
import { loadClient } from '../checkouts.js';

const { SpoolClient, Worker } = await loadClient(process.argv[2]);
const { SPOOL_URL: url = '', SPOOL_API_KEY: apiKey = '', SPOOL_QUEUE: queue = '' } = process.env;

const order = ({ id }: WorkerTask) => {
  process.stdout.write(`start ${id}\n`);
  process.stdout.write(`end ${id}\n`);
  return {};
};

const worker = new Worker({
  client: new SpoolClient({ url, apiKey }),
  queue,
  concurrency: Number(process.env['CONFORMANCE_SLOTS']),
  handlers: { order },
});
process.once('SIGTERM', () => void worker.stop().then(() => process.exit()));
await worker.start();
