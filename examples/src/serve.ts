/** Starts a shop on port 4000, or on SHOP_PORT: `node examples/dist/serve.js express`, or `nest`. */
import { SpoolClient } from '@spool/client';
import { createExpressShop } from './express-shop.js';
import { createNestShop } from './nest-shop.js';
import { connection } from './orders.js';

const port = Number(process.env['SHOP_PORT'] ?? 4000);

if (process.argv[2] === 'nest') {
  const app = await createNestShop(connection);
  await app.enableShutdownHooks().listen(port, '127.0.0.1');
} else {
  createExpressShop(new SpoolClient(connection)).listen(port, '127.0.0.1');
}
