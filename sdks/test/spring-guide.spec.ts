// @slow It builds and starts Spring Boot applications.
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import path from 'node:path';
import { pipeline } from 'node:stream';
import { text } from 'node:stream/consumers';
import { createServer as createTlsServer } from 'node:tls';
import { createGunzip } from 'node:zlib';
import { afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { findFreePort } from '@spool/test-bed/replica.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf, codeOf, inRepository } from '@spool/test-bed/support/manual.js';
import { shopKinds, startShopServer } from '@spool/test-bed/support/shop-server.js';
import { forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { bootVersions, buildTimeoutMs, builtJava, quickStart, run } from './java/maven.js';
import { setUpProcesses } from './java/processes.js';

beforeAll(builtJava, buildTimeoutMs);
const start = setUpProcesses();
const database = forAllTests(
  () => startShopServer(shopKinds[0]),
  (server) => server.close(),
);
const guide = 'docs/guides/spring-boot.md';
const additions = 'examples/spring-shop/additions';
const read = (file: string) => readFileSync(inRepository(file), 'utf8');

const pomOf = (version: string) => {
  const sentry = `<version>${version.startsWith('3') ? '8.52.0' : '8.64.0'}</version>`;
  const boot = 'org.springframework.boot';
  const added = [
    [boot, 'spring-boot-starter-data-jpa'],
    ['io.micrometer', 'micrometer-tracing-bridge-brave'],
    ['io.sentry', 'sentry-logback', sentry],
    ...(version.startsWith('3')
      ? [['io.sentry', 'sentry-spring-boot-starter-jakarta', sentry]]
      : [
          ['io.sentry', 'sentry-spring-boot-4-starter', sentry],
          [boot, 'spring-boot-micrometer-tracing-brave'],
          [boot, 'spring-boot-starter-data-jpa-test', '<scope>test</scope>'],
        ]),
  ].map(
    ([group, artifact, rest = '']) =>
      `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId>${rest}</dependency>`,
  );
  return read('examples/spring-shop/pom.xml')
    .replace(/(?<=<version>)[^<]+/, version)
    .replace('</dependencies>', `${added.join('')}$&`);
};

const writeProject = (folder: string, version: string) => {
  const save = (file: string, content: string) => {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), content);
  };
  const classes = [
    ...codeBlocksOf(guide).flatMap(({ language, code }) => (language === 'java' ? code : [])),
    ...[additions, 'sdks/test/java/shop'].flatMap((sources) =>
      readdirSync(inRepository(sources))
        .filter((file) => file.endsWith('.java'))
        .map((file) => read(`${sources}/${file}`)),
    ),
  ];
  for (const code of classes)
    save(
      `src/${code.includes('junit') ? 'test' : 'main'}/java/shop/${/class (\w+) \{/.exec(code)[1]}.java`,
      version.startsWith('3')
        ? code.replace('data.jpa.test.autoconfigure', 'test.autoconfigure.orm.jpa')
        : code,
    );
  for (const kind of ['properties', 'yaml'])
    save(`src/main/resources/application.${kind}`, codeOf(guide, kind));
  save('src/main/resources/schema.sql', codeOf(guide, 'sql') + read(`${additions}/schema.sql`));
  save('pom.xml', pomOf(version));
};

const servers = [];
afterEach(() => {
  for (const server of servers.splice(0)) server.close();
});
const listen = async (server) => {
  servers.push(server);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${server.address().port}`;
};

const startSentry = async () => {
  const events = [];
  const address = await listen(
    createServer((request, response) => {
      void text(request.pipe(createGunzip())).then((envelope) => {
        const [, item, event] = envelope
          .trim()
          .split('\n')
          .map((line) => JSON.parse(line));
        if (item.type === 'event') events.push(event);
        return response.end('{}');
      });
    }),
  );
  return { events, dsn: `http://key@${address}/1` };
};

/** Returns the options with which an application reaches Spool through TLS. */
const startTlsGateway = async (folder: string, url: string) => {
  const command = 'openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem -subj /CN=spool';
  await run(folder, [...command.split(' '), '-addext', 'subjectAltName=IP:127.0.0.1']);
  const [key, cert] = ['key', 'cert'].map((name) => readFileSync(`${folder}/${name}.pem`));
  const { hostname, port } = new URL(url);
  const address = await listen(
    createTlsServer({ key, cert }, (socket) => {
      pipeline(socket, connect(Number(port), hostname), socket, () => socket.destroy());
    }),
  );
  return [
    `--spool.url=https://${address}`,
    '--spool.ssl.bundle=own',
    `--spring.ssl.bundle.pem.own.truststore.certificate=file:${folder}/cert.pem`,
  ];
};

