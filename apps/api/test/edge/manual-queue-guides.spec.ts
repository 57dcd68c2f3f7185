import { readFile } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { inRepository } from '../support/manual.js';
import { testGuides } from '../support/guide-examples.js';
import { setUpSpool } from '../support/spool.js';
import { setUpTerminal } from '../support/terminal.js';

const spool = setUpSpool({ environment: { SPOOL_PUSH_ALLOW: '127.0.0.0/8' } });
const terminal = setUpTerminal(spool);
const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });

describe('The guides on queues', () => {
  testGuides(terminal, {
    'breaker.md': { check: ['breakerStatus?.state', 'open'] },
    'bulk-changes.md': {
      check: ['[total, operation.canary, (await spool.operations.get(id)).total]', [0, 5, 1]],
    },
    'hot-threads.md': { check: ["(await spool.queues.get('ledger')).lookahead", 100] },
    'priorities-and-limits.md': {
      check: [
        `(await spool.tasks.dequeue('exports', { workerId: 'test', max: 9 })).tasks`,
        [{ payload: 'audit' }, { payload: 'monthly' }],
      ],
    },
    'push.md': {
      given: `process.env.SPOOL_PUSH_SECRET = 'whsec_${'a'.repeat(32)}';`,
      check: ["(await spool.queues.pushSecret('parcels')).secret", `whsec_${'a'.repeat(32)}`],
    },
    'retries-and-dead-tasks.md': {
      given: `await spool.queues.put('webhooks');
      await spool.tasks.enqueue('webhooks', { payload: 'dies', maxAttempts: 1 });
      for (const { id, leaseToken } of (await spool.tasks.dequeue('webhooks', { workerId: 'test' })).tasks)
        await spool.tasks.fail(id, { leaseToken, error: { message: 'Down.' } });`,
      check: [
        `(await spool.tasks.dequeue('webhooks', { workerId: 'test', waitMs: 20_000 })).tasks`,
        [{ payload: 'dies' }],
      ],
    },
    'schedules.md': {
      check: [`(await spool.schedules.listRuns('nightly-report')).items.length >= 3`, true],
    },
  });

  it('show only cron expressions that the service accepts', async () => {
    const page = await readFile(inRepository('docs/guides/schedules.md'), 'utf8');
    const expressions = page.match(/(?<=^\| `)[@*\d][^`]*/gm) ?? [];
    expect(expressions).not.toEqual([]);
    for (const cron of expressions)
      await expect(makeClient().schedules.preview({ specs: [{ cron }] })).resolves.toBeDefined();
  });

  it('name the days of an expression with both day fields', async () => {
    const specs = [{ cron: '0 0 */2 * MON' }];
    const preview = await makeClient().schedules.preview({ specs });
    const days = preview.items.map(({ dueAt }) => new Date(dueAt));
    const evenDays = days.filter((day) => day.getUTCDate() % 2 === 0);
    expect(new Set(evenDays.map((day) => day.getUTCDay()))).toEqual(new Set([1]));
    expect(evenDays.length).toBeLessThan(days.length);
  });
});
