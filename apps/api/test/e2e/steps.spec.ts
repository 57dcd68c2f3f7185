import { describe, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { setUpConsole } from '../support/console.js';
import { repeat, TaskCalls } from '../support/task-calls.js';
import { expectCount, expectShown } from './page-checks.js';

const stage = setUpConsole();
const tasks = new TaskCalls(stage.spool.call);

const fact = (page: Page, name: string) =>
  page.locator('.facts > div', { has: page.locator('dt').getByText(name, { exact: true }) }).locator('dd');

describe('follow-ups', () => {
  it('are linked from their origin, folded when they are many, and link back', async () => {
    const queue = await tasks.makeQueue();
    await tasks.enqueue(queue);
    const { id, leaseToken } = await tasks.takeOne(queue);
    const followUps = repeat(12, { payload: null });
    const { followUpIds = [] } = await stage.client.tasks.complete(id, { leaseToken, followUps });

    const page = await stage.open(`/tasks/${id}`);
    const links = fact(page, 'Follow-ups').getByRole('link');
    await expectCount(links, 10);
    await page.getByRole('button', { name: 'Show all 12' }).click();
    await links.nth(11).click();
    await expectShown(page.getByRole('heading', { name: `Task ${followUpIds[11]}`, exact: true }));
    await fact(page, 'Follows from').getByRole('link').click();
    await expectShown(page.getByRole('heading', { name: `Task ${id}`, exact: true }));
  });
});
