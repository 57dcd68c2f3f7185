import { beforeAll, describe, expect, it } from '@jest/globals';
import type { TaskDetail } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder, until } from '@spool/test-bed/support/eventually.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildInGo, buildTimeoutMs, type Command, setUpPrograms } from './programs.js';
import { type Fault, setUpProxies } from './proxy.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const folder = setUpFolder();
const start = setUpPrograms();
const startProxy = setUpProxies();
let command: Command;

beforeAll(async () => {
  command = await buildInGo('worker', folder());
}, buildTimeoutMs);

const leaseMs = 6_000;
const quick = { seconds: 0 };
const endless = { seconds: 3_600 };

const read = async (id: string, waitMs = 0) =>
  (await spool.call<TaskDetail>('GET', `/v1/tasks/${id}?waitMs=${waitMs}`)).body;
const ended = (id: string) => read(id, 30_000);

describe('The worker in Go', () => {
  /** Starts it behind a proxy, on a thread with these payloads. A task has one attempt. */
  const startOn = async (payloads: unknown[], faults: Record<string, Fault[]> = {}, maxRunMs = 0) => {
    const queue = freshName('work');
    await spool.call('PUT', `/v1/queues/${queue}`, { maxAttempts: 1, maxRunMs });
    const enqueue = async (payload: unknown, delayMs = 0) =>
      (
        await spool.call<TaskDetail>('POST', `/v1/queues/${queue}/tasks`, {
          payload,
          delayMs,
          threadId: queue,
        })
      ).body.id;
    const ids: string[] = [];
    for (const payload of payloads) ids.push(await enqueue(payload));
    const calls: string[] = [];
    const faultOf = (action: string) => {
      calls.push(action);
      return faults[action]?.shift();
    };
    const proxy = await startProxy(spool.url, { faultOf });
    const worker = start(command, {
      SPOOL_URL: proxy.url,
      SPOOL_API_KEY: spool.apiKey,
      SPOOL_QUEUE: queue,
      LEASE_MS: String(leaseMs),
    });
    const [first = '', second = '', third = ''] = ids;
    return { queue, first, second, third, enqueue, calls, proxy, worker };
  };

  it('runs each task once and in order, through 503 and lost responses', async () => {
    const faults = Object.fromEntries(
      ['dequeue', 'cancel-dequeues', 'keepalive', 'exchange'].map((action): [string, Fault[]] => [
        action,
        ['unavailable', 'lose'],
      ]),
    );
    const long = { seconds: leaseMs / 1_000 + 1, text: 'Grüße' };
    const { first, second, worker } = await startOn([long, quick], faults);
    expect(await ended(second)).toMatchObject({ state: 'COMPLETED', attempt: 1 });
    expect(await read(first)).toMatchObject({ state: 'COMPLETED', attempt: 1, result: long });
    await worker.untilPrinted(`started ${second}`);
    expect(worker.lines()).toEqual([`started ${first}`, `started ${second}`]);
    expect(Object.values(faults).flat()).toEqual([]);
    expect(worker.errors()).not.toContain('gave up');
  });

  it('fails a task whose handler throws, and completes one whose result is refused', async () => {
    const payloads = [{ seconds: 'many' }, { ...quick, text: 'x'.repeat(70_000) }, quick];
    const { first, second, third } = await startOn(payloads, { exchange: ['unavailable', 'lose'] });
    expect((await ended(third)).state).toBe('COMPLETED');
    expect(await read(first)).toMatchObject({ state: 'DEAD', history: [{ outcome: 'failed' }] });
    expect(await read(second)).toMatchObject({
      state: 'COMPLETED',
      resultError: expect.stringContaining('result'),
    });
  });

  it.each(['goes away', 'falls silent'])('stops its work within its lease when Spool %s', async (outage) => {
    const keepalive: Fault[] = [];
    const { first, second, proxy, worker } = await startOn([endless, quick], { keepalive });
    await worker.untilPrinted(`started ${first}`);
    if (outage === 'goes away') proxy.close();
    else keepalive.push(...Array<Fault>(100).fill('silent'));
    await worker.untilPrinted(`stopped ${first}`);
    const stoppedAt = Date.now();
    keepalive.length = 0;
    expect(stoppedAt).toBeLessThan(Date.parse((await read(first)).lease?.expiresAt ?? ''));
    if (outage === 'goes away') await proxy.listen();
    expect((await ended(second)).state).toBe('COMPLETED');
    expect((await read(first)).history).toMatchObject([{ outcome: 'lapsed' }]);
  });

  it('goes on when maxRunMs is raised, and stops at the new limit', async () => {
    const { queue, first, worker } = await startOn([endless], {}, 3_000);
    await worker.untilPrinted(`started ${first}`);
    await spool.call('PATCH', `/v1/queues/${queue}`, { maxRunMs: 5_000 });
    await worker.untilPrinted(`stopped ${first}`);
    const { lease } = await read(first);
    expect(Date.now() - Date.parse(lease?.startedAt ?? '')).toBeGreaterThan(3_000);
  });

  it('stops a task that is taken back, and does not settle it', async () => {
    const { first, second, calls, worker } = await startOn([endless, quick]);
    await worker.untilPrinted(`started ${first}`);
    await spool.call('POST', `/v1/tasks/${first}/take-back`, {});
    await worker.untilPrinted(`started ${second}`);
    expect(worker.lines()).toEqual([`started ${first}`, `stopped ${first}`, `started ${second}`]);
    expect((await ended(second)).state).toBe('COMPLETED');
    expect(calls.filter((action) => action === 'exchange')).toHaveLength(1);
  });

  it('finishes its task after SIGTERM, and starts no other', async () => {
    const { first, second, worker } = await startOn([{ seconds: 3 }, quick]);
    await worker.untilPrinted(`started ${first}`);
    worker.terminate();
    expect(await worker.ended).toBe(0);
    expect((await read(first)).state).toBe('COMPLETED');
    expect(await read(second)).toMatchObject({ state: 'ENQUEUED', attempt: 0 });
  });

  it('releases a task that its long poll brings after SIGTERM', async () => {
    const { enqueue, calls, worker } = await startOn([]);
    await until('a long poll', () => calls.includes('dequeue'));
    worker.terminate();
    // Nothing shows when a program has seen a signal, so the task is due a second later.
    const id = await enqueue(quick, 1_000);
    expect(await worker.ended).toBe(0);
    expect(worker.lines()).toEqual([]);
    expect(await read(id)).toMatchObject({ state: 'ENQUEUED', attempt: 0 });
  });
});
