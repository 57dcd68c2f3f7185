// @nightly It starts many programs.
// @builds @spool/examples
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, it } from '@jest/globals';
import { SpoolClient, SpoolProblem, type LeasedTask, type Queues } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool();
const folder = setUpFolder();
const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
const inRepository = (file: string): string => fileURLToPath(new URL(`../../../../${file}`, import.meta.url));
const run = (program: string, ...options: string[]) =>
  promisify(execFile)(program, options, { cwd: folder() });

const expectToWork = async (program: string): Promise<void> => {
  const client = makeClient();
  await client.queues.put('orders');
  const worker = spawn(process.execPath, [program], {
    env: { SPOOL_URL: spool.url, SPOOL_API_KEY: spool.apiKey },
    stdio: 'inherit',
  });
  const exit = once(worker, 'exit');
  const charge = { type: 'order.charge', payload: { id: 'a', customer: 'ann', cents: 500 } };
  const task = await client.tasks
    .enqueueAndWait('orders', charge, { timeoutMs: 90_000 })
    .finally(() => worker.kill('SIGTERM'));
  expect(task.result).toEqual({ receipt: 'receipt-a' });
  expect(await exit).toEqual([0, null]);
};

describe('The built package', () => {
  it('runs the worker of the examples in plain Node', () =>
    expectToWork(inRepository('examples/dist/worker.js')));

  it('runs that worker from a minified bundle, outside the repository', async () => {
    const options = ['--platform', 'node', '--minify', '--file', 'bundle.mjs'];
    await run(
      inRepository('node_modules/.bin/rolldown'),
      inRepository('examples/dist/worker.js'),
      ...options,
    );
    await expectToWork(path.join(folder(), 'bundle.mjs'));
  });

  it('compiles and loads as CommonJS and as an ES module, with only its declared dependencies', async () => {
    const installed = (name: string) => path.join(folder(), 'node_modules', name);
    const { files, dependencies } = JSON.parse(
      await readFile(inRepository('libs/client/package.json'), 'utf8'),
    );
    for (const file of [...files, 'package.json'])
      await cp(inRepository(`libs/client/${file}`), installed(`@spool/client/${file}`), { recursive: true });
    for (const name of Object.keys(dependencies)) {
      await mkdir(path.dirname(installed(name)), { recursive: true });
      await symlink(inRepository(`node_modules/${name}`), installed(name));
    }
    const program = `
      import { SpoolProblem } from '@spool/client';
      import { Outbox } from '@spool/client/outbox';
      import { MemorySpool } from '@spool/client/testing';
      new MemorySpool().client.tasks.get('1').catch((error) => console.log(typeof Outbox, error instanceof SpoolProblem && error.code));`;
    for (const file of ['use.cts', 'use.mts']) await writeFile(path.join(folder(), file), program);
    await run(
      inRepository('node_modules/.bin/tsc'),
      '--ignoreConfig',
      '--strict',
      '--skipDefaultLibCheck',
      '--module',
      'node16',
      'use.cts',
      'use.mts',
    );
    for (const file of ['use.cjs', 'use.mjs'])
      expect((await run(process.execPath, file)).stdout).toBe('function task_not_found\n');
  });
});

const idName = /^(id|promoted|newId|taskId|deadTaskId|restartedFrom|restartedAs|forwardedAs)$/;
const wordingName = /^(leaseToken|detail|reason|heldBy|heldByName|group|nextCursor)$/;

/** Responses without times and wording, with ids numbered by their first appearance. */
const comparable = (responses: unknown[]): unknown => {
  const ids: unknown[] = [];
  const text = JSON.stringify(responses, (name, value: unknown) => {
    if (wordingName.test(name)) return undefined;
    if (name.endsWith('At')) return typeof value;
    // The value includes the time that the call took.
    if (name === 'leaseMs') return Math.round(Number(value) / 10_000);
    const isId = idName.test(name) || name === 'idempotencyKey';
    if (isId && !ids.includes(value)) ids.push(value);
    return isId ? ids.indexOf(value) : value;
  });
  return JSON.parse(text);
};

