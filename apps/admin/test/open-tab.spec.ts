// @slow Each test needs a new document.
import { afterEach, describe, expect, it } from '@jest/globals';
import { startHttpServer } from '@spool/test-bed/support/http-servers.js';
import { setUpConsole } from './support/console.js';
import { expectGone, expectShown, expectValue } from './support/page-checks.js';

const stage = setUpConsole(async ({ client }) => {
  await client.queues.put('orders', {});
});

const click = (page, name) => page.getByRole('button', { name, exact: true }).click();
const question = (page) => page.getByRole('dialog', { name: 'Discard your changes?' });
const nameField = (page) => page.getByRole('textbox', { name: /^Name/ });
/** An upgrade removes every script that the tab has not loaded yet. */
const upgrade = (page) => page.route('**/assets/*', (route) => route.fulfill({ status: 404 }));

const openForm = async () => {
  // A request that closely follows a page's first route can slip past it, so the interception starts before the page.
  await stage.tab.page.route('**/nothing', (route) => route.abort());
  const page = await stage.load('/queues?create=yes');
  await nameField(page).fill('half-written');
  return page;
};

afterEach(async () => {
  await stage.tab.page.unrouteAll();
  await stage.tab.page.goto('about:blank');
});

describe('A tab that stays open through an upgrade', () => {
  it('keeps its form when the palette is gone, and asks before the reload that it offers', async () => {
    const page = await openForm();
    await upgrade(page);
    await page.keyboard.press('Control+k');
    await expectShown(page.getByText('The command palette could not be loaded.'));
    await page.keyboard.press('Control+k');
    await nameField(page).pressSequentially('-too');
    await expectValue(nameField(page), 'half-written-too');

    await click(page, 'Reload');
    await click(page, 'Keep editing');
    await expectGone(question(page));
    await expectValue(nameField(page), 'half-written-too');

    await page.unrouteAll();
    await click(page, 'Reload');
    await Promise.all([page.waitForEvent('load'), click(page, 'Discard')]);
    await expectValue(nameField(page), '');
  });

  it('asks before it leaves a form for a page whose script is gone, and then reloads by itself', async () => {
    const page = await openForm();
    await page.route('**/assets/workers-page-*.js', (route) => route.fulfill({ status: 404 }));
    const openWorkers = () => page.getByRole('link', { name: 'Workers', exact: true }).dispatchEvent('click');
    await openWorkers();
    await click(page, 'Keep editing');
    await expectValue(nameField(page), 'half-written');

    await openWorkers();
    await Promise.all([page.waitForEvent('load'), click(page, 'Discard')]);
    await page.goto('about:blank');
    expect(stage.tab.faults.splice(0)).toContainEqual(
      expect.stringContaining('This page could not be loaded.'),
    );
  });
});

describe('A gateway whose own sign-in has ended', () => {
  it.each([
    ['another host', (gateway) => ({ status: 302, headers: { location: gateway } })],
    ['its own page', () => ({ status: 200, contentType: 'text/html', body: '<h1>Sign in</h1>' })],
  ])(
    'leaves a change open until the sign-in is renewed, if it sends the call to %s',
    async (_, responseOf) => {
      const gateway = await startHttpServer(({ response }) => response.end('Sign in'));
      const page = await openForm();
      await page.route('**/v1/queues/half-written', (route) => route.fulfill(responseOf(gateway.url)));
      await page.keyboard.press('Enter');

      await expectShown(page.getByText('If your sign-in at a gateway has ended, renew it in another tab.'));
      // The browser logs the redirect that the content security policy has refused.
      expect(
        stage.tab.faults
          .splice(0)
          .filter((fault) => !fault.includes(gateway.url) && !fault.startsWith('The policy blocked')),
      ).toEqual([]);
      await page.unrouteAll();
      await page.locator('form').getByRole('button', { name: 'Send again' }).click();
      await expectShown(page.getByText('Created half-written'));
      await stage.client.queues.delete('half-written');
      gateway.close();
    },
  );
});
