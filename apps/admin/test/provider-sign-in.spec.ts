// @nightly It follows long paths in a browser.
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import type { AuditEntry, Operator, Page, Problem, Session } from '@spool/contracts';
import type { ApiResponse } from '@spool/test-bed/caller.js';
import type { Page as BrowserPage } from 'playwright-core';
import { callerWithCookie, signInAdmin } from '@spool/test-bed/support/callers.js';
import { type HttpProxy, startHttpProxy } from '@spool/test-bed/support/http-servers.js';
import { adminPassword, startSpool, type TestSpool } from '@spool/test-bed/support/spool.js';
import { enterCredentials, setUpTab, signOut, toast } from './support/console.js';
import { TestIdentityProvider, type TokenChange } from './support/identity-provider.js';
import { expectShown } from './support/page-checks.js';

const tab = setUpTab();
let proxy: HttpProxy;
let provider: TestIdentityProvider;
let spool: TestSpool;

beforeAll(async () => {
  proxy = await startHttpProxy('');
  provider = await TestIdentityProvider.start({
    redirectUri: `${proxy.url}/sign-in/answer`,
    claimsIn: 'id-token',
  });
  spool = await startSpool({ environment: { SPOOL_PUBLIC_URL: proxy.url, ...provider.environment } });
});

beforeEach(() => {
  proxy.target = spool.url;
  provider.publishOwnKeys();
  provider.registeredMethod = null;
  provider.accounts.set('7', { name: 'ann', groups: ['on-call'] });
});

afterAll(async () => {
  await spool.close();
  await provider.stop();
  proxy.close();
});

const callWith = (cookie: string) => callerWithCookie(proxy.url, cookie);

/** The cookie that a response sets last, as a browser sends it. */
const cookieOf = ({ headers }: ApiResponse<unknown>): string =>
  headers.getSetCookie().at(-1)?.split(';')[0] ?? '';

/** A sign-in that is back from the provider: the cookie of its browser, and the provider's response. */
interface PendingSignIn {
  readonly cookie: string;
  readonly query: string;
}

/** Begins a sign-in and passes the provider, with the calls of the console but without a browser. */
const begin = async (subject = '7'): Promise<PendingSignIn> => {
  const begun = await callWith('')<{ address: string }>('POST', '/v1/session/provider', {});
  return { cookie: cookieOf(begun), query: await provider.signIn(begun.body.address, subject) };
};

const finish = ({ cookie, query }: PendingSignIn) =>
  callWith(cookie)<{ session: Session } & Problem>('POST', '/v1/session/provider/answer', { query });

const expectRejected = async (signIn: PendingSignIn, detail: string): Promise<void> => {
  const response = await finish(signIn);
  expect(response.body).toMatchObject({ detail: expect.stringContaining(detail) });
  expect(cookieOf(response)).not.toContain('spool-session');
};

const expectEnded = async (signedIn: ApiResponse<unknown>): Promise<void> => {
  expect(signedIn.status).toBe(200);
  expect((await callWith(cookieOf(signedIn))('GET', '/v1/session')).status).toBe(401);
};

const usedUp = 'This sign-in took too long or was used already: begin again.';
const untrusted = 'The response of Example Login could not be trusted: begin again.';
const unreachable = 'Example Login does not respond: try again later.';