describe.each(bootVersions)('All code of the guide to Spring Boot, on Boot %s', (version) => {
  const spool = setUpSpool({ atEnd: expectConsistent });
  const folder = setUpFolder();
  const variables = () => ({
    SPOOL_URL: spool.url,
    SPOOL_API_KEY: spool.apiKey,
    SPRING_DATASOURCE_URL: `${database().url.replace(/^.*@localhost/, 'jdbc:mariadb://127.0.0.1')}?user=root`,
  });
  const commandOf = (port: number) => [
    'java',
    ...quickStart,
    '-jar',
    `${folder()}/target/shop.jar`,
    '--server.address=127.0.0.1',
    `--server.port=${port}`,
  ];
  const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
  let built = '';

  beforeAll(async () => {
    writeProject(folder(), version);
    built = await run(
      folder(),
      [
        'mvn',
        '-B',
        '-ntp',
        'package',
        '-Dtest=*Test,*IT',
        '-Dspool.queues.troubles.max-attempts=2',
        `-DargLine=${quickStart.join(' ')}`,
      ],
      variables(),
    );
  }, buildTimeoutMs);

  it('passes its tests with the fake, a slice, a mock and a real Spool', () => {
    expect(built).toContain('Tests run: 8, Failures: 0, Errors: 0, Skipped: 0');
  });

  it(
    'does not start without the scope for its declarations',
    async () => {
      const { key } = await makeClient().apiKeys.create({
        name: 'shop',
        scopes: ['enqueue', 'work', 'read'],
      });
      await expect(run(folder(), commandOf(0), { ...variables(), SPOOL_API_KEY: key })).rejects.toThrow(
        /Cannot declare the queue reports.*permission .?admin/,
      );
    },
    buildTimeoutMs,
  );

  it.each([
    ['work', 'enqueue'],
    ['enqueue', 'work'],
  ] as const)(
    'does not start without the scope %s',
    async (missing, given) => {
      const { key } = await makeClient().apiKeys.create({
        name: `no-${missing}`,
        scopes: ['admin', 'read', given],
      });
      await expect(run(folder(), commandOf(0), { ...variables(), SPOOL_API_KEY: key })).rejects.toThrow(
        `lacks the scope ${missing}`,
      );
    },
    buildTimeoutMs,
  );

  it(
    'starts, and waits for a queue that another service creates later',
    async () => {
      const shop = start([...commandOf(0), '--shop.lead-queue=later'], variables());
      await shop.untilPrinted('Started Shop');
      await shop.untilPrinted('The worker of queue later cannot get tasks');
      await makeClient().queues.put('later', {});
      await shop.untilPrinted('The worker of queue later works again');
      expect(await shop.end('SIGTERM')).toMatch(/WARN.*queue later cannot get tasks.*queue_not_found/);
    },
    buildTimeoutMs,
  );

  it(
    'reports on the right night, and sends each death to Sentry with only its own context',
    async () => {
      const client = makeClient();
      const port = await findFreePort();
      const { events, dsn } = await startSentry();
      const shop = start(
        [
          ...commandOf(port),
          ...(await startTlsGateway(folder(), spool.url)),
          `--sentry.dsn=${dsn}`,
          '--spring.threads.virtual.enabled=true',
          '--spool.queues.troubles.max-attempts=2',
          '--spool.queues.troubles.backoff.initial=50ms',
        ],
        variables(),
      );
      const get = async (route: string) => (await fetch(`http://127.0.0.1:${port}/${route}`)).json();
      await shop.untilPrinted('Root WebApplicationContext');
      await shop.untilPrinted('Started Shop');
      expect(await get('actuator/health/liveness')).toEqual({ status: 'UP' });

      const { runs } = await client.schedules.backfill('nightly-report', {
        from: new Date('2026-03-01T00:00Z'),
        to: new Date('2026-03-02T00:00Z'),
      });
      await shop.until(
        'the report',
        async () => (await get(`reports/${runs[0].taskId}`)).result === 'Report for 2026-02-28',
      );

      const traces = ['a1', 'b2'].map((digits) => digits.repeat(16));
      for (const [index, way] of ['outbox', 'follow-up'].entries()) {
        const headers = { traceparent: `00-${traces[index]}-${'c'.repeat(16)}-01` };
        await fetch(`http://127.0.0.1:${port}/troubles/${way}`, { method: 'POST', headers });
        await shop.until('the event', () => events.length > index);
      }
      const output = await shop.end('SIGTERM');

      expect(events).toMatchObject(
        traces.map((traceId) => ({
          level: 'error',
          exception: { values: [{ value: 'Declined' }] },
          contexts: {
            MDC: { traceId, tenant: 'acme', 'spool.task.attempt': '2', 'spool.task.type': 'fail' },
          },
        })),
      );
      expect(events.map(({ user, contexts }) => [user?.id, contexts.MDC.user])).toEqual([
        ['ann', 'ann'],
        [undefined, undefined],
      ]);
      expect(output).toMatch(new RegExp(`WARN.*${traces[0]}.*Attempt 1 of`));
      const { followsFrom } = await client.tasks.get(events[1].contexts.MDC['spool.task.id']);
      const { result: ranOnRightKindOfThread } = await client.tasks.get(followsFrom);
      expect(ranOnRightKindOfThread).toBe(true);
    },
    buildTimeoutMs,
  );
});
