// @nightly It loses the answer to each kind of change in two ways.
import { describe, expect, it } from '@jest/globals';
import type { AuditAction } from '@spool/contracts';
import { makeDeadTask } from '@spool/test-bed/support/picture.js';
import { setUpRecordingReceiver } from '@spool/test-bed/support/recording-receiver.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import type { Locator, Page, Route } from 'playwright-core';
import { chooseAction, setUpConsole, toast } from './support/console.js';
import { expectShown } from './support/page-checks.js';

const stage = setUpConsole(undefined, { SPOOL_PUSH_ALLOW: '127.0.0.1' });
const receiver = setUpRecordingReceiver();

const button = (scope: Page | Locator, name: string | RegExp): Locator =>
  scope.getByRole('button', { name, exact: true });
const inDialog = (page: Page, name: string | RegExp): Locator => button(page.getByRole('dialog'), name);

const newQueue = async (settings = {}): Promise<string> =>
  (await stage.client.queues.put(freshName('lost'), settings)).name;

const die = async (settings = {}) => {
  const queue = await newQueue(settings);
  const item = { payload: { iban: 'DE0l' }, threadId: queue };
  return { queue, id: await makeDeadTask(stage.client, queue, item, { message: 'This is no IBAN' }) };
};

const newSchedule = async (): Promise<string> => {
  const queue = await newQueue();
  const specs = [{ cron: '30 2 * * *', timeZone: 'UTC' }];
  return (await stage.client.schedules.put(queue, { queue, task: { payload: 1 }, specs })).name;
};

const audited = (action: AuditAction) => async (): Promise<number> =>
  (await stage.client.audit.list({ action, limit: 100 })).items.length;

interface Change {
  readonly page: Page;
  readonly click: () => Promise<void>;
  readonly done: string | RegExp;
  /** Counts how often the work was done. */
  readonly count: () => Promise<number>;
}

const changes: Record<string, () => Promise<Change>> = {
  'a restart': async () => {
    const page = await stage.open(`/tasks/${(await die()).id}`);
    const click = () => button(page, 'Restart').click();
    return { page, click, done: 'Restarted task', count: audited('dead-task.restart') };
  },
  'a restart with another payload': async () => {
    const page = await stage.open(`/tasks/${(await die()).id}`);
    await button(page, 'Edit and restart').click();
    await page.getByRole('dialog').getByLabel('Payload', { exact: true }).fill('{ "iban": "DE01" }');
    const click = () => inDialog(page, 'Restart with this payload').click();
    return { page, click, done: 'Restarted task', count: audited('dead-task.restart') };
  },
  'a bulk restart': async () => {
    const page = await stage.open(`/dlq/plan?queue=${(await die()).queue}`);
    const click = () => button(page, 'Restart 1 task').click();
    return { page, click, done: /Restart of 1 task, operation/, count: audited('dead-task.restart') };
  },
  'the end of a hold': async () => {
    const page = await stage.open(`/tasks/${(await die({ onDeath: 'hold' })).id}`);
    const click = async () => {
      await button(page, 'Skip').click();
      await inDialog(page, 'Skip').click();
    };
    return { page, click, done: 'The thread goes on', count: audited('thread.resolve') };
  },
  'an enqueue': async () => {
    const queue = await newQueue();
    const page = await stage.open(`/queues/${queue}`);
    await button(page, /^Enqueue/)
      .first()
      .click();
    await page.getByLabel('Payload', { exact: true }).fill('{"amount":19.90}');
    const count = async () => (await stage.client.tasks.list({ queue })).items.length;
    return { page, click: () => page.locator('form [type=submit]').click(), done: /Enqueued task/, count };
  },
  'a configuration': async () => {
    const page = await stage.open(`/queues/${await newQueue()}`);
    await button(page, 'Configure').click();
    await page.getByLabel('Attempts', { exact: true }).fill('9');
    return {
      page,
      click: () => button(page, 'Save').click(),
      done: /^Changed /,
      count: audited('queue.put'),
    };
  },
  'a pause': async () => {
    const queue = await newQueue();
    const page = await stage.open(`/queues/${queue}`);
    await button(page, `Pause ${queue}`).click();
    const click = () => button(page, 'Pause queue').click();
    return { page, click, done: `Paused ${queue}`, count: audited('queue.pause') };
  },
  'a pause of a key': async () => {
    const queue = await newQueue();
    const page = await stage.open(`/queues/${queue}`);
    await chooseAction(page, 'Pause a key');
    await page.getByRole('dialog').getByLabel('Limit key').fill('acme');
    const click = () => page.getByRole('dialog').locator('[type=submit]').click();
    const count = async () => (await stage.client.overrides.list({ queue })).items.length;
    return { page, click, done: 'Paused key acme', count };
  },
  'an edit of a schedule': async () => {
    const page = await stage.open(`/schedules/${await newSchedule()}?edit=yes`);
    await page.getByLabel('Type').fill('mine');
    const click = () => button(page, 'Save').click();
    return { page, click, done: /^(Changed|Saved) /, count: audited('schedule.put') };
  },
  'a trigger': async () => {
    const name = await newSchedule();
    const page = await stage.open(`/schedules/${name}`);
    const count = async () => (await stage.client.schedules.get(name)).lastRuns.length;
    return { page, click: () => button(page, /^Trigger/).click(), done: /Enqueued task/, count };
  },
  'a new API key': async () => {
    const page = await stage.open('/settings?part=keys');
    await button(page, 'Create an API key').click();
    await page.getByLabel('Name').fill(freshName('shop'));
    const click = () => button(page, 'Create key').click();
    return { page, click, done: 'Copy it now', count: audited('api-key.create') };
  },
  'a deletion': async () => {
    const { name } = await stage.client.apiKeys.create({
      name: freshName('old'),
      scopes: ['read'],
      queues: ['*'],
    });
    const page = await stage.open('/settings?part=keys');
    const click = async () => {
      await button(page, `Revoke ${name}`).click();
      await inDialog(page, 'Revoke key').click();
    };
    return { page, click, done: 'Revoked the key', count: audited('api-key.delete') };
  },
  'a rotation of a signing secret': async () => {
    const queue = await newQueue();
    await stage.client.queues.patch(queue, { push: { url: receiver().url } });
    const page = await stage.open(`/queues/${queue}`);
    const click = async () => {
      await chooseAction(page, 'Rotate secret', 'More push actions');
      await button(page, 'Rotate it').click();
    };
    return { page, click, done: /previous secret expires/, count: audited('queue.rotate-push-secret') };
  },
  'a silence': async () => {
    const page = await stage.open('/alerts');
    await button(page, /^Silence/).click();
    await page.getByLabel('Reason').fill(freshName('outage'));
    const click = () => page.locator('form [type=submit]').click();
    return { page, click, done: 'The alerts are silenced', count: audited('alert-silence.create') };
  },
};