/** Plays one story, and returns every response. Its times are explicit, so the speed of a clock decides nothing. */
const play = async (spoolClient: SpoolClient, queue: string, configuration: Parameters<Queues['put']>[1]) => {
  const responses: unknown[] = [];
  const note = async (call: Promise<unknown>) =>
    responses.push(await call.catch((error: SpoolProblem) => error.code));
  const { tasks, queues, threads, deadTasks } = spoolClient;
  const leases = new Map<unknown, LeasedTask>();
  const take = async () => {
    const taken = await tasks.dequeue(queue, { workerId: 'w', max: 9 });
    for (const task of taken.tasks) leases.set(task.payload, task);
    responses.push(taken);
    return taken.tasks.map(({ id, leaseToken }) => ({ id, leaseToken }));
  };
  const leaseOf = (payload: string) => ({
    id: leases.get(payload)?.id ?? '',
    leaseToken: leases.get(payload)?.leaseToken ?? '',
  });
  const at = (payload: string, timeMs: number, threadId: string | null = queue) => ({
    payload,
    threadId,
    scheduledAt: new Date(timeMs),
  });
  const error = { message: 'Declined.', type: 'Card' };

  await queues.put('graveyard');
  await note(queues.put(queue, { maxAttempts: 2, keepaliveTimeoutMs: 600_000, ...configuration }));
  await note(
    tasks.enqueueBatch(queue, [
      { ...at('a', 1_000), dedupKey: 'a', tags: ['shop:1'] },
      at('b', 2_000),
      at('c', 3_000),
    ]),
  );
  for (const payload of ['a', 'other'])
    await note(tasks.enqueue(queue, { ...at(payload, 1_000), dedupKey: 'a' }));
  for (const priority of [1, 0, 10])
    await note(tasks.enqueue(queue, { ...at('urgent', 4_000, null), priority, limitKey: 'k' }));
  await take();
  const { id, leaseToken } = leaseOf('a');
  await note(tasks.log(id, { leaseToken, lines: [{ message: 'Charging.' }] }));
  await note(tasks.keepalive(id, { leaseToken, progress: 0.5 }));
  await note(tasks.get(id));
  await note(tasks.failBatch([{ id, leaseToken, error, retryAfterMs: 3_600_000 }]));
  await note(tasks.completeBatch([leaseOf('a'), { ...leaseOf('urgent'), result: 7 }]));
  await note(threads.members(queue));
  await note(tasks.releaseBatch(await take()));
  await note(tasks.reschedule(id, new Date(500)));
  await take();
  await note(tasks.exchange(queue, { fail: [{ ...leaseOf('a'), error }] }));
  await note(tasks.get(id));
  await note(deadTasks.list({ queue }));
  await note(threads.holds({ threadId: queue }));
  await note(threads.resolve(queue, { action: 'retry' }));
  await note(deadTasks.restart({ ids: [id] }));
  await note(threads.hold(queue, { reason: 'audit' }));
  await take();
  await note(threads.release(queue));
  await note(tasks.deleteBatch((await take()).map((lease) => lease.id)));
  for (const dedupMode of ['replace', 'debounce'] as const)
    await note(
      tasks.enqueue(queue, {
        ...at(dedupMode, dedupMode === 'replace' ? 9_000 : 100),
        dedupKey: 'a',
        dedupMode,
      }),
    );
  for (const payload of ['once', 'once', 'twice'])
    await note(tasks.enqueue(queue, at(payload, 9_000), { headers: { 'idempotency-key': queue } }));
  const keyed = { headers: { 'idempotency-key': `${queue}-pause` } };
  await queues.pause(queue, {}, keyed);
  await queues.resume(queue);
  await queues.pause(queue, {}, keyed);
  await take();
  await queues.pause(queue);
  await take();
  await note(tasks.list({ queue }));
  return comparable(responses);
};

/** Plays the story of a schedule, whose own times lie far ahead. */
const playSchedule = async ({ queues, schedules, tasks, deadTasks }: SpoolClient, queue: string) => {
  const responses: unknown[] = [];
  const note = async (call: Promise<unknown>) =>
    responses.push(await call.catch((error: SpoolProblem) => error.code));
  const task = { type: 'report', payload: { format: 'pdf' }, tags: ['nightly'], maxAttempts: 1 };
  const specs = [{ cron: '30 2 */2 * MON', timeZone: 'Europe/Berlin' }];
  const settings = { queue, task, specs, startAt: '2100-03-28T00:00:00Z', overlap: 'queue' } as const;
  const condition = { onlyCreate: true } as const;
  const die = async () => {
    const { tasks: taken } = await tasks.dequeue(queue, { workerId: 'w' });
    await tasks.failBatch(taken.map(({ id, leaseToken }) => ({ id, leaseToken, error: { message: 'No.' } })));
    responses.push(taken);
    return taken.map(({ id }) => id);
  };

  await note(schedules.put(queue, settings));
  for (const maxAttempts of [2, 3]) await note(queues.put(queue, { maxAttempts }, { condition }));
  await note(queues.patch(queue, { backoff: { initialMs: 7 }, limits: { maxInProgress: 5 } }));
  await note(queues.check(queue, { configuration: {} }));
  await note(schedules.put(queue, { ...settings, specs: [{ cron: '0 0 30 2 *' }] }));
  for (const jitterMs of [1, 2]) await note(schedules.put(queue, { ...settings, jitterMs }, { condition }));
  responses.push((await schedules.get(queue)).nextAt);
  await note(schedules.check(queue, { configuration: settings }));
  await note(schedules.pause(queue, { note: 'Audit' }));
  await note(schedules.patch(queue, { task: { priority: 2 }, specs: [{ everyMs: 60_000 }] }));
  await note(schedules.resume(queue));
  await note(schedules.trigger(queue));
  await note(deadTasks.restart({ ids: await die() }));
  await queues.put(`${queue}-dead`);
  await queues.patch(queue, { deadLetter: { mode: 'forward', queue: `${queue}-dead` } });
  await die();
  await note(tasks.list({ queue: `${queue}-dead` }));
  await note(schedules.listRuns(queue));
  await note(schedules.list({ queue }));
  await tasks.enqueue(queue, { payload: 1, tags: ['other', 'reminder-7'], delayMs: 3_600_000 });
  for (const tag of ['reminder-7', 'reminder', 'REMINDER-7', 'nightly'])
    await note(tasks.list({ queue, tag, state: 'ENQUEUED' }));
  await note(schedules.delete(queue));
  await note(schedules.get(queue));
  return comparable(responses);
};

describe('The Spool in memory', () => {
  it('responds as the service does to schedules, patches and tags', async () => {
    const queue = freshName('story');
    expect(await playSchedule(new MemorySpool().client, queue)).toEqual(
      await playSchedule(makeClient(), queue),
    );
  });

  it.each<Parameters<Queues['put']>[1]>([
    {},
    { retryOrder: 'block', onDeath: 'hold' },
    { deadLetter: { mode: 'forward', queue: 'graveyard' }, limits: { perKey: { maxInProgress: 1 } } },
    { deadLetter: { mode: 'discard' }, onDeath: 'hold', retention: { completedMs: 0 } },
  ])('responds as the service does in a queue with %j', async (configuration) => {
    const queue = freshName('story');
    expect(await play(new MemorySpool().client, queue, configuration)).toEqual(
      await play(makeClient(), queue, configuration),
    );
  });
});
