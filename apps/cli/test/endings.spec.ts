// @nightly It waits for real timeouts.
import { existsSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { afterEach, describe, expect, it } from '@jest/globals';
import { ExpireTasks } from '@spool/api/features/tasks/expire-tasks.job.js';
import type { CreatedApiKey } from '@spool/contracts';
import { holdOpen } from '@spool/test-bed/support/database-faults.js';
import { setUpFolder, until } from '@spool/test-bed/support/eventually.js';
import {
  type HttpProxy,
  passOn,
  type ProxiedCall,
  startHttpProxy,
} from '@spool/test-bed/support/http-servers.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLine, commandLineOf, failingStream } from './support/command-line.js';

const spool = setUpSpool();
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);
const folder = setUpFolder();

const statesIn = async (queue: string) => (await tasks.tasks({ queue })).map(({ state }) => state).sort();

const filledQueue = async (count: number, configuration = {}): Promise<string> => {
  const queue = await tasks.makeQueue(configuration);
  await tasks.enqueueBatch(queue, repeat(count));
  return queue;
};

describe('The command line without its output', () => {
  it('enqueues every line after its reader has left', async () => {
    const queue = await tasks.makeQueue();
    const run = cli.start('enqueue', queue, '--json', '--batch', '1');
    run.closeOutput();
    run.write('1\n2\n3\n');
    run.end();
    expect(await run.ended()).toMatchObject({ code: 0, stderr: '' });
    expect(await statesIn(queue)).toHaveLength(3);
  });

  it('enqueues every line on a full disk, and says so', async () => {
    const queue = await tasks.makeQueue();
    const given = ['enqueue', queue, '--json', '--batch', '1'];
    expect(await cli.runWith(given, { stdout: failingStream('ENOSPC') }, '1\n2\n')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('(ENOSPC).\\nAccepted: 2 tasks. The whole input is done.'),
    });
  });

  it('keeps going, and keeps its exit code, without standard error', async () => {
    const queue = await tasks.makeQueue();
    const streams = { stdout: failingStream('EPIPE'), stderr: failingStream('EPIPE') };
    expect((await cli.runWith(['enqueue', queue, '--keep-going'], streams, 'x\n1\nx\n2\n')).code).toBe(2);
    expect(await statesIn(queue)).toHaveLength(2);
  });

  it('settles its tasks and stops a worker, unless that has an end', async () => {
    const queue = await filledQueue(4);
    const given = ['work', queue, '--exec', 'true'];
    expect(await cli.runWith(given, { stdout: failingStream('EPIPE') })).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/Settled: \d tasks?\. .*Run the command again/),
    });
    expect(await statesIn(queue)).not.toContain('IN_PROGRESS');
    expect((await cli.runWith([...given, '--until-empty'], { stdout: failingStream('EPIPE') })).code).toBe(0);
    expect(await statesIn(queue)).toEqual(Array(4).fill('COMPLETED'));
  });

  it('releases a task whose token is lost, and names the remedy for a lost secret', async () => {
    const queue = await filledQueue(1);
    const run = (line: string) => cli.runWith(line.split(' '), { stdout: failingStream('EPIPE') });
    expect(await run(`work take ${queue}`)).toMatchObject({ code: 1 });
    expect(await tasks.tasks({ queue })).toMatchObject([{ state: 'ENQUEUED', attempt: 0 }]);
    expect(await run('keys create lost --scope read')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('spool keys rotate '),
    });
  });
});

const gateways: HttpProxy[] = [];
afterEach(() => {
  for (const gateway of gateways.splice(0)) gateway.close();
});

/** The command line behind a gateway. A request goes on to Spool unless `intercepts` returns true. */
const behindGateway = async (intercepts: (call: ProxiedCall) => boolean) => {
  const gateway = await startHttpProxy(spool.url, (call) => intercepts(call) || passOn(call));
  gateways.push(gateway);
  return commandLine({ SPOOL_URL: gateway.url, SPOOL_API_KEY: spool.apiKey });
};

