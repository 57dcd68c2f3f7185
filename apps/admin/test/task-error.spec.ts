// @slow It opens several pages in a browser.
import { describe, expect, it } from '@jest/globals';
import { makeDeadTask } from '@spool/test-bed/support/picture.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { rowsOf, setUpConsole } from './support/console.js';
import { expectCount, expectGone, expectNoBarrier, expectShown } from './support/page-checks.js';

const stage = setUpConsole();

const wrapped = (cause: string, message = 'Booking failed') => ({
  type: 'java.lang.IllegalStateException',
  message,
  stack: [
    `java.lang.IllegalStateException: ${message}`,
    '\tat com.acme.Orders.pay(Orders.java:12)',
    `Caused by: ${cause}`,
    ...Array.from({ length: 50 }, (_, index) => `\tat org.h2.Engine.step${index}(Engine.java:7)`),
    '\tat com.acme.Ledger.book(Ledger.java:41)',
  ].join('\n'),
});
const deadlock = 'java.sql.SQLException: Deadlock';

const die = async (error = wrapped(deadlock), queue = freshName('errors')) => {
  await stage.client.queues.put(queue, {});
  const payload = { order: 17, note: 'long '.repeat(500) };
  return { queue, id: await makeDeadTask(stage.client, queue, { payload }, error) };
};

describe('a dead task', () => {
  it.each([
    { width: 1440, height: 900 },
    { width: 390, height: 664 },
  ])('has its root cause, frame and payload on a first screen of $width pixels', async (viewport) => {
    const long = ' and more'.repeat(500);
    const { queue, id } = await die(wrapped(deadlock + long, long));
    for (const address of [`/tasks/${id}`, `/dlq?view=tasks&queue=${queue}&open=${id}`]) {
      const page = await stage.open(address);
      await page.setViewportSize(viewport);
      const cause = page.getByRole('region', { name: 'Root cause' });
      expect(await cause.innerText()).toMatch(
        /^SQLException in Ledger.book from Orders.pay \(Ledger.java:41\)\s+Deadlock/,
      );
      await expectShown(
        page
          .getByText(/^order$|"order":17/)
          .filter({ visible: true })
          .first(),
      );
      const box = await cause.boundingBox();
      expect(box && box.y + box.height).toBeLessThan(viewport.height);
    }
  });

  it('shows its trace as text, with the cause marked and library frames folded', async () => {
    const { id } = await die(wrapped(`${deadlock} <img src=x>\u202E`));
    const page = await stage.open(`/tasks/${id}`);
    await page.getByRole('button', { name: 'Show the trace' }).click();
    const stack = page.getByRole('region', { name: 'Stack' });
    expect(await stack.innerText()).toContain(`Root cause\nCaused by: ${deadlock} <img src=x>U+202E`);
    expect(await stack.innerText()).not.toContain('step49');
    await stack.getByText('50 library frames').click();
    expect(await stack.innerText()).toContain('step49');
    await expectNoBarrier(page);
  });

  it('is named by its type and thread, says its error once, and has the trace of each attempt', async () => {
    const { queues, tasks } = stage.client;
    const queue = freshName('errors');
    await queues.put(queue, { maxAttempts: 2, backoff: { initialMs: 0, maxMs: 0 } });
    const { id } = await tasks.enqueue(queue, {
      payload: { order: 17 },
      type: 'charge-card',
      threadId: 'customer-4711',
    });
    for (const cause of ['java.net.ConnectException: Refused', deadlock]) {
      const [held] = (await tasks.dequeue(queue, { workerId: 'w', waitMs: 5_000 })).tasks;
      await tasks.fail(id, { leaseToken: held?.leaseToken ?? '', error: wrapped(cause) });
    }
    const page = await stage.open(`/tasks/${id}?tab=attempts`);
    await expectShown(page.getByRole('heading', { name: `charge-card Task ${id} · customer-4711` }));

    await page.getByRole('button', { name: 'Trace of attempt 1' }).click();

    await expectShown(page.getByRole('region', { name: 'Stack' }).getByText('ConnectException: Refused'));
    expect(await page.getByText('Deadlock').count()).toBe(1);
  });

  it('is listed by its root cause, without the package', async () => {
    const { queue } = await die();
    const page = await stage.open(`/dlq?queue=${queue}`);
    await expectShown(
      page.getByRole('cell', { name: /^Deadlock SQLException in Ledger.book from Orders.pay/ }),
    );
    await stage.open(`/dlq?view=tasks&queue=${queue}`);
    await expectShown(
      page.getByRole('cell', { name: /^Deadlock SQLException in Ledger.book from Orders.pay/ }),
    );
  });

  it('shows its message under the header of its error only if the header has another', async () => {
    const { queue } = await die(wrapped(`${deadlock} on row 1`));
    await die(wrapped(`${deadlock} on row 2`), queue);
    const page = await stage.open(`/dlq?queue=${queue}`);

    await page.getByRole('link', { name: /^Deadlock on row/ }).click();

    const rows = rowsOf(page, 'Dead tasks');
    await expectCount(rows.filter({ hasText: 'The error above' }), 1);
    await expectCount(rows.filter({ hasText: 'Deadlock on row' }), 1);
  });

  it('does not point to the header for the same status at another address', async () => {
    const refused = (path: string) => ({
      type: 'HTTPError',
      message: `404 Client Error: Not Found for url: https://crm.example.com/contacts/${path}`,
    });
    const { queue } = await die(refused('17'));
    await die(refused('23'), queue);
    const page = await stage.open(`/dlq?queue=${queue}`);

    await page.getByRole('link', { name: /^404 · Not Found — crm.example.com/ }).click();

    const rows = rowsOf(page, 'Dead tasks');
    await expectCount(rows.filter({ hasText: 'The error above' }), 1);
    await expectCount(rows.getByTitle(/contacts\/\d\d$/), 1);
  });

  it('takes the focus into its panel, and returns it to its row', async () => {
    const { queue, id } = await die();
    await die(undefined, queue);
    const page = await stage.open(`/dlq?view=tasks&queue=${queue}`);
    const focused = page.locator(':focus');
    const rows = rowsOf(page, 'Dead tasks');
    await rows.first().press('Enter');
    await expectShown(page.getByRole('complementary').and(focused));
    await page.keyboard.press('j');
    await expectShown(page.getByRole('complementary', { name: `Dead task ${id}` }).and(focused));
    await page.keyboard.press('Escape');
    await expectGone(page.getByRole('complementary'));
    await expectShown(rows.last().and(focused));
  });
});
