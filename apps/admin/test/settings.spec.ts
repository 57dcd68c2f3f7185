// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import type { Locator, Page, Request } from 'playwright-core';
import {
  makeOperator,
  operatorPassword,
  type SignedIn,
  signIn,
  signInNew,
} from '@spool/test-bed/support/callers.js';
import { enterCredentials, holdRequests, setUpConsole, signOut, toast } from './support/console.js';
import { expectGone, expectShown } from './support/page-checks.js';

const stage = setUpConsole();

const rowOf = (page: Page, table: string, text: string): Locator =>
  page.getByRole('table', { name: table }).getByRole('row').filter({ hasText: text });

/** Reads the secret that is shown once, and closes its dialog. */
const readSecret = async (page: Page, title: string, label: string): Promise<string> => {
  const dialog = page.getByRole('dialog', { name: title });
  const secret = await dialog.getByRole('region', { name: label }).innerText();
  await dialog.getByRole('button', { name: 'Done' }).click();
  await expectGone(dialog);
  return secret.trim();
};

const clientWith = (apiKey: string): SpoolClient =>
  new SpoolClient({ url: stage.spool.url, apiKey, retry: false });

const expectSignedOut = async ({ call }: SignedIn): Promise<void> => {
  expect((await call('GET', '/v1/session')).status).toBe(401);
};

