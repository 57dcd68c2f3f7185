/** What must hold of a running container. The checks run in this order, and the last one stops the container. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { Page } from 'playwright-core';
import { findFreePort } from '../../system/free-port.ts';
import type { Container, ImageConfig } from './engine.ts';

interface Subject {
  container: Container;
  config: ImageConfig;
  /** The expected user and group. */
  ids: string;
  url: string;
  page: Page;
  /** The command line in the container. */
  spool: (...options: string[]) => Promise<string>;
}

const readCredentials = async ({ container }: Subject) =>
  JSON.parse(await container.exec(['cat', '/var/lib/spool/first-credentials.json'])) as {
    password: string;
    apiKey: string;
  };

export const checks: Record<string, (subject: Subject) => Promise<unknown>> = {
  async 'has a numeric user that cannot change the programs'({ container, config, ids }) {
    assert.match(config.User, /^[1-9]\d*:\d+$/);
    assert.equal(await container.exec(['sh', '-c', 'echo "$(id -u):$(id -g)"']), ids);
    assert.equal(await container.exec(['find', '/spool', '-writable', '-o', '!', '-readable']), '');
  },

  async 'passes its health check, and fails it when the answer is 503'({ container, config }) {
    const command = config.Healthcheck.Test.slice(1);
    await container.exec(command);
    let requests = 0;
    const unready = createServer((_request, response) => {
      requests += 1;
      response.writeHead(503).end();
    });
    const port = await findFreePort();
    await once(unready.listen(port, '127.0.0.1'), 'listening');
    await assert.rejects(container.exec(['env', `PORT=${port}`, ...command]).finally(() => unready.close()));
    assert.equal(requests, 1);
  },

  async 'takes a task from enqueue to completion'({ container, spool }) {
    await spool('queues', 'create', 'orders');
    await spool('enqueue', 'orders', '"charge"', '--thread', 'customer-42');
    await spool('work', 'orders', '--exec', 'cat > /var/lib/spool/worked', '--until-empty');
    assert.match(await container.exec(['cat', '/var/lib/spool/worked']), /charge/);
    assert.match(await spool('tasks', 'show', '1', '--json'), /"state": ?"COMPLETED"/);
  },

  async 'signs an operator in to the console, and shows the API'(subject) {
    const { page, url } = subject;
    await page.goto(`${url}/queues`);
    await page.getByRole('textbox', { name: 'Username' }).fill('admin');
    await page.getByRole('textbox', { name: 'Password' }).fill((await readCredentials(subject)).password);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByRole('link', { name: 'orders' }).first().waitFor();
    await page.goto(`${url}/docs`);
    await page.locator('.opblock-tag').first().waitFor();
  },

  async 'runs the commands for maintenance'({ container, spool }) {
    assert.match(await spool('check'), /No inconsistencies/);
    assert.match(await spool('migrate', 'status'), /The schema is current/);
    await container.exec(['node', 'apps/api/dist/migrate.js', 'up']);
    await spool('backup', '/var/lib/spool/spool.backup');
    await container.exec(['test', '-s', '/var/lib/spool/spool.backup']);
  },

  async 'has its licence, and a bill of materials with the installed packages'({ container }) {
    assert.match(await container.exec(['cat', '/spool/LICENSE']), /MIT License/);
    const bill = decodeURIComponent(await container.exec(['grep', '"purl"', '/spool/sbom.cdx.json']));
    const installed = await container.exec([
      'find',
      'node_modules',
      '-name',
      'package.json',
      '-printf',
      '%h\\n',
    ]);
    for (const name of ['fastify', 'react', ...installed.replaceAll('node_modules/', '').split('\n')])
      assert.ok(bill.includes(`pkg:npm/${name}@`), `${name} is not listed.`);
  },

  async 'answers a waiting worker on SIGTERM, and exits with 0'(subject) {
    const { container, url, spool } = subject;
    const { apiKey } = await readCredentials(subject);
    const waiting = fetch(`${url}/v1/queues/orders/dequeue`, {
      method: 'POST',
      headers: { authorization: `Bearer ${apiKey}`, 'content-type': 'application/json' },
      body: JSON.stringify({ workerId: 'waiting-worker', waitMs: 30_000 }),
    });
    // This later call is answered after the server has read the worker's request.
    const stopping = spool('queues', 'list').then(() => container.terminate());
    const [response] = await Promise.all([waiting, stopping]);
    assert.equal(response.status, 200, await response.text());
    assert.equal(await container.exitCode, 0);
  },
};
