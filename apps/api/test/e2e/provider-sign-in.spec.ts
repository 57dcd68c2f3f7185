import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import type { AuditEntry, Operator, Page, Problem } from '@spool/contracts';
import type { Page as BrowserPage } from 'playwright-core';
import { enterCredentials, expectShown, setUpBrowser, signOut, toast } from '../support/console.js';
import { TestProxy } from '../support/replicas.js';
import { TestIdentityProvider } from '../support/identity-provider.js';
import { signInAdmin } from '../support/callers.js';
import { adminPassword, startSpool, type TestSpool } from '../support/spool.js';

const openPage = setUpBrowser();
let proxy: TestProxy;
let provider: TestIdentityProvider;
let spool: TestSpool;

beforeAll(async () => {
  proxy = await TestProxy.open();
  provider = await TestIdentityProvider.start({
    redirectUri: `${proxy.url}/sign-in/answer`,
    claimsIn: 'id-token',
  });
  spool = await startSpool({ environment: { SPOOL_PUBLIC_URL: proxy.url, ...provider.environment } });
});

beforeEach(() => {
  proxy.routeTo(() => spool.url);
  provider.publishOwnKeys();
  provider.accounts.set('7', { name: 'ann', groups: ['on-call'] });
});

afterAll(async () => {
  await spool.close();
  await provider.stop();
  await proxy.close();
});

/** Opens the provider's own page. */
const goToProvider = async (path = '/'): Promise<BrowserPage> => {
  const { page } = await openPage(`${proxy.url}${path}`);
  await page.getByRole('button', { name: 'Sign in with Example Login' }).click();
  await page.getByRole('heading', { name: 'Who are you?' }).waitFor();
  return page;
};

const continueAs = async (page: BrowserPage, subject: string): Promise<void> => {
  await page.getByLabel('Account').fill(subject);
  await page.getByRole('button', { name: 'Continue' }).click();
};

const signInAs = async (subject: string, path?: string): Promise<BrowserPage> => {
  const page = await goToProvider(path);
  await continueAs(page, subject);
  return page;
};

const expectSignedInAs = async (page: BrowserPage, name: string, role: string): Promise<void> => {
  await page.getByRole('button', { name: `${name} Account and display` }).click();
  await expectShown(page.getByText(`Signed in as ${role}`, { exact: true }));
};

/** Signs out of Spool, and of the provider, which requires a confirmation. */
const signOutEverywhere = async (page: BrowserPage): Promise<void> => {
  await page.keyboard.press('Escape');
  await signOut(page);
  await page.getByRole('button', { name: 'Yes, sign me out' }).click();
  await page.getByRole('heading', { name: 'Sign in to Spool' }).waitFor();
};

/** The address with the provider's response, before the page sends it to the service. */
const holdAnswer = async (page: BrowserPage): Promise<URL> => {
  await page.route('**/v1/session/provider/answer', (route) => route.abort(), { times: 1 });
  await continueAs(page, '7');
  await page.getByRole('alert').waitFor();
  return new URL(page.url());
};

