// @nightly It loses the answer to each kind of change in two ways.
import { buffer } from 'node:stream/consumers';
import { afterEach, describe, expect, it } from '@jest/globals';
import type { AuditAction } from '@spool/contracts';
import { makeOperator, operatorPassword, signIn, signInAdmin } from '@spool/test-bed/support/callers.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { passOn, startHttpProxy, type ProxiedCall } from '@spool/test-bed/support/http-servers.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { makeDeadTask } from '@spool/test-bed/support/picture.js';
import { setUpRecordingReceiver } from '@spool/test-bed/support/recording-receiver.js';
import { forAllTests, freshName, setUpSibling } from '@spool/test-bed/support/spool.js';
import type { Locator, Page } from 'playwright-core';
import { chooseAction, enterCredentials, setUpConsole, signOut, toast } from './support/console.js';
import { expectGone, expectNoBarrier, expectShown } from './support/page-checks.js';

const stage = setUpConsole(undefined, { SPOOL_PUSH_ALLOW: '127.0.0.1' });
const sibling = setUpSibling(stage.spool);
const receiver = setUpRecordingReceiver();

type Fate = (call: ProxiedCall) => unknown;

const cut: Fate = ({ response }) => response.destroy();
const gatewayPage =
  (status: number): Fate =>
  ({ response }) =>
    response.writeHead(status, { 'content-type': 'text/html' }).end('<h1>The gateway</h1>');
const problem =
  (status: number, code: string, mayHaveTakenEffect?: boolean): Fate =>
  ({ response }) => {
    const body = { type: 'about:blank', title: code, detail: 'Not now.', requestId: '1', status, code };
    response.writeHead(status, { 'content-type': 'application/problem+json' });
    response.end(JSON.stringify({ ...body, mayHaveTakenEffect }));
  };
/** Lets a replica answer, and gives the browser something else. */
const answerLost =
  (instead: Fate): Fate =>
  async (call) => {
    await buffer(await call.forward());
    instead(call);
  };

/** What happens to the next changes. The last fate stays. */
let fates: Fate[] = [passOn];
let fateOfReads: Fate = passOn;
const changesMeet = (...next: Fate[]) => (fates = next);
afterEach(() => {
  changesMeet(passOn);
  fateOfReads = passOn;
});

const isChange = ({ method, path, body }: ProxiedCall): boolean =>
  method !== 'GET' && !/forecast|preview|check/.test(path) && !body.includes('"dryRun":true');

/** It sends each change to the other replica than the one before. */
const proxy = forAllTests(
  () =>
    startHttpProxy(stage.spool.url, (call) => {
      if (!isChange(call)) return call.path.startsWith('/v1/') ? fateOfReads(call) : passOn(call);
      proxy().target = proxy().target === sibling.url ? stage.spool.url : sibling.url;
      return (fates.length > 1 ? fates.shift() : fates[0])(call);
    }),
  (started) => Promise.resolve(started.close()),
);

