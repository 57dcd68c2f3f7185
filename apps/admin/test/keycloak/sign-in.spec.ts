import { readFileSync } from 'node:fs';
import { parseEnv } from 'node:util';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import type { Operator, Page as List, Session } from '@spool/contracts';
import type { Page } from 'playwright-core';
import { callerWithCookie } from '@spool/test-bed/support/callers.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { blockWith, inRepository } from '@spool/test-bed/support/manual.js';
import { type HttpProxy, startHttpProxy } from '@spool/test-bed/support/http-servers.js';
import { adminPassword, startSpool, type TestSpool } from '@spool/test-bed/support/spool.js';
import { enterCredentials, setUpTab, signOut, toast } from '../support/console.js';
import { expectShown } from '../support/page-checks.js';
import { keycloakVersion } from './install.js';
import { password, type Person, Realm } from './realm.js';
import { KeycloakServer } from './server.js';

// The first start downloads Keycloak.
jest.setTimeout(600_000);

const queues = ['hr', 'mail', 'pay', 'shop-eu'];
const teams = {
  shop: 'operator:shop-*,mail',
  pay: 'operator:pay',
  'pay-leads': 'admin:pay',
  'Büro: ou=hr, Köln': 'viewer:hr',
  many: `operator:${Array.from({ length: 49 }, (_, index) => `queue-${index}`).join()}`,
};
const departments = Array.from({ length: 300 }, (_, index) => `a-department-of-a-large-company-${index}`);
const groups = [
  ...['spool-admins', 'on-call', 'staff', ...Object.keys(teams), ...departments].map((name) => ({ name })),
  { name: 'europe', subGroups: [{ name: 'night' }, { name: 'on-call' }] },
];

const tab = setUpTab();
const installations: TestSpool[] = [];
let keycloak: KeycloakServer;
let realm: Realm;
let proxy: HttpProxy;
let spool: TestSpool;

/** Puts a new installation with the settings of the manual behind Spool's public address. */
const install = async (changes: Record<string, string> = {}): Promise<TestSpool> => {
  const settings = parseEnv(
    blockWith('access.md', 'ini', 'SPOOL_OIDC_ISSUER')
      .replace('https://spool.example', proxy.url)
      .replace('https://login.example', keycloak.url),
  );
  const roles = [settings['SPOOL_OIDC_ROLES'], ...Object.entries(teams).map((entry) => entry.join('='))];
  const started = await startSpool({
    environment: { ...settings, SPOOL_OIDC_ROLES: roles.join('; '), ...changes },
  });
  installations.push(started);
  for (const queue of queues) await started.call('PUT', `/v1/queues/${queue}`, {});
  proxy.target = started.url;
  return started;
};

// Keycloak must have ended before its folder is deleted.
afterAll(async () => {
  await keycloak?.stop();
  await Promise.all(installations.map((each) => each.close()));
  proxy?.close();
});
const folder = setUpFolder();

beforeAll(async () => {
  keycloak = await KeycloakServer.createIn(folder());
  await keycloak.start();
  proxy = await startHttpProxy('');
  realm = await Realm.create(keycloak, proxy.url, groups);
  spool = await install();
});

beforeEach(() => void (proxy.target = spool.url));

const providerButton = (page: Page) => page.getByRole('button', { name: 'Sign in with OpenID Connect' });
const accountButton = (page: Page) => page.getByRole('button', { name: 'Account and display' });

const enterAtKeycloak = async (page: Page, { name }: Person): Promise<void> => {
  await page.getByLabel('Username or email').fill(name);
  await page.getByLabel('Password', { exact: true }).fill(password);
  await page.getByRole('button', { name: 'Sign In', exact: true }).click();
};

/** Signs in with a browser that has no cookies, so the person's earlier sessions stay as they are. */
const submit = async (person: Person, path = '/'): Promise<Page> => {
  const page = await tab().open(proxy.url + path, null);
  await providerButton(page).click();
  await enterAtKeycloak(page, person);
  return page;
};

const sessionOf = async (page: Page) => {
  await expectShown(accountButton(page));
  const cookie = (await page.context().cookies()).find(({ name }) => name.endsWith('spool-session'));
  const call = callerWithCookie(proxy.url, `${cookie?.name}=${cookie?.value}`);
  /** The role and the queues that the session has now. */
  const access = async (): Promise<string> => {
    const { status, body } = await call<Session>('GET', '/v1/session');
    if (status === 401) return 'ended';
    const { items } = (await call<List<{ name: string }>>('GET', '/v1/queues')).body;
    return `${body.role}: ${items.map(({ name }) => name).join(' ')}`;
  };
  return { page, call, access };
};