describe('API keys', () => {
  it('are created, shown once, used, and revoked', async () => {
    const page = await stage.open('/settings?part=keys');
    await page.getByRole('button', { name: 'Create an API key' }).click();
    const form = page.getByRole('complementary', { name: 'Create an API key' });
    await form.getByRole('button', { name: 'Create key' }).click();
    await expectShown(form.getByText('Fill in this field.'));
    await form.getByLabel('Name').fill('shop');
    await form.getByLabel('read: read everything').check();
    await form.getByRole('button', { name: 'Create key' }).click();
    const shop = clientWith(await readSecret(page, 'The key of shop', 'API key'));
    expect((await shop.queues.list()).items).toEqual([]);

    await page.getByRole('button', { name: 'Revoke shop' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Revoke key' }).click();

    await expectShown(toast(page, 'Revoked the key of shop'));
    await expect(shop.queues.list()).rejects.toMatchObject({ code: 'unauthenticated' });
  });

  it('are rotated, and the old secret stays valid for the selected time', async () => {
    const { key } = await stage.client.apiKeys.create({ name: 'rotated', scopes: ['read'] });
    const page = await stage.open('/settings?part=keys');
    const rotate = async (overlap: string): Promise<string> => {
      await page.getByRole('button', { name: 'Rotate rotated' }).click();
      const dialog = page.getByRole('dialog', { name: 'Rotate the key of rotated?' });
      await dialog.getByLabel('The old secret stays valid').selectOption({ label: overlap });
      await dialog.getByRole('button', { name: 'Rotate key' }).click();
      return readSecret(page, 'The new key of rotated', 'API key');
    };

    const second = await rotate('for an hour');
    expect((await clientWith(key).queues.list()).items).toEqual([]);
    expect((await clientWith(second).queues.list()).items).toEqual([]);

    await rotate('not at all');
    await expect(clientWith(second).queues.list()).rejects.toMatchObject({ code: 'unauthenticated' });
  });
});

describe('operators', () => {
  it('are created with a password that is shown once, changed, disabled and deleted', async () => {
    const page = await stage.open('/settings?part=operators');
    await page.getByRole('button', { name: 'Create an operator' }).click();
    const form = page.getByRole('complementary', { name: 'Create an operator' });
    await form.getByLabel('Name').fill('ann');
    await form.getByRole('button', { name: 'Create operator' }).click();
    const password = await readSecret(page, 'The password of ann', 'password');
    const ann = await signIn(stage.spool.url, 'ann', password);
    expect((await ann.call('GET', '/v1/session')).body).toMatchObject({ role: 'viewer' });

    await rowOf(page, 'Operators', 'ann').click();
    const panel = page.getByRole('complementary', { name: /^Operator / });
    await panel.getByLabel('Role').selectOption('operator');
    await panel.getByLabel('Queues', { exact: true }).fill('shop-*');
    await panel.getByRole('button', { name: 'Save' }).click();
    await expectShown(toast(page, 'Changed ann'));
    await expectShown(panel.getByText('shop-*', { exact: true }));

    await panel.getByRole('button', { name: 'Disable' }).click();
    await expectShown(toast(page, 'ann is signed out and may not sign in'));
    await expectSignedOut(ann);

    await panel.getByRole('button', { name: 'Delete' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete operator' }).click();
    await expectShown(toast(page, 'Deleted ann'));
    await expectGone(rowOf(page, 'Operators', 'ann'));
  });

  it('are listed after they are created, however late the list is read', async () => {
    const page = await stage.open('/settings?part=operators');
    await expectShown(rowOf(page, 'Operators', 'admin').first());
    const release = await holdRequests(page, /\/v1\/operators\?/);
    await page.getByRole('button', { name: 'Create an operator' }).click();
    await page.getByLabel('Name').fill('late');
    await page.getByRole('button', { name: 'Create operator' }).click();
    await readSecret(page, 'The password of late', 'password');

    release();

    await expectShown(rowOf(page, 'Operators', 'late'));
  });

  it('are signed out when their password is reset', async () => {
    const username = 'forgetful';
    const session = await signInNew(stage.spool, { username });
    const page = await stage.open('/settings?part=operators');
    await rowOf(page, 'Operators', username).click();
    await page.getByRole('button', { name: 'Reset password' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Reset password' }).click();
    const password = await readSecret(page, `The new password of ${username}`, 'password');

    await stage.open('/settings', session);
    await enterCredentials(page, username, password);

    await expectShown(page.getByRole('tab', { name: 'Your account' }));
    await expectShown(page.getByText('viewer', { exact: true }));
  });

  it('keep the last administrator, and the page shows the reason', async () => {
    const page = await stage.open('/settings?part=operators');
    await rowOf(page, 'Operators', 'admin').first().click();
    const panel = page.getByRole('complementary', { name: /^Operator / });
    for (const name of ['Disable', 'Delete']) {
      await panel.getByRole('button', { name }).hover();
      await expectShown(page.getByRole('tooltip', { name: /the last administrator of every queue/ }));
    }

    await expectShown(panel.getByText('Ask another administrator to change your rights'));
    await expectGone(panel.getByLabel('Role'));
  });
});

describe('an operator’s own account', () => {
  it('changes its password with the old one, and ends its other sessions', async () => {
    const username = 'careful';
    const other = await signInNew(stage.spool, { username });
    const page = await stage.open('/settings', await signIn(stage.spool.url, username, operatorPassword));
    const change = async (current: string): Promise<void> => {
      await page.getByLabel('Current password', { exact: true }).fill(current);
      await page.getByLabel('New password', { exact: true }).fill('a better password');
      await page.getByLabel('New password again').fill('a better password');
      await page.getByRole('button', { name: 'Change password' }).click();
    };
    await change('not the password');
    await expectShown(page.getByText('This is not your current password.'));

    await change(operatorPassword);

    await expectShown(toast(page, 'Your password is changed'));
    await expectSignedOut(other);
    await signOut(page);
    await enterCredentials(page, username, 'a better password');
    await expectShown(page.getByRole('heading', { name: 'Overview' }));
  });

  it('stays signed in when a read is refused before the new cookie has arrived', async () => {
    const { username } = await makeOperator(stage.spool);
    const page = await stage.open('/settings', await signIn(stage.spool.url, username, operatorPassword));
    await expectShown(page.getByRole('table', { name: 'Sessions' }));
    const [read, isChanged, isRefused] = [1, 2, 3].map(() => Promise.withResolvers<void>());
    // Node's `fetch` does not share the browser's cookies, so the page gets the new cookie only with the answer.
    const passOn = async (request: Request, headers: Record<string, string>) => {
      const answer = await fetch(request.url(), {
        method: request.method(),
        headers,
        body: request.postData(),
      });
      return {
        status: answer.status,
        headers: {
          ...Object.fromEntries(answer.headers),
          'set-cookie': answer.headers.getSetCookie().join('\n'),
        },
        body: await answer.text(),
      };
    };
    await page.route('**/v1/session/password', async (route) => {
      const answer = await passOn(route.request(), await route.request().allHeaders());
      isChanged.resolve();
      await isRefused.promise;
      await route.fulfill(answer);
    });
    await page.route(
      /\/v1\/sessions(\?|$)/,
      async (route) => {
        const headers = await route.request().allHeaders();
        read.resolve();
        await isChanged.promise;
        const answer = await passOn(route.request(), headers);
        await route.fulfill(answer);
        isRefused.resolve();
      },
      { times: 1 },
    );
    await page.getByLabel('Current password', { exact: true }).fill(operatorPassword);
    for (const label of ['New password', 'New password again'])
      await page.getByLabel(label, { exact: true }).fill('a better password');
    await read.promise;

    await page.getByRole('button', { name: 'Change password' }).click();

    await isRefused.promise;
    await expectShown(toast(page, 'Your password is changed'));
    await signOut(page);
    await expectShown(page.getByText('You have signed out.'));
  });

  it('ends another session, and shows why it does not end this one', async () => {
    const username = 'twice';
    const other = await signInNew(stage.spool, { username });
    const page = await stage.open('/settings', await signIn(stage.spool.url, username, operatorPassword));
    const sessions = page.getByRole('table', { name: 'Sessions' });
    await expectShown(sessions.locator('.table-row').nth(1));
    await rowOf(page, 'Sessions', 'current').getByRole('button').hover();
    await expectShown(page.getByRole('tooltip', { name: /sign out to end it/ }));

    await sessions.locator('.table-row').filter({ hasNotText: 'current' }).getByRole('button').click();

    await expectShown(toast(page, 'The session has ended'));
    await expectSignedOut(other);
  });
});
