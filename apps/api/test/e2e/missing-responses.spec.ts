import { describe, expect, it } from '@jest/globals';
import type { Page, Request } from 'playwright-core';
import { z } from 'zod';
import { expectHidden, expectShown, setUpConsole, type ConsoleStage } from '../support/console.js';
import { until } from '../support/eventually.js';
import { makeBusyThread, makeDeadTask } from '../support/picture.js';

/** Words that are true only of a response. */
const falseWords =
  /No problems|No task is dead|No thread has members|No operation is kept|None of its tasks|No worker called|Nothing here yet|Nothing matches|no queue yet|No run of this thread|No other member waits|No member waits|has no members|not been dequeued/;

/** Collects false words from the first paint on. Scripts of the page are texts: the tests have no types of a browser. */
const watchWords = `
  window.falseWords = new Set();
  new MutationObserver(() => {
    const [word] = ${String(falseWords)}.exec(document.body?.textContent ?? '') ?? [];
    if (word !== undefined) window.falseWords.add(word);
  }).observe(document, { childList: true, subtree: true, characterData: true });`;

/** Two frames later the page shows what it has. */
const wordsAfterFrames = `new Promise((resolve) =>
  requestAnimationFrame(() => requestAnimationFrame(() => resolve([...window.falseWords]))))`;

const readWords = async (page: Page): Promise<string[]> =>
  z.array(z.string()).parse(await page.evaluate(wordsAfterFrames));

const pathOf = (request: Request): string => new URL(request.url()).pathname;

const threadId = 'customer-42';

const stage: ConsoleStage = setUpConsole(async ({ client }) => {
  await makeBusyThread(client, { queue: 'orders', threadId });
  const error = { type: 'HTTP_503', message: 'Answered 503' };
  await client.queues.put('mail', {});
  await makeDeadTask(client, 'mail', { payload: 1 }, error);
  await client.operations.create({ action: 'restart', filter: { queue: 'mail' } });
  await makeDeadTask(client, 'orders', { payload: 1 }, error);
  await client.schedules.put('nightly', {
    queue: 'mail',
    task: { payload: 1 },
    specs: [{ cron: '30 2 * * *', timeZone: 'UTC' }],
  });
  await client.schedules.trigger('nightly');
});

/** These end the session, or are no response. */
const uncut = new Set(['/v1/session', '/v1/events']);

interface Opened {
  readonly page: Page;
  readonly faults: readonly string[];
  /** The paths of the API that the page has called. */
  readonly called: ReadonlySet<string>;
}

/** Opens a page until it has loaded. The calls of the failing path get the response of a service without a database. */
const open = async (path: string, failing: string | null): Promise<Opened> => {
  const { page, faults } = await stage.open('/health/live');
  await page.addInitScript(watchWords);
  const called = new Set<string>();
  const waiting = new Set<Request>();
  page.on('request', (request) => {
    if (pathOf(request) === '/v1/events') return;
    waiting.add(request);
    if (pathOf(request).startsWith('/v1/')) called.add(pathOf(request));
  });
  page.on('requestfinished', (request) => waiting.delete(request));
  page.on('requestfailed', (request) => waiting.delete(request));
  const described = { title: 'Unavailable', detail: 'The database is away.' };
  const failure = { type: 'about:blank', code: 'unavailable', status: 503, requestId: 'r-1', ...described };
  await page.route(
    ({ pathname }) => pathname === failing,
    (route) =>
      route.fulfill({ status: 503, contentType: 'application/problem+json', body: JSON.stringify(failure) }),
  );
  await page.goto(`${stage.spool.url}${path}`);
  await page.getByRole('button', { name: 'Account and display' }).waitFor();
  await page.locator('h1').waitFor();
  if (failing !== null) await until(`${path} calls ${failing}`, async () => called.has(failing));
  await until(`${path} has loaded`, async () => waiting.size === 0);
  return { page, faults, called };
};

describe('A page without one of its responses', () => {
  it.each([
    '/',
    '/queues',
    '/queues/orders',
    '/tasks',
    '/tasks/1',
    '/threads',
    `/threads/line?threadId=${threadId}`,
    '/dlq',
    '/dlq?view=tasks',
    '/operations',
    '/workers',
    '/audit',
    '/schedules',
    '/schedules/nightly',
    '/settings',
    '/settings?part=operators',
    '/settings?part=keys',
  ])('shows no word that only the response makes true: %s', async (path) => {
    const whole = await open(path, null);
    expect([path, await readWords(whole.page)]).toEqual([path, []]);
    const paths = [...whole.called].filter((one) => !uncut.has(one));
    await whole.page.close();
    expect(paths).not.toEqual([]);
    for (const failing of paths) {
      const { page, faults } = await open(path, failing);
      expect([path, failing, await readWords(page)]).toEqual([path, failing, []]);
      expect(faults).toEqual([]);
      await page.close();
    }
  });

  it('says which part is unknown, and shows it once the service responds', async () => {
    const { page } = await open('/', '/v1/problems');
    await expectShown(page.getByText('Health unknown: The database is away. It is read again every 2 s.'));
    await page.unrouteAll();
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