const admin = forAllTests(
  () => signInAdmin(stage.spool),
  () => Promise.resolve(),
);
const open = (path: string, session = admin()): Promise<Page> => stage.tab.open(proxy().url + path, session);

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
    const page = await open(`/tasks/${(await die()).id}`);
    const click = () => button(page, 'Restart').click();
    return { page, click, done: 'Restarted task', count: audited('dead-task.restart') };
  },
  'a restart with another payload': async () => {
    const page = await open(`/tasks/${(await die()).id}`);
    await button(page, 'Edit and restart').click();
    await page.getByRole('dialog').getByLabel('Payload', { exact: true }).fill('{ "iban": "DE01" }');
    const click = () => inDialog(page, 'Restart with this payload').click();
    return { page, click, done: 'Restarted task', count: audited('dead-task.restart') };
  },
  'a bulk restart': async () => {
    const page = await open(`/dlq/plan?queue=${(await die()).queue}`);
    const click = () => button(page, 'Restart 1 task').click();
    return { page, click, done: /Restart of 1 task, operation/, count: audited('dead-task.restart') };
  },
  'the end of a hold': async () => {
    const page = await open(`/tasks/${(await die({ onDeath: 'hold' })).id}`);
    const click = async () => {
      await button(page, 'Skip').click();
      await inDialog(page, 'Skip').click();
    };
    return { page, click, done: /^The thread goes on$/, count: audited('thread.resolve') };
  },
  'an enqueue': async () => {
    const queue = await newQueue();
    const page = await open(`/queues/${queue}`);
    await button(page, /^Enqueue/)
      .first()
      .click();
    await page.getByLabel('Payload', { exact: true }).fill('{"amount":19.90}');
    const count = async () => (await stage.client.tasks.list({ queue })).items.length;
    return { page, click: () => page.locator('form [type=submit]').click(), done: /Enqueued task/, count };
  },
  'a configuration': async () => {
    const page = await open(`/queues/${await newQueue()}`);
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
    const page = await open(`/queues/${queue}`);
    await button(page, `Pause ${queue}`).click();
    const click = () => button(page, 'Pause queue').click();
    return { page, click, done: `Paused ${queue}`, count: audited('queue.pause') };
  },
  'a pause of a key': async () => {
    const queue = await newQueue();
    const page = await open(`/queues/${queue}`);
    await chooseAction(page, 'Pause a key');
    await page.getByRole('dialog').getByLabel('Limit key').fill('acme');
    const click = () => page.getByRole('dialog').locator('[type=submit]').click();
    const count = async () => (await stage.client.overrides.list({ queue })).items.length;
    return { page, click, done: 'Paused key acme', count };
  },
  'an edit of a schedule': async () => {
    const page = await open(`/schedules/${await newSchedule()}?edit=yes`);
    await page.getByLabel('Type').fill('mine');
    const click = () => button(page, 'Save').click();
    return { page, click, done: /^(Changed|Saved) /, count: audited('schedule.put') };
  },
  'a trigger': async () => {
    const name = await newSchedule();
    const page = await open(`/schedules/${name}`);
    const count = async () => (await stage.client.schedules.get(name)).lastRuns.length;
    return { page, click: () => button(page, /^Trigger/).click(), done: /Enqueued task/, count };
  },
  'a new API key': async () => {
    const page = await open('/settings?part=keys');
    await button(page, 'Create an API key').click();
    await page.getByLabel('Name').fill(freshName('shop'));
    const click = () => button(page, 'Create key').click();
    return { page, click, done: 'Copy it now', count: audited('api-key.create') };
  },
  'a rotation of an API key': async () => {
    const { name } = await stage.client.apiKeys.create({
      name: freshName('old'),
      scopes: ['read'],
      queues: ['*'],
    });
    const page = await open('/settings?part=keys');
    const click = async () => {
      await button(page, `Rotate ${name}`).click();
      await inDialog(page, 'Rotate key').click();
    };
    return { page, click, done: 'Copy it now', count: audited('api-key.rotate') };
  },
  'a new operator': async () => {
    const page = await open('/settings?part=operators&create=yes');
    await page.getByLabel('Name').fill(freshName('eva'));
    const click = () => button(page, 'Create operator').click();
    return { page, click, done: 'Copy it now', count: audited('operator.create') };
  },
  'a deletion': async () => {
    const { name } = await stage.client.apiKeys.create({
      name: freshName('old'),
      scopes: ['read'],
      queues: ['*'],
    });
    const page = await open('/settings?part=keys');
    const click = async () => {
      await button(page, `Revoke ${name}`).click();
      await inDialog(page, 'Revoke key').click();
    };
    return { page, click, done: 'Revoked the key', count: audited('api-key.delete') };
  },
  'a rotation of a signing secret': async () => {
    const queue = await newQueue();
    await stage.client.queues.patch(queue, { push: { url: receiver().url } });
    const page = await open(`/queues/${queue}`);
    const click = async () => {
      await chooseAction(page, 'Rotate secret', 'More push actions');
      await button(page, 'Rotate it').click();
    };
    return { page, click, done: /previous secret expires/, count: audited('queue.rotate-push-secret') };
  },
  'an undo': async () => {
    const page = await open(`/tasks/${(await die()).id}`);
    await button(page, 'Restart').click();
    await expectShown(toast(page, 'Restarted task'));
    const click = () => button(page, 'Undo').click();
    return { page, click, done: 'is dead again', count: audited('operation.undo') };
  },
  'a cancellation': async () => {
    const { id } = await stage.client.tasks.enqueue(await newQueue(), { payload: 1 });
    const page = await open(`/tasks/${id}`);
    const click = () => button(page, 'Cancel task').click();
    return { page, click, done: `Task ${id} is cancelled`, count: audited('task.cancel') };
  },
  'a reset of a password': async () => {
    const page = await open(`/settings?part=operators&open=${(await makeOperator(stage.spool)).id}`);
    const click = async () => {
      await button(page, 'Reset password').click();
      await inDialog(page, 'Reset password').click();
    };
    return { page, click, done: 'Copy it now', count: audited('operator.update') };
  },
  'a new alert channel': async () => {
    const page = await open('/alerts?create=yes');
    await page.getByLabel('Name').fill(freshName('hook'));
    await page.getByLabel('Type').selectOption('webhook');
    await page.getByLabel('Address').fill(receiver().url);
    const click = () => button(page, 'Save channel').click();
    return { page, click, done: /^Saved hook/, count: audited('alert-channel.put') };
  },
  'a silence': async () => {
    const page = await open('/alerts');
    await button(page, /^Silence/).click();
    await page.getByLabel('Reason').fill(freshName('outage'));
    const click = () => page.locator('form [type=submit]').click();
    return { page, click, done: 'The alerts are silenced', count: audited('alert-silence.create') };
  },
};

