// @nightly It waits for real timeouts.
import { once } from 'node:events';
import { request } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { countStatements } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls, untilWaiting } from '@spool/test-bed/support/task-calls.js';
import { LongPollQueues } from '../../src/core/long-poll/long-poll-queues.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);

// Jobs would add to the counts, and the more so the longer a busy machine stretches a window.
beforeAll(() => stopJobs(spool.application));

const callers = 1_000;
const windowMs = 1_000;
/** Far fewer than one for each caller. */
const fewStatements = 80;
const looksForWork = /AS queue_id, TIMESTAMPDIFF/;

describe('A thousand waiting callers', () => {
  const hangUps: AbortController[] = [];

  /** By `node:http`: on a busy machine a thousand calls of `fetch` take longer to start than the first may wait. */
  const waitUntilHangUp = (): Promise<unknown> => {
    const hangUp = new AbortController();
    hangUps.push(hangUp);
    const headers = { authorization: `Bearer ${spool.apiKey}`, 'content-type': 'application/json' };
    const call = request(`${spool.url}/v1/queues/busy/dequeue`, {
      method: 'POST',
      headers,
      signal: hangUp.signal,
    });
    return once(call.end(JSON.stringify({ workerId: 'worker-1', waitMs: limits.waitMs })), 'response');
  };

  it('cost no more statements than one, are woken one a task, and leave nothing when they disconnect', async () => {
    const [statements, looks] = [
      countStatements(spool.database),
      countStatements(spool.database, looksForWork),
    ];
    const countInAWindow = async (): Promise<{ statements: number; looks: number }> => {
      const before = { statements: statements(), looks: looks() };
      await pause(windowMs);
      return { statements: statements() - before.statements, looks: looks() - before.looks };
    };
    await calls.putQueue('busy');
    expect((await countInAWindow()).looks).toBe(0);
    const first = calls.dequeue('busy', { waitMs: limits.waitMs });
    await untilWaiting(spool, 'busy', 1);
    const withOne = await countInAWindow();
    expect(withOne.looks).toBeGreaterThan(0);

    const others = Array.from({ length: callers - 1 }, waitUntilHangUp);
    await untilWaiting(spool, 'busy', callers);
    const withAll = await countInAWindow();
    expect(withAll.looks).toBeLessThanOrEqual(windowMs / 50);
    expect(withAll.statements).toBeLessThanOrEqual(withOne.statements + fewStatements);

    const before = statements();
    await calls.enqueue('busy');
    await calls.complete(await first);
    expect(statements() - before).toBeLessThanOrEqual(2 * fewStatements);
    await untilWaiting(spool, 'busy', callers - 1);

    const ended = Promise.allSettled(others);
    for (const hangUp of hangUps) hangUp.abort();
    expect(new Set((await ended).map(({ status }) => status))).toEqual(new Set(['rejected']));
    await until('a replica without callers', () => spool.application.app.get(LongPollQueues).size === 0);
    const afterwards = await countInAWindow();
    expect(afterwards.looks).toBeLessThanOrEqual(1);
    expect(afterwards.statements).toBeLessThanOrEqual(fewStatements);

    const { id } = await calls.enqueue('busy');
    expect(await calls.task(id)).toMatchObject({ state: 'ENQUEUED', phase: 'ready', attempt: 0 });
    await expectConsistent(spool);
  });
});
