// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import { signInAdmin, signInNew } from '@spool/test-bed/support/callers.js';
import { eventually, until } from '@spool/test-bed/support/eventually.js';
import { enqueue, makeDeadBatch, makeDeadTask, takeOne } from '@spool/test-bed/support/picture.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { holdRequests, paletteField, rowWith, setUpConsole, unfoldProblems } from './support/console.js';
import { expectShown, expectValue } from './support/page-checks.js';

const stage = setUpConsole();

const longAgo = (): string => new Date(Date.now() - 3_600_000).toISOString();

const amber = 'rgb(146, 64, 14)';
const colorOf = (selector: string): string => `getComputedStyle(document.querySelector('${selector}')).color`;

describe('the overview', () => {
  it('reports the problems: no worker, a silent one, a blocked thread, a rising error @slow', async () => {
    const { client, spool } = stage;
    await client.queues.put('unserved', {});
    await enqueue(client, 'unserved', { payload: 1, scheduledAt: longAgo() });
    await backdateEnqueues(spool, 'unserved');
    await client.queues.put('hung', {});
    const holder = await enqueue(client, 'hung', { payload: 1, threadId: 'customer-42' });
    await enqueue(client, 'hung', { payload: 2, threadId: 'customer-42' });
    await takeOne(client, 'hung', 'worker-hung');
    await spool.database.write((sql) =>
      sql.change('UPDATE leases SET started_at = started_at - INTERVAL 1 HOUR, heard_at = NOW(3)', []),
    );
    await client.queues.put('quiet', { keepaliveTimeoutMs: 240_000 });
    const unheard = await enqueue(client, 'quiet', { payload: 1 });
    await takeOne(client, 'quiet', 'worker-silent');
    await client.workers.list();
    await spool.database.write(async (sql) => {
      await sql.change("DELETE FROM workers WHERE worker_id = 'worker-silent'", []);
      await sql.change(
        `UPDATE leases SET started_at = started_at - INTERVAL 130 SECOND, expires_at = expires_at - INTERVAL 130 SECOND
         WHERE task_id = ?`,
        [unheard],
      );
    });
    await client.queues.put('failing', {});
    for (const number of [1, 2, 3]) {
      await makeDeadTask(
        client,
        'failing',
        { payload: number },
        { type: 'HTTP_503', message: 'Answered 503' },
      );
    }
    const page = await stage.open('/');

    const health = page.getByRole('region', { name: 'Health' });
    await expectShown(health.getByText('4 problems'));

    for (const queue of ['unserved', 'failing', 'hung']) await unfoldProblems(page, queue);
    const text = await health.innerText();
    expect(text).toContain('Outage\nunserved has 1 ready task and no worker');
    expect(text).not.toContain('failing has 3 dead tasks');
    expect(text).toContain('Answered 503\nAn error is rising · 3 dead tasks · HTTP_503');
    expect(await health.getByRole('heading', { level: 3 }).allInnerTexts()).toEqual([
      'unserved',
      'hung',
      'failing',
      'quiet',
    ]);
    await health.getByText(`Thread customer-42 is blocked by task ${holder} on worker-hung`).click();
    await expectShown(page.getByRole('heading', { name: 'customer-42' }));
    await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Workers' }).click();
    await expectShown(rowWith(page, 'Workers', 'worker-silent').locator('.silent'));
    expect(await page.locator('.silent').count()).toBe(1);
    expect(await page.evaluate(colorOf('.silent time'))).toBe(amber);
  });

  it('repeats a problem on the page of its queue', async () => {
    await stage.client.queues.put('idle', {});
    await enqueue(stage.client, 'idle', { payload: 1, scheduledAt: longAgo() });
    await backdateEnqueues(stage.spool, 'idle');
    const page = await stage.open('/');
    await unfoldProblems(page, 'idle');
    await page.getByRole('link', { name: 'idle has 1 ready task and no worker' }).click();

    const problems = page.getByRole('region', { name: 'Problems' });
    await expectShown(problems.getByText('idle has 1 ready task and no worker'));
    expect(await problems.getByRole('listitem').count()).toBe(1);
  });

  it('reports a restart that its canary stopped, and leads to it', async () => {
    const { client } = stage;
    await makeDeadBatch(client, 'canary', 3);
    const { id } = await client.operations.create({
      action: 'restart',
      filter: { queue: 'canary' },
      canary: 1,
    });
    const { id: taskId, leaseToken } = await eventually('the canary', () =>
      takeOne(client, 'canary').catch(() => null),
    );
    await client.tasks.fail(taskId, { leaseToken, error: { message: 'Again' }, retryable: false });
    const page = await stage.open('/queues/canary');

    await page.getByRole('link', { name: `Operation ${id} was stopped by its canary` }).click();

    await expectShown(page.getByRole('heading', { name: `Restart of 3 tasks, operation ${id}` }));
    await client.operations.cancel(id);
  });

  it('tells an operator what colleagues did to the queues that the operator covers', async () => {
    const { client, spool } = stage;
    await client.queues.put('team-a', {});
    await client.queues.put('team-b', {});
    const dead = await makeDeadTask(client, 'team-a', { payload: 1 }, { message: 'Away' });
    const { call } = await signInAdmin(spool);
    await call('PATCH', '/v1/queues/team-a', { maxAttempts: 9 });
    await call('POST', '/v1/dead-tasks/restart', { ids: [dead] });
    for (const queue of ['team-a', 'team-b'])
      await call('POST', `/v1/queues/${queue}/pause`, { reason: 'A move' });
    const session = await signInNew(spool, { role: 'operator', queues: ['team-a'] });
    const page = await stage.open('/', session);
    await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Activity' }).click();
    const sentences = page.getByRole('region', { name: 'Activity' }).locator('li > span');
    const expectSentences = async (place: string) => {
      await expectShown(sentences.first());
      expect((await sentences.allInnerTexts()).map((text) => text.trim())).toEqual([
        'admin paused team-a. “A move”',
        `admin restarted dead task ${dead}${place}.`,
        expect.stringMatching(/^admin changed queue team-a\. maxAttempts: \d+ → 9$/),
        expect.stringMatching(/^key .* created queue team-a\.$/),
      ]);
    };

    await expectSentences(' in team-a');
    await stage.open('/queues/team-a', session);
    await expectSentences('');
  });

  it('links its counts to the tasks that they count @slow', async () => {
    const page = await stage.open('/');

    await page
      .getByRole('region', { name: 'Task counts' })
      .getByRole('link', { name: /Running/ })
      .click();

    await expectShown(page.getByRole('button', { name: 'Remove state:running' }));
  });
});