describe('Signing in at the identity provider', () => {
  it.each([
    ['watchers', 'viewer'],
    ['on-call', 'operator'],
    ['owners', 'admin'],
  ])('gives members of %s the role %s, and opens the requested page', async (group, role) => {
    provider.accounts.set('7', { name: 'ann', groups: ['everybody', group] });

    const page = await signInAs('7', '/dlq?queue=orders');

    await expectShown(page.getByRole('heading', { name: 'Dead letter queue' }));
    expect(new URL(page.url()).search).toBe('?queue=orders');
    await expectSignedInAs(page, 'ann', role);
  });

  it('reads the role at each sign-in, and rejects an account without a group', async () => {
    const page = await signInAs('7');
    await expectSignedInAs(page, 'ann', 'operator');
    await signOutEverywhere(page);

    provider.accounts.set('7', { name: 'ann', groups: ['everybody'] });
    await page.getByRole('button', { name: 'Sign in with Example Login' }).click();
    await continueAs(page, '7');

    await expectShown(
      toast(page, 'You are known at Example Login as ann, but none of your groups has a role here.'),
    );
  });

  it('ends when the operator is barred, and is rejected after that', async () => {
    const page = await signInAs('7');
    await expectSignedInAs(page, 'ann', 'operator');
    const { body } = await spool.call<Page<Operator>>('GET', '/v1/operators');
    const ann = body.items.find(({ username }) => username === 'ann');
    expect(ann).toMatchObject({ source: 'oidc', role: 'operator', queues: ['*'], enabled: true });

    await spool.call('PATCH', `/v1/operators/${ann?.id}`, { enabled: false });

    await page.goto(`${proxy.url}/tasks`);
    await page.getByRole('button', { name: 'Sign in with Example Login' }).click();
    await toast(page, 'You are known at Example Login as ann, but are barred here.').waitFor();
    await spool.call('PATCH', `/v1/operators/${ann?.id}`, { enabled: true });
  });

  it('creates another operator for the name of a local operator', async () => {
    provider.accounts.set('admin', { name: 'admin', groups: ['watchers'] });

    const page = await signInAs('admin');

    await page.getByRole('button', { name: /^admin#[0-9a-f]{8} Account and display$/ }).click();
    await expectShown(page.getByText('Signed in as viewer', { exact: true }));
  });

  it('is written to the audit log, accepted or rejected', async () => {
    provider.accounts.set('9', { name: 'cid', groups: ['watchers'] });
    const page = await signInAs('9');
    await page.getByRole('heading', { name: 'Overview' }).waitFor();
    provider.accounts.set('9', { name: 'cid', groups: [] });
    await page.goto(`${proxy.url}/sign-in`);
    await page.getByRole('button', { name: 'Sign in with Example Login' }).click();
    await toast(page, 'none of your groups has a role here').waitFor();

    const { body } = await spool.call<Page<AuditEntry>>('GET', '/v1/audit?actor=operator:cid');

    expect(body.items.map(({ action, after }) => [action, after])).toEqual([
      ['session.refuse', null],
      ['session.begin', null],
      ['operator.create', { username: 'cid', role: 'viewer' }],
    ]);
    await page.goto(`${proxy.url}/tasks`);
    await expectShown(page.getByRole('heading', { name: 'Sign in to Spool' }));
  });

  it('begins a new session each time', async () => {
    const tokenOf = async (page: BrowserPage) =>
      (await page.context().cookies()).find(({ name }) => name === '__Host-spool-session');
    const page = await signInAs('7');
    await page.getByRole('heading', { name: 'Overview' }).waitFor();
    const first = await tokenOf(page);

    await page.goto(`${proxy.url}/sign-in`);
    await page.getByRole('button', { name: 'Sign in with Example Login' }).click();
    await page.getByRole('heading', { name: 'Overview' }).waitFor();

    const second = await tokenOf(page);
    expect(second).toMatchObject({ httpOnly: true, secure: true, sameSite: 'Strict' });
    expect(second?.value).not.toBe(first?.value);
  });

  it('shows that it was cancelled at the provider', async () => {
    const page = await goToProvider();

    await page.getByRole('button', { name: 'Cancel' }).click();

    await expectShown(toast(page, 'The sign-in was cancelled or refused at Example Login.'));
  });

  it('accepts a response once', async () => {
    const page = await goToProvider();
    const answer = await holdAnswer(page);
    await page.goto(answer.href);
    await page.getByRole('heading', { name: 'Overview' }).waitFor();

    await page.goto(answer.href);

    await expectShown(toast(page, 'This sign-in took too long or was used already: begin again.'));
  });

  it('accepts a response only from the browser that began', async () => {
    const answer = await holdAnswer(await goToProvider());

    const { page } = await openPage(answer.href);

    await expectShown(toast(page, 'This sign-in took too long or was used already: begin again.'));
  });

  it('rejects a response with another state', async () => {
    const page = await goToProvider();
    const answer = await holdAnswer(page);
    answer.searchParams.set('state', 'another');

    await page.goto(answer.href);

    await expectShown(toast(page, 'The answer of Example Login could not be trusted: begin again.'));
  });

  it('rejects a token that another key has signed', async () => {
    const page = await goToProvider();
    provider.publishForeignKeys();

    await continueAs(page, '7');

    await expectShown(toast(page, 'The answer of Example Login could not be trusted: begin again.'));
  });

  it('rejects a response that is too late', async () => {
    const page = await goToProvider();
    await spool.database.write((sql) =>
      sql.change('UPDATE provider_sign_ins SET expires_at = NOW(3) - INTERVAL 1 SECOND'),
    );

    await continueAs(page, '7');

    await expectShown(toast(page, 'This sign-in took too long or was used already: begin again.'));
  });

  it('may begin on one replica and end on another', async () => {
    const sibling = await spool.startSibling();
    proxy.routeTo((path) => (path === '/v1/session/provider/answer' ? sibling.url : spool.url));

    const page = await signInAs('7');

    await expectSignedInAs(page, 'ann', 'operator');
    await sibling.close();
  });
});

describe('A provider that does not respond', () => {
  beforeEach(() => provider.stop());
  afterEach(() => provider.restart());

  it('prevents neither the start of a replica nor a sign-in with a password', async () => {
    const sibling = await spool.startSibling();
    proxy.routeTo(() => sibling.url);
    const { page } = await openPage(`${proxy.url}/sign-in`);

    await page.getByRole('button', { name: 'Sign in with Example Login' }).click();
    await toast(page, 'Example Login does not answer: try again later.').waitFor();
    await enterCredentials(page, 'admin', adminPassword);

    await expectShown(page.getByRole('heading', { name: 'Overview' }));
    await sibling.close();
  });

  it('is reported also when it stops during a sign-in', async () => {
    await provider.restart();
    const page = await goToProvider();
    const answer = await holdAnswer(page);
    await provider.stop();

    await page.goto(answer.href);

    await expectShown(toast(page, 'Example Login does not answer: try again later.'));
  });
});

describe('Signing out', () => {
  it('ends the session at the provider: the next sign-in names an account', async () => {
    const page = await signInAs('7', '/tasks');
    await expectSignedInAs(page, 'ann', 'operator');

    await signOutEverywhere(page);

    expect(page.url()).toBe(`${proxy.url}/sign-in`);
    await page.getByRole('button', { name: 'Sign in with Example Login' }).click();
    await expectShown(page.getByRole('heading', { name: 'Who are you?' }));
  });

  it('reaches the provider although a read finds the session ended first', async () => {
    const page = await signInAs('7');
    await page.route('**/v1/session/provider/end', async (route) => {
      const headers = await route.request().allHeaders();
      const response = await route.fetch({ headers });
      await spool.call('PUT', '/v1/queues/changed', {});
      await page.getByRole('heading', { name: 'Sign in to Spool' }).waitFor();
      await route.fulfill({ response });
    });

    await signOut(page);

    await expectShown(page.getByRole('button', { name: 'Yes, sign me out' }));
  });

  it('ends the session before the redirect', async () => {
    const page = await signInAs('7');
    await expectSignedInAs(page, 'ann', 'operator');
    await page.keyboard.press('Escape');

    await signOut(page);

    await page.getByRole('button', { name: 'Yes, sign me out' }).waitFor();
    await page.goto(`${proxy.url}/tasks`);
    await expectShown(page.getByRole('heading', { name: 'Sign in to Spool' }));
  });

  it('works while the provider does not respond', async () => {
    const page = await signInAs('7');
    await expectSignedInAs(page, 'ann', 'operator');
    await page.keyboard.press('Escape');
    await provider.stop();

    await signOut(page);

    await expectShown(page.getByRole('heading', { name: 'Sign in to Spool' }));
    await provider.restart();
  });

  it('does not redirect a local operator', async () => {
    const { call } = await signInAdmin(spool);
    const { status, body, headers } = await call('POST', '/v1/session/provider/end');
    expect([status, body]).toEqual([200, { address: null }]);
    expect(headers.get('set-cookie')).toContain('__Host-spool-session=; Max-Age=0');
    expect((await call('GET', '/v1/session')).status).toBe(401);
  });
});

describe('Where passwords and the sign-out at the provider are switched off', () => {
  it('only the provider’s operators sign in, also with groups from the userinfo endpoint', async () => {
    const userinfo = await TestIdentityProvider.start({
      redirectUri: `${proxy.url}/sign-in/answer`,
      claimsIn: 'userinfo',
    });
    userinfo.accounts.set('8', { name: 'bob', groups: ['watchers'] });
    const environment = {
      SPOOL_PUBLIC_URL: proxy.url,
      SPOOL_LOCAL_SIGN_IN: 'off',
      SPOOL_OIDC_SIGN_OUT: 'off',
      ...userinfo.environment,
    };
    const closed = await startSpool({ environment });
    proxy.routeTo(() => closed.url);

    const page = await signInAs('8');
    await expectSignedInAs(page, 'bob', 'viewer');
    await page.keyboard.press('Escape');
    await signOut(page);
    await page.getByRole('heading', { name: 'Sign in to Spool' }).waitFor();

    expect(await page.getByLabel('Password').count()).toBe(0);
    const credentials = { username: 'admin', password: adminPassword };
    const { status, body } = await closed.callAnonymously<Problem>('POST', '/v1/session', credentials);
    expect([status, body.detail]).toEqual([403, expect.stringContaining('SPOOL_LOCAL_SIGN_IN')]);
    await closed.close();
    await userinfo.stop();
  });
});

describe('Beginning', () => {
  it('is rejected for other sites, and returns only to the console', async () => {
    const begin = (body: unknown, origin = proxy.url) =>
      spool.callAnonymously('POST', '/v1/session/provider', body, { origin });

    expect((await begin({}, 'https://evil.example')).status).toBe(403);
    expect((await begin({ from: '//evil.example' })).status).toBe(400);
    expect((await begin({ from: 'https://evil.example' })).status).toBe(400);
    const { status, headers } = await begin({ from: '/tasks' });
    expect(status).toBe(200);
    expect(headers.get('set-cookie')).toMatch(
      /^__Host-spool-sign-in=[\w-]{43}; Max-Age=600; Path=\/; Secure; HttpOnly; SameSite=Strict$/,
    );
  });

  it('is limited for an address that begins a hundred times', async () => {
    const begin = () => spool.callAnonymously('POST', '/v1/session/provider', {});
    const answers = await Promise.all(Array.from({ length: 101 }, begin));
    expect(answers.map(({ status }) => status)).toContain(429);
  });
});
