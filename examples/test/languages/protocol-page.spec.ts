// @slow waits for real leases
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { exchangeRequest, keepaliveBatch, type TaskDetail, workerPauseRequest } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf } from '@spool/test-bed/support/manual.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { setUpPrograms } from './programs.js';
import { type Fault, setUpProxies } from './proxy.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const folder = setUpFolder();
const start = setUpPrograms();
const startProxy = setUpProxies();

const blocksIn = (wanted: string): string[] =>
  codeBlocksOf('docs/reference/worker-protocol.md').flatMap(({ language, code }) =>
    language === wanted ? code : [],
  );

beforeAll(async () => {
  const [worker = '', handler = ''] = blocksIn('js');
  await writeFile(path.join(folder(), 'worker.mjs'), worker);
  await writeFile(path.join(folder(), 'handler.mjs'), handler);
});

const quick = { ms: 0 };
const endless = { ms: 3_600_000 };
const shortLeaseMs = 3_000;

const read = async (id: string, waitMs = 0) =>
  (await spool.call<TaskDetail>('GET', `/v1/tasks/${id}?waitMs=${waitMs}`)).body;
const ended = (id: string) => read(id, 30_000);

interface Options {
  readonly leaseMs?: number;
  readonly maxRunMs?: number;
  readonly faults?: Record<string, Fault[]>;
  readonly rewrite?: (body: string) => string;
}

/** Starts the worker behind a proxy, on a thread with these payloads. A task has one attempt. */
const startOn = async (
  payloads: unknown[],
  { leaseMs = 30_000, maxRunMs = 0, faults = {}, ...options }: Options = {},
) => {
  const queue = freshName('work');
  await spool.call('PUT', `/v1/queues/${queue}`, { maxAttempts: 1, maxRunMs });
  const ids: string[] = [];
  for (const payload of payloads)
    ids.push(
      (await spool.call<TaskDetail>('POST', `/v1/queues/${queue}/tasks`, { payload, threadId: queue })).body
        .id,
    );
  const calls: string[] = [];
  const faultOf = (action: string) => {
    calls.push(action);
    return faults[action]?.shift();
  };
  const proxy = await startProxy(spool.url, { faultOf, ...options });
  const worker = start([process.execPath, path.join(folder(), 'worker.mjs')], {
    SPOOL_URL: proxy.url,
    SPOOL_API_KEY: spool.apiKey,
    SPOOL_QUEUE: queue,
    LEASE_MS: String(leaseMs),
  });
  const [first = '', second = '', third = ''] = ids;
  return { queue, first, second, third, calls, worker };
};

describe('The page of the worker protocol', () => {
  it('shows valid requests', () => {
    const [exchange, , pause, keepalives] = blocksIn('json').map((code): unknown => JSON.parse(code));
    expect(exchangeRequest.safeParse(exchange).error).toBeUndefined();
    expect(workerPauseRequest.safeParse(pause).error).toBeUndefined();
    expect(keepaliveBatch.safeParse(keepalives).error).toBeUndefined();
  });
});

describe('The worker on that page', () => {
  it('makes one call per task, whether it completes or fails', async () => {
    const { second, third, calls } = await startOn([quick, null, quick]);
    expect(await ended(third)).toMatchObject({ state: 'COMPLETED', result: quick });
    expect(calls.slice(0, 4)).toEqual(['dequeue', 'exchange', 'exchange', 'exchange']);
    expect((await read(second)).history).toMatchObject([
      { error: { type: 'TypeError', stack: expect.stringContaining('handler.mjs') } },
    ]);
  });

  it('sends a keepalive first if little of the lease is left', async () => {
    const { first, calls } = await startOn([quick], {
      rewrite: (body) => body.replace(/"leaseMs":\d+/, '"leaseMs":10000'),
    });
    expect((await ended(first)).state).toBe('COMPLETED');
    expect(calls.slice(0, 3)).toEqual(['dequeue', 'keepalive', 'exchange']);
  });

  it('completes a task whose result is refused, and says why', async () => {
    const { first } = await startOn([{ ...quick, text: 'x'.repeat(70_000) }]);
    expect((await ended(first)).resultError).toContain('payload_too_large');
  });

  it('runs a task that outlasts its lease once, through 503 and lost responses', async () => {
    const both = (): Fault[] => ['unavailable', 'lose'];
    const faults = { dequeue: both(), 'cancel-dequeues': both(), keepalive: both(), exchange: both() };
    const { first, second, worker } = await startOn([{ ms: shortLeaseMs + 500 }, quick], {
      leaseMs: shortLeaseMs,
      faults,
    });
    for (const id of [first, second])
      expect(await ended(id)).toMatchObject({ state: 'COMPLETED', attempt: 1 });
    await worker.untilPrinted(`started ${second}`);
    expect(worker.lines()).toEqual([`started ${first}`, `started ${second}`]);
    expect(Object.values(faults).flat()).toEqual([]);
  });

  it.each<[string, Options, Fault[]]>([
    ['keepalives hang', { leaseMs: shortLeaseMs }, Array<Fault>(100).fill('silent')],
    ['maxRunMs is shorter than the timeout', { maxRunMs: shortLeaseMs }, []],
  ])('stops its handler while it still has the lease, when %s', async (_title, options, faults) => {
    const keepalive: Fault[] = [];
    const { first, worker } = await startOn([endless], { ...options, faults: { keepalive } });
    // After a slow dequeue, the handler starts only if a keepalive succeeds. So the faults begin after the start.
    await worker.untilPrinted(`started ${first}`);
    keepalive.push(...faults);
    await worker.untilPrinted(`stopped ${first}`);
    expect((await read(first)).state).toBe('IN_PROGRESS');
  });

  it('goes on with a task whose maxRunMs is raised', async () => {
    const { queue, first, worker } = await startOn([{ ms: 4_500 }], { maxRunMs: 4_000 });
    await worker.untilPrinted(`started ${first}`);
    await spool.call('PATCH', `/v1/queues/${queue}`, { maxRunMs: 60_000 });
    expect((await ended(first)).state).toBe('COMPLETED');
  });

  it('stops a task that is taken back, and finishes only its running task after SIGTERM', async () => {
    const { first, second, third, worker } = await startOn([endless, { ms: 1_500 }, quick], {
      leaseMs: shortLeaseMs,
    });
    await worker.untilPrinted(`started ${first}`);
    await spool.call('POST', `/v1/tasks/${first}/take-back`, {});
    await worker.untilPrinted(`started ${second}`);
    worker.terminate();
    expect(await worker.ended).toBe(0);
    expect(worker.lines()).toEqual([`started ${first}`, `stopped ${first}`, `started ${second}`]);
    expect((await read(second)).state).toBe('COMPLETED');
    expect(await read(third)).toMatchObject({ state: 'ENQUEUED', attempt: 0 });
  });
});
