// @slow It starts nginx, two replicas and a browser.
import { readFile } from 'node:fs/promises';
import { expect, it } from '@jest/globals';
import { findFreePort } from '@spool/test-bed/machine.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { adminPassword, forAllTests, setUpSibling, setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { enterCredentials, launchChromium, toast } from './support/console.js';
import { type Cut, startCuttingRelay } from './support/cutting-relay.js';
import { startNginx } from './support/nginx.js';
import { expectGone, expectShown } from './support/page-checks.js';

const browser = forAllTests(launchChromium, (started) => started.close());
const spool = setUpSpool({ environment: { SPOOL_TRUSTED_PROXIES: '127.0.0.1' } });
const sibling = setUpSibling(spool);
const calls = new TaskCalls(spool.call);

const after =
  (text: string): Cut =>
  (received) =>
    received.includes(text) ? received.indexOf(text) + text.length : null;
const cuts = [after('\r\n\r\n'), after('"payload"'), after('}\n')];

it.each([
  ['reports the cut @nightly', (shipped) => shipped, /./],
  // Without chunks, nginx cannot tell a closed connection from the end of a response.
  [
    'ends the response normally',
    (shipped) => shipped.replace('{', '{ proxy_http_version 1.0;'),
    /but 0 arrived.*broke off.*but 1 arrived/s,
  ],
])('A cut download gives no file and selects no tasks, if the gateway %s', async (_, locationOf, reasons) => {
  const queue = await calls.makeQueue();
  const ids = await makeDead(calls, queue, repeat(3));
  let cut: Cut | null = null;
  const relays = await Promise.all([spool, sibling].map(({ url }) => startCuttingRelay(url, () => cut)));
  const [first, second] = relays.map(({ url }) => url);
  const port = await findFreePort();
  const nginx = await startNginx({ port, locationOf, replicas: [first, second, first] });
  const page = await browser().newPage({ ignoreHTTPSErrors: true, reducedMotion: 'reduce' });
  try {
    const files = [];
    page.on('download', (file) => files.push(file));
    const button = (name) => page.getByRole('button', { name, exact: true });
    await page.goto(`https://127.0.0.1:${port}/dlq/plan?action=delete&queue=${queue}`);
    await enterCredentials(page, 'admin', adminPassword);

    let failures = '';
    for (cut of cuts) {
      await button('Download these tasks').click();
      const failure = toast(page, 'Nothing was exported');
      failures += await failure.innerText();
      await failure.getByRole('button', { name: 'Close' }).click();
      await expectGone(failure);
      await expectShown(button('Delete 3 tasks'));
      expect(await page.locator('body').innerText()).not.toMatch(/has started|of the file|selected tasks/);
    }
    expect(failures).toMatch(reasons);
    expect(files).toEqual([]);
    expect(await calls.deadTasks({ queue })).toHaveLength(3);

    cut = null;
    const [file] = await Promise.all([page.waitForEvent('download'), button('Download these tasks').click()]);
    const lines = (await readFile(await file.path(), 'utf8')).trimEnd().split('\n');
    expect(idsOf(lines.map((line) => JSON.parse(line)))).toEqual(ids);
    const later = await makeDead(calls, queue, repeat(1));
    await button('Delete 3 tasks').click();

    await expectShown(page.getByText('3 tasks are deleted.'));
    expect(idsOf(await calls.deadTasks({ queue }))).toEqual(later);
    const { body } = await spool.call('GET', `/v1/operations?queue=${queue}`);
    expect(body.items).toMatchObject([{ filter: { ids } }]);
  } finally {
    await page.close();
    await nginx.close();
    for (const relay of relays) relay.close();
  }
});
