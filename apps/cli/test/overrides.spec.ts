import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLine, commandLineOf } from './support/command-line.js';

const spool = setUpSpool();
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);
const folder = setUpFolder();

const overrides = (...given: string[]) => cli.run(['queues', 'overrides', ...given]);
const printed = async (...given: string[]) => (await cli.run(given)).stdout;
const listed = async (queue: string) => (await cli.json('queues', 'overrides', '--queue', queue))['items'];

describe('The command line: overrides', () => {
  it('says that an export lacks the limits of single keys', async () => {
    const [queue, other] = [await tasks.makeQueue(), await tasks.makeQueue()];
    await overrides('limit', queue, 'acme', '--max-in-progress', '1');
    for (const name of [queue, other]) await overrides('pause', name, 'globex');
    const warning = `The file lacks the own limits of 1 limit key of queue ${queue}.`;
    for (const names of [[], [queue]])
      expect((await cli.run(['export', ...names])).stderr).toContain(warning);
    expect(await cli.run(['export', other])).toMatchObject({ code: 0, stderr: '' });
  });

  it('names a paused key, its reason and who set it, and never calls the queue paused', async () => {
    const queue = await tasks.makeQueue();
    const [head, second] = await tasks.enqueueBatch(
      queue,
      [1, 2].map((payload) => ({ payload, limitKey: 'acme', threadId: queue })),
    );
    const paused = String.raw`paused by key .+ \(down\)`;
    expect((await overrides('pause', queue, 'acme', '--reason', 'down')).stdout).toMatch(new RegExp(paused));
    expect(await tasks.dequeue(queue)).toEqual([]);
    for (const { id } of [head, second]) {
      const explained = await printed('tasks', 'explain', id);
      expect(explained).toMatch(new RegExp(`The key acme of ${queue} is ${paused}`));
      expect(explained).not.toMatch(/The queue|its queue/);
    }
    expect(await printed('next', queue)).toMatch(new RegExp(`key acme ${paused}`));
    expect(await printed('queues', 'show', queue)).toMatch(
      new RegExp(`paused +no\noverride +acme is ${paused}`),
    );
    expect(await printed('audit', '--target', queue)).toMatch(/limit-key.pause +limit key acme .* down/);

    expect((await overrides('resume', queue, 'acme')).stdout).toContain('is not paused');
    expect(await tasks.dequeue(queue)).toMatchObject([{ id: head.id }]);
  });

  it('says when there is no pause and no limit to end', async () => {
    const queue = await tasks.makeQueue();
    await overrides('pause', queue, 'acme');
    await overrides('limit', queue, 'globex', '--max-in-progress', '1');
    for (const [command, key, note] of [
      ['resume', 'acne', /^Nothing changed: the key had no pause/],
      ['resume', 'globex', /^Nothing changed: the key had no pause/],
      ['remove-limits', 'acme', /^Nothing changed: the key had no limits/],
      ['resume', 'acme', /^$/],
      ['remove-limits', 'globex', /^$/],
    ])
      expect(await overrides(command, queue, key)).toMatchObject({
        code: 0,
        stderr: expect.stringMatching(note),
      });
    expect(await printed('queues', 'resume', queue)).toBe(`${queue} was not paused.\n`);
    await tasks.pause(queue);
    expect(await printed('queues', 'resume', queue)).toBe(`${queue} is resumed.\n`);
  });

  it('names the paused key for which a restart waits', async () => {
    const queue = await tasks.makeQueue();
    await makeDead(tasks, queue, [{ limitKey: 'acme' }]);
    await overrides('pause', queue, 'acme', '--reason', 'down');
    const { id } = await new OperationCalls(spool.call).run({ action: 'restart', filter: { queue } });
    expect((await cli.run(['operations', 'show', id])).stderr).toMatch(
      /the key acme of .* is paused by .*\(down\)/,
    );
  });

  it('names the own limit of a key', async () => {
    const queue = await tasks.makeQueue();
    const [, second] = await tasks.enqueueBatch(
      queue,
      [1, 2].map((payload) => ({ payload, limitKey: 'acme' })),
    );
    await overrides('limit', queue, 'acme', '--max-in-progress', '1', '--for', '1h', '--reason', 'flood');
    expect(await tasks.dequeue(queue, { max: 2 })).toHaveLength(1);
    const terms = String.raw`set by key .+ until [\d :-]+ \(flood\)`;
    expect(await printed('tasks', 'explain', second.id)).toMatch(new RegExp(`its own limit, ${terms}`));
    expect(await printed('next', queue)).toMatch(new RegExp(`in_progress_limit of key acme, ${terms}`));
    await overrides('remove-limits', queue, 'acme');
    expect(await tasks.dequeue(queue)).toHaveLength(1);
  });

  it.each([
    [{}, '4', 'no limit of a key. The earlier limits of the key (4 in progress) do not return.'],
    [
      { maxInProgress: 1 },
      '4',
      '1 in progress. The earlier limits of the key (4 in progress) do not return.',
    ],
    [{ maxInProgress: 4 }, '4', '4 in progress.'],
    [{ maxInProgress: 1 }, '1', null],
  ])(
    'says what follows a temporary limit, with perKey %j and %s earlier slots',
    async (perKey, slots, text) => {
      const queue = await tasks.makeQueue({ limits: { perKey } });
      const limit = ['limit', queue, 'acme', '--max-in-progress'];
      expect((await overrides(...limit, slots)).stderr).toBe('');
      expect(await overrides(...limit, '1', '--for', '1h')).toMatchObject({
        code: 0,
        stderr: text === null ? '' : `When these limits end, the queue's setting applies: ${text}\n`,
      });
      const afterwards = { 1: undefined, 4: '4 in progress' }[perKey.maxInProgress];
      for (const shown of [
        await printed('queues', 'show', queue),
        (await overrides('list', '-q', queue)).stdout,
      ])
        expect(/, then (no limit|\d in progress)/.exec(shown)?.[1]).toBe(
          perKey.maxInProgress ? afterwards : 'no limit',
        );
      expect((await overrides(...limit, '1', '--for', '1h', '--json')).stderr).toBe('');
    },
  );

  it('sets a temporary limit with an API key that may not read the queue', async () => {
    const queue = await tasks.makeQueue();
    const { body } = await spool.call('POST', '/v1/api-keys', { name: queue, scopes: ['operate'] });
    const limit = ['queues', 'overrides', 'limit', queue, 'acme', '--rate', '1/1s', '--until', '+1h'];
    expect(await commandLine({ SPOOL_URL: spool.url, SPOOL_API_KEY: body.key }).run(limit)).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('the "perKey" limits of the queue apply'),
    });
  });

  it.each([[['pause']], [['limit', '--max-in-progress', '1']]])(
    'says how to restore the end that %j removed',
    async (command) => {
      const given = [...command, await tasks.makeQueue(), 'acme'];
      const { stdout } = await overrides(...given, '--for', '1h');
      const [, options] = /no longer end.*, add (.*)/.exec((await overrides(...given)).stderr);
      expect((await overrides(...given, ...options.split(' '))).stdout).toBe(stdout);
    },
  );

  it('lists paused keys with their queue, whose second pause keeps its reason', async () => {
    const queue = await tasks.makeQueue();
    await overrides('pause', queue, 'acme');
    expect(await printed('queues')).toMatch(new RegExp(`^${queue} .* key acme$`, 'm'));
    await overrides('pause', queue, 'bolt');
    await printed('queues', 'pause', queue, '--reason', 'moving');
    expect((await cli.run(['queues', 'pause', queue])).stderr).toBe('It was already paused (moving).\n');
    expect(await printed('queues')).toMatch(new RegExp(`^${queue} .* moving; 2 keys$`, 'm'));
    expect((await cli.run(['queues', 'resume', queue])).stderr).toContain('still has 2 paused keys');
  });

  it('says when a longer pause stays', async () => {
    const queue = await tasks.makeQueue();
    expect((await overrides('pause', queue, 'acme')).stderr).toBe('');
    expect((await overrides('pause', queue, 'acme', '--for', '1m')).stderr).toContain('--shorten');
    expect(await overrides('pause', queue, 'acme', '--until', '+1m', '--shorten')).toMatchObject({
      stdout: expect.stringContaining('until'),
      stderr: '',
    });
  });
});

