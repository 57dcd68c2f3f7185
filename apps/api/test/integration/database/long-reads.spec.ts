// @slow It keeps many reads waiting on a real database.
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { readRows } from '@spool/test-bed/support/database-faults.js';
import { makeSignal, until } from '@spool/test-bed/support/eventually.js';
import { makeDead, setUpOperations } from '@spool/test-bed/support/operation-calls.js';
import { repeat } from '@spool/test-bed/support/task-calls.js';
import { neverMs, setUpTimers } from '@spool/test-bed/support/timers.js';
import { PipelinedSession } from '../../../src/database/pipelined-session.js';
import { generousMs } from '../../support/timing.js';

const { spool, here, operations, elsewhere } = setUpOperations();
// However soon a test aborts its calls, they count as given up.
const timers = setUpTimers({ promptHangUpMs: 0 });

let callers: AbortController;

beforeEach(() => void (callers = new AbortController()));
// The endless reads of a failed test would otherwise fail the next tests too.
afterEach(() => callers.abort());
afterEach(() => void jest.restoreAllMocks());
afterEach(() => expectConsistent(spool));

const type = 'separated';
const sleep = 'SELECT SLEEP(60)';

/** Runs `delay` before each statement that filters by the type. */
const delayReads = (
  delay: (session: PipelinedSession, statement: string) => Promise<unknown> | undefined,
) => {
  const send = Reflect.get(PipelinedSession.prototype, 'send');
  jest.spyOn(PipelinedSession.prototype, 'send').mockImplementation(async function (statement, parameters) {
    const hasType = parameters.some((one) => Buffer.isBuffer(one) && String(one) === type);
    const delaying = hasType ? delay(this, statement) : undefined;
    if (delaying !== undefined) await delaying;
    return await send.call(this, statement, parameters);
  });
};

/** Keeps those statements busy in the server. Returns the sessions that have begun one. */
const makeReadsEndless = () => {
  const sessions = new Set();
  delayReads((session) => {
    sessions.add(session);
    return session.rows(`${sleep} /* scan: no table */`);
  });
  return sessions;
};

const countSleeping = async () => {
  const processes = await readRows<{ Info: string | null; db: string }>(spool, 'SHOW PROCESSLIST');
  return processes.filter(({ Info, db }) => Info?.includes(sleep) && spool.databaseUrl.includes(`/${db}`))
    .length;
};

const send = (path: string, signal: AbortSignal, body?: object) =>
  fetch(`${spool.url}/v1/${path}`, {
    signal,
    headers: { authorization: `Bearer ${spool.apiKey}`, ...(body && { 'content-type': 'application/json' }) },
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
  })
    .then((response) => response.text())
    .catch(() => 'left');

const longReads = {
  previews: (queue) => ['operations', { action: 'restart', filter: { queue, type }, dryRun: true }],
  'previews without a queue': () => ['operations', { action: 'delete', filter: { type }, dryRun: true }],
  exports: (queue) => [`dead-tasks/export?queue=${queue}&type=${type}`],
  histograms: (queue) => [`dead-tasks/histogram?queue=${queue}&type=${type}`],
  'lists of dead tasks': (queue) => [`dead-tasks?queue=${queue}&type=${type}`],
  'lists of tasks': (queue) => [`tasks?queue=${queue}&type=${type}`],
  searches: (queue) => [`search?q=queue:${queue}+type:${type}`],
};

const useOtherQueue = async () => {
  const queue = await here.makeQueue();
  const ids = await makeDead(here, queue, repeat(2));
  expect(await here.deadTasks({ queue })).toHaveLength(2);
  expect(await operations.preview({ action: 'restart', filter: { queue } })).toMatchObject({ eligible: 2 });
  expect(await operations.run({ action: 'delete', filter: { ids } })).toMatchObject({ done: 2 });
};

