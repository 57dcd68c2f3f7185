// @slow It has many cases on a real database.
import { beforeAll, describe, expect, it } from '@jest/globals';
import {
  type FoundTask,
  type Page,
  pageOf,
  type Problem,
  type SavedView,
  suggestions,
  taskPhase,
  taskSummary,
} from '@spool/contracts';
import type { Call } from '@spool/test-bed/caller.js';
import { setUpStore } from '@spool/test-bed/support/bare-store.js';
import { callerForQueues, makeOperator, signInAdmin, signInNew } from '@spool/test-bed/support/callers.js';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { sweepOnce, until } from '@spool/test-bed/support/eventually.js';
import { fillTasks } from '@spool/test-bed/support/filled-tables.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, invalidAt, refusedEnqueues, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import {
  type DeadTaskPosition,
  type FoundDeadTasks,
  selectDeadTasks,
} from '../../../src/store/dead-tasks/dead-task-search.js';
import type { TaskSelection } from '../../../src/store/search/task-conditions.js';
import { searchTasks } from '../../../src/store/search/task-search.js';
import { findTagged } from '../../../src/store/tasks/task-tags.js';
import { ScheduleCalls } from '../../support/schedule-calls.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);
const store = setUpStore();

beforeAll(() => fillTasks(store, 20_000));

const allIds = async (query: string, limit: number, path = '/v1/tasks'): Promise<string[]> =>
  idsOf((await calls.pages(pageOf(taskSummary), `${path}?limit=${limit}&${query}`)).flat());

const newestFirst = (ids: readonly string[]): string[] =>
  [...ids].sort((left, right) => Number(right) - Number(left));

