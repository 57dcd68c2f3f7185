import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLine, commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);
const folder = setUpFolder();

const fileWith = async (text: string): Promise<string> => {
  const file = path.join(folder(), freshName('input'));
  await writeFile(file, text);
  return file;
};

/** Completes the tasks of a queue one by one; returns them in that order. */
const drain = async (queue: string): Promise<{ id: string; payload?: unknown }[]> => {
  const held = await tasks.dequeue(queue);
  if (held.length === 0) return [];
  await tasks.complete(held);
  return [...held, ...(await drain(queue))];
};

/** An export of one thread. Each payload is the second at which its task first ran. */
const exportOf = (format: string, queue: string, seconds: readonly number[]): string => {
  const diedAt = '2026-01-02T00:00:00.000Z';
  const lines = seconds.map((payload) => {
    const history = [{ attempt: 1, startedAt: `2026-01-01T00:00:0${payload}.000Z` }];
    return format === 'jsonl'
      ? JSON.stringify({ queue, threadId: 't', diedAt, payload, history })
      : `${queue},t,${diedAt},${payload},"${JSON.stringify(history).replaceAll('"', '""')}"`;
  });
  return [format === 'csv' ? 'queue,threadId,diedAt,payload,history' : '', ...lines].join('\n');
};

describe('spool enqueue', () => {
  it.each([
    ['{"threadId":"c","payload":1}\n{"payload":2}\n', /^Warning: The payload of line 1 .* add --tasks\.\n$/],
    [exportOf('jsonl', 'orders', [1]), /^Warning: .* add --tasks\.\n$/],
    ['[1,2]\n', /^Warning: Line 1 is an array.* use --array\.\n$/],
    ['[1,2]\n[3,4]\n{"payload":1,"order":2}\n', /^$/],
  ])('takes %j as payloads, and names a flag that may be missing', async (text, warning) => {
    const enqueue = ['enqueue', await tasks.makeQueue()];
    const file = ['--file', await fileWith(text)];
    for (const options of [[], file, [...file, '--dry-run']])
      expect(await cli.run([...enqueue, ...options], text)).toMatchObject({
        code: 0,
        stderr: expect.stringMatching(warning),
      });
  });

  it('makes payloads of the rows of CSV, and names that flag without it', async () => {
    const enqueue = [
      'enqueue',
      await tasks.makeQueue(),
      '--file',
      await fileWith('order,sum\n17,2.50\n'),
    ] as const;
    expect(await cli.run(enqueue)).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/line 1: It looks like CSV.*--tasks.*--rows/),
    });
    expect(await cli.run([...enqueue, '--thread-from', 'order'])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('needs --rows'),
    });
    expect(await cli.run([...enqueue, '--rows', '--thread-from', 'order', '--type', 'bill'])).toMatchObject({
      code: 0,
      stderr: 'Line 1 is the header: order, sum.\n',
    });
    expect(await drain(enqueue[1])).toMatchObject([
      { threadId: '17', type: 'bill', payload: { order: '17', sum: '2.50' } },
    ]);
  });

  it('says that --skip does not move the header, and resumes rows below it', async () => {
    const queue = await tasks.makeQueue();
    const enqueue = ['enqueue', queue, '--rows', '--skip', '3'];
    const advice = expect.stringMatching(/Line 1 is the header.*tail -n \+4.*--skip only resumes/);
    expect(await cli.run(enqueue, 'Payees\nof May\nin EUR\nname,sum\nAnn,1\n')).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/line 4: The row has more cells.*tail -n \+4.*--skip only resumes/),
    });
    expect(await cli.run(enqueue, 'name\nAnn\nBob\nCid\n')).toMatchObject({ code: 0, stderr: advice });
    expect(await drain(queue)).toMatchObject([{ payload: { name: 'Cid' } }]);
  });

  it('lists the first ten invalid lines of a file, and sends its valid ones only with --keep-going', async () => {
    const queue = await tasks.makeQueue();
    const enqueue = ['enqueue', queue, '--file', await fileWith(`1\n${'{\n'.repeat(11)}2\n`)];
    const { stderr } = await cli.run(enqueue);
    expect([stderr.match(/not valid JSON/g)?.length, stderr]).toEqual([
      10,
      expect.stringContaining('Bad: 11 lines.'),
    ]);
    expect((await cli.run(['enqueue', queue, '1', '{'])).code).toBe(2);
    expect(await drain(queue)).toEqual([]);
    expect((await cli.run([...enqueue, '--keep-going'])).code).toBe(2);
    expect(await drain(queue)).toMatchObject([{ payload: 1 }, { payload: 2 }]);
  });
});

describe.each(['jsonl', 'csv'])('An export as %s', (format) => {
  it('is enqueued in the order in which the tasks of a thread first ran', async () => {
    const queue = await tasks.makeQueue({ threadScope: 'queue' });
    const given = ['enqueue', queue, '--tasks', '--json', '--skip', '2'];
    const { stdout, stderr } = await cli.run(given, exportOf(format, queue, [9, 2, 3, 1]));
    const ran = await drain(queue);
    expect([stderr, ...ran.map(({ payload }) => payload)]).toEqual(['', 1, 2, 3]);
    expect(JSON.parse(stdout)).toMatchObject({
      first: 3,
      last: 5,
      ids: [ran[1]?.id, ran[2]?.id, ran[0]?.id],
    });
  });

  it('gets a warning where that order would cross batches', async () => {
    const queue = await tasks.makeQueue({ threadScope: 'queue' });
    const text = exportOf(format, queue, [3, 2, 1]);
    for (const options of [[], ['--dry-run'], ['--file', await fileWith(text)]])
      expect((await cli.run(['enqueue', queue, '--tasks', '--batch', '2', ...options], text)).stderr).toMatch(
        /^Warning: Thread t does not keep its order: the task of line 4 .*\n$/,
      );
  });

  it('gets a warning for another queue that shares its threads', async () => {
    const [source, shared, own] = [
      await tasks.makeQueue(),
      await tasks.makeQueue(),
      await tasks.makeQueue({ threadScope: 'queue' }),
    ];
    const warningsOf = async (from: string, to: string, options: string[] = [], caller = cli) =>
      (await caller.run(['enqueue', to, '--tasks', ...options], exportOf(format, from, [1, 2]))).stderr;
    for (const options of [[], ['--dry-run']])
      expect(await warningsOf(source, shared, options)).toMatch(
        new RegExp(`^Warning: .* ${source}, and ${shared} shares its threads.*\n$`),
      );
    expect([
      await warningsOf(source, own),
      await warningsOf(own, shared),
      await warningsOf(source, source),
    ]).toEqual(['', '', '']);
    const { key } = await cli.json<{ key: string }>('keys', 'create', 'producer', '--scope', 'enqueue');
    const producer = commandLine({ SPOOL_URL: spool.url, SPOOL_API_KEY: key });
    expect(await warningsOf(source, shared, [], producer)).toMatch(/^Warning: .* may share its threads.*\n$/);
  });
});
