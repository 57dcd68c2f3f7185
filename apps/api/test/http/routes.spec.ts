// @slow It calls every route.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { Controller, Get, Module } from '@nestjs/common';
import { ModulesContainer, NestFactory } from '@nestjs/core';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import {
  changesSomething,
  permission,
  type Permission,
  type Problem,
  role as roles,
  type Role,
  type Route,
  routes,
} from '@spool/contracts';
import type { Call } from '@spool/test-bed/caller.js';
import {
  callerForQueues,
  callerWithCookie,
  signIn,
  signInAdmin,
  signInNew,
} from '@spool/test-bed/support/callers.js';
import { adminPassword, setUpSpool } from '@spool/test-bed/support/spool.js';
import { makeListFixtures, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { AccessControl } from '../../src/http/access-control.js';
import { LastKnownCallers } from '../../src/http/last-known-callers.js';
import { useHooks } from '../../src/http/admission.js';
import { LoadShedder } from '../../src/http/load-shedder.js';
import { RateLimits } from '../../src/http/rate-limits.js';
import { Redaction } from '../../src/http/redaction.js';
import { OpenConnections } from '../../src/http/server.js';
import { UnknownRoutes } from '../../src/http/unknown-routes.js';
import {
  addressOf,
  catalogue,
  type CatalogueEntry,
  encoded,
  preparations,
  sampleAddress,
  sampleRequests,
} from '../support/route-calls.js';

const spool = setUpSpool();

const allRoutes: readonly Route[] = Object.values(routes);

const handlersOf = (controller: object): [name: string, handler: object][] =>
  Object.getOwnPropertyNames(controller).flatMap((name) => {
    const handler: unknown = Reflect.get(controller, name);
    return name !== 'constructor' && typeof handler === 'function' && Reflect.hasMetadata('path', handler)
      ? [[name, handler] satisfies [string, object]]
      : [];
  });

/** The catalogue’s entry behind each handler of each controller; undefined for a handler without one. */
const servedRoutes = (): (readonly [name: string, Route | undefined])[] => {
  const modules = [...spool.application.app.get(ModulesContainer).values()];
  return modules.flatMap((module) =>
    [...module.controllers.values()].flatMap(({ name, metatype }) => {
      if (typeof metatype !== 'function') return [];
      return handlersOf(metatype.prototype).map(([handlerName, handler]) => {
        const config: { spoolRoute?: Route } | undefined = Reflect.getMetadata(
          '__fastify_route_config__',
          handler,
        );
        return [`${name}.${handlerName}`, config?.spoolRoute] as const;
      });
    }),
  );
};

describe('The routes', () => {
  it('each name their permission, as an entry of the catalogue', () => {
    const served = servedRoutes();
    expect(served.length).toBeGreaterThan(0);
    for (const [name, route] of served) {
      expect([name, route?.permission]).toEqual([name, expect.anything()]);
      expect(allRoutes).toContain(route);
    }
  });

  it('serve every entry of the catalogue once', () => {
    const served = servedRoutes().map(([, route]) => route);
    const titles = (list: readonly (Route | undefined)[]) =>
      list.map((route) => `${route?.method} ${route?.path}`);
    expect(titles(served).toSorted()).toEqual(titles(allRoutes).toSorted());
  });

  it('require credentials unless the catalogue declares them public', async () => {
    for (const { method, path, permission: needed } of allRoutes) {
      const { status } = await spool.callAnonymously(method, path.replaceAll(/:\w+/g, '1'));
      expect([method, path, status === 401]).toEqual([method, path, needed !== 'public']);
    }
  });

  it('without a permission prevent the start of the service', async () => {
    @Controller()
    class Unprotected {
      @Get('/v1/unprotected')
      read(): string {
        return 'anybody';
      }
    }
    @Module({ controllers: [Unprotected] })
    class UnprotectedModule {}
    const adapter = new FastifyAdapter();
    const app = await NestFactory.create<NestFastifyApplication>(UnprotectedModule, adapter, {
      logger: false,
      abortOnError: false,
    });
    const { app: running, parts } = spool.application;
    useHooks(adapter.getInstance(), {
      access: running.get(AccessControl),
      lastKnownCallers: new LastKnownCallers(running.get(AccessControl)),
      connections: new OpenConnections(),
      load: running.get(LoadShedder),
      rates: running.get(RateLimits),
      redaction: running.get(Redaction),
      unknownRoutes: running.get(UnknownRoutes),
      metrics: parts.metrics,
      shutdown: parts.shutdown,
      slowRequestMs: parts.config.slowRequestMs,
    });
    await expect(app.init()).rejects.toThrow('/v1/unprotected names no permission');
  });
});

beforeAll(async () => {
  await makeListFixtures(new TaskCalls(spool.call));
});

/** The permissions of each role, independent of the service. */
const rights: Readonly<Record<Role, readonly Permission[]>> = {
  viewer: ['read'],
  operator: ['read', 'operate'],
  admin: ['enqueue', 'work', 'read', 'operate', 'admin'],
};

describe('The tables of these tests', () => {
  it('have each route in sampleRequests of route-calls.ts: add a valid request for a new route', () => {
    expect(Object.keys(sampleRequests).toSorted()).toEqual(Object.keys(routes).toSorted());
  });

  it('have each changing route in preparations of route-calls.ts: add a call that succeeds', () => {
    // These need an identity provider, and the tests of that sign-in check their audit.
    const atProvider = ['beginProviderSignIn', 'finishProviderSignIn'];
    const changing = Object.entries(routes).filter(
      ([name, route]) => changesSomething(route) && !atProvider.includes(name),
    );
    expect(Object.keys(preparations).toSorted()).toEqual(changing.map(([name]) => name).toSorted());
  });

  it('have the rights of each role', () => {
    expect(Object.keys(rights)).toEqual(roles.options);
  });
});

const closed = catalogue.filter(({ route }) => route.permission !== 'public');
/** The routes that take one of some permissions. */
const byPermission = catalogue.flatMap((entry) => {
  const { permission: needed } = entry.route;
  return typeof needed === 'string' ? [] : [{ ...entry, needed: needed satisfies readonly Permission[] }];
});

const send = (call: Call, entry: CatalogueEntry, headers = {}) =>
  call<Problem | undefined>(entry.route.method, sampleAddress(entry), entry.sample.body, headers);

/** Whether a call reaches its handler. */
const outcomeOf = async (call: Call, entry: CatalogueEntry): Promise<string> => {
  const { status, body } = await send(call, entry);
  return status === 401 || status === 403 ? `${status} ${body?.code}` : 'allowed';
};

describe('Every route that is not public', () => {
  const wrong: readonly [string, () => Record<string, string>][] = [
    ['a key with a wrong secret', () => ({ authorization: `Bearer ${spool.apiKey.slice(0, -4)}0000` })],
    ['a key of nobody', () => ({ authorization: `Bearer spool_nobody_${'a'.repeat(64)}` })],
    ['no key at all', () => ({ authorization: 'Bearer' })],
    ['another scheme', () => ({ authorization: `Basic ${Buffer.from('admin:x').toString('base64')}` })],
    ['a session of nobody', () => ({ cookie: `__Host-spool-session=${'a'.repeat(43)}` })],
    [
      'a session beside a wrong key',
      () => ({ authorization: 'Bearer nonsense', cookie: `__Host-spool-session=${'a'.repeat(43)}` }),
    ],
  ];

  it.each(wrong)('rejects %s with the same message', async (_, headers) => {
    const details = new Set<string>();
    for (const entry of closed) {
      const { status, body } = await send(spool.callAnonymously, entry, headers());
      expect([entry.name, status, body?.code]).toEqual([entry.name, 401, 'unauthenticated']);
      details.add(body?.detail ?? '');
    }
    expect(details.size).toBe(1);
  });

  it('refuses a session that has ended', async () => {
    const { cookie, call } = await signInAdmin(spool);
    expect((await call('DELETE', '/v1/session')).status).toBe(204);
    for (const entry of closed) {
      const { status } = await send(callerWithCookie(spool.url, cookie), entry);
      expect([entry.name, status]).toEqual([entry.name, 401]);
    }
  });
});

describe('Every route that takes a permission', () => {
  it.each(permission.options)(
    'accepts a key with "%s" exactly where the route requires it',
    async (scope) => {
      const call = await callerForQueues(spool, ['*'], [scope]);
      for (const entry of byPermission) {
        const expected = entry.needed.includes(scope) ? 'allowed' : '403 forbidden';
        expect([entry.name, await outcomeOf(call, entry)]).toEqual([entry.name, expected]);
      }
    },
  );

  it.each(roles.options)('accepts %s sessions exactly where their role is allowed', async (role) => {
    const { call } = await signInNew(spool, { role });
    for (const entry of byPermission) {
      const may = entry.needed.some((one) => rights[role].includes(one));
      expect([entry.name, await outcomeOf(call, entry)]).toEqual([
        entry.name,
        may ? 'allowed' : '403 forbidden',
      ]);
    }
  });

  it('names the missing permission', async () => {
    const call = await callerForQueues(spool, ['*'], ['work']);
    for (const entry of byPermission.filter(({ needed }) => !needed.includes('work'))) {
      const detail = (await send(call, entry)).body?.detail ?? '';
      for (const one of entry.needed)
        expect([entry.name, detail]).toEqual([entry.name, expect.stringContaining(`"${one}"`)]);
    }
  });
});

describe('Every route, for a caller of other queues', () => {
  const there: Record<string, string> = {
    queue: 'orders',
    id: '1',
    threadId: 'customer-42',
    name: 'nightly',
  };
  const nowhere: Readonly<Record<string, string>> = {
    queue: 'no-such-queue',
    id: '999999',
    threadId: 'no-such-thread',
    group: 'ffffffffffffffff',
    name: 'no-such-schedule',
  };

  beforeAll(async () => {
    const [group] = await new TaskCalls(spool.call).deadGroups('orders');
    there['group'] = group?.group ?? '';
  });

  const requestOf = ({ route, sample }: CatalogueEntry, names: Readonly<Record<string, string>>) => {
    const known = (given: Readonly<Record<string, string>> = {}) =>
      Object.fromEntries(Object.entries(given).map(([name, value]) => [name, names[name] ?? value]));
    const ids = { ids: [names['id']] };
    const lease = { id: names['id'], leaseToken: '1' };
    const body = JSON.stringify(sample.body ?? null)
      .replaceAll('"ids":["999999"]', `"ids":${JSON.stringify(ids.ids)}`)
      .replaceAll('"items":[{"id":"1"}]', `"items":[{"id":"${lease.id}"}]`)
      .replaceAll('"id":"1","leaseToken":"1"', `"id":"${lease.id}","leaseToken":"1"`)
      .replaceAll('"queue":"orders"', `"queue":"${names['queue']}"`);
    return {
      address: addressOf(route, encoded(known(sample.params)), encoded(known(sample.query))),
      body: sample.body === undefined ? undefined : body,
    };
  };

  /** The response, without the requested names. */
  const responseOf = async (call: Call, entry: CatalogueEntry, names: Readonly<Record<string, string>>) => {
    const { address, body } = requestOf(entry, names);
    const answer = await call(entry.route.method, address, body);
    const text = JSON.stringify([answer.status, { ...answer.body, requestId: '' }]);
    return Object.entries(names).reduce(
      (sofar, [name, value]) => sofar.replaceAll(new RegExp(`(?<!\\w)${value}(?!\\w)`, 'g'), `<${name}>`),
      text,
    );
  };

  it('responds to existing names as to unknown ones', async () => {
    const { call: operator } = await signInNew(spool, { role: 'admin', queues: ['nobody-*'] });
    const key = await callerForQueues(spool, ['nobody-*']);
    const changing = byPermission.filter(({ sample }) => sample.params ?? sample.query ?? sample.body);
    for (const entry of changing.filter(({ name }) => !ofAdministrators.has(name))) {
      for (const call of [key, operator]) {
        const [real, none] = [await responseOf(call, entry, there), await responseOf(call, entry, nowhere)];
        expect([entry.name, real]).toEqual([entry.name, none]);
      }
    }
  });

  it('rejects the management of keys and operators, and the audit log', async () => {
    const call = await callerForQueues(spool, ['nobody-*']);
    for (const entry of byPermission.filter(({ name }) => ofAdministrators.has(name)))
      expect([entry.name, await outcomeOf(call, entry)]).toEqual([entry.name, '403 forbidden']);
  });
});

/** The routes for callers that cover every queue. */
const ofAdministrators = new Set([
  'listApiKeys',
  'createApiKey',
  'rotateApiKey',
  'deleteApiKey',
  'listOperators',
  'createOperator',
  'getOperator',
  'updateOperator',
  'deleteOperator',
  'listAudit',
  'listAlertChannels',
  'getAlertChannel',
  'putAlertChannel',
  'deleteAlertChannel',
  'getAlertChannelSecret',
  'rotateAlertChannelSecret',
  'testAlertChannel',
  'listAlertSilences',
  'createAlertSilence',
  'deleteAlertSilence',
]);

describe('Every route that changes something', () => {
  const changing = catalogue.filter(({ route }) => route.method !== 'GET');

  it.each([
    ['another origin', { origin: 'https://evil.example' }],
    ['a hidden origin', { origin: 'null' }],
    ['another site without an origin', { origin: null, 'sec-fetch-site': 'cross-site' }],
    ['another port of the same host', { origin: 'http://127.0.0.1:1' }],
  ])('is rejected for a page from %s with a session', async (_, headers) => {
    const { call } = await signIn(spool.url, 'admin', adminPassword);
    for (const entry of changing) {
      const { status, body } = await send(call, entry, headers);
      expect([entry.name, status, body?.code]).toEqual([entry.name, 403, 'forbidden']);
    }
    expect((await call('GET', '/v1/session')).status).toBe(200);
  });
});
