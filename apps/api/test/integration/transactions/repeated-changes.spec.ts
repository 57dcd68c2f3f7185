import { describe, expect, it, jest } from '@jest/globals';
import { changesSomething, type Problem } from '@spool/contracts';
import { callerWithCookie, signInAdmin } from '@spool/test-bed/support/callers.js';
import { byHand, countRows, readRows } from '@spool/test-bed/support/database-faults.js';
import { freshName, setUpSibling, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { QueueCountsService } from '../../../src/features/queues/queue-counts.service.js';
import { LockedKeys } from '../../../src/http/idempotency.js';
import { unavailable } from '../../../src/shared/spool-error.js';
import { addressOf, catalogue, prepareChangingCalls } from '../../support/route-calls.js';

const spool = setUpSpool({ environment: { SPOOL_PUSH_ALLOW: '127.0.0.0/8' } });
const sibling = setUpSibling(spool);
const here = new TaskCalls(spool.call);
const changing = catalogue.filter(({ route }) => changesSomething(route));
const withKey = (key = freshName('key'), more = {}) => ({ 'idempotency-key': key, ...more });

/** A repeat counts a queue's tasks again, and hides what an erasure must be able to remove. */
const varying = { rescheduleTask: ['payload'], updateDeadTaskGroup: ['message', 'errorType', 'rootCause'] };
const comparable = (name: string, { status, headers, body }) => ({
  name,
  status,
  headers: [headers.get('location'), headers.get('etag')],
  body:
    body &&
    Object.fromEntries(
      Object.entries(body).filter(([member]) => member !== 'countedAt' && !varying[name]?.includes(member)),
    ),
});

describe('An Idempotency-Key', () => {
  it('is taken by every change but those of workers, of signing in and out, and the tests of a push or an alert', () => {
    const without = changing.filter(({ route }) => route.takesIdempotencyKey !== true);
    const isOfWorker = ({ route }) => String(route.permission) === 'work';
    expect(
      without
        .filter((one) => !isOfWorker(one))
        .map(({ name }) => name)
        .sort(),
    ).toEqual([
      'beginProviderSignIn',
      'changePassword',
      'finishProviderSignIn',
      'signIn',
      'signOut',
      'signOutAtProvider',
      'testAlertChannel',
      'testPush',
    ]);
  });

  it('lets each change take effect once, when two replicas get it at once and later again @slow', async () => {
    const { cookie } = await signInAdmin(spool);
    const admins = [spool, sibling].map(({ url }) => callerWithCookie(url, cookie));
    const keyed = changing.filter(({ route }) => route.takesIdempotencyKey);
    const prepared = new Map(
      await prepareChangingCalls(spool, (name) => keyed.some((one) => one.name === name)),
    );
    expect(prepared.size).toBe(keyed.length);
    for (const { name, route } of keyed) {
      const { params = {}, body, as } = prepared.get(name) ?? {};
      const send = (replica: number) =>
        (as ?? admins[replica])(route.method, addressOf(route, params), body, withKey(name));
      // A session that has ended itself cannot call again.
      const responses = name === 'endSession' ? [await send(0)] : await Promise.all([send(0), send(1)]);
      if (name !== 'endSession') responses.push(await send(1));
      const [first, ...repeats] = responses.map((response) => comparable(name, response));
      expect([name, first.status < 300]).toEqual([name, true]);
      for (const repeat of repeats) expect(repeat).toEqual(first);
      const requestIds = responses.map(({ headers }) => headers.get('x-request-id'));
      const audited = await readRows(
        spool,
        'SELECT DISTINCT request_id FROM audit_log WHERE request_id IN (?)',
        [requestIds],
      );
      expect([name, audited.length]).toEqual([name, 1]);
    }
    const stored = await readRows(spool, 'SELECT result FROM idempotency_keys');
    expect(stored).toHaveLength(keyed.length);
    expect(stored.filter(({ result }) => result.includes('spool_'))).toEqual([]);
  });

  it('stores no payload for any route @slow', async () => {
    const admin = callerWithCookie(spool.url, (await signInAdmin(spool)).cookie);
    const keyed = changing.filter(({ route }) => route.takesIdempotencyKey);
    const prepared = new Map(
      await prepareChangingCalls(spool, (name) => keyed.some((one) => one.name === name)),
    );
    const payload = 'erasable';
    for (const table of ['tasks', 'dead_tasks', 'schedules'])
      await byHand(spool, `UPDATE ${table} SET payload = ?, payload_bytes = 10`, [JSON.stringify(payload)]);
    await byHand(spool, "UPDATE joins SET final_payload = ? WHERE state = 'open'", [JSON.stringify(payload)]);
    const store = jest.spyOn(LockedKeys.prototype, 'store');
    const leaking = [];
    for (const { name, route } of keyed) {
      const { params = {}, body, as = admin } = prepared.get(name);
      const sent =
        body && JSON.parse(JSON.stringify(body, (member, value) => (member === 'payload' ? payload : value)));
      store.mockClear();
      const { status } = await as(route.method, addressOf(route, params), sent, withKey());
      const stored = store.mock.calls.flatMap(([results]) => results.map(([, result]) => result));
      expect([name, status < 300, stored.length]).toEqual([name, true, 1]);
      if (JSON.stringify(stored).includes(payload)) leaking.push(name);
    }
    store.mockRestore();
    expect(leaking).toEqual([]);
  });

  it('shows the payload of a schedule again only while the schedule has it', async () => {
    const [path, key] = [`/v1/schedules/${freshName('report')}`, withKey()];
    const [task, specs] = [{ payload: 'private' }, [{ cron: '@daily' }]];
    await spool.call('PUT', path, { queue: await here.makeQueue(), task, specs });
    const pause = async () => (await spool.call('POST', `${path}/pause`, {}, key)).body.task.payload;
    expect([await pause(), await pause()]).toEqual(['private', 'private']);
    await spool.call('DELETE', path);
    expect(await pause()).toBe('[redacted]');
  });

  it("does not undo a colleague's later change", async () => {
    const [queue, key] = [await here.makeQueue(), withKey()];
    const pause = () => spool.call('POST', `/v1/queues/${queue}/pause`, {}, key);
    await pause();
    await sibling.call('POST', `/v1/queues/${queue}/resume`, {});
    expect((await pause()).body).toMatchObject({ paused: true });
    expect((await spool.call('GET', `/v1/queues/${queue}`)).body).toMatchObject({ paused: false });
  });

  it('repeats a conditional change, and is refused with another method or condition', async () => {
    const [path, key] = [`/v1/queues/${await here.makeQueue()}`, freshName('key')];
    const etag = (await spool.call('GET', path)).headers.get('etag');
    const send = async (method: string, version = etag) =>
      (await sibling.call(method, path, { maxAttempts: 2 }, withKey(key, { 'if-match': version }))).status;
    expect([await send('PATCH'), await send('PATCH'), await send('PUT'), await send('PATCH', '"9"')]).toEqual(
      [200, 200, 422, 422],
    );
  });

  it('stays free after a dry run and after a refusal', async () => {
    const [queue, key] = [await here.makeQueue(), withKey()];
    const { id } = await here.enqueue(queue);
    const takeBack = (body: object) => spool.call('POST', `/v1/tasks/${id}/take-back`, body, key);
    const refused = await takeBack({});
    await here.takeOne(queue);
    const statuses = [refused, await takeBack({ dryRun: true }), await takeBack({}), await takeBack({})];
    expect(statuses.map(({ status }) => status)).toEqual([409, 200, 200, 200]);
  });

  it('keeps no payload of a rescheduled task', async () => {
    const [{ id }, key] = [await here.enqueue(await here.makeQueue(), { payload: 'private' }), withKey()];
    const reschedule = () => spool.call('PATCH', `/v1/tasks/${id}`, { priority: 1 }, key);
    expect((await reschedule()).body).toMatchObject({ id, payload: 'private' });
    await here.delete([id]);
    expect((await reschedule()).body).toMatchObject({ id, priority: 1, payload: '[redacted]' });
  });

  it('is not stored for a request without one', async () => {
    const before = await countRows(spool, 'idempotency_keys');
    await spool.call('POST', `/v1/queues/${await here.makeQueue()}/pause`, {});
    expect(await countRows(spool, 'idempotency_keys')).toBe(before);
  });
});

describe('A problem', () => {
  it('says that a refused call has had no effect', async () => {
    const { body } = await spool.call<Problem>('DELETE', '/v1/queues/missing');
    expect(body).toMatchObject({ code: 'queue_not_found', mayHaveTakenEffect: false });
  });

  it('says that a change may have taken effect if the read after its commit fails', async () => {
    const queue = await here.makeQueue();
    jest.spyOn(QueueCountsService.prototype, 'count').mockRejectedValueOnce(unavailable('Not now.'));
    const { body } = await spool.call<Problem>('POST', `/v1/queues/${queue}/pause`, {});
    expect(body).toMatchObject({ code: 'unavailable', mayHaveTakenEffect: true });
  });
});