const signIn = async (person: Person, path?: string) => sessionOf(await submit(person, path));
const accessOf = async (person: Person): Promise<string> => (await signIn(person)).access();
const expectRefused = async (person: Person, reason: string) =>
  expectShown(toast(await submit(person), reason));
const sessionsAtKeycloak = ({ id }: Person) => realm.call<object[]>('GET', `/users/${id}/sessions`);

const changeOperator = async ({ name }: Person, change: object): Promise<void> => {
  const { body } = await spool.call<List<Operator>>('GET', '/v1/operators');
  const operator = body.items.find(({ username }) => username === name);
  expect((await spool.call('PATCH', `/v1/operators/${operator?.id}`, change)).status).toBe(200);
};

/** Returns when Keycloak has sent the browser back. */
const signOutAtBoth = async (page: Page, atKeycloak?: () => Promise<void>): Promise<void> => {
  const back = page.waitForResponse(`${proxy.url}/sign-in`);
  await Promise.all([back.then(() => page.waitForEvent('load')), signOut(page).then(atKeycloak)]);
  await expectShown(providerButton(page));
};

it('runs the version of Keycloak that the manual names', () => {
  expect(readFileSync(inRepository('docs/running/access.md'), 'utf8')).toContain(
    `Keycloak ${keycloakVersion}`,
  );
});

describe('Signing in and out', () => {
  it('opens the requested page, and ends the session at Keycloak too', async () => {
    const person = await realm.addPerson('on-call');
    const { page, access } = await signIn(person, '/dlq?queue=pay');
    expect(page.url()).toBe(`${proxy.url}/dlq?queue=pay`);
    expect(await sessionsAtKeycloak(person)).toHaveLength(1);

    await signOutAtBoth(page);

    expect([await access(), await sessionsAtKeycloak(person)]).toEqual(['ended', []]);
  });

  it('works after the session at Keycloak has ended', async () => {
    const person = await realm.addPerson('pay');
    const { page, access } = await signIn(person);
    await realm.call('POST', `/users/${person.id}/logout`);
    expect(await access()).toBe('operator: pay');

    await signOutAtBoth(page);

    expect(await access()).toBe('ended');
  });

  it('works with 300 groups, where Keycloak asks before it signs out', async () => {
    const person = await realm.addPerson(...departments, 'pay');
    const { page, access } = await signIn(person);
    expect(await access()).toBe('operator: pay');

    await signOutAtBoth(page, () => page.getByRole('button', { name: 'Logout' }).click());

    expect(await sessionsAtKeycloak(person)).toEqual([]);
  });

  it('works at once after Keycloak has got a new signing key', async () => {
    await install();
    const person = await realm.addPerson('pay');
    await signIn(person);
    const key = await realm.call('POST', '/components', {
      name: 'new key',
      providerId: 'rsa-generated',
      providerType: 'org.keycloak.keys.KeyProvider',
      config: { priority: ['200'] },
    });

    expect(await accessOf(person).finally(() => realm.call('DELETE', `/components/${key}`))).toBe(
      'operator: pay',
    );
  });

  it('names the settings when the client secret is wrong', async () => {
    await install({ SPOOL_OIDC_CLIENT_SECRET: 'another secret' });

    await expectRefused(await realm.addPerson('pay'), 'SPOOL_OIDC_CLIENT_SECRET');
  });

  it('names the setting when Keycloak does not know a scope', async () => {
    await install({ SPOOL_OIDC_SCOPES: 'openid profile groups' });
    const page = await tab().open(proxy.url, null);

    await providerButton(page).click();

    await expectShown(toast(page, 'SPOOL_OIDC_SCOPES'));
  });
});