describe('A list of tasks', () => {
  it('finds tasks by when they ended, however long ago they were enqueued', async () => {
    const queue = await calls.makeQueue({ maxAttempts: 1 });
    const [early, late, dead] = idsOf(await calls.enqueueBatch(queue, repeat(4, {})));
    const held = await calls.dequeue(queue, { max: 3 });
    await calls.complete(held.filter(({ id }) => id !== dead));
    await calls.fail(held.filter(({ id }) => id === dead));
    const [first, second] = [90, 80].map((minutes) => new Date(Date.now() - minutes * 60_000).toISOString());
    await byHand(spool, 'UPDATE finished_tasks SET finished_at = ? WHERE id = ?', [new Date(first), early]);
    const search = (q: string) => allIds(`q=${encodeURIComponent(q)}`, 1, '/v1/search');

    expect(await allIds(`endedFrom=${first}&endedTo=${second}`, 1)).toEqual([early]);
    expect(await allIds(`queue=${queue}&endedTo=${first}`, 1)).toEqual([]);
    expect(await allIds(`queue=${queue}&endedFrom=${second}`, 1)).toEqual([dead, late]);
    expect(await allIds(`queue=${queue}&state=ENQUEUED,DEAD&endedFrom=${first}`, 1)).toEqual([dead]);
    expect(await search(`queue:${queue} state:completed ended:<1h`)).toEqual([late]);
    expect(await search(`queue:${queue} ended:>1h`)).toEqual([early]);
    expect(await search(`endedFrom:${first} endedUntil:${second}`)).toEqual([early]);
    expect(await allIds(`endedFrom=${second}&state=COMPLETED`, 200)).toContain(late);
    expect((await spool.call('GET', '/v1/dead-tasks?q=ended:%3C1h')).status).toBe(400);
  });

  it('finds exactly the matching tasks of every table, with each filter and page size', async () => {
    const queue = freshName('queue');
    const threadId = freshName('thread');
    await calls.putQueue(queue, { maxAttempts: 1 });
    const made = await calls.enqueueBatch(queue, [
      { type: 'mail', threadId },
      { type: 'mail' },
      { type: 'page' },
      { threadId },
      { delayMs: 600_000 },
      { type: 'mail', threadId },
    ]);
    const [a, b, c, d, e, f] = idsOf(made);
    const held = await calls.dequeue(queue, { max: 3, workerId: 'searcher' });
    await calls.complete(held.filter(({ id }) => id === a));
    await calls.fail(held.filter(({ id }) => id === b));
    const expected: Readonly<Record<string, readonly (string | undefined)[]>> = {
      [`queue=${queue}`]: [f, e, d, c, b, a],
      [`threadId=${threadId}`]: [f, d, a],
      [`queue=${queue}&type=mail`]: [f, b, a],
      [`queue=${queue}&state=COMPLETED`]: [a],
      [`queue=${queue}&state=DEAD`]: [b],
      [`queue=${queue}&state=IN_PROGRESS`]: [c],
      [`queue=${queue}&state=ENQUEUED`]: [f, e, d],
      [`queue=${queue}&phase=ready`]: [d],
      [`queue=${queue}&phase=scheduled`]: [e],
      [`queue=${queue}&phase=waiting`]: [f],
      'workerId=searcher': [c],
      [`threadId=${threadId}&state=COMPLETED`]: [a],
      'type=page': [c],
    };
    for (const [query, ids] of Object.entries(expected)) {
      expect([query, await allIds(query, 1)]).toEqual([query, ids]);
      expect([query, await allIds(query, 200)]).toEqual([query, ids]);
    }
  });

  it('finds each task under the phase that the engine gives it, and under no other', async () => {
    const [queue, paused, threadId] = [freshName('queue'), freshName('paused'), freshName('thread')];
    await calls.putQueue(queue, { backoff: { type: 'fixed', initialMs: 600_000 } });
    await calls.putQueue(paused);
    await spool.call('POST', `/v1/queues/${paused}/pause`, {});
    const failed = await calls.enqueue(queue, {});
    await calls.fail(await calls.dequeue(queue));
    const tasks = [{ threadId }, { threadId }, { delayMs: 600_000 }];
    const made = [
      failed,
      ...(await calls.enqueueBatch(queue, tasks)),
      ...(await calls.enqueueBatch(paused, tasks)),
    ];
    const read = await Promise.all(made.map(({ id }) => calls.task(id)));
    expect(new Set(read.map(({ phase }) => phase))).toEqual(new Set(taskPhase.options));
    for (const phase of taskPhase.options) {
      const found = await Promise.all(
        [paused, queue].map((name) => allIds(`queue=${name}&phase=${phase}`, 200)),
      );
      const expected = read.filter((task) => task.phase === phase).map(({ id }) => id);
      expect([phase, found.flat()]).toEqual([phase, newestFirst(expected)]);
    }
  });

  it('finds a phase of all queues by the ready index, in one call', async () => {
    const [task] = await readRows<{ id: string }>(
      store,
      'SELECT id FROM tasks WHERE ready_at > NOW(3) ORDER BY id LIMIT 1',
    );
    await store.byHand('DELETE FROM leases WHERE task_id = ?', [task?.id]);
    await store.byHand('UPDATE tasks SET attempt = 1 WHERE id = ?', [task?.id]);
    const everywhere = { queueIds: null, threadKeys: null, belowId: null, rows: 100, budgetMs: 0 };
    const found = await store.database.read((sql) => searchTasks(sql, { ...everywhere, phase: 'backoff' }));
    expect([idsOf(found.rows), found.searchedDownTo]).toEqual([[task?.id], null]);
  });

  it('finds tasks in progress by their leases, however many newer tasks there are', async () => {
    await store.byHand("UPDATE leases SET worker_id = 'first' WHERE task_id = 3");
    const aroundStep = idsOf(
      await readRows<{ id: string }>(
        store,
        'SELECT task_id AS id FROM leases ORDER BY task_id DESC LIMIT 2 OFFSET 4999',
      ),
    );
    const marked = [...aroundStep, '3'];
    await store.byHand("UPDATE tasks SET limit_key = 'oldest', thread_key = NULL WHERE id IN (?)", [marked]);
    const running = { queueIds: null, threadKeys: null, state: 'IN_PROGRESS', rows: 9, budgetMs: 0 } as const;
    const search = (more: Partial<TaskSelection>) =>
      store.database.read((sql) => searchTasks(sql, { ...running, belowId: null, ...more }));
    const ofWorker = await search({ workerId: 'first' });
    expect([idsOf(ofWorker.rows), ofWorker.searchedDownTo]).toEqual([['3'], null]);
    const pages = [await search({ limitKey: 'oldest' })];
    for (const { searchedDownTo: belowId } of pages)
      if (belowId !== null) pages.push(await search({ limitKey: 'oldest', belowId }));
    expect(pages.map(({ rows }) => idsOf(rows))).toEqual([[marked[0]], [marked[1]], [], ['3']]);
  });

  it('finds every task without an index, in windows', async () => {
    const wanted: TaskSelection = {
      queueIds: null,
      threadKeys: null,
      belowId: null,
      rows: 301,
      type: 'rare',
    };
    const rare = [3, 777, 1_000_005, 1_013_000, 2_000_001, 2_019_999];
    for (const table of ['tasks', 'dead_tasks', 'finished_tasks'])
      await store.byHand(`UPDATE ${table} SET type = 'rare' WHERE id IN (?)`, [rare]);
    const found: string[] = [];
    let belowId: string | null = null;
    for (;;) {
      const { rows, searchedDownTo }: Awaited<ReturnType<typeof searchTasks>> = await store.database.read(
        (sql) => searchTasks(sql, { ...wanted, belowId }),
      );
      found.push(...rows.map(({ id }) => id));
      if (searchedDownTo === null) break;
      belowId = searchedDownTo;
    }
    expect(found).toEqual(newestFirst(rare.map(String)));
  });

  it('finds every dead task without an index, in windows', async () => {
    const rare = [1_000_005, 1_004_999, 1_005_000, 1_013_000, 1_019_999];
    await store.byHand("UPDATE dead_tasks SET error_type = 'Rare' WHERE id IN (?)", [rare]);
    const wanted = { queueIds: null, threadKeys: null, errorType: 'Rare' };
    const pages = async (rows: number): Promise<string[]> => {
      const found: string[] = [];
      let before: DeadTaskPosition | null = null;
      for (;;) {
        const page: FoundDeadTasks = await store.database.read((sql) =>
          selectDeadTasks(sql, { ...wanted, before, rows }),
        );
        found.push(...page.rows.map(({ id }) => id));
        const last = page.rows.at(-1);
        const reached = last === undefined ? null : { diedAtMs: last.endedAtMs ?? 0, id: last.id };
        before = page.searchedUpTo ?? (page.rows.length < rows ? null : reached);
        if (before === null) return found;
      }
    };
    const [order] = await readRows<{ ids: string }>(
      store,
      'SELECT GROUP_CONCAT(id ORDER BY died_at DESC, id DESC) AS ids FROM dead_tasks WHERE id IN (?)',
      [rare],
    );
    expect((await pages(301)).join(',')).toBe(order?.ids);
    expect((await pages(1)).join(',')).toBe(order?.ids);
  });

  it('is exact when many tasks match', async () => {
    const { rows } = await store.database.read((sql) =>
      searchTasks(sql, { queueIds: [1], threadKeys: null, belowId: null, rows: 51 }),
    );
    const [top] = await readRows<{ ids: string }>(
      store,
      'SELECT GROUP_CONCAT(id ORDER BY id DESC) AS ids FROM (SELECT id FROM finished_tasks WHERE queue_id = 1 ORDER BY id DESC LIMIT 51) newest',
    );
    expect(idsOf(rows).join(',')).toBe(top?.ids);
  });
});

