import { describe, expect } from '@jest/globals';
import { testGuides } from '../support/guide-examples.js';
import { createTestDatabase, forAllTests, setUpSpool } from '../support/spool.js';
import { setUpTerminal } from '../support/terminal.js';

const spool = setUpSpool();
const terminal = setUpTerminal(spool);
const shopDatabase = forAllTests(createTestDatabase, (database) => database.drop());

describe('The guides on programming', () => {
  testGuides(
    terminal,
    {
      'deduplication.md': {
        check: [
          `[second.id === first.id, second.deduplicated, await spool.tasks.get((await spool.tasks.list({ queue: 'invoices' })).items[0]!.id)]`,
          [true, true, { payload: { version: 3 } }],
        ],
      },
      'expiry.md': {
        check: [
          '[sent, state, typeof (await spool.tasks.get(fresh.id)).expiresAt]',
          [['4711'], 'CANCELLED', 'string'],
        ],
      },
      'follow-ups.md': {
        check: [
          `[shipments, (await spool.tasks.list({ queue: 'checkout' })).items]`,
          [
            [{ state: 'COMPLETED', result: expect.stringMatching(/^Shipped after task \d+$/) }],
            [{ type: 'ship' }, { type: 'charge', attempt: 2 }],
          ],
        ],
      },
      'joins.md': {
        check: [
          '[summary, await spool.joins.get(join.id)]',
          ['Sent 500 invoices of March', { state: 'closed' }],
        ],
      },
      'order-and-holds.md': {
        check: [
          `(await spool.tasks.dequeue('ledger', { workerId: 'test', max: 9 })).tasks`,
          [{ payload: 'deposit' }],
        ],
      },
      'outbox.md': {
        given: `import { createPool } from 'mysql2/promise';
      const pool = createPool(process.env.SHOP_DATABASE_URL!);
      await pool.query('CREATE TABLE orders (id INT PRIMARY KEY)');`,
        check: [
          `(await spool.tasks.dequeue('receipts', { workerId: 'test', waitMs: 30_000 })).tasks`,
          [{ payload: { order: 1 } }],
        ],
      },
      'testing.md': { check: [`memory.tasks('reminders')`, [{ state: 'COMPLETED' }]] },
      'workers.md': {
        check: [
          `[receipt, await spool.tasks.waitFor((await spool.tasks.list({ queue: 'shipping' })).items[0]!.id)]`,
          ['Paid 700', { state: 'COMPLETED' }],
        ],
      },
    },
    () => ({ SHOP_DATABASE_URL: shopDatabase().url }),
  );
});
