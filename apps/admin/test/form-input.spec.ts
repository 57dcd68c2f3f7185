// @nightly It tries many forms in a browser.
import { describe, expect, it } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import { operatorPassword, signInNew } from '@spool/test-bed/support/callers.js';
import { chooseAction, enterCredentials, rowsOf, setUpConsole, toast } from './support/console.js';
import { expectCount, expectGone, expectShown } from './support/page-checks.js';

const stage = setUpConsole(async ({ client }) => {
  for (const name of ['orders', 'mail', 'morgue']) await client.queues.put(name, {});
});

const press = (scope: Page | Locator, name: string): Promise<void> =>
  scope.getByRole('button', { name, exact: true }).click();

const field = (scope: Page | Locator, label: string): Locator => scope.getByLabel(label, { exact: true });

/** The message stands once, at the field that has the focus, and nothing covers it. */
const expectRefusedAt = async (page: Page, label: string, message: string): Promise<void> => {
  const focused = page.locator('.mantine-InputWrapper-root:focus-within').filter({ hasText: label });
  await expectShown(focused.getByText(message));
  await expectCount(page.getByText(message), 1);
  const isInSight = await page.evaluate(`{
    const message = document.activeElement.closest('.mantine-InputWrapper-root').querySelector('.mantine-InputWrapper-error');
    const { left, top } = message.getBoundingClientRect();
    message.contains(document.elementFromPoint(left + 4, top + 4));
  }`);
  expect(isInSight).toBe(true);
};

const openConfiguration = async (fold: string): Promise<Page> => {
  const page = await stage.open('/queues/orders');
  await press(page, 'Configure');
  await page.locator('summary', { hasText: fold }).click();
  return page;
};

describe('A typed name', () => {
  it('is trimmed when a key is paused, and Tab takes the name of a queue', async () => {
    const page = await stage.open('/queues/orders');
    await chooseAction(page, 'Pause a key');
    const dialog = page.getByRole('dialog');
    await field(dialog, 'Limit key').fill('acme ');
    await field(dialog, 'Queues').fill('mail');
    await page.keyboard.press('Tab');
    await press(dialog, 'Pause key');

    await expectShown(toast(page, 'Paused key acme in orders, mail'));
    const { items } = await stage.client.overrides.list({ limitKey: 'acme' });
    expect(items.map(({ queue }) => queue).toSorted()).toEqual(['mail', 'orders']);
  });

  it('is trimmed in a new task, whose payload stays as it is', async () => {
    const page = await stage.open('/queues/mail');
    await press(page, 'Enqueue');
    await field(page, 'Payload').fill('" a "');
    await field(page, 'Thread').fill('dead-drop ');
    await field(page, 'Type').fill(' send');
    await field(page, 'Tags').fill('a \n \n b');
    await press(page.getByRole('complementary'), 'Enqueue');

    const id = await toast(page, 'Enqueued task').getByRole('link').innerText();
    expect(await stage.client.tasks.get(id)).toMatchObject({
      payload: ' a ',
      threadId: 'dead-drop',
      type: 'send',
      tags: ['a', 'b'],
    });
  });

  it('stays exact where the form was opened with it', async () => {
    const task = { payload: {}, threadId: 'spaced ' };
    await stage.client.schedules.put('exact', { queue: 'mail', specs: [{ cron: '0 0 1 1 *' }], task });
    const page = await stage.open('/schedules/exact?edit=yes');
    await field(page, 'Type').fill('report ');
    await press(page, 'Save');

    await expectShown(toast(page, 'Changed exact'));
    expect((await stage.client.schedules.get('exact')).task).toMatchObject({ ...task, type: 'report' });
  });

  it.each([
    ['ann', 'ann '],
    ['bob ', 'bob '],
  ])('signs in the operator %j as %j', async (username, typed) => {
    await signInNew(stage.spool, { username });
    const page = await stage.open('/sign-in', null);
    await enterCredentials(page, typed, operatorPassword);

    await expectShown(page.getByRole('button', { name: 'Account and display' }));
  });
});

describe('A form refuses at the field', () => {
  it('a mistyped queue to forward to', async () => {
    const deadLetter = { mode: 'forward', queue: 'morgue' } as const;
    await stage.client.queues.put('orders', { deadLetter });
    const page = await openConfiguration('Limits');
    await field(page, 'Forwarded to').fill('mrogue');
    await press(page, 'Save');

    await expectRefusedAt(page, 'Forwarded to', 'There is no queue "mrogue" to forward to');
    expect(await stage.client.queues.get('orders')).toMatchObject({ deadLetter });
  });

  it('a burst without a rate', async () => {
    const page = await openConfiguration('Limits');
    await field(page, 'Burst').first().fill('5');
    await page.locator('summary', { hasText: 'Limits' }).click();
    await press(page, 'Save');

    await expectRefusedAt(page, 'Dequeues in a period', 'Enter the dequeues.');
  });

  it('a delay, in the words of the form', async () => {
    const page = await openConfiguration('Delays between retries');
    await field(page, 'First delay').fill('2 h');
    await press(page, 'Save');

    await expectRefusedAt(page, 'Maximum delay', 'The maximum delay must be at least the first delay.');
  });

  it('an empty name that is scrolled out of sight', async () => {
    const page = await stage.open('/queues?create=yes');
    await page.locator('summary', { hasText: 'Limits' }).click();
    await field(page, 'Maximum size').fill('5');
    await press(page, 'Create queue');

    await expectRefusedAt(page, 'Name', 'A queue name has 1 to 100 characters');
  });

  it.each([
    ['operators', 'Create operator'],
    ['keys', 'Create key'],
  ])('a wrong list of queues for %s', async (part, button) => {
    const page = await stage.open(`/settings?part=${part}&create=yes`);
    await field(page, 'Name').fill('shop');
    await field(page.getByRole('complementary'), 'Queues').fill('orders; mail');
    await press(page, button);

    await expectRefusedAt(page, 'Queues', 'A queue pattern is a queue name');
  });

  it.each([
    ['2001-01-01T00:00', 'This time has passed'],
    ['20301-01-01T00:00', 'A year has four digits.'],
  ])('a key that expires at %s', async (time, message) => {
    const page = await stage.open('/settings?part=keys&create=yes');
    await field(page, 'Name').fill('late');
    await field(page, 'Expires').fill(time);
    await press(page, 'Create key');

    await expectRefusedAt(page, 'Expires', message);
  });
});

