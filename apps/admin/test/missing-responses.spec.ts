// @nightly It visits every page in a browser.
import { beforeEach, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { z } from 'zod';
import { addStatistics, emptyHistogram, everyQueueId } from '@spool/api/store/monitoring/queue-stats.js';
import { findQueue } from '@spool/api/store/queues/queues.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { enqueue, makeBusyThread, makeDeadTask, takeOne } from '@spool/test-bed/support/picture.js';
import { holdRequests, setUpConsole, type ConsoleStage } from './support/console.js';
import { expectGone, expectShown } from './support/page-checks.js';

/** Words that are true only of a response. */
const falseWords = [
  'No problems',
  'No task is dead',
  'No dead task has this error',
  'No thread has a waiting or running task',
  'No thread is running or stuck',
  'None of its tasks',
  'No worker has asked',
  'Nothing here yet',
  'Nothing matches',
  'no queue yet',
  'No recent change',
  'No failed attempt',
  'No run of this thread',
  'has no waiting or running task',
  'has no other task',
  'No task of this thread waits or runs',
  'no task with this thread id',
  'not been dequeued',
  'enqueued0',
  'No such entry',
  'The log is empty',
  'not among the most frequent',
  'No later task',
];

/** Words that the response of one call makes true here. */
const trueWords: Readonly<Record<string, string>> = {
  '/v1/threads/ended': 'No task of this thread waits or runs',
  '/v1/operations': 'No later task',
};

const described = { title: 'Unavailable', detail: 'The database is away.' };
const failure = { type: 'about:blank', code: 'unavailable', status: 503, requestId: 'r-1', ...described };

/**
 * Collects the false words and the calls since `watch(path)`. Calls of that path get the response of a service without a
 * database. `whenQuiet` resolves when no call is under way and the responses are drawn.
 */
const watchPage = `{
  const [words, called, send] = [new Set(), new Set(), window.fetch];
  let [failing, waiting] = [null, 0];
  new MutationObserver(() => {
    const text = document.body?.textContent ?? '';
    for (const word of ${JSON.stringify(falseWords)}) if (text.includes(word)) words.add(word);
  }).observe(document, { childList: true, subtree: true, characterData: true });
  window.fetch = async (address, init) => {
    const { pathname } = new URL(address, location.href);
    called.add(pathname);
    const headers = { 'content-type': 'application/problem+json' };
    if (pathname === failing) return Response.json(${JSON.stringify(failure)}, { status: 503, headers });
    waiting += 1;
    try {
      const response = await send(address, init);
      await response.clone().arrayBuffer();
      return response;
    } finally {
      waiting -= 1;
    }
  };
  window.watch = (path) => {
    failing = path;
    words.clear();
    called.clear();
  };
  window.whenQuiet = async () => {
    for (let quietFrames = 0; quietFrames < 3; quietFrames = waiting === 0 ? quietFrames + 1 : 0)
      await new Promise(requestAnimationFrame);
    return { words: [...words], called: [...called] };
  };
}`;

const watched = z.object({ words: z.array(z.string()), called: z.array(z.string()) });

/** The values that replace `{name}` in an address. */
const ids = new Map<string, string>();

const noteTraffic = ({ spool }: ConsoleStage, queue: string): Promise<void> =>
  spool.database.write(async (sql) => {
    const counts = { enqueued: 1, completed: 1, failed: 1, died: 0, expired: 0, refused: 0 };
    const row = { counts, wait: emptyHistogram(), run: emptyHistogram(), depth: 0, inProgress: 0, dead: 0 };
    const queueIds = [everyQueueId, (await findQueue(sql, queue))?.id ?? 0];
    const rows = queueIds.map((queueId) => ({ queueId, ...row }));
    await addStatistics(sql, rows, Date.now() - 300_000);
  });

const stage: ConsoleStage = setUpConsole(async ({ client }) => {
  const { deadId } = await makeBusyThread(client, { queue: 'orders', threadId: 'customer-42' });
  await client.queues.put('mail', {});
  await client.overrides.setLimits('mail', 'acme', { maxInProgress: 1 });
  const logged = await enqueue(client, 'mail', { payload: 1, threadId: 'ended' });
  const { leaseToken } = await takeOne(client, 'mail');
  await client.tasks.log(logged, { leaseToken, lines: [{ message: 'Sent' }] });
  await client.tasks.complete(logged, { leaseToken });
  for (const threadId of ['customer-42', 'ended'])
    await client.threads.hold(threadId, { reason: 'An audit' });
  const restarted = await makeDeadTask(client, 'mail', { payload: 1 }, { message: 'Answered 503' });
  const operation = await client.operations.create({ action: 'restart', filter: { queue: 'mail' } });
  const restart = await eventually(
    'the restart',
    async () => (await client.tasks.get(restarted)).restartedAs ?? null,
  );
  await client.schedules.put('nightly', {
    queue: 'mail',
    task: { payload: 1 },
    specs: [{ cron: '30 2 * * *', timeZone: 'UTC' }],
  });
  await client.schedules.trigger('nightly');
  await noteTraffic(stage, 'orders');
  const group = (await client.deadTasks.groups({ queue: 'orders' })).items[0]?.group ?? '';
  for (const [name, id] of Object.entries({
    deadId,
    logged,
    restarted,
    restart,
    operation: operation.id,
    group,
  }))
    ids.set(name, id);
  await stage.tab.page.addInitScript(watchPage);
  await stage.load('/workers');
});

// A lapsed lease or a silent worker would change what the pages call and say.
beforeEach(async () => {
  await byHand(stage.spool, 'UPDATE leases SET expires_at = NOW(3) + INTERVAL 10 MINUTE');
  await byHand(stage.spool, 'UPDATE workers SET last_call_at = NOW(3)');
});

const fillIds = (address: string): string =>
  address.replaceAll(/\{(\w+)\}/g, (_, name: string) => ids.get(name) ?? '');

/** Opens an address while the calls of one path fail. */
const openWithout = async (address: string, failing: string): Promise<Page> => {
  await stage.tab.empty();
  await stage.tab.page.evaluate(`watch(${JSON.stringify(failing)})`);
  return stage.open(fillIds(address));
};

/** The navigation of every page reads the names of the queues. */
const queuesPath = '/v1/queue-names';
/** Without a session no page opens. */
const sessionPath = '/v1/session';

/** Each address, and the paths below `/v1` that it calls besides the queues and the session. */
const pages: Readonly<Record<string, readonly string[]>> = {
  '/workers': ['problems', 'workers'],
  '/activity': ['activity'],
  '/': ['dead-tasks/groups', 'problems', 'queues', 'recent-errors', 'statistics', 'tasks', 'thread-strips'],
  '/queues': ['overrides', 'problems', 'queues', 'statistics/queues', 'workers'],
  '/queues/orders': [
    'activity',
    'dead-tasks/groups',
    'limit-keys',
    'overrides',
    'problems',
    'queues/orders',
    'recent-errors',
    'statistics',
    'workers',
  ],
  '/tasks?open={logged}&tab=log': [
    'search',
    'tasks/{logged}',
    'tasks/{logged}/explain',
    'tasks/{logged}/logs',
    'workers',
  ],
  '/tasks/{restarted}?tab=audit': [
    'api-keys',
    'audit',
    'tasks/{restarted}',
    'tasks/{restarted}/chain',
    'tasks/{restarted}/explain',
    'tasks/{restart}',
  ],
  '/limit-keys': ['limit-keys'],
  '/threads': ['thread-strips'],
  '/threads?show=held': ['thread-holds', 'thread-strips'],
  '/threads/line?threadId=customer-42': [
    'dead-tasks',
    'problems',
    'queues/orders',
    'thread-strip',
    'threads/customer-42',
    'threads/customer-42/history',
    'threads/customer-42/members',
  ],
  '/threads/line?threadId=ended': ['tasks', 'thread-strip', 'threads/ended', 'threads/ended/history'],
  '/dlq': ['dead-tasks/groups', 'workers'],
  '/dlq?group={group}&open={deadId}': [
    'dead-tasks',
    'dead-tasks/groups/{group}',
    'dead-tasks/histogram',
    'tasks/{deadId}',
    'workers',
  ],
  '/dlq/plan?group={group}': ['dead-tasks/histogram', 'operations', 'overrides'],
  '/operations': ['operations'],
  '/operations/{operation}': ['operations/{operation}', 'operations/{operation}/tasks'],
  '/operations/plan?action=cancel&queue=orders': ['operations'],
  '/audit?open=1': ['api-keys', 'audit'],
  '/schedules': ['schedules'],
  '/schedules/nightly': ['problems', 'schedule-preview', 'schedules/nightly', 'schedules/nightly/runs'],
  '/settings': ['sessions'],
  '/settings?part=operators&open=1': ['operators', 'operators/1'],
  '/settings?part=keys': ['api-keys'],
};

describe('A page without one of its responses', () => {
  it.each(Object.entries(pages))(
    'shows no word that only the response makes true: %s',
    async (address, own) => {
      const paths = [queuesPath, ...own.map((path) => `/v1/${fillIds(path)}`)];
      for (const failing of paths) {
        const page = await openWithout(address, failing);
        await expectShown(page.locator('main h1'));
        const { words, called } = await eventually(`${address} calls ${failing}`, async () => {
          const seen = watched.parse(await page.evaluate('whenQuiet()'));
          return seen.called.includes(failing) ? seen : null;
        });

        const justified = called.filter((path) => path !== failing).map((path) => trueWords[path]);
        expect({
          failing,
          falseWords: words.filter((word) => !justified.includes(word)),
          unlistedCalls: called.filter((path) => path !== sessionPath && !paths.includes(path)),
        }).toEqual({ failing, falseWords: [], unlistedCalls: [] });
      }
    },
  );

  it('says which part is unknown, and shows it once the service responds', async () => {
    const page = await openWithout('/', '/v1/problems');
    await expectShown(
      page.getByText('Health unknown: The database is away. The console tries again every 2 s.'),
    );
    await page.evaluate('watch(null)');
    await expectShown(page.getByRole('region', { name: 'Health' }));
  });
});

describe('A page that is opened', () => {
  it('takes the place of the page before although its code has not arrived', async () => {
    const page = await stage.load('/');
    await expectShown(page.getByRole('heading', { name: 'Overview' }));
    const release = await holdRequests(page, /threads-page.*\.js$/);
    await page.getByRole('navigation').getByRole('link', { name: 'Threads', exact: true }).click();

    await expectGone(page.getByRole('heading', { name: 'Overview' }));
    await expectShown(page.getByRole('status', { name: 'Loading', exact: true }));
    release();
    await expectShown(page.getByRole('heading', { name: 'Threads', exact: true }));
  });
});