it('spool alerts set keeps the settings of a newer Spool, and leaves out its state', async () => {
  const known = { type: 'slack', minSeverity: 'warning', queues: ['*'], from: null, to: [] };
  const state = { name: 'ops', url: '(hidden)', lastSentAt: null, failingSince: null, error: null };
  const stored = { ...known, ...state, quietHours: { from: 22 }, sentToday: 3 };
  const accepted = [];
  const newer = await behindGateway(({ method, body: bytes, response }) => {
    const send = (status, body) =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
        .writableEnded;
    const errors = [{ path: '/sentToday', message: 'There is no "sentToday" here.' }];
    if (method === 'GET') return send(200, { items: [stored] });
    const body = JSON.parse(bytes.toString());
    if ('sentToday' in body)
      return send(400, {
        type: 'x',
        title: 'x',
        status: 400,
        code: 'validation_failed',
        detail: 'x',
        requestId: 'x',
        errors,
      });
    accepted.push(body);
    return send(200, stored);
  });
  expect((await newer.run(['alerts', 'set', 'ops', '--min-severity', 'critical'])).code).toBe(0);
  expect(accepted).toEqual([
    { type: 'slack', minSeverity: 'critical', queues: ['*'], quietHours: { from: 22 } },
  ]);
});

it.each([
  ['dead delete', 2],
  ['bulk purge', 1],
  ['bulk erase', undefined],
  ['bulk cancel', undefined],
])('spool %s --yes bounds its operation by %s', async (command, maxCount) => {
  const queue = await tasks.makeQueue();
  await makeDead(tasks, queue, [{}, {}]);
  await tasks.enqueue(queue);
  const sent = [];
  const watched = await behindGateway(({ method, body }) => {
    if (method === 'POST') sent.push(JSON.parse(body.toString()));
    return false;
  });
  expect((await watched.run([...command.split(' '), '--queue', queue, '--yes', '--no-wait'])).code).toBe(0);
  expect(sent.filter(({ dryRun }) => !dryRun).map((body) => body.maxCount)).toEqual([maxCount]);
});

describe('The command line behind a sign-in page', () => {
  it.each(['enqueue orders 1', 'queues', 'tail', 'work orders --exec true'])(
    'ends %s with a clear message',
    async (line) => {
      const gated = await behindGateway(({ path: url, response }) => {
        if (url === '/sign-in')
          response.writeHead(200, { 'content-type': 'text/html' }).end('<h1>Sign in</h1>');
        else response.writeHead(302, { location: '/sign-in' }).end();
        return true;
      });
      expect(await gated.run(line.split(' '))).toEqual({
        code: 3,
        stdout: '',
        stderr: expect.stringMatching(
          /^spool: .* redirect to .*\/sign-in.*\n(spool: It is unknown whether .*\n)?$/,
        ),
      });
    },
  );
});

