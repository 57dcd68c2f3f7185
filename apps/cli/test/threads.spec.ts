import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { enqueue, makeHeldOrder, takeOne, wrappedError } from '@spool/test-bed/support/picture.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { commandLine, commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const cli = commandLineOf(spool);
const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
const run = (command: string) => cli.run(command.split(' '));
const printed = async (command: string): Promise<string> => (await run(command)).stdout;

describe('The command line: threads', () => {
  it('names an error by its root cause, while JSON keeps the reported type', async () => {
    const client = makeClient();
    const { deadId, waitingId } = await makeHeldOrder(client, 'order-1');
    const id = await enqueue(client, 'emails', { threadId: 'retried', payload: 1 });
    const { leaseToken } = await takeOne(client, 'emails');
    await client.tasks.fail(id, { leaseToken, error: wrappedError, retryAfterMs: 3_600_000 });

    for (const command of [
      'thread show order-1',
      'threads held',
      'threads history order-1',
      'threads members retried',
      `tasks explain ${waitingId}`,
      'tasks -q shipping',
      'tasks -q emails',
    ])
      expect([command, (await printed(command)).match(/\w+Error/g)]).toEqual([command, ['HttpError']]);
    expect(await printed(`tasks show ${deadId}`)).toMatch(
      /error +HttpError.*\nreported as +CarrierError.*failed +HttpError/s,
    );
    expect(await cli.json('threads', 'held')).toMatchObject({
      items: [{ reason: `task ${deadId} died: CarrierError` }],
    });
  });

  it('shows the type and then the headline of an error in tables, while JSON keeps the message', async () => {
    const client = makeClient();
    await client.queues.put('transfers', { maxAttempts: 1 });
    const id = await enqueue(client, 'transfers', { threadId: 'account-1', payload: 1 });
    const { leaseToken } = await takeOne(client, 'transfers');
    const error = { type: 'Down', message: '503 Service Unavailable: {"message":"Clearing is closed"}' };
    await client.tasks.fail(id, { leaseToken, error });

    for (const command of ['dead -q transfers', 'threads history account-1', `tasks show ${id}`])
      expect(await printed(command)).toContain('Down 503 · Clearing is closed');
    expect(await cli.json('dead', '-q', 'transfers')).toMatchObject({
      items: [{ error, headline: '503 · Clearing is closed' }],
    });
  });

  it('says when a hold changes nothing, and which end it replaces', async () => {
    const { deadId } = await makeHeldOrder(makeClient(), 'order-2');
    expect(await run('thread hold order-2 --reason look --until +15m')).toMatchObject({
      code: 0,
      stdout: `Nothing changed: order-2 stays held until you resolve its dead task ${deadId}.\n`,
    });
    await run('thread hold order-3 --reason audit');
    expect(await run('thread hold order-3 --reason look --until +15m')).toMatchObject({
      stdout: expect.stringMatching(/^order-3 is held: look/),
      stderr: expect.stringMatching(/replaces a hold without an end, by .*: audit/),
    });
  });

  it('says when a release finds no hold, and keeps its exit code and its JSON', async () => {
    const client = makeClient();
    await client.queues.put('unheld', {});
    await enqueue(client, 'unheld', { threadId: 'order-5', payload: 1 });
    for (const threadId of ['order-5', 'unknown']) {
      const stdout = `Nothing changed: ${threadId} was not held.\n`;
      expect(await run(`threads release ${threadId}`)).toEqual({ code: 0, stdout, stderr: '' });
      expect(await cli.json('threads', 'release', threadId)).toEqual({ threadId, queue: null, hold: null });
      await run(`threads hold ${threadId} --reason audit`);
      expect(await printed(`threads release ${threadId}`)).toBe(`${threadId} is released.\n`);
    }
  });

  it('names the queue whose hold a release has missed', async () => {
    await makeClient().queues.put('own', { threadScope: 'queue' });
    await run('threads hold order-6 --queue own --reason audit');
    expect(await run('threads release order-6')).toMatchObject({
      stdout: 'Nothing changed: order-6 was not held.\n',
      stderr: expect.stringContaining('add --queue own'),
    });
    expect(await printed('threads release order-6 --queue own')).toBe('order-6 is released.\n');
  });

  it('releases a thread with a key that may not read its hold', async () => {
    await run('threads hold order-7 --reason audit');
    const { key } = await cli.json('keys', 'create', 'operator', '--scope', 'operate');
    const operator = commandLine({ SPOOL_URL: spool.url, SPOOL_API_KEY: key });
    expect((await operator.run(['threads', 'held'])).code).not.toBe(0);
    expect((await operator.run(['threads', 'release', 'order-7'])).stdout).toBe('order-7 is released.\n');
  });

  it('says what follows a running task, and names the error and the pause that block a thread', async () => {
    const client = makeClient();
    await client.queues.put('steps', { retryOrder: 'block' });
    const id = await enqueue(client, 'steps', { threadId: 'order-10', payload: 1 });
    const { leaseToken } = await takeOne(client, 'steps');
    expect(await printed('thread show order-10')).toContain(
      `When task ${id} finishes, the thread ends, because it has no other task. If it fails, its attempt 2`,
    );
    await client.tasks.fail(id, { leaseToken, error: wrappedError, retryAfterMs: 3_600_000 });
    expect(await printed('thread show order-10')).toMatch(
      new RegExp(`error +HttpError.*\\nnext +No task is running: .*task ${id} waits for its attempt 2`),
    );
    await client.queues.put('resting', {});
    await enqueue(client, 'resting', { threadId: 'order-11', limitKey: 'acme', payload: 1 });
    await run('queues pause resting');
    expect(await printed('thread show order-11')).toContain('queue resting is paused');
  });

  it.each(['show', 'members'])(
    'says in %s that a death holds a thread without live tasks',
    async (command) => {
      const client = makeClient();
      await client.queues.put('strict', { maxAttempts: 1, retryOrder: 'block', onDeath: 'hold' });
      const id = await enqueue(client, 'strict', { threadId: command, payload: 1 });
      const { leaseToken } = await takeOne(client, 'strict');
      await client.tasks.fail(id, { leaseToken, error: wrappedError });
      const { code, stdout } = await run(`threads ${command} ${command}`);
      expect([code, ...stdout.split('\n', 2)]).toEqual([
        1,
        `Thread ${command} is held until somebody restarts, skips or drops task ${id}.`,
        expect.stringMatching(/^Its error: HttpError/),
      ]);
    },
  );

  it('says which ready tasks come before the head', async () => {
    const client = makeClient();
    await client.queues.put('shared', {});
    const first = await enqueue(client, 'shared', { limitKey: 'acme', payload: 1 });
    expect(await printed(`tasks explain ${first}`)).toContain('as soon as a worker dequeues');
    await enqueue(client, 'shared', { limitKey: 'globex', payload: 1 });
    const head = await enqueue(client, 'shared', { limitKey: 'acme', threadId: 'order-9', payload: 1 });

    const when = 'after 1 earlier task of key acme, in turn with other keys';
    expect(await printed(`tasks explain ${head}`)).toContain(when);
    expect(await printed('thread show order-9')).toContain(when);
  });

  it('names the limit that keeps the head waiting, and tells the head from the task behind it', async () => {
    const client = makeClient();
    await client.queues.put('narrow', { limits: { maxInProgress: 1 } });
    await enqueue(client, 'narrow', { payload: 1 });
    await takeOne(client, 'narrow');
    const item = { threadId: 'order-4', payload: 1 };
    const [head, behind] = [await enqueue(client, 'narrow', item), await enqueue(client, 'narrow', item)];

    expect(await printed('thread show order-4')).toMatch(
      /limit of 1 in progress.* may run when a slot is free/,
    );
    expect(await printed(`tasks explain ${behind}`)).toContain(
      `after task ${head}, which runs when a slot is free`,
    );
  });
});
