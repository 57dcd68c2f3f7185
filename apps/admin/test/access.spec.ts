// @nightly It visits every page in a browser.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { describe, expect, it } from '@jest/globals';
import { routes } from '@spool/contracts';
import type { Page } from 'playwright-core';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { enqueue, makeDeadTask } from '@spool/test-bed/support/picture.js';
import { adminPassword } from '@spool/test-bed/support/spool.js';
import {
  enterCredentials,
  movePointerAway,
  paletteField,
  setUpConsole,
  signOut,
  toast,
} from './support/console.js';
import { expectGone, expectShown } from './support/page-checks.js';

let deadId: string;

const stage = setUpConsole(async ({ client }) => {
  await client.queues.put('watched', {});
  deadId = await makeDeadTask(client, 'watched', { payload: 1 }, { message: 'broken' });
});

describe('signing in', () => {
  it('shows the form without a session, and then the requested page', async () => {
    const page = await stage.load('/dlq?queue=orders', null);
    await expectShown(page.getByRole('heading', { name: 'Sign in to Spool' }));
    await expectShown(page.getByText('You need to sign in to open this page.'));
    await expectShown(page.getByText('first-credentials.json'));

    await enterCredentials(page, 'admin', adminPassword);

    await expectShown(page.getByRole('heading', { name: 'Dead tasks', level: 1 }));
    expect(new URL(page.url()).search).toBe('?queue=orders');
  });

  /** Lets the browser see only some of the cookies that its next sign-in sets. */
  const keepCookies = (page: Page, isKept: (cookie: string) => boolean) =>
    page.route(
      (url) => url.pathname === '/v1/session',
      async (route) => {
        const request = route.request();
        if (request.method() !== 'POST') return await route.fallback();
        const headers = { 'content-type': 'application/json', origin: new URL(request.url()).origin };
        const response = await fetch(request.url(), { method: 'POST', headers, body: request.postData() });
        const kept = response.headers.getSetCookie().filter(isKept).join('\n');
        return await route.fulfill({
          json: await response.json(),
          headers: kept === '' ? {} : { 'set-cookie': kept },
        });
      },
    );

  it('works in a browser that discards Secure cookies over HTTP, as Safari does', async () => {
    const page = await stage.load('/dlq', null);
    await keepCookies(page, (cookie) => !cookie.includes('Secure'));

    await enterCredentials(page, 'admin', adminPassword);

    await expectShown(page.getByRole('heading', { name: 'Dead tasks', level: 1 }));
  });

  it('reports a browser that does not keep the cookie', async () => {
    const page = await stage.load('/dlq', null);
    await keepCookies(page, () => false);

    await enterCredentials(page, 'admin', adminPassword);

    await expectShown(toast(page, 'this browser did not keep its cookie'));
  });

  it('rejects a wrong password with a message, and opens no event stream', async () => {
    const requested: string[] = [];
    stage.tab.page.on('request', (request) => requested.push(new URL(request.url()).pathname));
    const page = await stage.load('/', null);

    await enterCredentials(page, 'admin', 'not the password');

    await expectShown(toast(page, 'The username or the password is wrong.'));
    await expectShown(page.locator('input[type=password]:focus'));
    expect(new URL(page.url()).pathname).toBe('/sign-in');
    expect(requested).toContain('/v1/session');
    expect(requested).not.toContain('/v1/events');
  });

  it('never redirects outside the console', async () => {
    const page = await stage.open('/sign-in?from=//elsewhere.example', null);

    await enterCredentials(page, 'admin', adminPassword);

    await expectShown(page.getByRole('heading', { name: 'Overview' }));
    expect(new URL(page.url()).origin).toBe(stage.spool.url);
  });

  it('is required again after signing out', async () => {
    const page = await stage.open('/queues', null);
    await enterCredentials(page, 'admin', adminPassword);

    await signOut(page);
    await expectShown(page.getByRole('heading', { name: 'Sign in to Spool' }));
    await page.goto(`${stage.spool.url}/tasks`);

    await expectShown(page.getByRole('heading', { name: 'Sign in to Spool' }));
  });

  it('does not open the palette that the session before has used', async () => {
    const page = await stage.open('/workers', await signInNew(stage.spool));
    await page.getByRole('button', { name: 'Go to any id, thread or command' }).click();
    await paletteField(page).press('Escape');
    await signOut(page);

    await enterCredentials(page, 'admin', adminPassword);

    await expectShown(page.getByRole('region', { name: 'Task counts' }));
    await expectGone(paletteField(page));
  });
});

/** Expects a disabled button that names the missing permission. */
const expectRefused = async (page: Page, name: string, permission: string): Promise<void> => {
  const button = page.getByRole('button', { name, exact: true }).first();
  await button.hover();
  const tooltip = page.getByRole('tooltip', { name: `This needs the permission “${permission}”.` });
  await expectShown(tooltip);
  expect(await button.getAttribute('aria-disabled')).toBe('true');
  await movePointerAway(page);
  await expectGone(tooltip);
};

/** Expects a disabled entry of the menu that names the missing permission, and does nothing. */
const expectRefusedInMenu = async (page: Page, label: string, permission: string): Promise<void> => {
  await page.getByRole('button', { name: 'More actions' }).click();
  const name = `${label} This needs the permission “${permission}”.`;
  const entry = page.getByRole('menuitem', { name, disabled: true });
  await entry.press('Enter');
  expect([await entry.isVisible(), await page.getByRole('dialog').count()]).toEqual([true, 0]);
  await page.keyboard.press('Escape');
  await expectGone(entry);
};