describe('The command line half-way', () => {
  it('names the unknown lines at a second signal', async () => {
    const queue = await tasks.makeQueue();
    const second = new AbortController();
    let calls = 0;
    const stalled = await behindGateway(() => {
      calls += 1;
      if (calls > 1) second.abort();
      return calls > 1;
    });
    const given = ['enqueue', queue, '--batch', '2'];
    expect(await stalled.runWith(given, { secondSignal: second.signal }, '1\n2\n3\n4\n')).toMatchObject({
      code: 130,
      stderr: expect.stringMatching(
        /Continue with --skip 2\.\nspool: It is unknown whether lines 3 to 4 took effect/,
      ),
    });
  });

  it('names the cursor of a list after a signal', async () => {
    const queue = await filledQueue(201);
    const { code, stderr } = await cli.runWith(['tasks', '-q', queue, '--all'], {
      signal: AbortSignal.abort(),
    });
    const [, cursor = ''] = /Listed: 200 items\. Continue with --cursor (\S+)/.exec(stderr) ?? [];
    expect(code).toBe(130);
    expect((await cli.json('tasks', '-q', queue, '--cursor', cursor))['items']).toHaveLength(1);
  });

  it('starts no operation after a signal, or after Ctrl-C or Ctrl-D at the prompt', async () => {
    const queue = await filledQueue(1);
    const given = ['queues', 'purge', queue];
    expect((await cli.runWith([...given, '--yes'], { signal: AbortSignal.abort() })).code).toBe(130);
    const typing = (key: string) => ({
      stdin: Object.assign(new PassThrough(), { isTTY: true }).end(key),
      stderr: Object.assign(new PassThrough().resume(), { isTTY: true }),
    });
    expect((await cli.runWith(given, typing('\u0003'))).code).toBe(130);
    expect((await cli.runWith(given, typing('\u0004'))).code).toBe(1);
    expect(await statesIn(queue)).toEqual(['ENQUEUED']);
  });

  it('names the applied schedules at an outage, and goes on at the next apply', async () => {
    const queue = await tasks.makeQueue();
    const file = path.join(folder(), 'two.yaml');
    await writeFile(
      file,
      `schedules:\n  one: &one { queue: ${queue}, task: { payload: 1 }, specs: [{ cron: '@yearly' }] }\n  two: *one`,
    );
    const failing = await behindGateway(
      ({ path: url, response }) => url === '/v1/schedules/two' && response.destroy().destroyed,
    );
    expect(await failing.run(['schedules', 'apply', file, '--yes'])).toMatchObject({
      code: 3,
      stderr: expect.stringContaining(
        'Applied: 1 of 2 changes. The change of schedule two may have been applied.',
      ),
    });
    expect((await cli.run(['schedules', 'apply', file, '--yes'])).stdout).toBe('1 change applied.\n');
  });
});

describe('spool work --until-empty', () => {
  it('waits for the tasks that a rate holds back, but not for scheduled ones or other types', async () => {
    const queue = await tasks.makeQueue({ limits: { rate: { tasks: 1, perMs: 1_500 } } });
    await tasks.enqueueBatch(queue, [
      { type: 'a' },
      { type: 'a' },
      { type: 'a', delayMs: 3_600_000 },
      { type: 'b' },
    ]);
    expect((await cli.run(['work', queue, '--exec', 'true', '--until-empty', '--type', 'a'])).code).toBe(0);
    expect(await statesIn(queue)).toEqual(['COMPLETED', 'COMPLETED', 'ENQUEUED', 'ENQUEUED']);
  });

  /** Runs a worker, and removes what keeps its dequeues empty once it has looked for ready tasks twice. */
  const workPastObstacle = async (queue: string, remove: () => unknown) => {
    let looks = 0;
    const proxy = await startHttpProxy(spool.url, async (call) => {
      await passOn(call);
      if (call.path.includes('phase=ready')) looks += 1;
    });
    let hasEnded = false;
    const running = commandLine({ SPOOL_URL: proxy.url, SPOOL_API_KEY: spool.apiKey })
      .run(['work', queue, '--exec', 'true', '--until-empty'])
      .finally(() => (hasEnded = true));
    await until('two looks, or the end', () => looks >= 2 || hasEnded);
    const before = await statesIn(queue);
    await remove();
    const { code } = await running;
    proxy.close();
    return { code, before, after: await statesIn(queue) };
  };

  it('waits for the only task while another transaction has locked it', async () => {
    const queue = await tasks.makeQueue();
    const { id } = await tasks.enqueue(queue);
    const lock = await holdOpen(spool, 'SELECT id FROM tasks WHERE id = ? FOR UPDATE', [id]);
    expect(await workPastObstacle(queue, () => lock.end())).toEqual({
      code: 0,
      before: ['ENQUEUED'],
      after: ['COMPLETED'],
    });
  });

  it('waits for a task behind older tasks that Spool has yet to expire', async () => {
    const queue = await tasks.makeQueue();
    const startExpiry = await stopJobs(spool.application, ExpireTasks);
    const expired = repeat(2, { threadId: queue, expiresAt: '2020-01-01T00:00:00Z' });
    await tasks.enqueueBatch(queue, [...expired, { threadId: queue }]);
    expect(await workPastObstacle(queue, startExpiry)).toEqual({
      code: 0,
      before: ['ENQUEUED', 'ENQUEUED', 'ENQUEUED'],
      after: ['COMPLETED', 'DEAD', 'DEAD'],
    });
  });

  it('ends with a warning where the key may not list tasks', async () => {
    const queue = await filledQueue(1);
    const { key } = await cli.json<CreatedApiKey>('keys', 'create', 'worker', '--scope', 'work');
    const worker = commandLine({ SPOOL_URL: spool.url, SPOOL_API_KEY: key });
    expect(await worker.run(['work', queue, '--exec', 'true', '--until-empty'])).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('completed'),
      stderr: expect.stringContaining('Without the scope read'),
    });
  });
});

