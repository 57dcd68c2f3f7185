// @nightly It loses the answer to each kind of change in two ways.
import { setTimeout } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import type { AuditAction, Operation } from '@spool/contracts';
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

const repeatNote = (page: Page): Locator => toast(page, 'counted as a repeat of your earlier try');

/** Clicks while the connection is cut: before the change reaches Spool, or after it. */
const clickInVain = async (page: Page, click: () => Promise<void>, arrives = true): Promise<void> => {
  if (arrives) await loseAnswer(page, cut, true);
  else await page.route('**/v1/**', cut);
  await click();
  await expectShown(toast(page, 'The outcome is unknown'));
  await page.unrouteAll();
};

/** Opens a page without a new document, which would forget the earlier try. */
const revisit = async (page: Page, address: string): Promise<void> => {
  await page.evaluate("__TSR_ROUTER__.navigate({ to: '/joins' })");
  await page.evaluate('__TSR_ROUTER__.options.context.queryClient.invalidateQueries()');
  await page.evaluate(`__TSR_ROUTER__.navigate({ to: '${address}' })`);
};

const awaitOperation = async (id: string, isReached: (operation: Operation) => boolean): Promise<void> => {
  while (!isReached(await stage.client.operations.get(id))) await setTimeout(50);
};

const latestOperation = async (): Promise<string> => {
  const id = (await stage.client.operations.list({ limit: 1 })).items[0]?.id ?? '';
  await awaitOperation(id, ({ state }) => state === 'completed');
  return id;
};

describe('The same change, made on purpose after an unknown outcome', () => {
  it('cancels a task that has been restored since', async () => {
    const { id } = await stage.client.tasks.enqueue(await newQueue(), { payload: 1 });
    const page = await stage.open(`/tasks/${id}`);
    const cancel = () => button(page, 'Cancel task').click();
    await clickInVain(page, cancel);
    await latestOperation();
    await stage.client.operations.create({ action: 'restore', filter: { ids: [id] } });
    await latestOperation();
    await revisit(page, `/tasks/${id}`);

    await cancel();

    await expectShown(toast(page, `Task ${id} is cancelled`));
    expect((await stage.client.tasks.get(id)).state).toBe('CANCELLED');
    expect(await repeatNote(page).count()).toBe(0);
  });

  it('restarts a task whose restart has been undone', async () => {
    const { page, click, done, count } = await changes['a restart']();
    await clickInVain(page, click);
    const id = await latestOperation();
    await stage.client.operations.undo(id);
    await awaitOperation(id, ({ undo }) => undo !== 'running');
    const before = await count();
    await revisit(page, new URL(page.url()).pathname);

    await click();

    await expectShown(toast(page, done));
    expect(await count()).toBe(before + 1);
  });

  it('creates an API key anew after the first one has been revoked', async () => {
    const { page, click, done, count } = await changes['a new API key']();
    const name = await page.getByLabel('Name').inputValue();
    await clickInVain(page, click);
    const before = await count();
    await button(page, 'Cancel').click();
    await inDialog(page, /^Discard/).click();
    await page.evaluate(
      '__TSR_ROUTER__.options.context.queryClient.resetQueries({ queryKey: ["api-keys"] })',
    );
    await button(page, `Revoke ${name}`).click();
    await inDialog(page, 'Revoke key').click();
    await expectShown(toast(page, 'Revoked the key'));
    await button(page, 'Create an API key').click();
    await page.getByLabel('Name').fill(name);

    await click();

    await expectShown(page.getByText(done));
    expect(await count()).toBe(before + 1);
  });

  it('says that a trigger was a repeat, and triggers at the next click', async () => {
    const { page, click, done, count } = await changes['a trigger']();
    await clickInVain(page, click);
    const { pathname } = new URL(page.url());
    await revisit(page, pathname);

    await click();
    await expectShown(repeatNote(page));
    expect(await count()).toBe(1);
    await revisit(page, pathname);
    await click();

    await expectShown(toast(page, done).nth(1));
    expect(await count()).toBe(2);
  });
});

