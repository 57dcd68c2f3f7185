// @nightly It follows long paths in a browser, and takes eleven seconds to notice a stall.
import { describe, expect, it } from '@jest/globals';
import { holdOpen } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import type { Locator, Page } from 'playwright-core';
import { rowsOf, rowWith, setUpConsole } from './support/console.js';
import { expectCount, expectShown, expectSoundPage, expectText } from './support/page-checks.js';

const java = {
  type: 'org.springframework.jdbc.BadSqlGrammarException',
  message: 'PreparedStatementCallback; bad SQL grammar',
  stack: [
    'org.springframework.jdbc.BadSqlGrammarException: PreparedStatementCallback; bad SQL grammar',
    '\tat com.example.InvoiceDao.save(InvoiceDao.java:31)',
    "Caused by: java.sql.SQLSyntaxErrorException: Unknown column 'vat_id' in 'field list'",
    '\tat com.mysql.cj.jdbc.ClientPreparedStatement.execute(ClientPreparedStatement.java:912)',
    '\t... 1 more',
  ].join('\n'),
};
const python = {
  type: 'DeliveryError',
  message: 'Could not deliver the event',
  stack: [
    'Traceback (most recent call last):',
    '  File "/app/hooks.py", line 12, in sign',
    '    return Fernet(key)',
    'ValueError: Fernet key must be 32 bytes',
    '',
    'The above exception was the direct cause of the following exception:',
    '',
    'Traceback (most recent call last):',
    '  File "/app/hooks.py", line 30, in deliver',
    '    raise DeliveryError(text) from error',
    'DeliveryError: Could not deliver the event',
  ].join('\n'),
};
const wrapped = [
  { queue: 'invoices', error: java, name: 'SQLSyntaxErrorException' },
  { queue: 'webhooks', error: python, name: 'ValueError' },
];
const wrappers = /BadSqlGrammarException|DeliveryError/;

/** Thirteen problems in eight queues: five outages, and three queues with a held thread and other deaths. */
const makeIncident = async (calls: TaskCalls): Promise<void> => {
  const plain = ['checkout', 'crm-sync', 'emails'].map((queue) => ({
    queue,
    error: { type: 'HttpError', message: `The API behind ${queue} responded 401 Unauthorized` },
  }));
  for (const { queue, error } of [...wrapped, ...plain]) {
    await calls.putQueue(queue);
    await calls.enqueueBatch(queue, repeat(queue === 'emails' ? 8 : 10));
    await calls.fail(await calls.dequeue(queue, { max: 2 }), { error, retryAfterMs: 3_600_000 });
    await calls.fail(await calls.dequeue(queue, { max: 8 }), { error, retryable: false });
  }
  const rising = { payments: ['CardError', 'FraudError'], refunds: ['CardError'], shipping: [] };
  for (const [queue, types] of Object.entries(rising)) {
    await stage.client.queues.put(queue, { onDeath: 'hold' });
    // A completion after the deaths would soon end the rise of their error.
    await calls.enqueue(queue);
    await calls.complete([await calls.takeOne(queue)]);
    for (const type of types) {
      await calls.enqueueBatch(queue, repeat(3));
      await calls.fail(await calls.dequeue(queue, { max: 3 }), {
        error: { type, message: 'Declined' },
        retryable: false,
      });
    }
    for (const type of ['charge-card', 'book-parcel'])
      await stage.client.tasks.enqueue(queue, { type, threadId: `${queue}-4711`, payload: 1 });
    await calls.fail([await calls.takeOne(queue)], { error: python, retryable: false });
  }
};

const stage = setUpConsole(({ spool }) => makeIncident(new TaskCalls(spool.call)), {
  SPOOL_LOG_LEVEL: 'fatal',
});

const laptop = { width: 1366, height: 768 };

const openOnLaptop = async (): Promise<Page> => {
  const page = await stage.open('/');
  await page.setViewportSize(laptop);
  return page;
};

const expectOnFirstScreen = async (...parts: Locator[]): Promise<void> => {
  for (const part of parts) {
    await expectShown(part);
    expect(await part.evaluate((one) => one.getBoundingClientRect().bottom)).toBeLessThanOrEqual(
      laptop.height,
    );
  }
};

const healthOf = (page: Page): Locator => page.getByRole('region', { name: 'Health' });
const thirdThreadOf = (page: Page): Locator => page.locator('.strip-row').nth(2);