describe('The command line: the keys of overrides', () => {
  it.each([
    ['-a', '-a'],
    ['--json', '--json'],
    ['a\u202eb', String.raw`a\u202eb`],
  ])('takes the key %j as text', async (limitKey, shown) => {
    const queue = await tasks.makeQueue();
    const { stdout } = await overrides('pause', queue, '--', limitKey);
    expect(await listed(queue)).toMatchObject([{ limitKey }]);
    const lists = [await printed('queues', 'show', queue), (await overrides('list', '-q', queue)).stdout];
    for (const text of [stdout, ...lists]) expect(text).toContain(shown);
  });

  it('refuses bad arguments, and pauses nothing', async () => {
    const queue = await tasks.makeQueue();
    for (const given of [
      ['overrides', 'pause', queue],
      ['overrides', 'pause', queue, ''],
      ['overrides', 'pause', queue, 'a', '--for', '1m', '--until', '+1m'],
      ['overrides', 'limit', queue, 'a'],
      ['overrides', 'limit', queue, 'a', '--rate', 'none'],
      ['overrides', queue],
      ['pause', queue, 'a'],
    ])
      expect([given, (await cli.run(['queues', ...given])).code]).toEqual([given, 2]);
    expect(await listed(queue)).toEqual([]);
    expect(await cli.json('queues', 'show', queue)).toMatchObject({ paused: false });
  });

  it('reports that Spool refuses a key with control characters', async () => {
    const queue = await tasks.makeQueue();
    const { code, stderr } = await overrides('pause', queue, 'a\u001b[2J');
    expect([code, await listed(queue)]).toEqual([1, []]);
    expect(stderr).toContain('without control characters');
    expect(stderr).not.toContain('\u001b');
  });

  it('shows only the first overrides of a queue', async () => {
    const queue = await tasks.makeQueue();
    for (const key of 'abcdefg') await overrides('pause', queue, key);
    expect(await printed('queues', 'show', queue)).toMatch(/ e is paused.*\noverride +and more.*\nenqueued/);
  });

  it('neither exports overrides nor changes them when it applies a file', async () => {
    const queue = await tasks.makeQueue();
    const exported = await printed('export', queue);
    await overrides('pause', queue, 'acme');
    await overrides('limit', queue, 'acme', '--rate', '1/1s');
    const before = await listed(queue);
    expect(await printed('export', queue)).toBe(exported);

    const file = path.join(folder(), 'spool.yaml');
    await writeFile(file, `queues:\n  ${queue}: { limits: { perKey: { maxInProgress: 3 } } }\n`);
    expect(await cli.run(['apply', file, '--yes'])).toMatchObject({ code: 0 });
    expect(await listed(queue)).toEqual(before);
    expect(before).toMatchObject([{ pause: {}, limits: { rate: { tasks: 1 } } }]);
  });
});
