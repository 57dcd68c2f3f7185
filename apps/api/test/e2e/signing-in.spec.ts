import { describe, expect, it } from '@jest/globals';
import { enterCredentials, expectShown, setUpConsole, signOut, toast } from '../support/console.js';
import { adminPassword } from '../support/spool.js';

const stage = setUpConsole();

describe('signing in', () => {
  it('shows the form without a session, and then the requested page', async () => {
    const { page, faults } = await stage.openSignedOut(`/dlq?queue=orders`);
    await page.getByRole('heading', { name: 'Sign in to Spool' }).waitFor();

    await enterCredentials(page, 'admin', adminPassword);

    await expectShown(page.getByRole('heading', { name: 'Dead letter queue' }));
    expect(new URL(page.url()).search).toBe('?queue=orders');
    expect(faults).toEqual([]);
  });

  it('opens no event stream before it', async () => {
    const { page } = await stage.openSignedOut('/health/live');
    const requested: string[] = [];
    page.on('request', (request) => requested.push(new URL(request.url()).pathname));
    await page.goto(`${stage.spool.url}/sign-in`);
    await enterCredentials(page, 'nobody', 'not the password');
    await toast(page, 'is wrong').waitFor();

    expect(requested).not.toContain('/v1/events');
  });

  it('rejects a wrong password with a message', async () => {
    const { page } = await stage.openSignedOut('/');

    await enterCredentials(page, 'admin', 'not the password');

    await expectShown(toast(page, 'The username or the password is wrong.'));
    await expectShown(page.locator('input[type=password]:focus'));
    expect(new URL(page.url()).pathname).toBe('/sign-in');
  });

  it('never redirects outside the console', async () => {
    const { page } = await stage.openSignedOut(`/sign-in?from=//elsewhere.example`);

    await enterCredentials(page, 'admin', adminPassword);

    await expectShown(page.getByRole('heading', { name: 'Overview' }));
    expect(new URL(page.url()).origin).toBe(stage.spool.url);
  });

  it('is required again after signing out', async () => {
    const { page } = await stage.openSignedOut(`/queues`);
    await enterCredentials(page, 'admin', adminPassword);

    await signOut(page);
    await page.getByRole('heading', { name: 'Sign in to Spool' }).waitFor();
    await page.goto(`${stage.spool.url}/tasks`);

    await expectShown(page.getByRole('heading', { name: 'Sign in to Spool' }));
  });
});