describe('an error that wraps another one', () => {
  it.each(wrapped)('has one row on the Overview, as $name', async ({ queue, name }) => {
    const page = await stage.open('/');
    await page.getByRole('region', { name: 'Errors' }).scrollIntoViewIfNeeded();
    const row = rowWith(page, 'Errors', queue);
    await expectCount(row, 1);

    const [error, , , dead, attempts] = await row.getByRole('cell').allInnerTexts();
    expect([error, attempts, dead]).toEqual([expect.stringContaining(name), '10', '8']);
    await expectShown(row.getByRole('button', { name: `Retry now in ${queue}` }));
    await row.getByRole('link', { name }).click();
    await expectCount(rowsOf(page, 'Dead tasks'), 8);
  });

  it.each(wrapped)('is $name in every list', async ({ queue, name }) => {
    const lists = [
      '/',
      '/alerts',
      `/queues/${queue}`,
      '/dlq',
      `/dlq?view=tasks&queue=${queue}`,
      `/tasks?q=queue:${queue}`,
    ];
    for (const path of lists) {
      const page = await stage.open(path);
      await expectText(page, name);
      await expectCount(page.locator('.mantine-Skeleton-root'), 0);
      expect(await page.getByRole('main').innerText()).not.toMatch(wrappers);
    }
  });

  it('has its usual name on the page of a thread, while it waits for a retry and after it has ended', async () => {
    const calls = new TaskCalls(stage.spool.call);
    const queue = await calls.makeQueue({ backoff: { type: 'fixed', initialMs: 600_000 } });
    for (const retryable of [true, false]) {
      const threadId = `wrapped-${retryable}`;
      const ids = idsOf(await calls.enqueueBatch(queue, repeat(2, { threadId })));
      for (const _ of ids) await calls.fail([await calls.takeOne(queue)], { error: python, retryable });
      const table = (await stage.open(`/threads/line?threadId=${threadId}`)).getByRole('table').last();
      await expectShown(table.getByText('ValueError').first());
      await expectCount(table.getByText(wrappers), 0);
      await calls.delete(ids);
    }
    await calls.call('DELETE', `/v1/queues/${queue}`);
  });
});

describe('the first screen of a laptop', () => {
  it('shows the worst of 13 problems in 8 queues, and three threads', async () => {
    const page = await openOnLaptop();
    const health = healthOf(page);

    await expectOnFirstScreen(
      health.getByRole('heading', { name: '13 problems' }),
      health.getByRole('listitem').filter({ hasText: /invoices.*Every .*SQLSyntaxErrorException/ }),
      health.getByRole('button', { name: /^Show 4 more emails ?, payments/ }),
      thirdThreadOf(page),
    );
    await health.getByRole('button', { name: 'Show 4 more' }).click();
    await expectCount(health.getByRole('heading', { level: 3 }), 8);
  });

  it('counts the stuck threads of all queues, as the page Threads does', async () => {
    const page = await openOnLaptop();
    await page.getByRole('link', { name: '3 stuck' }).click();
    await expectShown(page.getByRole('button', { name: 'Stuck 3', pressed: true }));
  });

  it('has no barrier in an incident', async () => {
    await expectSoundPage(await stage.load('/'), '13 problems');
  });

  it('still shows three threads below the notice of a stall', async () => {
    const { spool } = stage;
    const other = await holdOpen(spool, 'LOCK TABLES transaction_marks READ', []);
    try {
      await until('the stall is noticed', () => spool.database.stalledSinceMs !== null);
      const page = await openOnLaptop();

      await expectOnFirstScreen(
        healthOf(page).getByText('The database does not commit'),
        healthOf(page).getByRole('heading', { level: 3 }).nth(3),
        thirdThreadOf(page),
      );
    } finally {
      await other.end();
    }
  });
});

it('names the errors of a restart by their root causes', async () => {
  const calls = new TaskCalls(stage.spool.call);
  const { id } = await stage.client.operations.create({ action: 'restart', filter: { queue: 'invoices' } });
  await until('the restart', async () => (await stage.client.queues.get('invoices')).counts.ready === 8);
  await calls.fail([await calls.takeOne('invoices')], { error: java, retryable: false });
  await calls.fail([await calls.takeOne('invoices')], { error: python, retryAfterMs: 3_600_000 });

  const page = await stage.open(`/operations/${id}`);

  await expectText(page, 'SQLSyntaxErrorException');
  await expectText(page, 'ValueError');
  expect(await page.getByRole('main').innerText()).not.toMatch(wrappers);
});