describe('A refusal without a field', () => {
  it('is said in words, and has the focus', async () => {
    const page = await openConfiguration('Limits');
    const errors = [
      { path: '/breaker/windowMs', message: 'This must be at least 1000.' },
      { path: '/filter/ids', message: 'This is wrong.' },
    ];
    const problem = {
      type: '',
      title: '',
      status: 400,
      code: 'validation_failed',
      detail: '',
      requestId: '1',
    };
    await page.route('**/v1/queues/orders', (route) =>
      route.request().method() === 'GET'
        ? route.continue()
        : route.fulfill({
            status: 400,
            contentType: 'application/problem+json',
            json: { errors, ...problem },
          }),
    );
    await press(page, 'Save');

    await expectShown(
      page.locator(':focus').getByText('Window: This must be at least 1 s. Task ids: This is wrong.'),
    );
    await expectShown(page.locator('.form-failure:focus'));
  });

  it('names no member of the API in a toast', async () => {
    const { id } = await stage.client.apiKeys.create({ name: 'twice', scopes: ['read'] });
    await stage.client.apiKeys.rotate(id, { overlapMs: 60_000 });
    const page = await stage.open('/settings?part=keys');
    await press(page, 'Rotate twice');
    await press(page, 'Rotate key');

    await expectShown(toast(page, 'or choose “not at all” for the old secret'));
  });
});

describe('The settings', () => {
  it('mark an expired key', async () => {
    await stage.client.apiKeys.create({ name: 'old', scopes: ['read'], expiresAt: '2001-01-01T00:00:00Z' });
    const page = await stage.open('/settings?part=keys');

    await expectShown(page.getByRole('button', { name: 'Rotate old', disabled: true }));
    await expectCount(rowsOf(page, 'API keys').getByText('expired', { exact: true }), 1);
  });

  it('keep a new secret through the Back button', async () => {
    const page = await stage.open('/settings?part=keys');
    await press(page, 'Create an API key');
    await field(page, 'Name').fill('kept');
    await press(page, 'Create key');
    const secret = page.getByRole('region', { name: 'API key', exact: true });
    await expectShown(secret);

    await page.evaluate('history.back()');
    await page
      .getByRole('dialog', { name: /^Discard/ })
      .getByRole('button', { name: /^Keep/ })
      .click();

    await expectShown(secret);
    await press(page, 'Done');
    await expectGone(page.getByRole('dialog'));
  });

  it('let no administrator lock themselves out', async () => {
    const own = await signInNew(stage.spool, { role: 'admin' });
    const page = await stage.open(`/settings?part=operators&open=${own.operator.id}`, own);
    const panel = page.getByRole('complementary');
    for (const name of ['Disable', 'Delete'])
      await expectShown(panel.getByRole('button', { name, disabled: true }));
    await expectGone(panel.getByRole('button', { name: /Reset password|Save/ }));

    await press(panel, 'Change password');
    await field(page, 'Current password').fill(`${operatorPassword} `);
    for (const label of ['New password', 'New password again'])
      await field(page, label).fill('a long and new pass phrase');
    await press(page.getByRole('form'), 'Change password');

    await expectRefusedAt(page, 'Current password', 'This is not your current password.');
  });

  it.each([{ role: 'operator' }, { role: 'admin', queues: ['mail'] }])(
    'offer %j only the own account',
    async (rights) => {
      const page = await stage.open('/settings', await signInNew(stage.spool, rights));

      await expectShown(field(page, 'Current password'));
      expect(await page.getByRole('tab').allInnerTexts()).toEqual(['Your account']);
    },
  );
});

it('A backfill counts only the runs that it has made', async () => {
  const schedule = { queue: 'mail', specs: [{ cron: '0 12 * * *' }], task: { payload: {} } };
  await stage.client.schedules.put('daily', schedule);
  const page = await stage.open('/schedules/daily');
  const backfill = async (meanwhile?: () => Promise<unknown>): Promise<void> => {
    await chooseAction(page, 'Backfill');
    await field(page, 'From').fill('2026-01-01T00:00');
    await field(page, 'To').fill('2026-01-04T00:00');
    await press(page, 'Show times');
    await expectShown(page.getByText('will be enqueued'));
    await meanwhile?.();
    await press(page.getByRole('dialog'), 'Enqueue');
    await expectGone(page.getByRole('dialog'));
  };

  await backfill(() =>
    stage.client.schedules.backfill('daily', { from: '2026-01-01T00:00:00Z', to: '2026-01-02T00:00:00Z' }),
  );
  await expectShown(toast(page, 'Backfilled 2 runs of daily'));
  await backfill();
  await expectShown(toast(page, 'Nothing was backfilled: each time already has a task'));
});