const unknown = (page: Page): Locator => toast(page, 'The outcome is unknown');

const expectNoFailure = async (page: Page): Promise<void> =>
  expect((await page.getByRole('alert').allInnerTexts()).join()).not.toMatch(
    /was not|were not|undo failed|test of .* failed|cannot be|someone else/i,
  );

/** Clicks while changes get no answer, and lets the changes after that pass. */
const clickInVain = async (
  { page, click }: Pick<Change, 'page' | 'click'>,
  ...next: Fate[]
): Promise<void> => {
  changesMeet(...next);
  await click();
  await expectShown(unknown(page));
  changesMeet(passOn);
};

const sendAgain = (page: Page): Promise<void> => button(unknown(page), 'Send again').click();

const expectDoneOnce = async ({ page, done, count }: Change, before: number): Promise<void> => {
  await expectShown(page.getByText(done).first());
  await expectGone(unknown(page));
  await expectNoFailure(page);
  expect(await count()).toBe(before + 1);
};

describe.each(Object.entries(changes))('The lost answer to %s', (_, prepare) => {
  it('comes from the other replica', async () => {
    const change = await prepare();
    const before = await change.count();
    changesMeet(answerLost(gatewayPage(504)), passOn);

    await change.click();

    await expectDoneOnce(change, before);
  });

  it('is an unknown outcome until the request is sent again', async () => {
    const change = await prepare();
    const before = await change.count();
    await clickInVain(change, answerLost(cut));
    await change.page.evaluate('__TSR_ROUTER__.options.context.queryClient.invalidateQueries()');
    await expectNoFailure(change.page);

    await sendAgain(change.page);

    await expectDoneOnce(change, before);
  });
});

