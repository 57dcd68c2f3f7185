// @slow It builds and starts Spring Boot applications.
import { readFileSync } from 'node:fs';
import { cp, writeFile } from 'node:fs/promises';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { findFreePort } from '@spool/test-bed/replica.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf, codeOf, inRepository } from '@spool/test-bed/support/manual.js';
import { shopKinds, startShopServer } from '@spool/test-bed/support/shop-server.js';
import { forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { bootVersions, buildTimeoutMs, builtJava, maven, quickStart } from './java/maven.js';
import { setUpProcesses } from './java/processes.js';

beforeAll(() => builtJava(), buildTimeoutMs);
const start = setUpProcesses();
const database = forAllTests(
  () => startShopServer(shopKinds[0]),
  (server) => server.close(),
);
const guide = 'docs/guides/spring-boot.md';
const read = (file: string) => readFileSync(inRepository(file), 'utf8');
const example = (file: string) => read(`examples/spring-shop/${file}`);

describe('The guide to Spring Boot', () => {
  it('shows the files of the shop', () => {
    expect(codeBlocksOf(guide).map(({ code }) => code)).toEqual(
      expect.arrayContaining(
        ['main/java/shop/Shop.java', 'test/java/shop/ShopTest.java', 'main/resources/schema.sql'].map(
          (file) => example(`src/${file}`),
        ),
      ),
    );
    expect(codeOf(guide, 'properties')).toBe(example('src/main/resources/application.properties'));
    expect(example('pom.xml').replace(/^ {4}/gm, '')).toContain(codeOf(guide, 'xml'));
  });

  it("lists the properties and defaults of the starter's metadata", () => {
    const { properties } = JSON.parse(
      read('sdks/java/spool-spring-boot-starter/target/classes/META-INF/spring-configuration-metadata.json'),
    );
    const rows = read(guide)
      .split('## Properties')[1]
      .split('\n#')[0]
      .matchAll(/^\| `(.+?)` +\| (?:`(.+?)`)?/gm);

    expect(Object.fromEntries([...rows].map(([, name, value]) => [name, value]))).toStrictEqual(
      Object.fromEntries(properties.map(({ name, defaultValue }) => [name, defaultValue?.toString()])),
    );
    expect(properties.filter(({ description }) => description === undefined)).toEqual([]);
  });
});

describe.each(bootVersions)('The shop on Boot %s', (version) => {
  const spool = setUpSpool({ atEnd: expectConsistent });
  const folder = setUpFolder();

  beforeAll(async () => {
    await cp(inRepository('examples/spring-shop/src'), `${folder()}/src`, { recursive: true });
    await writeFile(`${folder()}/pom.xml`, example('pom.xml').replace(/(?<=<version>)[^<]+/, version));
    await maven(folder(), 'package', `-DargLine=${quickStart.join(' ')}`);
  }, buildTimeoutMs);

  it('passes its own test without a server', () => {
    expect(readFileSync(`${folder()}/target/surefire-reports/shop.ShopTest.txt`, 'utf8')).toContain(
      'Tests run: 1, Failures: 0, Errors: 0, Skipped: 0',
    );
  });

  it('charges committed orders beyond a lease and during its stop, and reports its state', async () => {
    const client = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
    const port = await findFreePort();
    await database().driver.read('DROP TABLE IF EXISTS orders, spool_outbox');
    const shop = start(
      [
        'java',
        ...quickStart,
        '-jar',
        `${folder()}/target/shop.jar`,
        '--server.address=127.0.0.1',
        `--server.port=${port}`,
        '--management.endpoints.web.exposure.include=health,metrics',
        '--management.endpoint.health.show-details=always',
        // Spring's own patience must not cut a handler short.
        '--spring.lifecycle.timeout-per-shutdown-phase=100ms',
      ],
      {
        SPOOL_URL: spool.url,
        SPOOL_API_KEY: spool.apiKey,
        SPRING_DATASOURCE_URL: `${database().url.replace(/^.*@localhost/, 'jdbc:mariadb://127.0.0.1')}?user=root`,
      },
    );
    const actuator = async (path: string) =>
      (await fetch(`http://127.0.0.1:${port}/actuator/${path}`)).json();
    const meter = async (name: string) => (await actuator(`metrics/spool.${name}`)).measurements[0].value;
    const untilHealth = (status: string) =>
      shop.until(status, async () => (await actuator('health/spool')).status === status);
    const place = async (id: string) => {
      const body = `{"id":${id},"customer":"ann","total":12345678901234567.80}`;
      const headers = { 'content-type': 'application/json' };
      return (await fetch(`http://127.0.0.1:${port}/orders`, { method: 'POST', headers, body })).status;
    };
    const tasks = async () => {
      const found = [];
      for await (const { id } of client.tasks.list({ threadId: 'ann' }))
        found.unshift(await client.tasks.get(id));
      return found;
    };

    await shop.untilPrinted('Started Shop');
    await untilHealth('DOWN');
    expect((await actuator('health/spool')).details).toEqual({
      relay: 'UP',
      'worker:orders': expect.stringContaining('orders'),
    });
    expect((await actuator('health/spoolHandlers')).status).toBe('UP');
    await client.queues.put('orders', { keepaliveTimeoutMs: 2_000 });
    await untilHealth('UP');
    await database().driver.read(
      `INSERT INTO spool_outbox (queue, thread_id, task, created_at_ms) VALUES ('orders', 'bob', '{', 1)`,
    );
    await shop.until('the blocked thread', async () => (await meter('outbox.blocked.threads')) === 1);
    expect(await actuator('health/spool')).toMatchObject({
      status: 'UP',
      details: { 'relay:thread:bob': expect.stringContaining('DELETE FROM spool_outbox WHERE id = ') },
    });
    await database().driver.read('DELETE FROM spool_outbox');
    expect([await place('1'), await place('1'), await place('9007199254740993')]).toEqual([200, 500, 200]);
    await untilHealth('UP');
    await shop.until('the relay', async () => (await meter('outbox.relayed')) === 2);
    await shop.until('the backlog', async () => (await meter('outbox.pending.rows')) === 0);
    await shop.until(
      'the second handler',
      async () => (await tasks())[1]?.state === 'IN_PROGRESS' && (await meter('worker.running')) === 1,
    );
    expect(await meter('worker.attempts?tag=type:charge&tag=outcome:completed')).toBe(1);
    const output = await shop.end('SIGTERM');

    const charged = '12345678901234567.80';
    const completed = { state: 'COMPLETED', attempt: 1, result: `Charged ${charged}` };
    expect(await tasks()).toMatchObject([completed, completed]);
    expect(await database().driver.read('SELECT charged FROM orders')).toEqual([{ charged }, { charged }]);
    expect(output).toMatch(/orders has started.*orders is stopping.*orders has stopped/s);
    expect(output).not.toContain('commits half its work');
    expect(output).not.toContain('relay failed');
    expect(output).not.toContain(spool.apiKey);
  });
});
