import { describe, expect, it } from '@jest/globals';
import { settingsOfQueue } from '@spool/contracts';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, setUpReplica } from '@spool/test-bed/support/task-calls.js';

const { spool, here } = setUpReplica();

const readQueue = async () => {
  const address = `/v1/queues/${await here.makeQueue()}`;
  const read = settingsOfQueue((await spool.call('GET', address)).body);
  const withTimes = (times) => ({ ...read, retention: { ...read.retention, ...times } });
  return {
    address,
    read,
    withTimes,
    patchOf: (retention) => ({ retention }),
    timesOf: ({ retention }) => retention,
  };
};

const readSchedule = async () => {
  const address = `/v1/schedules/${freshName('schedule')}`;
  const given = { queue: await here.makeQueue(), task: { payload: 1 }, specs: [{ cron: '0 0 1 1 *' }] };
  const { catchUp, catchUpWindowMs, catchUpBeyondWindow } = (await spool.call('PUT', address, given)).body;
  const read = { ...given, catchUp, catchUpWindowMs, catchUpBeyondWindow };
  return {
    address,
    read,
    withTimes: (times) => ({ ...read, ...times }),
    patchOf: (times) => times,
    timesOf: (body) => body,
  };
};

describe.each([
  ['deadMs', 'keepDead', readQueue],
  ['catchUpWindowMs', 'catchUpBeyondWindow', readSchedule],
])('Settings that were read, with %s and %s,', (time, lifted, setUp) => {
  const changed = { [time]: 2 * hourMs };

  it.each(['PUT', 'PATCH'])(
    'pass a %s unchanged, and with a new time only without that setting',
    async (method) => {
      const { address, read, withTimes, timesOf } = await setUp();
      expect(timesOf((await spool.call(method, address, read)).body)[lifted]).toBe(true);
      const issue = {
        path: expect.stringContaining(lifted),
        message: expect.stringContaining(`remove "${lifted}"`),
      };
      expect(await spool.call(method, address, withTimes(changed))).toMatchObject({
        status: 400,
        body: { errors: [issue] },
      });
      const check = await spool.call('POST', `${address}/check`, { configuration: withTimes(changed) });
      expect(check.body.issues).toMatchObject([issue]);
      const times = timesOf(
        (await spool.call(method, address, withTimes({ ...changed, [lifted]: undefined }))).body,
      );
      expect([times[time], times[lifted]]).toEqual([2 * hourMs, undefined]);
    },
  );

  it('change by a patch of the two, pass unchanged afterwards, and can be reset', async () => {
    const { address, withTimes, patchOf, timesOf } = await setUp();
    const both = { ...changed, [lifted]: true };
    expect(timesOf((await spool.call('PATCH', address, patchOf(both))).body)).toMatchObject(both);
    expect(timesOf((await spool.call('PUT', address, withTimes(both))).body)).toMatchObject(both);
    expect((await spool.call('PUT', address, withTimes({}))).status).toBe(200);
  });
});

it('A schedule that catches up on nothing takes any window', async () => {
  const { address, withTimes } = await readSchedule();
  expect(
    (await spool.call('PUT', address, withTimes({ catchUp: 'none', catchUpWindowMs: 2 * hourMs }))).status,
  ).toBe(200);
});
