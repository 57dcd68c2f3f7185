/** A worker in plain Node. A wrong key or queue ends the process; SIGTERM lets running handlers finish. */
import { Worker } from '@spool/client';
import { handlers } from './handlers.js';
import { connection } from './orders.js';

const worker = new Worker({ ...connection, queue: 'orders', handlers, logger: console });
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => void worker.stop());
await worker.start();