const isRunning = (id: string): boolean => {
  try {
    process.kill(Number(id), 0);
    return !existsSync('/proc/self') || !readFileSync(`/proc/${id}/stat`, 'utf8').includes(') Z ');
  } catch {
    return false;
  }
};

/** Starts a worker whose command ignores SIGTERM and has two children. On Linux one has a session of its own. */
const startFamily = async (configuration = {}) => {
  const queue = await filledQueue(1, configuration);
  const file = path.join(folder(), queue);
  const apart = process.platform === 'linux' ? 'setsid' : '';
  const command = `trap '' TERM; sleep 600 & first=$!; ${apart} sleep 600 & echo $$ $first $! > ${file}; wait`;
  const run = cli.start('work', queue, '--exec', command);
  const ids = () => (existsSync(file) ? readFileSync(file, 'utf8').trim().split(' ') : []);
  await until('the children', () => ids().length === 3);
  expect(ids().filter(isRunning)).toHaveLength(3);
  return { queue, run, untilGone: () => until('the end of the children', () => !ids().some(isRunning)) };
};

describe('The processes of spool work', () => {
  it('end when the worker is killed', async () => {
    const { run, untilGone } = await startFamily({ keepaliveTimeoutMs: 3_600_000 });
    run.signal('SIGKILL');
    await untilGone();
    expect((await run.ended()).code).toBeNull();
  });

  it('end with their lease when the worker is suspended', async () => {
    const { run, untilGone } = await startFamily({ keepaliveTimeoutMs: 6_000, maxAttempts: 1 });
    run.signal('SIGSTOP');
    await untilGone().finally(() => run.signal('SIGKILL'));
    expect((await run.ended()).code).toBeNull();
  });

  it('end at a signal after SIGHUP, and their task is released', async () => {
    const { queue, run, untilGone } = await startFamily();
    run.signal('SIGHUP');
    const repeating = setInterval(() => run.signal('SIGTERM'), 200);
    const ended = await run.ended().finally(() => clearInterval(repeating));
    expect(ended).toMatchObject({ code: 130, stderr: expect.stringContaining('Released: 1 task.') });
    await untilGone();
    expect(await tasks.tasks({ queue })).toMatchObject([{ state: 'ENQUEUED', attempt: 0 }]);
  });

  it('end before the task of a finished command is settled', async () => {
    const queue = await tasks.makeQueue();
    const { id } = await tasks.enqueue(queue);
    await cli.run(['work', queue, '--once', '--exec', 'sleep 600 >/dev/null 2>&1 & echo $!']);
    const { result } = await tasks.task(id);
    expect([typeof result, isRunning(String(result))]).toEqual(['number', false]);
  });

  it.each([
    ['0.1000000000000000055', '0.1000000000000000055'],
    ['\\377\\3767\\0', undefined],
    ['M\\374ller', undefined],
  ])('have their output %s stored without a change, or not at all', async (output, result) => {
    const queue = await tasks.makeQueue();
    const { id } = await tasks.enqueue(queue);
    await cli.run(['work', queue, '--once', '--exec', `printf '${output}'`]);
    const task = await tasks.task(id);
    expect([task.state, task.result]).toEqual(['COMPLETED', result]);
  });
});
