// @nightly It visits every page in a browser, once for each role.
import { describe, expect, it } from '@jest/globals';
import type { Page, Response } from 'playwright-core';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { makeBusyThread, makeDeadBatch, makeHeldOrder } from '@spool/test-bed/support/picture.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { paletteField, setUpConsole } from './support/console.js';
import { expectShown } from './support/page-checks.js';

const stage = setUpConsole(async ({ client }) => {
  await makeHeldOrder(client, 'order-1');
  await makeBusyThread(client, { queue: 'shop-sync', threadId: 'account-1' });
  const [id] = await makeDeadBatch(client, 'shop-hooks', 3);
  await client.operations.create({ action: 'restart', filter: { ids: [id] } });
  await client.schedules.put('nightly', {
    queue: 'shop-sync',
    specs: [{ cron: '0 3 * * *' }],
    task: { payload: 1 },
  });
});

const walkMs = 180_000;

/** Addresses of one kind differ only in their ids and names. */
const kindOf = (address: string): string => {
  const { pathname, searchParams } = new URL(address, stage.spool.url);
  const parameters = [...searchParams].map(([name, value]) =>
    /^(part|action|show)$/.test(name) ? value : name,
  );
  return [pathname.replace(/^(\/\w+)\/(?!plan|line).+/, '$1/one'), ...parameters].join(' ');
};

const untilLoaded = async (page: Page): Promise<void> => {
  await expectShown(page.getByRole('heading', { level: 1 }));
  await until('the loaded page', () =>
    page.evaluate<boolean>(
      `__TSR_ROUTER__.options.context.queryClient.getQueryCache().getAll()
      .every(({ state }) => state.status !== 'pending' || state.fetchStatus === 'idle')
      && !document.querySelector('.mantine-Skeleton-root, .page[aria-busy=true]')`,
    ),
  );
};

const linksOf = (page: Page): Promise<string[]> =>
  page.evaluate(`[...document.querySelectorAll('a[href^="/"]')].map((link) => link.getAttribute('href'))`);

/** Follows one link of each kind, and opens each tab. Returns the kinds of pages, and the requests that were refused. */
const walk = async (session) => {
  const addresses = new Map([['/', '/']]);
  const refused = new Set<string>();
  const { page } = stage.tab;
  const note = (response: Response) => {
    if (response.status() === 403)
      refused.add(`${new URL(response.url()).pathname} on ${kindOf(page.url())}`);
  };
  const collect = async () => {
    await untilLoaded(page);
    for (const address of await linksOf(page))
      if (!addresses.has(kindOf(address))) addresses.set(kindOf(address), address);
  };
  page.on('response', note);
  for (const address of addresses.values()) {
    await stage.open(address, session);
    await collect();
    for (const tab of await page.getByRole('tab', { disabled: false }).all()) {
      await tab.click();
      await collect();
    }
  }
  page.off('response', note);
  return { kinds: [...addresses.keys()], refused: [...refused] };
};

const restricted = ['Alerts', 'Audit log', 'Create a queue', 'Create an operator', 'Create an API key'];

describe.each([
  { name: 'a viewer', role: 'viewer', queues: ['*'], offered: [] },
  { name: 'an operator of some queues', role: 'operator', queues: ['sh*'], offered: [] },
  { name: 'an administrator of some queues', role: 'admin', queues: ['sh*'], offered: ['Create a queue'] },
  { name: 'an administrator', role: 'admin', queues: ['*'], offered: restricted },
])('$name', ({ name, role, queues, offered }) => {
  it(
    'finds no link or tab that leads to a refusal',
    async () => {
      const { kinds, refused } = await walk(await signInNew(stage.spool, { role, queues }));
      expect(refused).toEqual([]);
      expect(kinds).toEqual(expect.arrayContaining(['/tasks/one', '/operations/one', '/schedules/one']));
      expect(kinds.includes('/audit')).toBe(name === 'an administrator');
      expect(kinds.some((kind) => kind.startsWith('/dlq/plan'))).toBe(role !== 'viewer');
    },
    walkMs,
  );

  it('is offered only the commands and shortcuts that it may use', async () => {
    const page = await stage.open('/workers', await signInNew(stage.spool, { role, queues }));
    await untilLoaded(page);
    await page.keyboard.press('?');
    await expectShown(page.getByText('Go to Queues'));
    for (const label of ['Alerts', 'Audit log'])
      expect(await page.getByText(`Go to ${label}`).count()).toBe(Number(offered.includes(label)));
    await page.keyboard.press('Escape');

    await page.getByRole('button', { name: 'Go to any id, thread or command' }).click();
    await expectShown(paletteField(page));
    const labels = await page.locator('.mantine-Spotlight-actionLabel').allTextContents();
    expect(labels).toContain('Queues');
    expect(labels.filter((label) => restricted.includes(label))).toEqual(offered);
  });
});
