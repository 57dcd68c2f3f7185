// @slow It tests a detail of monitoring.
import { describe, expect, it } from '@jest/globals';
import { auditEntry, operation, pageOf } from '@spool/contracts';
import { callerForQueues, signInNew } from '@spool/test-bed/support/callers.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool();
const here = new TaskCalls(spool.call);
const entries = pageOf(auditEntry);

const activityOf = async (calls: TaskCalls, query = '') =>
  (await calls.pages(entries, `/v1/activity?${query}`)).flat();
const viewerOf = async (queue: string) => new TaskCalls((await signInNew(spool, { queues: [queue] })).call);

describe('the activity', () => {
  it('tells a viewer who changed its queues, and nothing of other queues, sign-ins and keys', async () => {
    const [queue, other] = [await here.makeQueue(), await here.makeQueue()];
    const colleague = await signInNew(spool, { role: 'operator' });
    await new TaskCalls(colleague.call).pause(queue, 'Deploy');
    await here.pause(other);
    const viewer = await viewerOf(queue);
    const actor = { type: 'operator', id: null, name: colleague.operator.username };
    expect(await activityOf(viewer, 'limit=1')).toMatchObject([
      { action: 'queue.pause', queue, actor, reason: 'Deploy', address: null, requestId: null },
      { action: 'queue.put', queue },
    ]);
    expect((await viewer.call('GET', `/v1/activity?queue=${other}`)).status).toBe(404);
    expect((await activityOf(here)).filter(({ target }) => target.type !== 'queue')).toEqual([]);
    expect((await activityOf(here, `queue=${other}`)).map((entry) => entry.queue)).toEqual([other, other]);
  });

  it('hides the names of operators from a key that only reads', async () => {
    const { queue, threadId } = await here.makePair();
    const { call, operator } = await signInNew(spool, { role: 'operator' });
    await new TaskCalls(call).command(threadId, 'hold', { reason: 'Audit' });
    const seen = await activityOf(new TaskCalls(await callerForQueues(spool, [queue], ['read'])));
    expect(seen[0]).toMatchObject({ action: 'thread.hold', actor: { name: '(hidden)' } });
    expect(JSON.stringify(seen)).not.toContain(operator.username);
  });

  it('shows an operation without a queue in its filter to those who cover all its queues', async () => {
    const [queue, other] = [await here.makeQueue(), await here.makeQueue()];
    const [own, shared] = [freshName('type'), freshName('type')];
    await here.enqueueBatch(queue, [{ type: own }, { type: shared }]);
    await here.enqueue(other, { type: shared });
    const cancel = async (type: string) =>
      operation.parse(
        (await spool.call('POST', '/v1/operations', { action: 'cancel', filter: { type } })).body,
      ).id;
    const ids = [await cancel(own), await cancel(shared)];
    const targetsOf = async (calls: TaskCalls) =>
      (await activityOf(calls, `queue=${queue}`)).map(({ target }) => target.id);
    expect(await targetsOf(await viewerOf(queue))).toEqual([ids[0], queue]);
    expect(await targetsOf(here)).toEqual([ids[1], ids[0], queue]);
  });

  it('ends a long search with a cursor, from which it finds older changes', async () => {
    const queue = await here.makeQueue();
    const signIn = ['system', 'system', 'system', 'session.begin', 'session'];
    await spool.database.write(async (sql) => {
      const [{ now } = { now: null }] = await sql.rows<{ now: Date }>('SELECT NOW(3) AS now');
      await sql.change('INSERT INTO audit_log (at, actor, actor_type, actor_name, action, target) VALUES ?', [
        Array.from({ length: 11_000 }, () => [now, ...signIn]),
      ]);
    });
    const pages = await here.pages(entries, `/v1/activity?queue=${queue}`);
    expect(pages.map((page) => page.map(({ action }) => action))).toEqual([[], ['queue.put']]);
  });
});
