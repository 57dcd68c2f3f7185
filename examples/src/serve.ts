/** Starts a shop on port 4000: `node examples/dist/serve.js express`, or `nest`. */
import { SpoolClient } from '@spool/client';
import { createExpressShop } from './express-shop.js';
import { createNestShop } from './nest-shop.js';
import { connection } from './orders.js';

if (process.argv[2] === 'nest') {
  const app = await createNestShop(connection);
  await app.enableShutdownHooks().listen(4000, '127.0.0.1');
} else {
  createExpressShop(new SpoolClient(connection)).listen(4000, '127.0.0.1');
}
