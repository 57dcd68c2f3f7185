import { describe, expect, it } from '@jest/globals';
import { type AuditEntry, type Page, pageOf, type Problem, worker } from '@spool/contracts';
import { callerForQueues, signInNew } from '../support/callers.js';
import { freshName } from '../support/spool.js';
import { idsOf, parseResponse, setUpReplicas } from '../support/task-calls.js';

const { spool, here, elsewhere } = setUpReplicas();

const hourMs = 3_600_000;

/** A thread of three tasks, of which a worker holds the first. */
const makeHeld = async (configuration: Parameters<typeof here.makeQueue>[0] = {}) => {
  const queue = await here.makeQueue({ keepaliveTimeoutMs: hourMs, ...configuration });
  const threadId = freshName('thread');
  const [first, second, third] = await here.enqueueBatch(queue, [{ threadId }, { threadId }, { threadId }]);
  const held = await here.takeOne(queue, { workerId: 'worker-stuck' });
  if (first === undefined || second === undefined || third === undefined)
    throw new Error('Three tasks were enqueued.');
  return { queue, threadId, held, second: second.id };
};

describe('A task that is taken back', () => {
  it('fails its attempt as after a lapse, and the next of its thread runs', async () => {
    const { queue, held, second } = await makeHeld({ backoff: { type: 'fixed', initialMs: hourMs } });
    const [result] = await elsewhere.takeBack([held.id]);
    expect(result).toMatchObject({ outcome: 'retrying', workerId: 'worker-stuck', promoted: second });

    expect(await here.takeOne(queue)).toMatchObject({ id: second });
    const { state, phase, attempt, history } = await here.task(held.id);
    expect({ state, phase, attempt }).toEqual({ state: 'ENQUEUED', phase: 'waiting', attempt: 1 });
    expect(history).toMatchObject([{ outcome: 'lapsed', error: { type: 'TAKEN_BACK' } }]);
    for (const refused of [await here.complete([held]), await here.keepalive([held])])
      expect(refused).toMatchObject([{ status: 'error', code: 'lease_lost' }]);
  });

  it('without its attempt is the head again at once', async () => {
    const { queue, held } = await makeHeld();
    const [result] = await here.takeBack([held.id], { countsAttempt: false });
    expect(result).toMatchObject({ outcome: 'returned', scheduledAt: held.scheduledAt });
    expect(result).not.toHaveProperty('promoted');

    const again = await elsewhere.takeOne(queue);
    expect(again).toMatchObject({ id: held.id, attempt: 1 });
    expect(await here.fail([held])).toMatchObject([{ code: 'lease_lost' }]);
    expect(await here.complete([again])).toMatchObject([{ status: 'ok' }]);
  });

  it('dies after its last attempt', async () => {
    const { queue, held, second } = await makeHeld({ maxAttempts: 1 });
    expect(await here.takeBack([held.id])).toMatchObject([{ outcome: 'dead', promoted: second }]);
    expect(await here.deadTasks({ queue })).toMatchObject([{ id: held.id, error: { type: 'TAKEN_BACK' } }]);
    expect(await here.complete([held])).toMatchObject([{ code: 'lease_lost' }]);
  });

  it('wakes a worker that waits on another replica', async () => {
    const { queue, held } = await makeHeld();
    const waiting = elsewhere.dequeue(queue, { waitMs: 30_000 });
    await here.takeBack([held.id], { countsAttempt: false });
    expect(idsOf(await waiting)).toEqual([held.id]);
  });
});

