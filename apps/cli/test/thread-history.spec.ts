import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { entriesOf, historyCsvHeader, historyLineOf, threadHistory } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder, until } from '@spool/test-bed/support/eventually.js';
import { wrappedError } from '@spool/test-bed/support/picture.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const here = new TaskCalls(spool.call);
const cli = commandLineOf(spool);
const folder = setUpFolder();
const run = (...given: string[]) => cli.run(given);
const historyOf = (threadId: string) =>
  here.read(threadHistory, `/v1/threads/${threadId}/history?summary=true`);

/** An idle thread, whose tasks have completed, died and been restarted, been deleted, and completed. */
const makeThread = async () => {
  const [queue, threadId] = [await here.makeQueue(), freshName('account')];
  const ids = idsOf(await here.enqueueBatch(queue, repeat(3, { threadId })));
  await here.complete([await here.takeOne(queue)]);
  await here.fail([await here.takeOne(queue)], { error: wrappedError, retryable: false });
  const [{ newId }] = await here.restart({ ids: [ids[1]] });
  await run('tasks', 'delete', ids[2], '--yes', '--reason', '=Sent\u001b twice');
  await here.complete([await here.takeOne(queue)]);
  return { queue, threadId, ids, newId };
};

describe('The command line: the history of a thread', () => {
  it('has the summary, and attempts and events in one table', async () => {
    const { queue, threadId, ids, newId } = await makeThread();
    const [summary, ...table] = (await run('threads', 'history', threadId)).stdout.trimEnd().split('\n');
    expect(summary).toMatch(
      /^2 completed, 1 did not, 1 death led to a restart\. For queue \S+, the history is complete since \d{4}-/,
    );
    expect(table.map((line) => line.split(/ {2,}/).filter((cell) => !/^$|^\d{4}-/.test(cell)))).toEqual([
      ['STARTED', 'ENDED', 'TASK', 'QUEUE', 'TRY', 'WHO', 'WHAT', 'WHY'],
      [newId, queue, '1', 'worker-1', 'completed'],
      [ids[2], queue, expect.stringMatching(/^key /), 'deleted', '=Sent\\u001b twice'],
      [ids[1], queue, expect.stringMatching(/^key /), 'restarted', `as task ${newId}`],
      [ids[1], queue, 'Spool', 'died', 'Attempt 1 of 5 failed.'],
      [ids[1], queue, '1', 'worker-1', 'failed', expect.stringMatching(/^HttpError/)],
      [ids[0], queue, '1', 'worker-1', 'completed'],
    ]);
  });

  it('gives as JSON what the route gives, also in pages', async () => {
    const { threadId } = await makeThread();
    const { items, events } = await historyOf(threadId);
    const summary = expect.objectContaining({ completed: 2, notCompleted: 1 });
    expect(await cli.json('threads', 'history', threadId)).toEqual({
      items,
      nextCursor: null,
      events,
      summary,
    });
    const first = await cli.json('threads', 'history', threadId, '-n', '2');
    const rest = await cli.json('threads', 'history', threadId, '--cursor', first.nextCursor);
    expect([first.items, rest.items]).toEqual([items.slice(0, 2), items.slice(2)]);
    expect([...first.events, ...rest.events]).toEqual(events);
  });

  it('exports the lines of the console, to standard output or to a file', async () => {
    const { threadId } = await makeThread();
    const entries = entriesOf(await historyOf(threadId));
    const linesAs = (format) => entries.map((entry) => historyLineOf(entry, format)).join('');
    expect(await run('threads', 'history', threadId, '--format', 'jsonl')).toMatchObject({
      stdout: linesAs('jsonl'),
      stderr: expect.stringMatching(/^Exported 6 records\.\n2 completed/),
    });
    const file = path.join(folder(), 'history.csv');
    expect(await cli.json('threads', 'history', threadId, '-o', file)).toMatchObject({
      format: 'csv',
      records: 6,
    });
    expect(await readFile(file, 'utf8')).toBe(historyCsvHeader + linesAs('csv'));
    for (const option of ['--json', '--limit=5', '--cursor=x'])
      expect(await run('threads', 'history', threadId, '--format', 'csv', option)).toMatchObject({
        code: 2,
        stdout: '',
      });
  });

  it('exports every page, while the table ends after a page of events', async () => {
    const [queue, threadId] = [await here.makeQueue(), freshName('account')];
    await here.delete(idsOf(await here.enqueueBatch(queue, repeat(450, { threadId }))));
    const { stdout } = await run('threads', 'history', threadId, '--format', 'csv');
    expect(stdout.trimEnd().split('\n')).toHaveLength(451);
    expect((await cli.json('threads', 'history', threadId, '--all')).events).toHaveLength(450);
    expect((await run('threads', 'history', threadId)).stderr).toContain('There are more');
  });

  it.each(['show', 'members'])(
    'follows "idle" in %s, whose exit code and JSON say that no task is left',
    async (command) => {
      const { threadId } = await makeThread();
      await here.command(threadId, 'hold', { reason: 'An audit' });
      expect(await run('threads', command, threadId)).toEqual({
        code: 1,
        stdout: expect.stringMatching(
          /^Thread \S+ is idle.*\nIt has a hold .*: An audit\n2 completed.*\nSTARTED[^]*deleted/,
        ),
        stderr: '',
      });
      const { stderr, ...asJson } = await run('threads', command, threadId, '--json');
      expect([asJson, JSON.parse(stderr).error.code]).toEqual([{ code: 1, stdout: '' }, 'thread_not_found']);
      expect(await run('threads', command, 'unknown')).toEqual({
        code: 1,
        stdout: '',
        stderr: expect.stringContaining('no live tasks and no history'),
      });
    },
  );

  it('deletes a task with the empty reason of a script', async () => {
    const { id } = await here.enqueue(await here.makeQueue());
    expect(await run('tasks', 'delete', id, '--yes', '--reason', '')).toMatchObject({ code: 0 });
  });
});

it('The list of dead tasks has the last failure beside EXPIRED', async () => {
  const queue = await here.makeQueue({ ttlMs: hourMs });
  const { id } = await here.enqueue(queue);
  await here.fail([await here.takeOne(queue)], { error: wrappedError });
  await byHand(spool, `UPDATE tasks SET expiry = NOW(3) WHERE id = ${id}`);
  await byHand(spool, `UPDATE expiry_checks SET check_at = NOW(3) WHERE task_id = ${id}`);
  await until('the expiry', async () => (await here.task(id)).state === 'DEAD');
  expect((await run('dead', 'list', '-q', queue)).stdout).toContain('EXPIRED after HttpError');
});
