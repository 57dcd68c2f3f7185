import { describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { z } from 'zod';
import { addStatistics, emptyHistogram, everyQueueId } from '../../src/store/queue-stats.js';
import { findQueue } from '../../src/store/queues.js';
import { expectHidden, expectShown, setUpConsole, type ConsoleStage } from '../support/console.js';
import { eventually } from '../support/eventually.js';
import { enqueue, makeBusyThread, makeDeadTask, takeOne } from '../support/picture.js';

/** Words that are true only of a response. */
const falseWords = [
  'No problems',
  'No task is dead',
  'No thread has members',
  'No operation is kept',
  'None of its tasks',
  'No worker called',
  'Nothing here yet',
  'Nothing matches',
  'no queue yet',
  'No run of this thread',
  'No other member waits',
  'No member waits',
  'has no members',
  'not been dequeued',
  'enqueued0',
  'Not in this list',
  'The log is empty',
  'not among the most frequent',
  'No later member',
];

/** Words that the response of one call makes true here. */
const trueWords: Readonly<Record<string, string>> = {
  '/v1/threads/ended': 'has no members',
  '/v1/operations': 'No later member',
};

const described = { title: 'Unavailable', detail: 'The database is away.' };
const failure = { type: 'about:blank', code: 'unavailable', status: 503, requestId: 'r-1', ...described };

/**
 * Collects false words from the first paint on, and the calls. Calls of the path in `window.name` get the response of a
 * service without a database; a route of the browser would turn off its cache. Scripts of the page are texts: the tests
 * have no types of a browser.
 */
const watchPage = `{
  const [words, called, send] = [new Set(), new Set(), window.fetch];
  new MutationObserver(() => {
    const text = document.body?.textContent ?? '';
    for (const word of ${JSON.stringify(falseWords)}) if (text.includes(word)) words.add(word);
  }).observe(document, { childList: true, subtree: true, characterData: true });
  let waiting = 0;
  window.fetch = async (address, init) => {
    const { pathname } = new URL(address, location.href);
    called.add(pathname);
    const headers = { 'content-type': 'application/problem+json' };
    if (pathname === window.name) return Response.json(${JSON.stringify(failure)}, { status: 503, headers });
    waiting += 1;
    try {
      const response = await send(address, init);
      await response.clone().arrayBuffer();
      return response;
    } finally {
      waiting -= 1;
    }
  };
  window.whenLoaded = async () => {
    for (let quietFrames = 0; quietFrames < 3; quietFrames = waiting === 0 ? quietFrames + 1 : 0)
      await new Promise(requestAnimationFrame);
    return { words: [...words], called: [...called] };
  };
}`;

const watched = z.object({ words: z.array(z.string()), called: z.array(z.string()) });

/** The values that replace `{name}` in an address. */
const ids = new Map<string, string>();

const noteTraffic = ({ spool }: ConsoleStage, queue: string): Promise<void> =>
  spool.database.write(async (sql) => {
    const counts = { enqueued: 1, completed: 1, failed: 1, died: 0 };
    const row = { counts, wait: emptyHistogram(), run: emptyHistogram(), depth: 0, inProgress: 0, dead: 0 };
    const queueIds = [everyQueueId, (await findQueue(sql, queue))?.id ?? 0];
    const rows = queueIds.map((queueId) => ({ queueId, ...row }));
    await addStatistics(sql, rows, Date.now() - 300_000);
  });

const stage: ConsoleStage = setUpConsole(async ({ client }) => {
  const { deadId } = await makeBusyThread(client, { queue: 'orders', threadId: 'customer-42' });
  await client.queues.put('mail', {});
  const logged = await enqueue(client, 'mail', { payload: 1, threadId: 'ended' });
  const { leaseToken } = await takeOne(client, 'mail');
  await client.tasks.log(logged, { leaseToken, lines: [{ message: 'Sent' }] });
  await client.tasks.complete(logged, { leaseToken });
  for (const threadId of ['customer-42', 'ended'])
    await client.threads.hold(threadId, { reason: 'An audit' });
  const restarted = await makeDeadTask(client, 'mail', { payload: 1 }, { message: 'Answered 503' });
  const operation = await client.operations.create({ action: 'restart', filter: { queue: 'mail' } });
  await client.schedules.put('nightly', {
    queue: 'mail',
    task: { payload: 1 },
    specs: [{ cron: '30 2 * * *', timeZone: 'UTC' }],
  });
  await client.schedules.trigger('nightly');
  await noteTraffic(stage, 'orders');
  const group = (await client.deadTasks.groups({ queue: 'orders' })).items[0]?.group ?? '';
  for (const [name, id] of Object.entries({ deadId, logged, restarted, operation: operation.id, group }))
    ids.set(name, id);
});

const openWatched = async () => {
  const opened = await stage.open('/health/live');
  await opened.page.addInitScript(watchPage);
  return opened;
};

/** Loads an address while one path fails, and expects no false word. Returns the paths that the page has called. */
const loadWithout = async (page: Page, address: string, failing: string | null): Promise<string[]> => {
  await page.evaluate(`window.name = ${JSON.stringify(failing ?? '')}`);
  await page.goto(
    stage.spool.url + address.replaceAll(/\{(\w+)\}/g, (_, name: string) => ids.get(name) ?? ''),
  );
  await page.locator('main h1').waitFor();
  const { words, called } = await eventually(`${address} calls ${failing}`, async () => {
    const seen = watched.parse(await page.evaluate('whenLoaded()'));
    return failing === null || seen.called.includes(failing) ? seen : null;
  });
  const justified = called.filter((path) => path !== failing).map((path) => trueWords[path]);
  expect([address, failing, words.filter((word) => !justified.includes(word))]).toEqual([
    address,
    failing,
    [],
  ]);
  return called;
};

/** The navigation of every page reads the queues. */
const queuesPath = '/v1/queues';

describe('A page without one of its responses', () => {
  it.each([
    '/',
    '/queues',
    '/queues/orders',
    '/tasks?open={logged}&tab=log',
    '/tasks/{restarted}?tab=audit',
    '/threads',
    '/threads?show=held',
    '/threads/line?threadId=customer-42',
    '/threads/line?threadId=ended',
    '/dlq',
    '/dlq?group={group}&open={deadId}',
    '/dlq/plan?group={group}',
    '/operations',
    '/operations/{operation}',
    '/operations/plan?action=cancel&queue=orders',
    '/workers',
    '/audit?open=1',
    '/schedules',
    '/schedules/nightly',
    '/settings',
    '/settings?part=operators&open=1',
    '/settings?part=keys',
  ])('shows no word that only the response makes true: %s', async (address) => {
    const { page, faults } = await openWatched();
    const paths = new Set(await loadWithout(page, address, queuesPath));
    // The overview is the only page whose other calls follow the response of the queues.
    if (address === '/') for (const path of await loadWithout(page, address, null)) paths.add(path);
    // Without a session no page opens.
    for (const path of [queuesPath, '/v1/session']) paths.delete(path);
    expect([...paths]).not.toEqual([]);
    for (const failing of paths) await loadWithout(page, address, failing);
    expect(faults).toEqual([]);
  });

  it('says which part is unknown, and shows it once the service responds', async () => {
    const { page } = await openWatched();
    await loadWithout(page, '/', '/v1/problems');
    await expectShown(page.getByText('Health unknown: The database is away. It is read again every 2 s.'));
    await page.evaluate("window.name = ''");
    await expectShown(page.getByRole('region', { name: 'Health' }));
  });
});

describe('A page that is opened', () => {
  it('takes the place of the page before although its code has not arrived', async () => {
    const { page, faults } = await stage.open('/');
    await page.getByRole('heading', { name: 'Overview' }).waitFor();
    let respond: () => void = () => undefined;
    const mayRespond = new Promise<void>((resolve) => (respond = resolve));
    await page.route(/threads-page.*\.js$/, async (route) => {
      await mayRespond;
      await route.continue();
    });
    await page.getByRole('navigation').getByRole('link', { name: 'Threads', exact: true }).click();

    await expectHidden(page.getByRole('heading', { name: 'Overview' }));
    await expectShown(page.getByLabel('Loading'));
    respond();
    await expectShown(page.getByRole('heading', { name: 'Threads', exact: true }));
    expect(faults).toEqual([]);
  });
});
