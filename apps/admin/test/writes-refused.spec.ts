// @slow It loads the console five times.
import { expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { setUpConsole } from './support/console.js';
import { expectShown, expectText } from './support/page-checks.js';

const stage = setUpConsole();
const message = 'The address of the database leads to the read-only server db-2:3306.';

const openRefused = async (path: string): Promise<Page> => {
  await stage.tab.empty();
  await stage.tab.page.route(/\/v1\/problems/, async (route) => {
    const writesRefused = { since: new Date().toISOString(), message };
    await route.fulfill({ json: { ...(await stage.client.problems.list()), writesRefused } });
  });
  const page = await stage.load(path);
  await expectShown(page.getByRole('listitem').filter({ hasText: message }));
  return page;
};

it('says why writes are refused, even before the first queue, and does not say that all is well', async () => {
  await openRefused('/');
  await stage.client.queues.put('orders', {});
  await openRefused('/queues');
  await openRefused('/queues/orders');
  for (const path of ['/', '/alerts']) {
    const page = await openRefused(path);
    await expectText(page, '1 problem');
    expect(await page.getByText('No problems').or(page.locator('[data-healthy="true"]')).count()).toBe(0);
  }
});