describe('The search', () => {
  it('finds tasks in every state by words, patterns, past attempts and payloads', async () => {
    await calls.putQueue('parcels');
    const made = await calls.enqueueBatch('parcels', [
      { threadId: 'Köln-North', payload: { street: 'Straße_A' } },
      { type: 'print_label' },
      { type: 'print-label' },
      { threadId: 'depot:south', delayMs: 600_000 },
    ]);
    const [done = '', dead = '', running = '', later = ''] = idsOf(made);
    const first = await calls.dequeue('parcels', { max: 3, workerId: 'early' });
    await calls.fail(
      first.filter(({ id }) => id === dead),
      { error: { type: 'Invalid', message: 'No postalCode' }, retryable: false },
    );
    await calls.fail(
      first.filter(({ id }) => id !== dead),
      { error: { message: 'Timed out' }, retryAfterMs: 0 },
    );
    const second = await calls.dequeue('parcels', { max: 2, workerId: 'late' });
    await calls.complete(second.filter(({ id }) => id === done));
    const expected = {
      [`queue:parcels ${dead}`]: [dead],
      KÖLN: [done],
      '"depot:so"': [later],
      'print timed': [running],
      'thread:köln-*': [done],
      'thread:north*': [],
      'type:print_*': [dead],
      'queue:parc* state:scheduled age:<1h': [later],
      'queue:parcels age:>999999d': [],
      'error:postalcode': [dead],
      'error:"timed out"': [running, done],
      'worker:early': [running, dead, done],
      'worker:lat*': [running, done],
      'state:running worker:early': [],
      'state:running worker:late': [running],
      'payload:Straße_A': [done],
      Straße_A: [],
    };
    for (const [q, ids] of Object.entries(expected))
      expect([q, await allIds(`q=${encodeURIComponent(q)}`, 2, '/v1/search')]).toEqual([q, ids]);
    const stranger = await callerForQueues(spool, ['others']);
    expect((await stranger('GET', '/v1/search?q=print')).body).toEqual({ items: [], nextCursor: null });
    const { status, body } = await spool.call<Problem>('GET', '/v1/search?q=stat:dead');
    expect([status, body.detail]).toEqual([400, expect.stringContaining('There is no filter "stat"')]);
  });

  it('shows the part of a payload that has matched, cut between characters', async () => {
    const queue = await calls.makeQueue();
    const long = '€'.repeat(20);
    await calls.enqueue(queue, { payload: `${long}Nº4711${long}` });
    await calls.complete([await calls.takeOne(queue)]);
    await calls.enqueue(queue, { payload: `Nº4711${'x'.repeat(100)}` });
    await calls.fail([await calls.takeOne(queue)], { retryable: false });
    await calls.enqueue(queue, { payload: { order: 'Nº4711' } });
    const search = async (q: string) =>
      (await spool.call<Page<FoundTask>>('GET', `/v1/search?q=${encodeURIComponent(q)}`)).body.items.map(
        ({ payloadMatch }) => payloadMatch,
      );

    expect(await search(`queue:${queue} payload:Nº4711`)).toEqual([
      { before: '{"order":"', text: 'Nº4711', after: '"}' },
      { before: '"', text: 'Nº4711', after: `${'x'.repeat(40)}…` },
      { before: `…${'€'.repeat(13)}`, text: 'Nº4711', after: `${'€'.repeat(13)}…` },
    ]);
    expect(await search(`queue:${queue}`)).toEqual([undefined, undefined, undefined]);
  });

  it('compares 500 payloads of a table when its time is over, and continues without a gap', async () => {
    const rare = ['2001500', '1001501', '1001500', '1001'];
    for (const table of ['tasks', 'dead_tasks', 'finished_tasks'])
      await store.byHand(`UPDATE ${table} SET payload = '"needle"' WHERE id IN (?)`, [rare]);
    const search = (queueIds: number[] | null, belowId: string | null) =>
      store.database.read((sql) =>
        searchTasks(sql, {
          queueIds,
          belowId,
          threadKeys: null,
          rows: 10,
          budgetMs: 0,
          texts: [{ field: 'payload', text: 'needle' }],
        }),
      );
    expect((await search(null, '10001')).searchedDownTo).toBe('9501');
    const invoices = [2];
    const pages = [await search(invoices, null)];
    for (const { searchedDownTo } of pages)
      if (searchedDownTo !== null) pages.push(await search(invoices, searchedDownTo));
    expect(pages[0]?.searchedDownTo).toBe('2011501');
    expect(pages.flatMap(({ rows }) => idsOf(rows))).toEqual(rare);
  });

  it('suggests a task, queues and five threads, of the queues that the caller covers', async () => {
    await calls.putQueue('accounts');
    await calls.enqueueBatch(
      'accounts',
      [1, 2, 3, 4, 5].map((number) => ({ threadId: `account-420${number}` })),
    );
    const { id } = await calls.enqueue('accounts', { threadId: 'account-42' });
    const suggest = async (text: string, call = spool.call) =>
      suggestions.parse((await call('GET', `/v1/search/suggestions?text=${text}`)).body);
    const meant = { threadId: 'account-42', queue: null, size: 1 };
    expect((await suggest(id)).task?.id).toBe(id);
    expect((await suggest('COUNT')).queues).toEqual(['accounts']);
    for (const [text, match] of Object.entries({ 'account-42': 'prefix', 'UNT-42': 'part' })) {
      const { threads } = await suggest(text);
      expect([threads[0], threads.length]).toEqual([{ ...meant, match }, 5]);
    }
    for (const text of ['acount-42', 'acccount-42', 'account_42', 'accuont-42'])
      expect((await suggest(text)).threads).toEqual([{ ...meant, match: 'similar' }]);
    await calls.putQueue('unrelated');
    const stranger = await callerForQueues(spool, ['unrelated']);
    for (const text of [id, 'account', 'acount-42'])
      expect(await suggest(text, stranger)).toEqual({ task: null, tagged: [], queues: [], threads: [] });
  });
});

