/** Moves the tasks of committed orders from the shop's database (SHOP_DATABASE_URL) to Spool. */
import { once } from 'node:events';
import { SpoolClient } from '@spool/client';
import { mysql2Driver, Outbox } from '@spool/client/outbox';
import { createPool } from 'mysql2/promise';
import { connection } from './orders.js';

const pool = createPool({
  uri: process.env['SHOP_DATABASE_URL'] ?? 'mysql://root@127.0.0.1/shop',
  allowPublicKeyRetrieval: true, // only for a MySQL without TLS
});
const relay = new Outbox(mysql2Driver(pool)).relay({ client: new SpoolClient(connection) });
relay.start();
await once(process, 'SIGTERM');
await relay.stop();
await pool.end();