describe('a viewer', () => {
  it('sees all pages but those of administrators, and which permission an action needs', async () => {
    const viewer = await signInNew(stage.spool, { role: 'viewer' });
    const page = await stage.open('/queues/watched', viewer);
    await expectRefused(page, 'Pause watched', 'operate');
    await expectRefused(page, 'Configure', 'admin');
    await expectRefusedInMenu(page, 'Delete', 'admin');
    await stage.open('/queues', viewer);
    await expectRefused(page, 'Create a queue', 'admin');
    await expectRefused(page, 'Pause watched', 'operate');
    await stage.open('/dlq?view=tasks', viewer);
    await expectRefused(page, `Restart ${deadId}`, 'operate');
    await stage.open(`/tasks/${deadId}?tab=audit`, viewer);
    for (const name of ['Restart', 'Edit and restart']) await expectRefused(page, name, 'operate');
    await expectRefusedInMenu(page, 'Delete', 'operate');
    await expectShown(page.getByRole('tab', { name: 'Payload', selected: true }));
    await expectGone(page.getByRole('tab', { name: 'Audit' }));
    for (const path of ['/audit', '/settings?part=operators', '/settings?part=keys']) {
      await stage.open(path, viewer);
      await expectShown(page.getByRole('heading', { name: 'You may not see this' }));
      await expectShown(page.getByRole('alert').getByText(/admin/));
    }
    await expectRefused(page, 'Create an API key', 'admin');
  });
});

describe('an operator', () => {
  it('acts, and sees which actions are for administrators', async () => {
    const operator = await signInNew(stage.spool, { role: 'operator' });
    const page = await stage.open('/queues/watched', operator);
    await expectRefused(page, 'Configure', 'admin');
    await page.getByRole('button', { name: 'Pause watched' }).click();
    await page.getByRole('button', { name: 'Pause queue' }).click();
    await page.getByRole('button', { name: 'Resume watched' }).click();
    await expectShown(page.getByRole('button', { name: 'Pause watched' }));
    await stage.open(`/tasks/${deadId}`, operator);
    await page.getByRole('button', { name: 'Restart', exact: true }).click();
    await expectShown(toast(page, `Restarted task ${deadId}`));
  });

  it('sees only the queues that it covers', async () => {
    await stage.client.queues.put('hidden', {});
    const operator = await signInNew(stage.spool, { role: 'operator', queues: ['watch*'] });
    const page = await stage.open('/queues', operator);
    await expectShown(page.getByRole('link', { name: 'watched' }).first());

    expect(await page.getByText('hidden', { exact: true }).count()).toBe(0);

    await stage.open('/queues/hidden', operator);
    await expectShown(page.getByRole('heading', { name: 'Not found' }));
  });
});

/** Not allowed, not found, or, where the path looks like that of one resource, an invalid id. */
const refusals = [400, 404, 405];

/** Serves one page from another site: `localhost` is not the site of `127.0.0.1`. */
const serveElsewhere = async (html: string) => {
  const server = createServer((_, response) => response.setHeader('content-type', 'text/html').end(html));
  server.listen(0, 'localhost');
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('The other site has no port.');
  return { url: `http://localhost:${address.port}/`, close: () => server.close() };
};

/** Signs in by the form, so that the browser has the cookie as the service sets it. */
const openWithOwnCookie = async (): Promise<Page> => {
  const page = await stage.open('/workers', null);
  await enterCredentials(page, 'admin', adminPassword);
  await expectShown(page.getByRole('heading', { name: 'Workers', exact: true }));
  return page;
};

describe('a live session', () => {
  it('changes nothing by GET, on any path of a changing route', async () => {
    const id = await enqueue(stage.client, 'watched', { payload: 1 });
    const page = await openWithOwnCookie();
    const changing = Object.values(routes).filter(({ method }) => method !== 'GET');
    const readable = new Set<string>(
      Object.values(routes).flatMap(({ method, path }) => (method === 'GET' ? [path] : [])),
    );
    const paths = changing.map(({ path }) => path).filter((path) => !readable.has(path));

    for (const path of paths) {
      const address = path
        .replace(':queue', 'watched')
        .replace(':id', id)
        .replace(/:\w+/, '0123456789abcdef');
      const { status } = await page.evaluate(async (url) => ({ status: (await fetch(url)).status }), address);
      expect([path, refusals.includes(status)]).toEqual([path, true]);
    }

    expect(paths.length).toBeGreaterThan(20);
    expect(await stage.client.queues.get('watched')).toMatchObject({ paused: false });
    expect(await stage.client.tasks.get(id)).toMatchObject({ state: 'ENQUEUED' });
  });

  it('rejects a form that another site posts', async () => {
    await stage.client.queues.put('attacked', {});
    const elsewhere = await serveElsewhere(
      `<form method="post" action="${stage.spool.url}/v1/queues/attacked/pause" enctype="text/plain"></form>
       <script>document.forms[0].submit()</script>`,
    );
    try {
      const page = await openWithOwnCookie();
      const refused = page.waitForResponse((response) => response.url().endsWith('/attacked/pause'));

      await page.goto(elsewhere.url);

      expect((await refused).status()).toBeGreaterThanOrEqual(400);
      expect(await stage.client.queues.get('attacked')).toMatchObject({ paused: false });
    } finally {
      elsewhere.close();
    }
  });
});