describe('the layout', () => {
  it('opens any id, thread, queue or command by the palette', async () => {
    await stage.client.queues.put('reached', {});
    const id = await enqueue(stage.client, 'reached', { payload: 1 });
    const page = await stage.open('/workers');
    await expectShown(page.getByRole('heading', { name: 'Workers' }));
    await page.keyboard.press('ControlOrMeta+k');
    await paletteField(page).fill(id);
    await page.keyboard.press('Enter');
    await expectShown(page.getByRole('heading', { name: `Task ${id}` }));
    await expectShown(page.locator('h1:focus'));

    // Keys that follow the shortcut at once are kept at every opening.
    await page.keyboard.press('ControlOrMeta+k');
    await page.keyboard.type('dark');
    await expectValue(paletteField(page), 'dark');
    await page.keyboard.press('Enter');

    await expectShown(page.locator('html[data-mantine-color-scheme="dark"]'));
  });

  it('finds threads by the beginning of their ids in the palette', async () => {
    await stage.client.queues.put('sought', {});
    await enqueue(stage.client, 'sought', { payload: 1, threadId: 'customer-sought-1' });
    const page = await stage.open('/workers');
    await expectShown(page.getByRole('heading', { name: 'Workers' }));
    await page.keyboard.press('ControlOrMeta+k');
    await paletteField(page).fill('customer-sou');
    await expectShown(page.getByText('Thread customer-sought-1'));
    await page.keyboard.press('Enter');

    await expectShown(page.getByRole('heading', { name: 'Thread customer-sought-1' }));
  });

  it('holds an Enter in the palette until the results are there', async () => {
    await stage.client.queues.put('tagged', {});
    const id = await enqueue(stage.client, 'tagged', { payload: 1, tags: ['order:471100'] });
    const page = await stage.load('/workers');
    await expectShown(page.getByRole('heading', { name: 'Workers' }));
    const release = await holdRequests(page, /palette.*\.js$/);
    await page.keyboard.press('ControlOrMeta+k');
    await page.keyboard.type('999999\n');
    release();
    await expectShown(page.getByRole('button', { name: 'Remove 999999' }));

    const respond = await holdRequests(page, /suggestions/);
    await page.keyboard.press('ControlOrMeta+k');
    await paletteField(page).fill('471100');
    await page.keyboard.press('Enter');
    respond();
    await expectShown(page.getByRole('heading', { name: `Task ${id}` }));
  });

  it('keeps what is typed while the palette loads, and offers the actions of the page', async () => {
    await stage.client.queues.put('halted', {});
    const page = await stage.load('/queues/halted');
    await expectShown(page.getByRole('button', { name: 'Pause halted' }));
    const release = await holdRequests(page, /palette.*\.js$/);
    await page.keyboard.press('ControlOrMeta+k');
    await page.keyboard.type('pause halted');
    release();
    await expectValue(paletteField(page), 'pause halted');
    await page.keyboard.press('Enter');

    await expectShown(page.getByRole('dialog', { name: 'Pause halted' }));
  });

  it('shows times in UTC or in the zone of the browser, and names it', async () => {
    const workerId = 'worker-zoned';
    await stage.client.queues.put('zoned', {});
    await enqueue(stage.client, 'zoned', { payload: 1 });
    await takeOne(stage.client, 'zoned', workerId);
    // An open list hides later rows behind a pill.
    await until('the worker in the list', async () =>
      (await stage.client.workers.list()).items.some((worker) => worker.workerId === workerId),
    );
    const page = await stage.open('/workers');
    const cell = rowWith(page, 'Workers', workerId).locator('time');
    await expectShown(cell);
    expect(await cell.getAttribute('title')).toMatch(/ UTC$/);

    await page.getByRole('button', { name: 'Account and display' }).click();
    await page.getByText('America/New_York').click();

    await expectShown(page.getByTitle(/ America\/New_York$/).first());
  });

  it('pauses the live updates and shows it, and shows data as not current after 5 s', async () => {
    await stage.client.queues.put('resting', {});
    const page = await stage.open('/queues/resting');
    await page.getByRole('button', { name: 'Pause live updates' }).click();
    await expectShown(page.getByRole('status', { name: 'Live data' }).getByText('Paused'));
    const answers: string[] = [];
    page.on('response', (response) => answers.push(response.url()));
    await enqueue(stage.client, 'resting', { payload: 1 });

    await page.getByRole('button', { name: 'Resume live updates' }).click();

    await expectShown(page.getByRole('link', { name: 'Ready 1' }));
    await expectShown(page.getByRole('status', { name: 'Live data' }).getByText('Live'));
    expect(answers.length).toBeGreaterThan(0);

    // The service responds no more, and the clock of the page stops 5 s later.
    await page.getByRole('button', { name: 'Pause live updates' }).click();
    await page.route('**/v1/**', () => undefined);
    await page.getByRole('button', { name: 'Resume live updates' }).click();
    await page.evaluate(`void (Date.now = () => ${Date.now() + 5_000})`);

    await expectShown(page.getByRole('status', { name: 'Live data' }).getByText(/^Not current, data/));
    expect(await page.evaluate(colorOf('.live-badge output'))).toBe(amber);
    await page.setViewportSize({ width: 390, height: 844 });
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(390);
    // Only a new document has a running clock again.
    await page.goto('about:blank');
  });

  it('reports a page that cannot be loaded, and loads it once the service responds', async () => {
    await stage.client.queues.put('waited-for', {});
    const page = await stage.load('/workers');
    await expectShown(page.getByRole('heading', { name: 'Workers' }));
    await page.context().setOffline(true);

    await page.getByRole('link', { name: 'Queues' }).click();
    await expectShown(page.getByRole('heading', { name: 'This page could not be loaded' }));
    expect(await page.getByRole('navigation', { name: 'Main' }).isVisible()).toBe(true);
    await page.context().setOffline(false);

    await expectShown(page.getByRole('table', { name: 'Queues' }).getByText('waited-for'));
    expect(stage.tab.faults.splice(0)).toEqual([expect.stringContaining('This page could not be loaded.')]);
  });
});

describe('an unknown address', () => {
  it('keeps the navigation', async () => {
    const page = await stage.load('/queues/one/too-many');
    await expectShown(page.getByRole('heading', { name: 'Page not found' }));

    await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Workers' }).click();

    await expectShown(page.getByRole('heading', { name: 'Workers' }));
  });
});