it('does not skip the canary at the second click on Resume', async () => {
  const queue = await newQueue();
  for (let count = 0; count < 4; count += 1)
    await makeDeadTask(stage.client, queue, { payload: count }, { message: 'Down' });
  const { operations } = stage.client;
  const { id } = await operations.create({
    action: 'restart',
    filter: { queue },
    canary: 3,
    ratePerSecond: 1,
  });
  await operations.pause(id);
  const page = await stage.open(`/operations/${id}`);
  const reconnect = await loseAnswer(page, cut, true);
  await button(page, 'Resume').click();
  await expectShown(toast(page, 'The outcome is unknown'));
  await awaitOperation(id, ({ state }) => state === 'canary');
  reconnect();

  await button(page, /^(Resume|Continue now)$/).click();

  await expectShown(repeatNote(page));
  expect(await operations.get(id)).toMatchObject({ state: 'canary', done: 3 });
});

describe('The refusal of a second try', () => {
  it('names the save of a colleague', async () => {
    const { page, click } = await changes['a configuration']();
    await clickInVain(page, click, false);
    await stage.client.queues.put(new URL(page.url()).pathname.split('/')[2] ?? '', { maxAttempts: 2 });

    await click();

    await expectShown(toast(page, /someone else/i));
  });

  it('does not blame a colleague for an own save with other values', async () => {
    const { page, click } = await changes['a configuration']();
    await clickInVain(page, click);
    await page.getByLabel('Attempts', { exact: true }).fill('8');

    await click();

    await expectShown(toast(page, 'may have made the change at the first try'));
    await expectNoFailure(page);
  });

  it('says that the name of a queue is taken', async () => {
    const { name } = await stage.client.queues.patch(await newQueue(), { maxAttempts: 2 });
    const page = await stage.open('/queues?create=yes');
    await page.getByLabel('Name', { exact: true }).fill(name);
    const click = () => page.locator('form [type=submit]').click();
    await clickInVain(page, click, false);

    await click();

    await expectShown(page.getByText(/exists/).first());
  });
});

describe('A new alert channel with a lost answer', () => {
  const fillChannel = async (url: string) => {
    const page = await stage.open('/alerts');
    const name = freshName('hook');
    await button(page, 'Add a channel').click();
    await page.getByLabel('Name').fill(name);
    await page.getByLabel('Type').selectOption('webhook');
    await page.getByLabel('Address').fill(url);
    return { page, name, save: () => button(page, 'Save channel').click() };
  };

  it('is saved at the second click, although the list shows it', async () => {
    const { page, name, save } = await fillChannel(receiver().url);
    await clickInVain(page, save);
    await page.evaluate('__TSR_ROUTER__.options.context.queryClient.invalidateQueries()');
    await expectShown(page.getByRole('row').filter({ hasText: name }));

    await save();

    await expectShown(toast(page, `Saved ${name}`));
  });

  it('shows the refusal of its address at the field', async () => {
    const { page, save } = await fillChannel('');
    await page.route('**/alert-channels/*', gatewayPage, { times: 1 });

    await save();

    await expectShown(page.getByText('enter its address').first());
    expect(await page.locator('form').innerText()).not.toMatch(/unknown|\/url/);
  });
});

it('points to the new password when the answer to its change is lost', async () => {
  const page = await stage.open('/settings');
  // The change of the stage's password would lock the other tests out.
  const own = { username: freshName('kim'), password: 'the first long password' };
  await stage.client.operators.create({ ...own, role: 'viewer', queues: ['*'] });
  const context = await page.context().browser()?.newContext();
  const tab = await context?.newPage();
  if (tab === undefined) throw new Error('The stage has no browser.');
  const signIn = async (password: string) => {
    await tab.getByLabel('Username').fill(own.username);
    await tab.getByLabel('Password', { exact: true }).fill(password);
    await button(tab, 'Sign in').click();
  };
  await tab.goto(page.url());
  await signIn(own.password);
  await tab.getByLabel('Current password', { exact: true }).fill(own.password);
  for (const label of ['New password', 'New password again'])
    await tab.getByLabel(label, { exact: true }).fill('the second long password');
  // Playwright's own fetch would keep the cookie of the response.
  await tab.route('**/session/password', async (route) => {
    const request = route.request();
    await fetch(request.url(), {
      method: 'POST',
      headers: await request.allHeaders(),
      body: request.postData(),
    });
    await cut(route);
  });

  await button(tab, 'Change password').click();

  await expectShown(tab.getByText('The new password is probably the valid one.'));
  await signIn('the second long password');
  await expectShown(button(tab, 'Change password'));
  await context?.close();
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
