/** The Node worker of `large-payloads`. For each task it prints its processor time so far, and a count from the payload. */
import type { WorkerTask } from '@spool/client';
import { loadClient } from '../checkouts.js';

const { SpoolClient, Worker } = await loadClient(process.argv[2]);
const { SPOOL_URL: url = '', SPOOL_API_KEY: apiKey = '', SPOOL_QUEUE: queue = '' } = process.env;

const measure = ({ payload }: WorkerTask): void => {
  const [content] = Object.values(payload as Record<string, string | unknown[]>);
  const { user, system } = process.cpuUsage();
  process.stdout.write(`${user + system} ${content?.length}\n`);
};

const client = new SpoolClient({ url, apiKey });
const worker = new Worker({ client, queue, concurrency: 8, handlers: measure });
process.once('SIGTERM', () => void worker.stop().then(() => process.exit()));
await worker.start();