describe('Long reads', () => {
  it.each(Object.keys(longReads))(
    'ten %s leave room for another queue, and end with their callers',
    async (kind) => {
      const queue = await here.makeQueue();
      await makeDead(here, queue, [{ type }]);
      const longRead = timers.hold('longRead');
      const begun = makeReadsEndless();
      const [path, body] = longReads[kind](queue);
      const reads = Array.from({ length: 10 }, () => send(path, callers.signal, body));
      await until('half of the reads', async () => begun.size >= 5);

      // The timers fire only while endless reads have all five places, so no read of the other queue counts as long.
      const makeRoom = async () => {
        await longRead.fire(5);
        await until('four more reads', () => begun.size >= 9);
        await longRead.fire(4);
      };
      await Promise.all([useOtherQueue(), makeRoom()]);
      await until('the last read', () => begun.size >= 10);
      await longRead.fire(1);

      await until('one long read', async () => (await countSleeping()) === 1);
      callers.abort();
      expect(new Set(await Promise.all(reads))).toEqual(new Set(['left']));
      await until('the end of the reads', async () => (await countSleeping()) === 0);
      expect(begun.size).toBe(10);
    },
  );

  it.each(Object.keys(longReads))(
    '%s are finished for a caller that closes its sending side at once',
    async (kind) => {
      const queue = await here.makeQueue();
      await makeDead(here, queue, [{ type }]);
      timers.set({ promptHangUpMs: neverMs });
      const longRead = timers.hold('longRead');
      const becomeLong = async (session: PipelinedSession) => {
        // The timer starts with the first packet.
        await session.rows('SELECT SLEEP(0) /* scan: no table */');
        await longRead.fire(1);
      };
      let slow: Promise<unknown> | undefined;
      delayReads((session) => (slow ??= becomeLong(session)));
      const [path, body] = longReads[kind](queue);
      const json = body === undefined ? '' : JSON.stringify(body);
      const request =
        `${body === undefined ? 'GET' : 'POST'} /v1/${path} HTTP/1.1\r\nHost: spool\r\n` +
        `Authorization: Bearer ${spool.apiKey}\r\nContent-Type: application/json\r\nContent-Length: ${json.length}\r\n\r\n${json}`;
      const socket = connect({
        port: Number(new URL(spool.url).port),
        host: '127.0.0.1',
        allowHalfOpen: true,
      });
      expect(await text(socket.end(request))).toMatch(/^HTTP\/1\.1 200 .*(\}|\r\n0\r\n\r\n)$/s);
      expect(slow).toBeDefined();
    },
  );

  it('count as long after half a second, and only then end with their callers', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, [{ type }]);
    makeReadsEndless();
    const sentAtMs = performance.now();
    const read = send(`dead-tasks?queue=${queue}&type=${type}`, callers.signal);
    await until('the read', async () => (await countSleeping()) === 1);
    callers.abort();
    await read;
    await until('the end of the read', async () => (await countSleeping()) === 0);
    expect(performance.now() - sentAtMs).toBeGreaterThanOrEqual(500);
    expect(performance.now() - sentAtMs).toBeLessThan(generousMs);
  });

  it('are all answered, and a creation that had to begin again takes effect once', async () => {
    const queue = await here.makeQueue();
    await makeDead(here, queue, repeat(3, { type }));
    const longRead = timers.hold('longRead');
    const areLong = makeSignal();
    let inserts = 0;
    delayReads((session, statement) => {
      if (!statement.includes('INSERT INTO operation_tasks')) return undefined;
      inserts += 1;
      return areLong.received.then(() => session.rows('SELECT SLEEP(0.2) /* scan: no table */'));
    });
    const request = { action: 'delete', filter: { queue, type }, ratePerSecond: 1 } as const;

    const creating = Promise.all([operations.create(request), operations.create(request)]);
    await until('both creations', () => inserts >= 2);
    await longRead.fire(2);
    areLong.send();
    const created = await creating;

    expect(inserts).toBe(3);
    expect(created.map(({ total }) => total).sort((left, right) => left - right)).toEqual([0, 3]);
    expect((await operations.list(`?queue=${queue}`)).items).toHaveLength(2);
  });
});

describe('The creation of an operation', () => {
  /** Begins a creation, and stops it after its selection. */
  const holdCreation = async (request) => {
    const change = Reflect.get(PipelinedSession.prototype, 'change');
    let state = 'selecting';
    jest
      .spyOn(PipelinedSession.prototype, 'change')
      .mockImplementation(async function (statement, parameters) {
        if (state === 'selecting' && statement.includes('INTO operation_queues')) {
          state = 'stopped';
          await until('the end of the stop', async () => state === 'free');
        }
        return await change.call(this, statement, parameters);
      });
    const created = operations.create(request);
    await until('the selection', async () => state === 'stopped');
    return () => {
      state = 'free';
      return created;
    };
  };

  it.each(['restart', 'erase', 'cancel'])(
    'of a large %s does not hold up those of other queues',
    async (action) => {
      const [queue, other] = [await here.makeQueue(), await here.makeQueue()];
      await makeDead(here, queue, [{}]);
      const finish = await holdCreation({ action, filter: { queue } });
      try {
        await useOtherQueue();
        expect(await elsewhere.run({ action: 'erase', filter: { queue: other } })).toMatchObject({
          total: 0,
        });
      } finally {
        await finish();
      }
    },
  );

  it.each([
    ['waits for its turn in', 1],
    ['has been processed by', undefined],
  ])('leaves out a task that %s a rival of another replica', async (_, ratePerSecond) => {
    const queue = await here.makeQueue();
    const ids = await makeDead(here, queue, repeat(5));
    const finish = await holdCreation({ action: 'restart', filter: { queue } });
    const rival = await elsewhere.create({ action: 'delete', filter: { ids: ids.slice(1) }, ratePerSecond });
    if (ratePerSecond === undefined) await elsewhere.untilState(rival.id, 'completed');
    expect(await finish()).toMatchObject({ total: 1 });
  });
});