describe('After its page has been left', () => {
  const leave = async (page: Page): Promise<void> => {
    await page.evaluate("void __TSR_ROUTER__.navigate({ to: '/joins', ignoreBlocker: true })");
    await expectShown(page.getByRole('heading', { name: 'Joins', level: 1 }));
  };

  it.each([
    ['a new API key', 'Copy it now'],
    ['a rotation of an API key', 'Copy it now'],
    ['a new operator', 'Copy it now'],
    ['a reset of a password', 'Copy it now'],
    ['a rotation of a signing secret', 'Rotated the signing secret'],
    ['a bulk restart', 'Started operation'],
  ])('%s shows its result', async (name, done) => {
    const change = await changes[name]();
    const before = await change.count();
    await clickInVain(change, answerLost(cut));
    await leave(change.page);

    await sendAgain(change.page);

    await expectDoneOnce({ ...change, done }, before);
  });

  it('a bulk action shows its refusal', async () => {
    const [queue, other] = [await newQueue(), await newQueue()];
    await stage.client.tasks.enqueue(queue, { payload: 1 });
    await stage.client.tasks.enqueue(other, { payload: 2 });
    const page = await open(`/operations/plan?action=purge&queue=${other}`);
    const click = () => button(page.getByRole('main'), /1 task$/).click();
    await clickInVain({ page, click }, cut);
    await leave(page);
    await new OperationCalls(stage.spool.call).run({ action: 'move', filter: { queue }, toQueue: other });

    await sendAgain(page);

    await expectShown(toast(page, 'The operation was not started'));
  });

  it('a change without a message of its own is reported as made', async () => {
    const [{ group }] = (await stage.client.deadTasks.groups({ queue: (await die()).queue })).items;
    const page = await open(`/dlq?group=${group}`);
    await button(page, /resolve/i).click();
    const click = () => page.getByRole('dialog').locator('[type=submit]').click();
    await clickInVain({ page, click }, answerLost(cut));
    await leave(page);

    await sendAgain(page);

    await expectShown(toast(page, 'Your change was made'));
  });
});

describe('A repeat that is refused before its key is looked at', () => {
  it.each([
    ['a missing permission', problem(403, 'forbidden', false)],
    ['a rate limit', problem(429, 'rate_limited', false)],
    ['a replica that stops', problem(503, 'unavailable', false)],
    ['the sign-in page of a gateway', gatewayPage(200)],
    ['a gateway without a route', gatewayPage(404)],
  ])('leaves the outcome unknown: %s', async (_, refusal) => {
    const change = await changes['a trigger']();
    await clickInVain(change, answerLost(gatewayPage(502)), refusal);
    await expectNoFailure(change.page);

    await sendAgain(change.page);

    await expectDoneOnce(change, 0);
  });
});

describe('A problem of Spool', () => {
  it.each([true, undefined])('is an unknown outcome if mayHaveTakenEffect is %s', async (mayHave) => {
    const change = await changes['a trigger']();
    await clickInVain(change, answerLost(problem(503, 'unavailable', mayHave)));
    await sendAgain(change.page);
    await expectDoneOnce(change, 0);
  });

  it('is a refusal otherwise', async () => {
    const { page, click } = await changes['a trigger']();
    changesMeet(problem(503, 'unavailable', false));
    await click();
    await expectShown(toast(page, /was not triggered.*Not now/));
  });
});

describe('A form whose outcome is unknown', () => {
  it('locks its fields, and sends the same request by the keyboard after the message is closed', async () => {
    const change = await changes['a restart with another payload']();
    const { page } = change;
    const before = await change.count();
    await clickInVain(change, answerLost(cut));
    expect(await page.getByRole('dialog').getByLabel('Payload', { exact: true }).isDisabled()).toBe(true);
    await expectShown(page.getByRole('dialog').locator('button:focus', { hasText: 'Send again' }));
    await expectNoBarrier(page);
    await button(unknown(page), 'Close').click();

    await inDialog(page, 'Send again').press('Enter');

    await expectDoneOnce(change, before);
  });

  it('names the save of a colleague if its own has not arrived', async () => {
    const change = await changes['a configuration']();
    const { page } = change;
    await clickInVain(change, cut);
    await stage.client.queues.put(new URL(page.url()).pathname.split('/')[2], { maxAttempts: 2 });

    await sendAgain(page);

    await expectShown(page.locator('form').getByText(/someone else/));
    await expectGone(unknown(page));
    expect(await page.getByLabel('Attempts', { exact: true }).isEnabled()).toBe(true);
  });

  it('reports a refusal also after it has been closed', async () => {
    const change = await changes['a configuration']();
    const { page } = change;
    await clickInVain(change, cut);
    await stage.client.queues.put(new URL(page.url()).pathname.split('/')[2], { maxAttempts: 2 });
    await button(page, 'Close the panel').click();
    await expectShown(page.getByText('What you entered may not have been saved.'));
    await inDialog(page, 'Discard').click();

    await sendAgain(page);

    await expectShown(toast(page, /Your change was not made.*someone else/));
  });
});

