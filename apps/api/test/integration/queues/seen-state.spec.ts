import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, setUpReplica } from '@spool/test-bed/support/task-calls.js';

const { spool, here } = setUpReplica();

const own = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
const colleague = async () => {
  const { key } = await own().apiKeys.create({ name: 'legal', scopes: ['operate', 'read'] });
  return new SpoolClient({ url: spool.url, apiKey: key });
};
const expectConflict = (call: Promise<unknown>, text: string) =>
  expect(call).rejects.toMatchObject({ code: 'conflict', message: expect.stringContaining(text) });

describe('A change of a key that names what it saw', () => {
  it.each([
    ['reason', () => own(), { reason: 'LEGAL HOLD', forMs: hourMs }],
    ['author', colleague, { forMs: hourMs }],
    ['end', () => own(), {}],
    ['kind of end', () => own(), {}],
  ])('leaves a second pause with another %s', async (what, clientOf, request) => {
    const [queue, { overrides }] = [await here.makeQueue(), own()];
    const { pause } = await overrides.pause(queue, 'acme', { reason: 'down', forMs: hourMs, seen: null });
    const seen = what === 'end' ? pause : { ...pause, until: undefined };
    await (await clientOf()).overrides.pause(queue, 'acme', request);
    const [later] = (await overrides.list({ queue })).items;

    await expectConflict(overrides.resume(queue, 'acme', { seen }), 'a new pause');
    await expectConflict(overrides.pause(queue, 'acme', { seen }), 'a new pause');
    await expectConflict(overrides.pause(queue, 'acme', { seen: null }), 'a new pause');

    expect((await overrides.list({ queue })).items).toEqual([later]);
    expect(await overrides.resume(queue, 'acme', { seen: later.pause })).toMatchObject({ pause: null });
    await expectConflict(overrides.pause(queue, 'acme', { seen: later.pause }), 'has ended');
  });

  it('leaves newer limits, and does not mind a pause', async () => {
    const [queue, { overrides }] = [await here.makeQueue(), own()];
    const { limits: seen } = await overrides.setLimits(queue, 'acme', { maxInProgress: 2, seen: null });
    const rate = { tasks: 1, perMs: 1_000 };
    const { limits } = await overrides.setLimits(queue, 'acme', { maxInProgress: 2, rate, reason: 'flood' });
    await overrides.pause(queue, 'acme');

    await expectConflict(overrides.setLimits(queue, 'acme', { maxInProgress: 1, seen }), '(flood)');
    await expectConflict(overrides.setLimits(queue, 'acme', { maxInProgress: 1, seen: null }), '(flood)');
    await expectConflict(overrides.removeLimits(queue, 'acme', { seen }), '(flood)');
    expect(await overrides.removeLimits(queue, 'acme', { seen: limits })).toMatchObject({ limits: null });
  });

  it('succeeds for one of several callers who saw the same', async () => {
    const queue = await here.makeQueue();
    const calls = ['a', 'b', 'c'].map((reason) =>
      own().overrides.pause(queue, 'acme', { reason, seen: null }),
    );
    expect((await Promise.allSettled(calls)).filter(({ status }) => status === 'fulfilled')).toHaveLength(1);
  });
});

const seenOf = ({ paused, pauseReason, note, version, updatedAt }) => ({
  paused,
  reason: pauseReason ?? note ?? null,
  version,
  updatedAt,
});

describe.each([
  { kind: 'queues', member: 'reason', patch: { maxAttempts: 2 } },
  { kind: 'schedules', member: 'note', patch: { specs: [{ cron: '0 3 * * *' }] } },
])('A pause or resume of $kind that names what it saw', ({ kind, member, patch }) => {
  it('leaves a later pause, and does not mind a new configuration', async () => {
    const name = await here.makeQueue();
    await own().schedules.put(name, { queue: name, task: { payload: 1 }, specs: [{ cron: '0 2 * * *' }] });
    const calls = own()[kind];
    const running = seenOf(await calls.get(name));
    const seen = seenOf(await calls.pause(name, { [member]: 'deploy', seen: running }));
    const later = seenOf(await calls.pause(name, { [member]: 'LEGAL HOLD' }));

    await expectConflict(calls.resume(name, { seen }), 'LEGAL HOLD');
    await expectConflict(calls.pause(name, { seen: running }), 'LEGAL HOLD');

    await calls.patch(name, patch);
    expect(await calls.resume(name, { seen: later })).toMatchObject({ paused: false });
  });
});

it('A breaker stays open if it has got a reason that the caller did not see', async () => {
  const [queue, { queues }] = [await here.makeQueue({ breaker: {} }), own()];
  const open = async (request: object) => {
    const { state, since, reason } = (await queues.openBreaker(queue, request)).breakerStatus;
    return { state, since, reason };
  };
  const seen = await open({ seen: { state: 'closed', since: null, reason: null } });
  const later = await open({ reason: 'maintenance' });

  await expectConflict(queues.closeBreaker(queue, { seen }), 'maintenance');
  expect((await queues.closeBreaker(queue, { seen: later })).breakerStatus.state).toBe('closed');
});

it('A response has the name of an API key only for a caller who may see names', async () => {
  const [queue, legal, threadId] = [await here.makeQueue(), await colleague(), freshName('thread')];
  const { id } = await here.enqueue(queue, { limitKey: 'acme' });
  await here.enqueue(queue, { threadId });
  await legal.overrides.pause(queue, 'acme');
  await legal.threads.hold(threadId, { reason: 'audit' });
  const paths = [
    `overrides?queue=${queue}`,
    `limit-keys?queue=${queue}`,
    `tasks/${id}/explain`,
    `threads/${threadId}`,
  ];
  const { key } = await own().apiKeys.create({ name: 'reader', scopes: ['read'] });

  for (const path of paths) {
    expect(JSON.stringify((await spool.call('GET', `/v1/${path}`)).body)).toContain('ByName":"legal"');
    const plain = JSON.stringify((await spool.callWith(key)('GET', `/v1/${path}`)).body);
    expect([plain.includes('By":"key:'), plain.includes('legal')]).toEqual([true, false]);
  }
});
