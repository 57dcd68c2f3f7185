// @slow Few changes touch the shards.
import { beforeEach, describe, expect, it } from '@jest/globals';
import { byHand, countStatements, holdOpen, readRows } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { setUpReplica, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { CounterShards } from '../../../src/core/transaction/counter-shards.js';
import { Database } from '../../../src/database/database.js';
import { ReserveShards } from '../../../src/features/queues/reserve-shards.job.js';

const { spool, here } = setUpReplica();

const drawnBlock = 15;

/** The part of a replica that chooses its block, with a clock that the test sets. */
const newHolder = () => {
  const shards = new CounterShards(drawnBlock / 16);
  const job = new ReserveShards(spool.application.app.get(Database), shards);
  return {
    idle: async (nowMs = 0) => {
      await job.run(nowMs);
      return shards.block;
    },
    work: async (nowMs) => {
      await shards.withShard(() => Promise.resolve());
      await job.run(nowMs);
      return shards.block;
    },
  };
};

const passSeconds = (seconds) =>
  byHand(spool, 'UPDATE shard_blocks SET renewed_at = renewed_at - INTERVAL ? SECOND', [seconds]);

const sorted = (numbers) => numbers.toSorted((left, right) => left - right);

beforeEach(async () => {
  await stopJobs(spool.application, ReserveShards);
  await byHand(spool, 'DELETE FROM shard_blocks');
});

describe('The blocks of counter shards', () => {
  it('differ between replicas that start together, and are the lowest', async () => {
    const replicas = await Promise.all([1, 2, 3].map(() => spool.startSibling()));
    const queue = await here.makeQueue();
    for (const { application, call } of replicas) {
      await stopJobs(application, ReserveShards);
      await new TaskCalls(call).enqueue(queue, {});
    }
    const rows = await readRows(
      spool,
      'SELECT c.slot DIV 16 AS block FROM counters c JOIN queues q ON q.id = c.queue_id WHERE q.name = ? AND c.live > 0',
      [queue],
    );
    expect(sorted(rows.map(({ block }) => Number(block)))).toEqual([0, 1, 2]);
    await Promise.all(replicas.map((replica) => replica.close()));
  });

  it('go to one replica each in a race, new or lapsed, and a 17th replica keeps the block that it drew', async () => {
    for (const _ of ['new', 'lapsed']) {
      const blocks = await Promise.all(Array.from({ length: 17 }, () => newHolder().idle()));
      expect(sorted(blocks)).toEqual([...Array.from({ length: 16 }, (_item, block) => block), drawnBlock]);
      await passSeconds(61);
    }
  });

  it('are free a minute after the last work of their replica', async () => {
    const [gone, busy] = [newHolder(), newHolder()];
    expect([await gone.idle(), await busy.idle()]).toEqual([0, 1]);
    await passSeconds(45);
    expect([await busy.work(45_000), await newHolder().idle()]).toEqual([1, 2]);
    await passSeconds(16);
    expect([await newHolder().idle(), await newHolder().idle()]).toEqual([0, 3]);
  });

  it("are free after the database's clock has stepped back", async () => {
    await newHolder().idle();
    await passSeconds(-3_600);
    expect(await newHolder().idle()).toBe(0);
  });

  it('let a replica that was idle keep its block, or move if another has taken it', async () => {
    const [first, second] = [newHolder(), newHolder()];
    expect([await first.idle(), await second.idle()]).toEqual([0, 1]);
    await passSeconds(61);
    expect(await newHolder().idle()).toBe(0);
    expect([await second.work(61_000), await first.work(61_000)]).toEqual([1, 2]);
  });

  it('cost an idle replica no statement, and a busy one an update every 20 seconds', async () => {
    const holder = newHolder();
    await holder.idle();
    const statements = countStatements(spool.database, /shard_blocks/);
    await holder.work(19_999);
    await holder.idle(600_000);
    expect(statements()).toBe(0);
    for (const nowMs of [601_000, 602_000, 620_999, 621_000]) await holder.work(nowMs);
    expect(statements()).toBe(2);
  });

  it('do not hold up a replica that cannot reserve one', async () => {
    const outside = await holdOpen(spool, 'INSERT INTO shard_blocks VALUES (0, ?, NOW(3), NULL)', [
      Buffer.alloc(16),
    ]);
    const replica = await spool.startSibling();
    await new TaskCalls(replica.call).enqueue(await here.makeQueue(), {});
    expect(await readRows(spool, 'SELECT id FROM shard_blocks')).toEqual([]);
    await outside.end();
    await until('the replica has a block', async () => {
      return (await readRows(spool, 'SELECT id FROM shard_blocks')).length === 1;
    });
    await replica.close();
  });
});
