/** `.ci/run` runs this file on every supported version of Node, so it stays short. */
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, expect, it, jest } from '@jest/globals';
import { findFreePort } from '@spool/test-bed/replica.js';
import { start, stopAll } from './installed-server.ts';
import { installAsInManual, npmVersion, setUpPinnedNpm } from './pinned-npm.ts';
import { makeProject, packAll, run } from './support.ts';

jest.setTimeout(600_000);

setUpPinnedNpm();
afterEach(stopAll);

it(`The package spool serves and works a task on Node ${process.versions.node} with npm ${npmVersion}`, async () => {
  const folder = makeProject();
  await installAsInManual(folder, /\S+\/spool-[\d.]+\.tgz/, (await packAll())('spool'));
  const url = `http://127.0.0.1:${await findFreePort()}`;
  writeFileSync(path.join(folder, 'spool.env'), `PORT=${new URL(url).port}\n`);
  await start(folder);
  const spool = (...command: string[]) => run(folder, 'node_modules/.bin/spool', '--url', url, ...command);
  await spool('queues', 'create', 'orders');
  await spool('enqueue', 'orders', '"charge"', '--thread', 'customer-42');
  await spool('work', 'orders', '--exec', 'cat > worked', '--until-empty');
  expect(readFileSync(path.join(folder, 'worked'), 'utf8')).toContain('charge');
  expect(await spool('check')).toContain('No inconsistencies.');

  const { apiKey } = JSON.parse(readFileSync(path.join(folder, '.data/first-credentials.json'), 'utf8'));
  const metrics = await fetch(`${url}/metrics`, { headers: { authorization: `Bearer ${apiKey}` } });
  expect(await metrics.text()).toContain(`node="${process.versions.node}"`);
});
