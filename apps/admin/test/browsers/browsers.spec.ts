import { afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { accountOf, captured, companyQueues, fillForCompany } from '@spool/test-bed/support/company.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { noteBusyHour } from '@spool/test-bed/support/filled-tables.js';
import {
  enqueue,
  fillForPicture,
  makeDeadTask,
  makeHeldOrder,
  takeOne,
} from '@spool/test-bed/support/picture.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { type Box, browserNames, type ConsoleWindow, setUpWindow } from './support/console-window.js';
import {
  elementWith,
  findSidewaysScrolls,
  isComplete,
  readTexts,
  readWiderTexts,
  type ShownText,
} from './support/page-scripts.js';

const desk = { width: 1440, height: 1000 };
const phone = { width: 390, height: 1000 };

const windows = browserNames.map((name) => setUpWindow(name));
const inEach = <Result>(act: (window: ConsoleWindow) => Promise<Result>): Promise<Result[]> =>
  Promise.all(windows.map((window) => act(window())));
const eachWindow = browserNames.map((name, index) => [name, windows[index]] as const);

const expectNoScriptError = async (): Promise<void> => {
  const errors = await inEach(async (window) =>
    (await window.takeErrors()).map((error) => `${window.name}: ${error}`),
  );
  expect(errors.flat()).toEqual([]);
};

afterEach(expectNoScriptError);

const rowsAbove = 5;
const lowerRow = `.table-row:nth-child(n + ${rowsAbove + 1})`;

const scenes = [
  {
    scene: 'short names',
    queue: 'orders',
    threadId: 'order-7',
    type: 'charge',
    draggedName: 'send-webhook',
    fill: async (client: SpoolClient) => {
      await fillForPicture(client);
      await makeHeldOrder(client, 'order-7');
    },
  },
  {
    scene: 'a company',
    queue: companyQueues.transfers,
    threadId: accountOf(1),
    type: 'com.acme.payments.clearing.events.SepaCreditTransferRequested',
    draggedName: 'com.acme.payments.clearing.events.SepaCreditTransferRequested',
    fill: fillForCompany,
  },
];

/** An address of each page, and of the views that have a layout of their own. `$name` is something of the scene. */
const pages = {
  overview: '/',
  queues: '/queues',
  queue: '/queues/$queue',
  enqueue: '/queues/$queue?enqueue=yes',
  tasks: '/tasks',
  'task beside its list': '/tasks?q=state:dead&open=1',
  task: '/tasks/1',
  threads: '/threads',
  thread: '/threads/line?threadId=$threadId',
  'limit keys': '/limit-keys',
  joins: '/joins',
  join: '/joins/$joinId',
  errors: '/dlq',
  'dead tasks': '/dlq?view=tasks',
  'preview of a deletion': '/dlq/plan?action=delete',
  'preview of a cancellation': '/operations/plan?action=cancel&queue=$queue',
  operations: '/operations',
  operation: '/operations/$operationId',
  schedules: '/schedules',
  schedule: '/schedules/$schedule',
  workers: '/workers',
  alerts: '/alerts',
  activity: '/activity',
  audit: '/audit',
  'audit since a time': '/audit?from=2020-01-02T03:04:05.000Z',
  settings: '/settings',
  'unknown address': '/nowhere',
  'sign-in': '/sign-in',
  'failed single sign-on': '/sign-in/answer',
};

/** Adds what neither scene has, and returns the values for the addresses. */
const addOtherSubjects = async (client: SpoolClient, queue: string): Promise<Record<string, string>> => {
  const task = { payload: null, type: 'report' };
  const schedule = `${queue}-report`;
  await client.schedules.put(schedule, { queue, task, specs: [{ cron: '30 2 1 1 *' }] });
  const { join } = await client.tasks.enqueueJoin(queue, [task, task], { task, name: `${queue}-export` });
  const { id } = await client.operations.create({ action: 'prioritize', priority: 5, filter: { queue } });
  await until('the end of the operation', async () => (await client.operations.get(id)).finishedAt !== null);
  return { schedule, joinId: join.id, operationId: id };
};

/** Gives each text a key that is the same in every browser. A time may have counted on, and a text may occur twice. */
const byKey = (texts: readonly ShownText[]): Map<string, ShownText> => {
  const counts = new Map<string, number>();
  return new Map(
    texts.map((shown) => {
      const pattern = shown.isName ? shown.text : shown.text.replaceAll(/\d+/g, '0');
      counts.set(pattern, (counts.get(pattern) ?? 0) + 1);
      return [`${pattern} #${counts.get(pattern)}`, shown];
    }),
  );
};

const namesIn = (texts: readonly ShownText[]): string[] =>
  texts.filter(({ isName }) => isName).map(({ text }) => text);

/** The texts of the open page in each browser, as soon as all show the same names. A new problem reaches them one by one. */
const readWithSameNames = async (): Promise<ShownText[][]> => {
  let texts: ShownText[][] = [];
  const expectSameNames = () => expect(texts.map(namesIn)).toEqual(texts.map(() => namesIn(texts[0])));
  await until('the same names in all browsers', async () => {
    texts = await inEach(async (window) => {
      await window.waitFor('a complete page', isComplete);
      return window.driver.evaluate<ShownText[]>(window.name === 'Chromium' ? readWiderTexts : readTexts);
    });
    return new Set(texts.map((shown) => namesIn(shown).join())).size === 1;
  }).finally(expectSameNames);
  return texts;
};

/** What is wrong with the layout of the open page, in any browser. */
const findFaults = async (): Promise<string[]> => {
  const [inChromium, ...inOthers] = (await readWithSameNames()).map(byKey);
  expect(inChromium.size).toBeGreaterThan(0);
  const cuts = inOthers.flatMap((texts, index) =>
    [...texts]
      .filter(([key, { isCut }]) => isCut && inChromium.get(key)?.isCut === false)
      .map(([, { text }]) => `${browserNames[index + 1]} cuts "${text}"`),
  );
  const scrolls = await inEach(async ({ name, driver }) =>
    (await driver.evaluate<string[]>(findSidewaysScrolls)).map((box) => `${name} scrolls ${box} sideways`),
  );
  return [...new Set([...cuts, ...scrolls.flat()])];
};

/** Pastes into a field, because a page may not read the clipboard by itself. */
const readClipboard = async (window: ConsoleWindow): Promise<string> => {
  await window.open('/threads');
  await window.click('input', 'Begins with');
  await window.driver.pressWithControl('v');
  return window.waitFor('the pasted text', `${elementWith('input', 'Begins with')}.value`);
};

describe.each(scenes)('with $scene', ({ scene, queue, threadId, type, draggedName, fill }) => {
  const spool = setUpSpool();
  const connect = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
  const subjects: Record<string, string> = { queue, threadId };
  const addressOf = (pattern: string): string =>
    pattern.replaceAll(/\$(\w+)/g, (_, name) => encodeURIComponent(subjects[name]));

  beforeAll(async () => {
    await fill(connect());
    Object.assign(subjects, await addOtherSubjects(connect(), queue));
    await noteBusyHour(spool.database);
    await inEach(async (window) => {
      await window.resize(desk);
      await window.signIn(spool.url);
    });
  });

  it('has an address for every route of the console', async () => {
    const paths = Object.values(pages).map((pattern) => addressOf(pattern).replace(/\?.*/, ''));

    const { all, visited } = await windows[0]().driver.evaluate<Record<string, string[]>>(`({
      all: Object.values(__TSR_ROUTER__.routesById).map(({ id }) => id),
      visited: ${JSON.stringify(paths)}.flatMap((path) => __TSR_ROUTER__.matchRoutes(path, {}).map(({ routeId }) => routeId)),
    })`);

    expect(new Set(visited)).toEqual(new Set(all));
  });

  describe.each([desk, phone])('at $width px, all browsers show the same', (size) => {
    beforeAll(() => inEach((window) => window.resize(size)));

    it.each(Object.entries(pages))('%s', async (title, pattern) => {
      await inEach(async (window) => {
        await window.open(addressOf(pattern));
        await window.saveScreenshot(`${scene} ${size.width} ${title}`);
      });

      expect(await findFaults()).toEqual([]);
    });
  });

  describe.each(eachWindow)('an operator in %s', (name, getWindow) => {
    beforeAll(() => getWindow().resize(desk));

    it('finds a stuck thread by its name, reads why it is stuck, and restarts its task with an edit', async () => {
      const [window, client] = [getWindow(), connect()];
      const [ownQueue, stuck] = [`${queue}-${name.toLowerCase()}`, `${threadId}-${name}`];
      await client.queues.put(ownQueue, { onDeath: 'hold' });
      await makeDeadTask(
        client,
        ownQueue,
        { threadId: stuck, type, payload: 1 },
        captured('spring-503-json'),
      );
      await enqueue(client, ownQueue, { threadId: stuck, payload: 2 });
      await window.open('/');

      await window.click('nav a', 'Threads');
      await window.fill('Begins with', stuck);
      await window.waitFor(
        'one thread',
        `document.querySelectorAll('table[aria-label=Threads] tbody tr').length === 1`,
      );
      await window.waitFor('a complete page', isComplete);
      expect(await window.driver.evaluate(readTexts)).toContainEqual({
        text: stuck,
        isName: true,
        isCut: false,
      });
      await window.click('table a', stuck);
      await window.find('[aria-label="Selected task"]', 'Clearing is closed for maintenance');
      await window.click('button', 'Edit and restart');
      await window.fill('Payload', '{"amount": 120}');
      await window.saveScreenshot(`${scene} ${desk.width} edit and restart`);
      await window.click('button', 'Restart with this payload');

      await window.waitFor(
        'the end of the hold',
        `!document.querySelector('[role=dialog], section[aria-label=Hold]')`,
      );
      expect(await takeOne(client, ownQueue)).toMatchObject({
        threadId: stuck,
        type,
        payload: { amount: 120 },
      });
    });

    /** Drags over a name that has rows above it, and ends at a height of its row. A company's type is cut there. */
    const dragOverName = async (endOf: (row: Box, name: Box) => number): Promise<void> => {
      const window = getWindow();
      await window.open('/dlq?view=tasks');
      await window.driver.evaluate('getSelection().removeAllRanges()');
      const row = await window.find(lowerRow, draggedName);
      const box = await window.find(`${lowerRow} .name`, draggedName);
      const pointAt = (share: number, y: number) => ({
        x: Math.round(box.x + 1 + share * (box.width - 2)),
        y: Math.round(y),
      });
      const middle = box.y + box.height / 2;
      await window.driver.drag(pointAt(0, middle), pointAt(0.5, middle), pointAt(1, endOf(row, box)));
    };

    it('selects no row above when a drag leaves the line of a name', async () => {
      await dragOverName((row) => row.y + row.height - 2);

      const selected = `[...document.querySelectorAll('.table-row')].findIndex((row) => getSelection().getRangeAt(0).intersectsNode(row))`;
      expect(await getWindow().driver.evaluate(selected)).toBeGreaterThanOrEqual(rowsAbove);
    });

    it('copies a whole name by dragging over it', async () => {
      const window = getWindow();
      await dragOverName((_, box) => box.y + box.height / 2);

      await window.driver.pressWithControl('c');

      expect(await readClipboard(window)).toBe(draggedName);
    });

    it('chooses a queue by typing a part of its name', async () => {
      const window = getWindow();
      await window.open('/workers');

      await window.fill('Queue', queue.slice(1));
      await window.find('[role=option][data-combobox-selected]', queue);
      await window.driver.type('\n');

      await window.waitFor('the filter', `new URLSearchParams(location.search).get('queue') === '${queue}'`);
    });

    it('copies a payload with its button', async () => {
      const window = getWindow();
      await window.open('/tasks/1');

      await window.click('button', 'Copy payload');

      await window.find('button', 'Copied');
      expect(JSON.parse(await readClipboard(window))).toEqual((await connect().tasks.get('1')).payload);
    });

    it('is watched for script errors', async () => {
      const window = getWindow();

      // Firefox reports only what a function of the page throws, and nothing of the driver's scripts.
      await window.driver.evaluate(`void setTimeout(window.JSON.parse, 0, 'no JSON')`);

      await window.waitFor('the error', 'scriptErrors.length > 0');
      expect(await window.takeErrors()).toHaveLength(1);
    });
  });
});