describe('Groups', () => {
  it.each([
    [['staff', 'spool-admins'], 'admin: hr mail pay shop-eu'],
    [['shop', 'pay'], 'operator: mail pay shop-eu'],
    [['shop', 'staff'], 'operator: mail shop-eu'],
    [['shop', 'on-call'], 'operator: hr mail pay shop-eu'],
    [['Büro: ou=hr, Köln'], 'viewer: hr'],
  ])('%j give "%s"', async (names, access) => {
    expect(await accessOf(await realm.addPerson(...names))).toBe(access);
  });

  it('do not let the administrator of some queues manage operators', async () => {
    const { call, access } = await signIn(await realm.addPerson('pay-leads', 'on-call'));

    expect([await access(), (await call('GET', '/v1/operators')).status]).toEqual(['admin: pay', 403]);
  });

  it('apply at the next sign-in, which ends other sessions only if it takes something away', async () => {
    const person = await realm.addPerson('pay');
    const first = await signIn(person);
    await realm.setGroups(person, 'pay', 'shop');
    expect(await first.access()).toBe('operator: pay');
    await signIn(person);
    expect(await first.access()).toBe('operator: mail pay shop-eu');

    await realm.setGroups(person, 'shop');
    const last = await signIn(person);
    expect([await first.access(), await last.access()]).toEqual(['ended', 'operator: mail shop-eu']);

    await realm.setGroups(person);
    await expectRefused(person, 'SPOOL_OIDC_GROUPS_CLAIM');
    expect(await last.access()).toBe('ended');
  });

  it('lower the role of other sessions too', async () => {
    const person = await realm.addPerson('pay-leads');
    const { access } = await signIn(person);
    await realm.setGroups(person, 'pay');

    await signIn(person);

    expect(await access()).toBe('operator: pay');
  });

  it('let a refused person in with one click once the group is there', async () => {
    const person = await realm.addPerson('europe');
    await expectRefused(person, 'none of your groups has a role here');
    await realm.setGroups(person, 'pay');

    await providerButton(tab().page).click();

    expect(await (await sessionOf(tab().page)).access()).toBe('operator: pay');
  });

  it('with patterns replace the queues that were set by hand, and others bring them back', async () => {
    const person = await realm.addPerson('pay');
    await signIn(person);
    await changeOperator(person, { queues: ['hr'] });
    expect(await accessOf(person)).toBe('operator: pay');

    await realm.setGroups(person, 'pay', 'on-call');
    expect(await accessOf(person)).toBe('operator: hr pay');

    await changeOperator(person, { enabled: false });
    await changeOperator(person, { enabled: true });
    await realm.setGroups(person, 'staff');
    expect(await accessOf(person)).toBe('viewer: hr');
  });

  it('with too many patterns do not let a person keep a role that was taken away', async () => {
    const person = await realm.addPerson('spool-admins');
    const { access } = await signIn(person);
    await realm.setGroups(person, 'shop', 'many');

    await expectRefused(person, 'the limit is 50');

    expect(await access()).toBe('ended');
  });
});

describe('The group mapper', () => {
  afterEach(() => realm.setGroupMapper());

  it('may send the groups only from the userinfo endpoint', async () => {
    await realm.setGroupMapper({ 'id.token.claim': 'false' });

    expect(await accessOf(await realm.addPerson('pay'))).toBe('operator: pay');
  });

  it('tells subgroups of the same name apart only with full paths', async () => {
    const person = await realm.addPerson('europe/on-call');
    expect(await accessOf(person)).toBe('operator: hr mail pay shop-eu');

    await realm.setGroupMapper({ 'full.path': 'true' });
    await expectRefused(person, 'none of your groups has a role here');

    await install({ SPOOL_OIDC_ROLES: '/on-call=admin; /europe=admin; /europe/on-call=operator:shop-*' });
    expect(await accessOf(person)).toBe('operator: shop-eu');
  });
});

it.each([
  ['realm', 'realm_access.roles'],
  ['client', 'resource_access.spool.roles'],
] as const)('reads %s roles, also of a parent group, once they are in the ID token', async (kind, claim) => {
  await install({ SPOOL_OIDC_GROUPS_CLAIM: claim });
  await realm.giveRole('europe', kind, 'pay');
  const person = await realm.addPerson('europe/night');
  await expectRefused(person, 'SPOOL_OIDC_GROUPS_CLAIM');

  await realm.addRolesToIdToken(kind);

  expect(await accessOf(person)).toBe('operator: pay');
});

it('keeps sessions and passwords working while Keycloak is stopped, and needs no restart afterwards', async () => {
  const person = await realm.addPerson('pay');
  const { page, access } = await signIn(person);
  await keycloak.stop();
  expect(await access()).toBe('operator: pay');

  await signOut(page);
  await providerButton(page).click();
  await expectShown(toast(page, 'does not respond'));
  expect(await access()).toBe('ended');

  const sibling = await spool.startSibling();
  proxy.target = sibling.url;
  await enterCredentials(page, 'admin', adminPassword);
  await expectShown(accountButton(page));

  await keycloak.start();
  expect(await accessOf(person)).toBe('operator: pay');
});