const isChange = (route: Route): boolean => {
  const request = route.request();
  if (request.method() === 'GET' || /forecast|preview|check/.test(request.url())) return false;
  return request.postData()?.includes('"dryRun":true') !== true;
};

/** Lets the next change reach Spool, and loses its answer. With `staysDown`, calls fail until the result is called. */
const loseAnswer = async (page: Page, lose: (route: Route) => Promise<void>, staysDown: boolean) => {
  let state: 'waiting' | 'down' | 'up' = 'waiting';
  await page.route('**/v1/**', async (route) => {
    if (state === 'down') return await lose(route);
    if (state === 'up' || !isChange(route)) return await route.continue();
    state = staysDown ? 'down' : 'up';
    expect((await route.fetch({ headers: await route.request().allHeaders() })).ok()).toBe(true);
    await lose(route);
  });
  return () => (state = 'up');
};

const cut = (route: Route) => route.abort('connectionreset');
const gatewayPage = (route: Route) =>
  route.fulfill({ status: 504, contentType: 'text/html', body: 'Timeout' });
const unavailable = (detail: string) => (route: Route) =>
  route.fulfill({
    status: 503,
    json: {
      type: 'about:blank',
      title: 'Unavailable',
      status: 503,
      code: 'unavailable',
      requestId: '1',
      detail,
    },
  });

const expectNoFailure = async (page: Page): Promise<void> =>
  expect((await page.getByRole('alert').allInnerTexts()).join()).not.toMatch(
    /was not|were not|someone else/i,
  );

describe.each(Object.entries(changes))('The lost answer to %s', (_, prepare) => {
  it('leads to the true outcome', async () => {
    const { page, click, done, count } = await prepare();
    const before = await count();
    await loseAnswer(page, gatewayPage, false);

    await click();

    await expectShown(page.getByText(done).first());
    await expectNoFailure(page);
    expect(await count()).toBe(before + 1);
  });

  it('is an unknown outcome while Spool is away, and a second click does the work once', async () => {
    const { page, click, done, count } = await prepare();
    const before = await count();

    const reconnect = await loseAnswer(page, cut, true);

    await click();
    await expectShown(toast(page, /The outcome (in .+ )?is unknown/).getByRole('link'));
    await expectNoFailure(page);
    // The second click comes before the page has caught up.
    await page.evaluate('__TSR_ROUTER__.options.context.queryClient.invalidateQueries = async () => {}');
    reconnect();
    await click();

    await expectShown(page.getByText(done).first());
    await expectNoFailure(page);
    expect(await count()).toBe(before + 1);
    await page.evaluate('delete __TSR_ROUTER__.options.context.queryClient.invalidateQueries');
  });
});

it('does not take its own change of rights for that of someone else', async () => {
  const { id } = await stage.client.operators.create({
    username: freshName('kim'),
    role: 'viewer',
    queues: ['*'],
  });
  const page = await stage.open(`/settings?part=operators&open=${id}`);
  await page.getByLabel('Role').selectOption('operator');
  const save = page.locator('form [type=submit]');
  const reconnect = await loseAnswer(page, cut, true);
  await save.click();
  await expectShown(toast(page, 'The outcome is unknown'));
  reconnect();

  const saved = page.waitForResponse((response) => response.request().method() === 'PATCH');
  await save.click();

  expect((await saved).ok()).toBe(true);
  await expectNoFailure(page);
});

describe('A response of Spool that it is unavailable', () => {
  it('is an unknown outcome with a link if it leaves the commit open', async () => {
    const { page, click } = await changes['a restart']();
    const open = 'The connection was lost: this may have taken effect. Check before you send it again.';
    const reconnect = await loseAnswer(page, unavailable(open), true);

    await click();
    await expectShown(toast(page, 'The outcome is unknown'));
    reconnect();
    await toast(page, 'The outcome is unknown').getByRole('link', { name: 'the operations' }).click();

    await expectShown(page.getByRole('heading', { name: 'Operations' }));
  });

  it('stays a refusal otherwise', async () => {
    const { page, click } = await changes['a trigger']();
    await page.route('**/trigger', unavailable('This replica is stopping: try again.'));

    await click();

    await expectShown(toast(page, /was not.*This replica is stopping/));
  });
});
