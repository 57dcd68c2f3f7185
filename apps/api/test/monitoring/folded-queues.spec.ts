// @nightly It runs a real Prometheus.
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { type FaultyReplica, startFaultyReplica } from '@spool/test-bed/support/replicas.js';
import { startSpool, type TestSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { type Prometheus, scrapeWith, startPrometheus } from '../support/prometheus.js';

let spool: TestSpool;
let sibling: FaultyReplica;
let prometheus: Prometheus;
let here: TaskCalls;

const untilValues = (expression: string, values: readonly string[]): Promise<true> =>
  until(
    `${expression} to be ${values.join()}`,
    async () => (await prometheus.query(expression)).join() === values.join(),
  );

beforeAll(async () => {
  spool = await startSpool({ environment: { SPOOL_METRICS_QUEUES: '1' } });
  sibling = await startFaultyReplica(spool);
  here = new TaskCalls(spool.call);
  for (const queue of ['first', 'busy', 'unmanned']) await here.putQueue(queue);
  await here.putQueue('dying', { maxAttempts: 1, deadLetter: { mode: 'discard' } });
  prometheus = await startPrometheus([spool.url, sibling.url], spool.apiKey);
  await untilValues('spool_tasks_died_total{queue="(other)"}', ['0', '0']);
});

afterAll(async () => {
  await prometheus.close();
  await sibling.close();
  await expectConsistent(spool);
  await spool.close();
});

describe('Folded queues in Prometheus', () => {
  it('alert without workers, and when tasks die on two replicas, although their sum looks healthy', async () => {
    await here.enqueueBatch('busy', repeat(400));
    for (let round = 0; round < 4; round += 1) await here.complete(await here.dequeue('busy', { max: 100 }));
    await untilValues('sum(spool_tasks_completed_total{queue="(other)"})', ['400']);
    await here.enqueueBatch('unmanned', repeat(40));
    await here.enqueueBatch('dying', repeat(12));
    // Neither replica sees enough deaths by itself.
    for (const calls of [here, new TaskCalls(sibling.call)])
      await calls.fail(await calls.dequeue('dying', { max: 6 }));

    await untilValues('spool_queues_folded_in_trouble{trouble="dead_tasks_rise"}', ['1', '1']);
    expect(await prometheus.query('spool_queues_folded_in_trouble{trouble="no_workers"}')).toEqual([
      '0',
      '0',
    ]);
    await spool.database.write((sql) =>
      sql.rows(`UPDATE tasks SET ready_at = ready_at - INTERVAL 5 MINUTE, scheduled_at = scheduled_at - INTERVAL 5 MINUTE,
          enqueued_at = enqueued_at - INTERVAL 5 MINUTE`),
    );

    const names = async () => (await prometheus.firing()).map(({ alertname }) => alertname);
    await until(
      'both alerts',
      async () => (await names()).filter((name) => name.includes('Folded')).length === 2,
    );
    expect(new Set(await names())).toEqual(
      new Set(['SpoolFoldedDeadTasksRise', 'SpoolFoldedWithoutWorkers']),
    );
    await untilValues('spool_queues_folded_in_trouble', ['1', '1', '1', '1']);
  });

  it('show a caller no trouble of the queues that it does not cover', async () => {
    const scrape = await scrapeWith(await callerForQueues(spool, ['first', 'busy'], ['read']));
    expect(scrape.value('spool_queues_folded')).toBe(1);
    for (const trouble of ['no_workers', 'dead_tasks_rise'])
      expect(scrape.value('spool_queues_folded_in_trouble', { trouble })).toBe(0);
  });

  it('reset no counter when one is deleted, and another gets a series of its own', async () => {
    for (const queue of ['dying', 'first'])
      expect((await spool.call('DELETE', `/v1/queues/${queue}`)).status).toBe(204);
    await untilValues('spool_queues_folded', ['1', '1']);
    for (const name of [
      'tasks_died_total',
      'tasks_completed_total',
      'task_run_seconds_bucket',
      'task_wait_seconds_sum',
    ])
      expect([name, await prometheus.query(`sum(resets(spool_${name}[5m]))`)]).toEqual([name, ['0']]);
    await untilValues('spool_queues_folded_in_trouble{trouble="dead_tasks_rise"}', ['0', '0']);
  });
});
