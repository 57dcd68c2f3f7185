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

const [program = '', handler = ''] = blocksIn('js');

/** Prints what happens to the page's handler. Some payloads make it misbehave. */
const watchedHandler = `import { handle as shown } from './shown.mjs';
  export async function handle(task, signal) {
    console.log('started', task.id);
    if (task.payload?.returnsBigInt) return 1n;
    if (task.payload?.errorLength) throw new Error('x'.repeat(task.payload.errorLength));
    try {
      return await shown(task, task.payload?.ignoresSignal ? undefined : signal);
    } finally {
      if (signal.aborted) console.log('stopped', task.id);
    }
  }`;

beforeAll(async () => {
  await writeFile(path.join(folder(), 'shown.mjs'), handler);
  await writeFile(path.join(folder(), 'handler.mjs'), watchedHandler);
});

const quick = { ms: 0 };
const endless = { ms: 3_600_000 };
const shortLeaseMs = 3_000;

const read = async (id: string, waitMs = 0) =>
  (await spool.call<TaskDetail>('GET', `/v1/tasks/${id}?waitMs=${waitMs}`)).body;
const ended = (id: string) => read(id, 30_000);

interface Options {
  readonly leaseMs?: number;
  readonly graceMs?: number;
  readonly hasThread?: boolean;
  readonly maxRunMs?: number;
  readonly faults?: Record<string, Fault[]>;
  readonly rewrite?: (body: string) => string;
}

/** Starts the worker behind a proxy, on a thread with these payloads. A task has one attempt. */
const startOn = async (
  payloads: unknown[],
  {
    leaseMs = 30_000,
    graceMs = 20_000,
    hasThread = true,
    maxRunMs = 0,
    faults = {},
    ...options
  }: Options = {},
) => {
  const queue = freshName('work');
  await spool.call('PUT', `/v1/queues/${queue}`, { maxAttempts: 1, maxRunMs });
  const threadId = hasThread ? queue : undefined;
  const ids: string[] = [];
  for (const payload of payloads)
    ids.push(
      (await spool.call<TaskDetail>('POST', `/v1/queues/${queue}/tasks`, { payload, threadId })).body.id,
    );
  const calls: string[] = [];
  const faultOf = (action: string) => {
    calls.push(action);
    return faults[action]?.shift();
  };
  const proxy = await startProxy(spool.url, { faultOf, ...options });
  const file = path.join(folder(), `${queue}.mjs`);
  await writeFile(
    file,
    program
      .replace(/(?<=const keepaliveTimeoutMs = )\w+/, String(leaseMs))
      .replace(/(?<=const graceMs = )\w+/, String(graceMs)),
  );
  const worker = start([process.execPath, file], {
    SPOOL_URL: proxy.url,
    SPOOL_API_KEY: spool.apiKey,
    SPOOL_QUEUE: queue,
  });
  const [first = '', second = '', third = ''] = ids;
  return { queue, ids, first, second, third, calls, worker };
};

describe('The page of the worker protocol', () => {
  it('shows valid requests', () => {
    const [exchange, pause, keepalives] = blocksIn('json').map((code): unknown => JSON.parse(code));
    expect(exchangeRequest.safeParse(exchange).error).toBeUndefined();
    expect(workerPauseRequest.safeParse(pause).error).toBeUndefined();
    expect(keepaliveBatch.safeParse(keepalives).error).toBeUndefined();
  });
});

describe('The worker on that page', () => {
  it('runs ten tasks at once, and refills a slot while the others are busy', async () => {
    const payloads = [...Array.from({ length: 9 }, () => endless), { ms: 1_000 }, endless, quick];
    const { ids, worker } = await startOn(payloads, { hasThread: false });
    await worker.untilPrinted(`started ${ids[10]}`);
    const states = await Promise.all(ids.map(async (id) => (await read(id)).state));
    expect(states).toEqual([...Array<string>(9).fill('IN_PROGRESS'), 'COMPLETED', 'IN_PROGRESS', 'ENQUEUED']);
  });

  it('reports results and errors', async () => {
    const { second, third } = await startOn([quick, null, quick]);
    expect(await ended(third)).toMatchObject({ state: 'COMPLETED', result: quick });
    expect((await read(second)).history).toMatchObject([
      { error: { type: 'TypeError', stack: expect.stringContaining('shown.mjs') } },
    ]);
  });

  it('sends a keepalive first if little of the lease is left', async () => {
    const { first, calls } = await startOn([quick], {
      rewrite: (body) => body.replace(/"leaseMs":\d+/, '"leaseMs":10000'),
    });
    expect((await ended(first)).state).toBe('COMPLETED');
    expect(calls.filter((call) => call !== 'dequeue')).toEqual(['keepalive', 'complete']);
  });

  it('reports an outcome without the content that cannot be sent', async () => {
    const { first, second, third } = await startOn([
      { ...quick, text: 'x'.repeat(70_000) },
      { returnsBigInt: true },
      { errorLength: 9_000_000 },
    ]);
    expect((await ended(first)).resultError).toContain('payload_too_large');
    expect((await ended(second)).resultError).toBe('Not JSON');
    expect((await ended(third)).history).toMatchObject([{ error: { type: 'ERROR_REFUSED' } }]);
  });

  it('keeps the lease alive while it repeats a report', async () => {
    const faults = { complete: Array<Fault>(5).fill('unavailable') };
    const { first } = await startOn([quick], { leaseMs: shortLeaseMs, faults });
    expect(await ended(first)).toMatchObject({ state: 'COMPLETED', attempt: 1 });
  });

  it('runs a task that outlasts its lease once, through 503 and lost responses', async () => {
    const both = (): Fault[] => ['unavailable', 'lose'];
    const faults = { dequeue: both(), 'cancel-dequeues': both(), keepalive: both(), complete: both() };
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

  it('starts the next task of a thread only after a handler without a lease has returned', async () => {
    const { first, second, worker } = await startOn([{ ms: 4_000, ignoresSignal: true }, quick], {
      leaseMs: shortLeaseMs,
    });
    await worker.untilPrinted(`started ${first}`);
    await spool.call('POST', `/v1/tasks/${first}/take-back`, {});
    expect(await ended(second)).toMatchObject({ state: 'COMPLETED', attempt: 1 });
    await worker.untilPrinted(`started ${second}`);
    expect(worker.lines()).toEqual([`started ${first}`, `stopped ${first}`, `started ${second}`]);
  });

  it('stops and releases a task that outlasts the grace after SIGTERM', async () => {
    const { first, worker } = await startOn([endless], { graceMs: 500 });
    await worker.untilPrinted(`started ${first}`);
    worker.terminate();
    expect(await worker.ended).toBe(0);
    expect(worker.lines()).toEqual([`started ${first}`, `stopped ${first}`]);
    expect(await read(first)).toMatchObject({ state: 'ENQUEUED', attempt: 0 });
  });
});