describe('A take-back', () => {
  it('as a preview returns the same and changes nothing', async () => {
    const { held, second } = await makeHeld({ backoff: { type: 'fixed', initialMs: hourMs } });
    const [preview] = await here.takeBack([held.id], { dryRun: true });
    expect(preview).toMatchObject({ outcome: 'retrying', promoted: second });
    expect(await here.task(held.id)).toMatchObject({ state: 'IN_PROGRESS', attempt: 1, history: [{}] });
    expect(await here.complete([held])).toMatchObject([{ status: 'ok', promoted: second }]);
  });

  it('refuses each task that no worker holds, and keeps a later lease', async () => {
    const { queue, held, second } = await makeHeld();
    const { lease } = await here.task(held.id);
    await here.release([held]);
    const later = await here.takeOne(queue);
    expect(later.id).toBe(held.id);
    const meant = { id: held.id, leaseStartedAt: '2001-01-01T00:00:00Z' };
    const items = [meant, { id: second }, { id: '999999999' }, { id: held.id }, { id: held.id }];
    const { body } = await here.call<{ results: { code?: string; status: string }[] }>(
      'POST',
      '/v1/tasks/take-back',
      { items, countsAttempt: false },
    );
    expect(lease?.workerId).toBe('worker-stuck');
    expect(body.results.map(({ code, status }) => code ?? status)).toEqual([
      'lease_lost',
      'task_not_in_progress',
      'task_not_found',
      'ok',
      'task_not_in_progress',
    ]);
    const one = await here.call<Problem>('POST', `/v1/tasks/${held.id}/take-back`);
    expect(one).toMatchObject({ status: 409, body: { code: 'task_not_in_progress' } });
  });

  it('needs the permission to operate, and does not reach the queues of others', async () => {
    const { held } = await makeHeld();
    const callAsWorker = await callerForQueues(spool, ['*'], ['work', 'enqueue', 'read']);
    const refused = await callAsWorker<Problem>('POST', `/v1/tasks/${held.id}/take-back`, {});
    expect(refused).toMatchObject({ status: 403, body: { code: 'forbidden' } });
    const stranger = await callerForQueues(spool, ['mail'], ['operate']);
    const hidden = await stranger<Problem>('POST', `/v1/tasks/${held.id}/take-back`, {});
    expect(hidden).toMatchObject({ status: 404, body: { code: 'task_not_found' } });
    expect(await here.complete([held])).toMatchObject([{ status: 'ok' }]);
  });

  it('is audited with its reason and the worker, and its preview is not', async () => {
    const { queue, held } = await makeHeld();
    const { call } = await signInNew(spool, { role: 'operator' });
    await call('POST', `/v1/tasks/${held.id}/take-back`, { dryRun: true });
    const leaseStartedAt = (await here.task(held.id)).lease?.startedAt;
    await call('POST', `/v1/tasks/${held.id}/take-back`, { leaseStartedAt, reason: 'it hangs' });
    const { body } = await spool.call<Page<AuditEntry>>('GET', `/v1/audit?target=task:${held.id}`);
    expect(body.items).toMatchObject([
      {
        action: 'task.take-back',
        queue,
        reason: 'it hangs',
        before: { workers: ['worker-stuck'] },
        after: { outcomes: { retrying: 1 } },
      },
    ]);
  });
});

describe('A worker that holds tasks', () => {
  it('stays listed with the time of its last keepalive, which its lease shows too', async () => {
    const { queue, held } = await makeHeld();
    const list = async () => {
      const { items } = parseResponse(pageOf(worker), 200, await spool.call('GET', '/v1/workers?limit=200'));
      return items.find(({ workerId, queues }) => workerId === 'worker-stuck' && queues.includes(queue));
    };
    await spool.call('GET', '/v1/workers');
    await spool.database.write(async (sql) => {
      await sql.change('DELETE FROM workers WHERE worker_id = ?', [Buffer.from('worker-stuck')]);
      await sql.change('UPDATE leases SET started_at = started_at - INTERVAL 1 HOUR WHERE task_id = ?', [
        held.id,
      ]);
    });
    const before = (await here.task(held.id)).lease;
    expect(before?.heardAt).toBe(before?.startedAt);
    expect(await list()).toBeDefined();

    await here.keepalive([held]);
    const after = (await here.task(held.id)).lease;
    expect(Date.parse(after?.heardAt ?? '')).toBeGreaterThan(Date.parse(before?.heardAt ?? '') + hourMs / 2);
    expect(Date.parse((await list())?.lastCallAt ?? '')).toBeGreaterThanOrEqual(
      Date.parse(after?.heardAt ?? ''),
    );
  });
});
