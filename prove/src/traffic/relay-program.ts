/** A relay in its own process, so that the prover can kill it. It ends with its parent. */
import { SpoolClient } from '@spool/client';
import { mysql2Driver, Outbox } from '@spool/client/outbox';
import { createPool } from 'mysql2/promise';

const [url = '', databaseUrl = ''] = process.argv.slice(2);

// The gateway at `url` adds the credentials.
const client = new SpoolClient({ url, apiKey: 'none' });
new Outbox(mysql2Driver(createPool(databaseUrl))).relay({ client, pollMs: 20, refusedRetryMs: 200 }).start();
process.once('disconnect', () => process.exit());