it('triggers once for a double click on the same button, and again for a later click', async () => {
  const change = await changes['a trigger']();
  const { page, click, count } = change;
  await clickInVain(change, answerLost(cut));

  await button(page, /^Send again: Trigger/).dblclick();

  await expectDoneOnce(change, 0);
  await until('a second run', async () => (await count()) === 2 || click().then(() => false));
});

describe('A change of several requests', () => {
  const saveInTwoRequests = async (): Promise<Change & { readonly queue: string }> => {
    const queue = await newQueue({ retention: { keepDead: true } });
    const page = await open(`/queues/${queue}?edit=yes`);
    await page.getByLabel('Attempts', { exact: true }).fill('9');
    await page.getByText('Dead and completed tasks').click();
    await page.getByLabel('Restarted tasks are kept').fill('2 d');
    const click = () => button(page, 'Save').click();
    return { queue, page, click, done: /^Changed /, count: audited('queue.patch') };
  };

  it('goes on after the request whose answer was lost', async () => {
    const change = await saveInTwoRequests();
    const before = await change.count();
    await clickInVain(change, answerLost(cut));

    await sendAgain(change.page);

    await expectDoneOnce(change, before);
    expect((await stage.client.queues.get(change.queue)).retention.deadMs).toBe(2 * 86_400_000);
  });

  it('says what has been saved if a later request is refused', async () => {
    const { page, click } = await saveInTwoRequests();
    changesMeet(passOn, problem(503, 'unavailable', false));
    await click();
    await expectShown(toast(page, 'saved everything except the time to keep dead tasks'));
  });

  it('reports an operation whose progress cannot be read as begun', async () => {
    const { page, click } = await changes['a restart']();
    changesMeet((call) => {
      fateOfReads = cut;
      return passOn(call);
    });
    await click();
    await expectShown(toast(page, /The restart of 1 task has begun/));
    await expectNoFailure(page);
  });
});

describe('After the end of the session', () => {
  const loseSession = async () => {
    const { username } = await makeOperator(stage.spool, { role: 'operator', queues: ['*'] });
    const session = await signIn(stage.spool.url, username, operatorPassword);
    const name = await newSchedule();
    const page = await open(`/schedules/${name}`, session);
    await clickInVain({ page, click: () => button(page, /^Trigger/).click() }, answerLost(cut));
    await signOut(page);
    return { page, username, name };
  };

  it('the same operator learns that the change was made', async () => {
    const { page, username, name } = await loseSession();
    await enterCredentials(page, username, operatorPassword);

    await sendAgain(page);

    await expectShown(toast(page, 'Spool has made the change'));
    await expectNoFailure(page);
    expect((await stage.client.schedules.get(name)).lastRuns).toHaveLength(1);
  });

  it('another operator is not offered the request', async () => {
    const { page } = await loseSession();
    await enterCredentials(page, (await makeOperator(stage.spool)).username, operatorPassword);
    await expectShown(button(page, /Account and display/));
    await expectGone(unknown(page));
  });
});

describe('A call without a key', () => {
  it('is sent once, and its outcome is unknown', async () => {
    const name = freshName('hook');
    await stage.client.alerts.putChannel(name, { type: 'webhook', url: receiver().url });
    const page = await open('/alerts');
    const before = await audited('alert-channel.test')();
    changesMeet(answerLost(gatewayPage(504)), passOn);

    await button(page, `Test ${name}`).click();

    await expectShown(unknown(page));
    await expectNoFailure(page);
    expect(await audited('alert-channel.test')()).toBe(before + 1);
  });

  it('points to the new password', async () => {
    const { username } = await makeOperator(stage.spool);
    const page = await open('/settings', await signIn(stage.spool.url, username, operatorPassword));
    await page.getByLabel('Current password', { exact: true }).fill(operatorPassword);
    for (const label of ['New password', 'New password again'])
      await page.getByLabel(label, { exact: true }).fill('the second long password');
    changesMeet(answerLost(gatewayPage(504)), passOn);

    await button(page, 'Change password').click();

    await expectShown(page.getByText('The new password is probably the valid one.'));
    await enterCredentials(page, username, 'the second long password');
    await expectShown(button(page, 'Change password'));
  });
});
