// @slow It has many cases on a real database.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { sweepOnce } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { IndexAuditLog } from '../../src/features/access/index-audit-log.job.js';

const spool = setUpSpool();
const here = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);

beforeAll(() => stopJobs(spool.application, IndexAuditLog));

const search = async (target, query = '') =>
  (await spool.call('GET', `/v1/audit?target=${encodeURIComponent(target)}${query}`)).body;
const index = () => spool.application.app.get(IndexAuditLog).run();
/** Searches before and after the job has indexed the log. */
const entriesOf = async (target) => {
  await byHand(spool, 'DELETE /* scan: a test */ FROM audit_mentions');
  await byHand(spool, 'UPDATE /* scan: a test */ audit_log SET is_indexed = 0');
  const { items } = await search(target);
  await index();
  expect((await search(target)).items).toEqual(items);
  return items;
};
const restartsOf = async (target) =>
  (await entriesOf(target))
    .filter(({ action }) => action === 'dead-task.restart')
    .map((entry) => entry.target.id);

const age = async ({ id }, days) => {
  await byHand(
    spool,
    'UPDATE operations SET attention = 0, finished_at = NOW(3) - INTERVAL ? DAY WHERE id = ?',
    [days, id],
  );
  await sweepOnce(spool);
};

describe('The audit log finds', () => {
  it.each(['ids', 'queue'])(
    'a restart by %s through its task, its new task and its queue, also after 30 days',
    async (by) => {
      const [queue, other] = [await here.makeQueue(), await here.makeQueue()];
      const ids = await makeDead(here, queue, repeat(3));
      const operation = await operations.run({
        action: 'restart',
        filter: by === 'ids' ? { ids } : { queue },
      });
      const { restartedAs } = await here.task(ids[2]);
      const found = () =>
        Array.fromAsync(
          [ids[2], `task:${restartedAs}`, queue, `queue ${queue}`, other, queue.toUpperCase()],
          restartsOf,
        );
      const expected = [[operation.id], [operation.id], [operation.id], [operation.id], [], []];
      expect(await found()).toEqual(expected);
      await age(operation, 31);
      expect((await spool.call('GET', `/v1/operations/${operation.id}`)).status).toBe(404);
      expect(await found()).toEqual(expected);
    },
  );

  it('no ids of an operation that is older than the log', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, repeat(1));
    const operation = await operations.run({ action: 'restart', filter: { queue } });
    await age(operation, 401);
    await sweepOnce(spool);
    expect(
      await readRows(spool, 'SELECT 1 FROM audited_tasks WHERE operation_id = ?', [operation.id]),
    ).toEqual([]);
  });

  it('a call and an operation in several queues through each queue', async () => {
    const queues = [await here.makeQueue(), await here.makeQueue()];
    const [first, second] = [
      await makeDead(here, queues[0], repeat(2)),
      await makeDead(here, queues[1], repeat(2)),
    ];
    await here.restart({ ids: [first[0], second[0]] });
    const { id } = await operations.run({ action: 'restart', filter: { ids: [first[1], second[1]] } });
    for (const queue of queues) expect(await restartsOf(queue)).toEqual([id, null]);
  });

  it('a call through the last of 150 tasks, and through its new id', async () => {
    const ids = await makeDead(here, await here.makeQueue(), repeat(150));
    await here.restart({ ids });
    const { id, restartedAs } = await here.task(ids.at(-1));
    for (const target of [id, restartedAs]) expect(await restartsOf(`task:${target}`)).toEqual([null]);
  });

  it('each call on a task once, page by page, while only the older calls are indexed', async () => {
    const queue = await here.makeQueue();
    const ids = idsOf(await here.enqueueBatch(queue, repeat(2)));
    const operationIds = [];
    for (const action of ['cancel', 'restore', 'cancel', 'restore']) {
      if (operationIds.length === 2) await index();
      operationIds.unshift((await operations.run({ action, filter: { ids } })).id);
    }
    const found = [];
    for (let cursor = ''; cursor !== null;) {
      const page = await search(`task:${ids[1]}`, `&limit=1${cursor && `&cursor=${cursor}`}`);
      found.push(...page.items.map(({ target }) => target.id));
      cursor = page.nextCursor;
    }
    expect(found).toEqual(operationIds);
  });

  it('no mention by an entry that is older than the log', async () => {
    const ids = await makeDead(here, await here.makeQueue(), repeat(2));
    await here.restart({ ids });
    await index();
    const ofTask = [`task:${ids[0]}`];
    await byHand(spool, 'UPDATE audit_mentions SET at = at - INTERVAL 401 DAY WHERE mention = ?', ofTask);
    expect(await readRows(spool, 'SELECT 1 FROM audit_mentions WHERE mention = ?', ofTask)).toHaveLength(1);
    await sweepOnce(spool);
    expect(await readRows(spool, 'SELECT 1 FROM audit_mentions WHERE mention = ?', ofTask)).toEqual([]);
  });

  it('a backfill through its task, and the move of a schedule through its old queue', async () => {
    const [queues, name] = [[await here.makeQueue(), await here.makeQueue()], freshName('schedule')];
    for (const queue of queues)
      await spool.call('PUT', `/v1/schedules/${name}`, {
        queue,
        specs: [{ cron: '0 0 1 1 *' }],
        task: { payload: 1 },
      });
    expect((await entriesOf(queues[0])).map(({ action }) => action)).toEqual([
      'schedule.put',
      'schedule.put',
      'queue.put',
    ]);
    const range = { from: '2025-12-31T00:00:00Z', to: '2026-01-02T00:00:00Z' };
    const { body } = await spool.call('POST', `/v1/schedules/${name}/backfill`, range);
    expect(await entriesOf(`task:${String(body.runs[0].taskId)}`)).toMatchObject([
      { action: 'schedule.backfill' },
    ]);
  });

  it('an operator and a key by their names, also after their deletion', async () => {
    const name = freshName('zoë');
    const { body: operator } = await spool.call('POST', '/v1/operators', { username: name, role: 'viewer' });
    const { body: key } = await spool.call('POST', '/v1/api-keys', { name, scopes: ['read'] });
    await spool.call('PATCH', `/v1/operators/${String(operator.id)}`, { role: 'operator' });
    const actionsOf = async (target) => (await entriesOf(target)).map(({ action }) => action);
    expect(await actionsOf(name)).toEqual(['operator.update', 'api-key.create', 'operator.create']);
    await spool.call('DELETE', `/v1/operators/${String(operator.id)}`);
    await spool.call('DELETE', `/v1/api-keys/${String(key.id)}`);
    expect(await actionsOf(`operator ${name}`)).toEqual([
      'operator.delete',
      'operator.update',
      'operator.create',
    ]);
    expect(await actionsOf(`key ${name}`)).toEqual(['api-key.delete', 'api-key.create']);
  });
});

it('records that the payload of a schedule has changed, without its content', async () => {
  const [queue, name] = [await here.makeQueue(), freshName('schedule')];
  for (const payload of ['secret 1', 'secret 1', 'secret 2'])
    await spool.call('PUT', `/v1/schedules/${name}`, {
      queue,
      specs: [{ cron: '0 0 1 1 *' }],
      task: { payload },
      note: 'n',
    });
  const entries = await entriesOf(name);
  expect(entries.map(({ after }) => after.payloadChanged ?? false).filter(Boolean)).toEqual([true]);
  expect(entries[0].after.payloadChanged).toBe(true);
  expect(JSON.stringify(entries)).not.toContain('secret');
});
