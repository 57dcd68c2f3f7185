// @nightly It runs a real HAProxy.
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { startHaproxy } from '@spool/test-bed/haproxy.js';
import { findFreePort } from '@spool/test-bed/replica.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { noBackoff, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { setUpPushes } from '../support/push-calls.js';

const spool = setUpSpool({ environment: loopbackAllowed });
const here = new TaskCalls(spool.call);
const { cleanUps, patch, untilState } = setUpPushes(spool);

/** It gives up after 1.1 s, with the status that the path of the request names. */
const configurationOf = (port: number, receiverPort: number): string => `
defaults
  mode http
  timeout connect 5s
  timeout client 30s
  timeout server 1100ms
listen gateway
  bind 127.0.0.1:${port}
  monitor-uri /up
  http-request set-var(txn.path) path
  http-after-response set-status 503 if { status 504 } { var(txn.path) -m str /503 }
  http-after-response set-status 524 if { status 504 } { var(txn.path) -m str /524 }
  server receiver 127.0.0.1:${receiverPort}
`;

describe('Behind an HAProxy that gives up before a slow handler ends', () => {
  it('no two tasks of a thread overlap, and none is lost', async () => {
    const [running, overlaps, done] = [new Set(), [], new Map()];
    const receiver = await startReceiver(async ({ task: { id, threadId, payload, attempt }, response }) => {
      if (running.has(threadId)) overlaps.push(id);
      running.add(threadId);
      const isSlow = payload === 1 && attempt === 1;
      await pause(isSlow ? 2_200 : 0);
      running.delete(threadId);
      if (!isSlow) done.set(threadId, [...(done.get(threadId) ?? []), payload]);
      response.end();
    });
    const port = await findFreePort();
    const gateway = await startHaproxy(configurationOf(port, receiver.port));
    cleanUps.push(receiver.close, () => gateway.close());
    await until('the gateway', () => {
      gateway.requireAlive();
      return fetch(`http://127.0.0.1:${port}/up`).then(
        ({ ok }) => ok,
        () => false,
      );
    });
    const steps = [0, 1, 2, 3];
    const threads = [];
    for (const [status, lookahead] of [
      [504, 0],
      [503, 10],
      [524, 0],
    ]) {
      const push = { url: `http://127.0.0.1:${port}/${status}`, timeoutMs: 4_000, graceMs: 100 };
      const queue = await here.makeQueue({ backoff: noBackoff, retryOrder: 'block', lookahead, push });
      cleanUps.push(() => patch(queue, { push: null }));
      for (const threadId of [`a-${status}`, `b-${status}`])
        threads.push({
          status,
          threadId,
          tasks: await here.enqueueBatch(
            queue,
            steps.map((payload) => ({ threadId, payload })),
          ),
        });
    }
    for (const { status, threadId, tasks } of threads) {
      await untilState(tasks[3].id, 'COMPLETED');
      expect((await here.task(tasks[1].id)).history[0].error.type).toBe(`HTTP_${status}`);
      expect(done.get(threadId)).toEqual(steps);
    }
    expect(overlaps).toEqual([]);
  });
});