describe('A saved view', () => {
  const save = (call: Call, name: string, shared = false, filter = 'state:dead') =>
    call<SavedView & Problem>('POST', '/v1/views', { name, filter, shared });
  const namesFor = async (call: Call): Promise<string[]> =>
    (await call<{ items: SavedView[] }>('GET', '/v1/views')).body.items.map(({ name }) => name);

  it('is private until it is shared, and is deleted by its owner, an administrator, or with its owner', async () => {
    const ann = await signInNew(spool);
    const bob = await signInNew(spool, { queues: ['mail'] });
    const admin = await signInAdmin(spool);
    const { id } = (await save(ann.call, 'Dead 💀')).body;
    const remove = async (call: Call) => (await call('DELETE', `/v1/views/${id}`)).status;
    expect([await namesFor(admin.call), await remove(admin.call)]).toEqual([[], 404]);

    expect((await save(ann.call, 'Dead 💀', true, 'error:late')).body.id).toBe(id);
    await save(ann.call, 'Bills', true, 'queue:bills');
    await save(ann.call, 'Mine');
    const owner = ann.operator.username;
    expect((await bob.call('GET', '/v1/views')).body).toEqual({
      items: [
        { id, name: 'Dead 💀', filter: 'error:late', shared: true, owner, own: false, deletable: false },
      ],
    });
    expect([await remove(bob.call), await remove(spool.call), await remove(admin.call)]).toEqual([
      403, 403, 204,
    ]);
    expect((await save(ann.call, 'Wrong', false, 'stat:dead')).status).toBe(400);
    expect(await namesFor(ann.call)).toEqual(['Bills', 'Mine']);

    await spool.call('DELETE', `/v1/operators/${ann.operator.id}`);
    expect(await readRows(spool, 'SELECT id FROM saved_views')).toEqual([]);
  });

  it('is refused beyond 50 of an operator and 200 shared ones, also in concurrent calls', async () => {
    const { operator, call } = await signInNew(spool);
    const other = await makeOperator(spool);
    const rows = Array.from({ length: 200 }, (_, index) => [
      index < 49 ? operator.id : other.id,
      `v${index}`,
      '',
      1,
    ]);
    await byHand(spool, 'INSERT INTO saved_views (operator_id, name, filter, shared) VALUES ?', [rows]);
    expect((await save(call, 'a', true)).body.detail).toContain('At most 200 views are shared');
    const both = await Promise.all([save(call, 'a'), save(call, 'b')]);
    expect(both.filter(({ status }) => status !== 200).map(({ body }) => body.detail)).toEqual([
      'An operator has at most 50 views: delete one first.',
    ]);
    expect((await save(call, 'v0', true)).status).toBe(200);
  });
});