describe('Signing in at the identity provider', () => {
  it.each([
    ['watchers', 'viewer'],
    ['on-call', 'operator'],
    ['owners', 'admin'],
  ])('gives members of %s the role %s', async (group, role) => {
    provider.accounts.set('7', { name: 'ann', groups: ['everybody', group] });

    const cookie = cookieOf(await finish(await begin()));

    expect((await callWith(cookie)('GET', '/v1/session')).body).toMatchObject({ username: 'ann', role });
  });

  it('gives the queues of the groups, and returns to the queues that were set by hand', async () => {
    const signInWith = async (...groups: string[]) => {
      provider.accounts.set('11', { name: 'eve', groups });
      return await finish(await begin('11'));
    };
    const queuesOf = async (signedIn: ApiResponse<unknown>) => {
      const { body } = await callWith(cookieOf(signedIn))<Page<{ name: string }>>('GET', '/v1/queues');
      return body.items.map(({ name }) => name);
    };
    const queues = ['hr', 'pay', 'shop-eu'];
    for (const queue of queues) await spool.call('PUT', `/v1/queues/${queue}`, {});

    expect(await queuesOf(await signInWith('watchers', 'shop'))).toEqual(['shop-eu']);
    expect(await queuesOf(await signInWith('watchers'))).toEqual(queues);
    const { body } = await spool.call<Page<Operator>>('GET', '/v1/operators');
    const eve = body.items.find(({ username }) => username === 'eve');
    await spool.call('PATCH', `/v1/operators/${eve?.id}`, { queues: ['hr'] });
    const wider = await signInWith('on-call', 'shop');
    expect(await queuesOf(wider)).toEqual(['hr', 'shop-eu']);
    expect(await queuesOf(await signInWith('on-call'))).toEqual(['hr']);
    await expectEnded(wider);

    const audit = await spool.call<Page<AuditEntry>>('GET', '/v1/audit?actor=operator:eve');
    expect(audit.body.items[1]).toMatchObject({
      before: { queues: ['hr', 'mail', 'shop-*'] },
      after: { queues: ['hr'] },
    });
    expect((await signInWith('shop', 'many')).body.detail).toContain(
      '51 queue patterns, and the limit is 50',
    );
    expect((await signInWith('Shop', 'others', '')).body.detail).toContain('none of your groups');
    for (const queue of queues) await spool.call('DELETE', `/v1/queues/${queue}`);
  });

  it('ends when the operator is barred, and is rejected after that', async () => {
    const signedIn = await finish(await begin());
    const { body } = await spool.call<Page<Operator>>('GET', '/v1/operators');
    const ann = body.items.find(({ username }) => username === 'ann');
    expect(ann).toMatchObject({ source: 'oidc', role: 'operator', queues: ['*'], enabled: true });

    await spool.call('PATCH', `/v1/operators/${ann?.id}`, { enabled: false });

    await expectEnded(signedIn);
    await expectRejected(
      await begin(),
      'You are known at Example Login as ann, but your account is disabled in Spool.',
    );
    await spool.call('PATCH', `/v1/operators/${ann?.id}`, { enabled: true });
  });

  it('creates another operator for the name of a local operator', async () => {
    provider.accounts.set('admin', { name: 'admin', groups: ['watchers'] });

    const { body } = await finish(await begin('admin'));

    expect(body.session).toMatchObject({
      username: expect.stringMatching(/^admin#[0-9a-f]{8}$/),
      role: 'viewer',
    });
  });

  it('is written to the audit log, accepted or rejected, and a rejection ends the sessions', async () => {
    provider.accounts.set('9', { name: 'cid', groups: ['watchers'] });
    const signedIn = await finish(await begin('9'));
    provider.accounts.set('9', { name: 'cid', groups: [] });
    await expectRejected(await begin('9'), 'none of your groups has a role here');

    const { body } = await spool.call<Page<AuditEntry>>('GET', '/v1/audit?actor=operator:cid');

    expect(body.items.map(({ action, after }) => [action, after])).toEqual([
      ['session.refuse', null],
      ['session.begin', null],
      ['operator.create', { username: 'cid', role: 'viewer' }],
    ]);
    await expectEnded(signedIn);
  });

  it('begins a new session each time', async () => {
    const first = cookieOf(await finish(await begin()));
    const { cookie, query } = await begin();

    const second = await finish({ cookie: `${first}; ${cookie}`, query });

    expect(second.headers.getSetCookie()).toContainEqual(
      expect.stringMatching(/^__Host-spool-session=.+; Secure; HttpOnly; SameSite=Strict$/),
    );
    expect(cookieOf(second)).not.toBe(first);
  });

  it('accepts a response once', async () => {
    const signIn = await begin();
    expect((await finish(signIn)).status).toBe(200);

    await expectRejected(signIn, usedUp);
  });

  it('accepts a response only from the browser that began', async () => {
    const { query } = await begin();

    await expectRejected({ cookie: '', query }, usedUp);
    await expectRejected({ cookie: (await begin()).cookie, query }, untrusted);
  });

  it('rejects a response with another state', async () => {
    const { cookie, query } = await begin();

    await expectRejected({ cookie, query: query.replace(/state=[^&]+/, 'state=another') }, untrusted);
  });

  it('accepts a token with a claim that it does not use', async () => {
    provider.changeNextToken({ locale: 'en' });

    expect((await finish(await begin())).status).toBe(200);
  });

  it.each<TokenChange>([
    { nonce: 'of another sign-in' },
    { aud: 'another-client' },
    { iss: 'https://other.example' },
    { exp: 1 },
    { alg: 'none' },
  ])('rejects a token with %j', async (change) => {
    provider.changeNextToken(change);

    await expectRejected(await begin(), untrusted);
  });

  it('rejects a token that another key has signed', async () => {
    const signIn = await begin();
    provider.publishForeignKeys();

    await expectRejected(signIn, untrusted);
  });

  it('rejects a response that is too late', async () => {
    const signIn = await begin();
    await spool.database.write((sql) =>
      sql.change('UPDATE provider_sign_ins SET expires_at = NOW(3) - INTERVAL 1 SECOND'),
    );

    await expectRejected(signIn, usedUp);
  });

  it('may begin on one replica and end on another', async () => {
    const signIn = await begin();
    const sibling = await spool.startSibling();
    proxy.target = sibling.url;

    expect((await finish(signIn)).body.session).toMatchObject({ username: 'ann', role: 'operator' });
    await sibling.close();
  });
});

/** The reasons that a replica logs during some work. */
const reasonsLogged = async (replica: TestSpool, work: () => Promise<void>): Promise<string> => {
  const warn = jest.spyOn(replica.application.parts.logger, 'warn');
  try {
    await work();
    return JSON.stringify(warn.mock.calls);
  } finally {
    warn.mockRestore();
  }
};

describe('A provider', () => {
  it.each(['client_secret_basic', 'client_secret_post'])('may allow the client only %s', async (method) => {
    provider.registeredMethod = method;
    expect((await finish(await begin())).status).toBe(200);

    provider.usedMethods.length = 0;
    expect((await finish(await begin())).status).toBe(200);
    expect(provider.usedMethods).toEqual([method]);
  });

  it('that rejects the secret has its error in the log', async () => {
    const secret = 'not the registered one';
    const environment = {
      SPOOL_PUBLIC_URL: proxy.url,
      ...provider.environment,
      SPOOL_OIDC_CLIENT_SECRET: secret,
    };
    const wrong = await startSpool({ environment });
    proxy.target = wrong.url;

    const logged = await reasonsLogged(wrong, async () =>
      expectRejected(await begin(), 'check SPOOL_OIDC_CLIENT_ID and SPOOL_OIDC_CLIENT_SECRET'),
    ).finally(() => wrong.close());

    expect(logged).toMatch(/client_secret_post: .*invalid_client.*client_secret_basic: .*invalid_client/);
    expect(logged).not.toContain(secret);
  });

  it.each<[TokenChange, string, string]>([
    [{ alg: 'HS256' }, 'signs ID tokens with HS256', 'such as RS256'],
    [{ aud: 'another-client' }, untrusted, '(audience)'],
  ])('whose token has %j is refused with the reason', async (change, detail, reason) => {
    provider.changeNextToken(change);

    expect(await reasonsLogged(spool, async () => expectRejected(await begin(), detail))).toContain(reason);
  });

  it.each<TokenChange>([{ _claim_names: { groups: 'src1' } }, { hasgroups: true }])(
    'that replaces the groups by %j has its overage named, and ends no session',
    async (overage) => {
      const cookie = cookieOf(await finish(await begin()));
      provider.accounts.set('7', { name: 'ann' });
      provider.changeNextToken(overage);

      await expectRejected(await begin(), 'groups assigned to the application');

      expect((await callWith(cookie)('GET', '/v1/session')).body).toMatchObject({ role: 'operator' });
    },
  );

  it('that spells the groups differently has the first 20 of them in the log', async () => {
    const groups = Array.from({ length: 21 }, (_, index) => `/team-${index}/on-call`);
    provider.accounts.set('7', { name: 'ann', groups });
    const reason = 'none of your groups has a role here.';

    const logged = await reasonsLogged(spool, async () => expectRejected(await begin(), reason));

    expect(logged).toContain(
      JSON.stringify({ operator: 'ann', reason, groups: groups.slice(0, 20), groupCount: 21 }),
    );
  });

  it('that rejects a scope has the setting named', async () => {
    const { cookie, query } = await begin();

    await expectRejected(
      { cookie, query: query.replace(/code=[^&]+/, 'error=invalid_scope') },
      'check SPOOL_OIDC_SCOPES',
    );
  });

  it('that sends no groups has the settings named, and ends the sessions', async () => {
    const signedIn = await finish(await begin());
    provider.accounts.set('7', { name: 'ann' });

    await expectRejected(await begin(), 'check SPOOL_OIDC_GROUPS_CLAIM');

    await expectEnded(signedIn);
  });
});

const providerButton = (page: BrowserPage) =>
  page.getByRole('button', { name: 'Sign in with Example Login' });

/** Opens the provider's own page. */
const goToProvider = async (path = '/'): Promise<BrowserPage> => {
  const page = await tab().open(proxy.url + path, null);
  await providerButton(page).click();
  await expectShown(page.getByRole('heading', { name: 'Who are you?' }));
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
  await page.keyboard.press('Escape');
};

describe('The console', () => {
  it('opens the requested page, signs out at the provider too, and shows a rejection of the next sign-in', async () => {
    const page = await signInAs('7', '/dlq?queue=orders');
    await expectShown(page.getByRole('heading', { name: 'Dead tasks' }));
    expect(new URL(page.url()).search).toBe('?queue=orders');
    await expectSignedInAs(page, 'ann', 'operator');

    await signOut(page);
    await page.getByRole('button', { name: 'Yes, sign me out' }).click();
    await expectShown(page.getByRole('heading', { name: 'Sign in to Spool' }));
    expect(page.url()).toBe(`${proxy.url}/sign-in`);

    provider.accounts.set('7', { name: 'ann', groups: ['everybody'] });
    await providerButton(page).click();
    await continueAs(page, '7');
    await expectShown(
      toast(page, 'You are known at Example Login as ann, but none of your groups has a role here.'),
    );
  });

  it('keeps an edit while its operator signs in again in a new tab', async () => {
    await spool.call('PUT', '/v1/queues/edited', {});
    provider.accounts.set('7', { name: 'ann', groups: ['owners'] });
    const page = await signInAs('7', '/queues/edited?enqueue=yes');
    await page.getByLabel('Payload').fill('"kept"');
    await page.context().clearCookies();
    await spool.call('POST', '/v1/queues/edited/pause', {});

    const [other] = await Promise.all([page.context().waitForEvent('page'), providerButton(page).click()]);
    await providerButton(other).click();
    await continueAs(other, '7');

    await expectShown(page.getByLabel('Payload'));
    expect(await page.getByLabel('Payload').inputValue()).toBe('"kept"');
    await other.close();
  });

  it('shows that a sign-in was cancelled at the provider', async () => {
    const page = await goToProvider();

    await page.getByRole('button', { name: 'Cancel' }).click();

    await expectShown(toast(page, 'The sign-in was cancelled or refused at Example Login.'));
  });
});

describe('A provider that does not respond', () => {
  afterEach(() => provider.restart());

  it('prevents neither the start of a replica nor a sign-in with a password', async () => {
    await provider.stop();
    const sibling = await spool.startSibling();
    proxy.target = sibling.url;
    const page = await tab().open(`${proxy.url}/sign-in`, null);

    await providerButton(page).click();
    await expectShown(toast(page, unreachable));
    await enterCredentials(page, 'admin', adminPassword);

    await expectShown(page.getByRole('heading', { name: 'Overview' }));
    await tab().empty();
    await sibling.close();
  });

  it('is reported also when it stops during a sign-in', async () => {
    const signIn = await begin();
    await provider.stop();

    await expectRejected(signIn, unreachable);
  });

  it('does not prevent a sign-out', async () => {
    const page = await tab().open(`${proxy.url}/workers`, { cookie: cookieOf(await finish(await begin())) });
    await provider.stop();

    await signOut(page);

    await expectShown(page.getByRole('heading', { name: 'Sign in to Spool' }));
  });
});

describe('Signing out', () => {
  it('reaches the provider although a read finds the session ended first', async () => {
    const page = await signInAs('7');
    await page.route('**/v1/session/provider/end', async (route) => {
      const headers = await route.request().allHeaders();
      const response = await route.fetch({ headers });
      await spool.call('PUT', '/v1/queues/changed', {});
      await expectShown(page.getByRole('heading', { name: 'Sign in to Spool' }));
      await route.fulfill({ response });
    });

    await signOut(page);

    await expectShown(page.getByRole('button', { name: 'Yes, sign me out' }));
  });

  it('ends the session before the redirect', async () => {
    const signedIn = await finish(await begin());

    const { body } = await callWith(cookieOf(signedIn))('POST', '/v1/session/provider/end');

    expect(body).toEqual({ address: expect.stringContaining(provider.issuer) });
    await expectEnded(signedIn);
  });

  const signOutAddress = async (signedIn: ApiResponse<unknown>): Promise<URL> =>
    new URL(
      (await callWith(cookieOf(signedIn))<{ address: string }>('POST', '/v1/session/provider/end')).body
        .address,
    );

  it('sends the ID token, which the database holds encrypted', async () => {
    const signedIn = await finish(await begin());
    const rows = await spool.database.read((sql) =>
      sql.rows<{ id_token: Buffer }>('SELECT id_token FROM sessions WHERE id_token IS NOT NULL'),
    );

    const [, claims = ''] =
      (await signOutAddress(signedIn)).searchParams.get('id_token_hint')?.split('.') ?? [];

    expect(JSON.parse(Buffer.from(claims, 'base64url').toString())).toMatchObject({ sub: '7', aud: 'spool' });
    expect(Buffer.concat(rows.map((row) => row.id_token)).includes(claims)).toBe(false);
  });

  it('leaves out an ID token that is too long for an address', async () => {
    provider.changeNextToken({ picture: 'a'.repeat(70_000) });

    const { searchParams } = await signOutAddress(await finish(await begin()));

    expect([...searchParams.keys()].sort()).toEqual(['client_id', 'post_logout_redirect_uri']);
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
    proxy.target = closed.url;

    const page = await signInAs('8');
    await expectSignedInAs(page, 'bob', 'viewer');
    await signOut(page);
    await expectShown(page.getByRole('heading', { name: 'Sign in to Spool' }));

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
    const post = (body: unknown, origin = proxy.url) =>
      spool.callAnonymously('POST', '/v1/session/provider', body, { origin });

    expect((await post({}, 'https://evil.example')).status).toBe(403);
    expect((await post({ from: '//evil.example' })).status).toBe(400);
    expect((await post({ from: 'https://evil.example' })).status).toBe(400);
    const { status, headers } = await post({ from: '/tasks' });
    expect(status).toBe(200);
    expect(headers.getSetCookie()[0]).toMatch(
      /^__Host-spool-sign-in=[\w-]{43}; Max-Age=600; Path=\/; Secure; HttpOnly; SameSite=Strict$/,
    );
  });

  it('is limited for an address that begins a hundred times', async () => {
    const post = () => spool.callAnonymously('POST', '/v1/session/provider', {});
    const answers = await Promise.all(Array.from({ length: 101 }, post));
    expect(answers.map(({ status }) => status)).toContain(429);
  });
});
