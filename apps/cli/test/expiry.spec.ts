// @slow It starts many processes for an optional feature.
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import type { TaskSummary } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { codeOf } from '@spool/test-bed/support/manual.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);
const folder = setUpFolder();

const printed = async (...given: string[]) => (await cli.run(given)).stdout;
const ttlOf = ({ expiresAt = '', scheduledAt }: TaskSummary) =>
  Date.parse(expiresAt) - Date.parse(scheduledAt);
const later = '2999-01-02T03:04:05.000Z';

describe('The command line: expiry', () => {
  it.each([
    ['--batch', '1'],
    ['--join', '{"payload":0}'],
  ])('warns once of tasks that expire before they are due, with %s', async (option, value) => {
    const given = ['enqueue', await tasks.makeQueue(), '1', '2', '--delay', '1h', option, value];
    const { stderr } = await cli.run([...given, '--expires-at', '+5m']);
    expect(stderr.match(/expires before it is due/g)).toHaveLength(1);
    expect((await cli.run([...given, '--expires-at', '+2h'])).stderr).toBe('');
  });

  it('lists the tasks that have expired', async () => {
    const queue = await tasks.makeQueue({ onExpiry: 'cancel' });
    await tasks.enqueue(queue);
    const { id } = await tasks.enqueue(queue, { ttlMs: 1 });
    expect(await printed('tasks', 'wait', id)).toMatch(/\nexpired +yes\n/);
    expect(await printed('tasks', '-q', queue, '--expired')).toMatch(/^.*\n.*CANCELLED expired.*\n$/);
  });

  it('sets, keeps and removes the time to live of a queue', async () => {
    const queue = await tasks.makeQueue();
    const set = (...given: string[]) => printed('queues', 'set', queue, ...given);
    await set('--ttl', '5m', '--on-expiry', 'cancel');
    expect(await set('--max-attempts', '2')).toMatch(/time to live +5m\non expiry +cancel\n/);
    expect(await set('--ttl', 'none')).toMatch(/time to live +none\non expiry +cancel\n/);
  });

  it('gives tasks the expiry of an option, unless they have their own', async () => {
    const queue = await tasks.makeQueue();
    const csv = `payload,ttlMs,expiresAt\n1,,\n2,60000,\n3,2m,\n4,,${later}\n`;
    expect(await cli.run(['enqueue', queue, '--tasks', '--ttl', '1h', '--delay', '1d'], csv)).toMatchObject({
      code: 0,
    });
    const { ids } = await cli.json<{ ids: string[] }>('enqueue', queue, '5', '--expires-at', later);

    const listed = (await tasks.tasks({ queue })).toReversed();
    expect(listed.slice(0, 3).map(ttlOf)).toEqual([hourMs, 60_000, 120_000]);
    expect(listed.slice(3)).toMatchObject([{ expiresAt: later }, { expiresAt: later }]);
    expect(await printed('tasks', 'show', ...ids)).toMatch(/expiry +2999-01-02 03:04:05\n/);
  });

  it.each([[['--ttl', '0']], [['--ttl', '1h', '--expires-at', later]]])('refuses %j', async (given) => {
    const queue = await tasks.makeQueue();
    expect(await cli.run(['enqueue', queue, '1', ...given])).toMatchObject({ code: 2 });
    expect(await tasks.tasks({ queue })).toEqual([]);
  });

  it('applies and exports the expiry of queues and schedules', async () => {
    const file = path.join(folder(), 'spool.yaml');
    const schedule = "{ queue: prices, task: { payload: 1, ttlMs: 1h }, specs: [{ cron: '@yearly' }] }";
    await writeFile(
      file,
      `queues: { prices: { ttlMs: 5m, onExpiry: cancel } }\nschedules: { update: ${schedule} }`,
    );
    expect(await cli.run(['apply', file, '--yes'])).toMatchObject({ code: 0 });
    expect(await cli.json('export', 'prices')).toMatchObject({
      queues: { prices: { ttlMs: 300_000, onExpiry: 'cancel' } },
      schedules: { update: { task: { ttlMs: hourMs } } },
    });
    expect(await printed('schedules', 'show', 'update')).toMatch(/time to live +1h\n/);
  });
});

it('The guide to expiry shows a request that the service accepts', async () => {
  const body = JSON.parse(codeOf('docs/guides/expiry.md', 'json'));
  expect(ttlOf(await tasks.enqueue(await tasks.makeQueue(), body))).toBe(300_000);
});