describe('A tag', () => {
  const indexed = (tag: string) => spool.database.read((sql) => findTagged(sql, tag, { limit: 100 }));

  it('stays through retry, death, restart and completion, and finds exactly its tasks', async () => {
    const queue = await calls.makeQueue({ maxAttempts: 2 });
    const tag = 'order:4711';
    const tags = [tag, '"Köln" 🚲'];
    const made = await calls.enqueueBatch(queue, [
      { tags: [...tags, tag] },
      { tags: ['Order:4711', 'order:4711 ', 'order:47110'] },
      { tags: [] },
      { tags, delayMs: 600_000 },
    ]);
    const [dead = '', similar, , later] = idsOf(made);
    expect([made[0]?.tags, made[2]?.tags]).toEqual([tags, undefined]);
    for (const _ of ['retry', 'death'])
      await calls.fail(await calls.dequeue(queue, { max: 3 }), { retryAfterMs: 0 });
    expect(await calls.deadTasks({ tag })).toMatchObject([{ id: dead, tags }]);
    expect(await calls.deadTasks({ tag: 'order' })).toEqual([]);
    const restart = async (filter: object, dryRun: boolean) =>
      (await spool.call('POST', '/v1/operations', { action: 'restart', filter, dryRun })).body;
    for (const dryRun of [true, false]) {
      expect(await restart({ tag: 'order' }, dryRun)).toMatchObject({ total: 0 });
      expect(await restart({ tag }, dryRun)).toMatchObject({ total: 1 });
    }
    const restarted = await calls.takeOne(queue, { waitMs: 30_000 });
    await calls.complete([restarted]);
    expect([restarted.tags, (await calls.task(restarted.id)).tags]).toEqual([tags, tags]);

    const all = [restarted.id, later, dead];
    for (const one of tags) expect(await allIds(`tag=${encodeURIComponent(one)}`, 1)).toEqual(all);
    expect(await allIds(`q=tag:${tag}+state:completed`, 2, '/v1/search')).toEqual([restarted.id]);
    expect(await allIds('q=47110', 2, '/v1/search')).toEqual([similar]);
    const suggest = async (call: Call, text = tag) =>
      idsOf(suggestions.parse((await call('GET', `/v1/search/suggestions?text=${text}`)).body).tagged);
    await calls.enqueueBatch(
      queue,
      Array.from({ length: 150 }, (_, index) => ({ tags: [`a${index}`] })),
    );
    for (const text of [tag, 'order+4711']) expect(await suggest(spool.call, text)).toEqual(all);
    expect(await suggest(spool.call, '4711')).toEqual([similar, ...all]);
    expect(await suggest(await callerForQueues(spool, [await calls.makeQueue()]))).toEqual([]);
  });

  it('comes from a schedule and is forwarded', async () => {
    const target = await calls.makeQueue();
    const queue = await calls.makeQueue({ deadLetter: { mode: 'forward', queue: target } });
    const schedules = new ScheduleCalls(spool.call);
    const task = { payload: 1, tags: ['nightly'] };
    const name = await schedules.make({ queue, task, paused: true });
    await schedules.trigger(name);
    await calls.fail([await calls.takeOne(queue)], { retryable: false });
    expect((await schedules.get(name)).task).toMatchObject(task);
    expect(await calls.tasks({ tag: 'nightly' })).toMatchObject([{ queue: target }, { state: 'FORWARDED' }]);
  });

  it('leaves the index with the last record of its task', async () => {
    const queue = await calls.makeQueue({ maxAttempts: 1, keepaliveTimeoutMs: 600_000 });
    await calls.enqueueBatch(queue, repeat(8, { tags: [queue] }));
    const held = await calls.dequeue(queue, { max: 8 });
    await calls.fail(held.slice(0, 3));
    await calls.complete(held.slice(3, 5));
    const idsAt = (...places: number[]) => idsOf(places.flatMap((place) => held[place] ?? []));
    await calls.deleteDead(idsAt(0));
    await calls.delete(idsAt(1, 3, 5));
    expect(await indexed(queue)).toEqual(idsAt(7, 6, 4, 2));
    await calls.putQueue(queue, { retention: { completedMs: 0, deadMs: 0 } });
    await calls.complete(held.slice(6, 7));
    await calls.fail(held.slice(7));
    await until('the end of the retention', async () => {
      await sweepOnce(spool);
      return (await calls.tasks({ queue })).length === 0;
    });
    expect(await indexed(queue)).toEqual([]);
  });

  it('has up to 100 bytes, and a task up to 8 of them', async () => {
    const queue = await calls.makeQueue();
    const tags = [1, 2, 3, 4, 5, 6, 7, 8].map((digit) => `${digit}${'€'.repeat(33)}`);
    const { id } = await calls.enqueue(queue, { tags });
    for (const tag of tags) expect(await indexed(tag)).toEqual([id]);
    const refusalOf = (given: string[]) =>
      refusedEnqueues(calls).refusalOf(queue, { payload: 1, tags: given });
    expect(await refusalOf([...tags, '9'])).toEqual(invalidAt('/tags'));
    expect(await refusalOf(['', `${tags[0]}x`, 'a\n'])).toEqual(invalidAt('/tags/0', '/tags/1', '/tags/2'));
  });

  it('of thousands of tasks is searched in windows, without a gap', async () => {
    await store.byHand(`UPDATE dead_tasks SET tags = '["even"]' WHERE id % 2 = 0 AND id <= 1012000`);
    await store.byHand("INSERT INTO task_tags SELECT 'even', id FROM dead_tasks WHERE tags IS NOT NULL");
    const urgent = ['1010002', '1010000', '1000002'];
    await store.byHand('UPDATE dead_tasks SET priority = 1 WHERE id IN (?)', [[...urgent, '1010001']]);
    const wanted = { queueIds: null, threadKeys: null, tag: 'even', rows: 3 };
    const search = (belowId: string | null) =>
      store.database.read((sql) => searchTasks(sql, { ...wanted, priority: 1, belowId, budgetMs: 0 }));
    const pages = [await search(null)];
    for (const { searchedDownTo } of pages)
      if (searchedDownTo !== null) pages.push(await search(searchedDownTo));
    expect([pages.flatMap(({ rows }) => idsOf(rows)), pages.length]).toEqual([urgent, 7]);
    const { rows } = await store.database.read((sql) => selectDeadTasks(sql, { ...wanted, before: null }));
    expect(idsOf(rows)).toEqual(['1000002', '1000004', '1000006']);
  });
});
