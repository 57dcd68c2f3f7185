// @slow It starts many programs.
// @builds @spool/api
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { PassThrough } from 'node:stream';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from '@jest/globals';
import type { ApiKey, CreatedApiKey, Page, Schedule, ScheduleRun, TaskSummary } from '@spool/contracts';
import { findFreePort } from '@spool/test-bed/replica.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLine, commandLineOf } from './support/command-line.js';

const spool = setUpSpool();
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);
const folder = setUpFolder();
const root = fileURLToPath(new URL('../../..', import.meta.url));

describe('The command line: address and credentials', () => {
  it('reads the first credentials, and sends their key to their address only', async () => {
    const data = path.join(folder(), 'data');
    await mkdir(data);
    const written = JSON.stringify({
      url: spool.url,
      username: 'admin',
      password: '-',
      apiKey: spool.apiKey,
    });
    await writeFile(path.join(data, 'first-credentials.json'), written);
    const here = commandLine({}, data);
    expect(await here.run(['queues', '--json'])).toMatchObject({ code: 0, stderr: '' });

    const elsewhere = spool.url.replace('127.0.0.1', 'localhost');
    const { code, stderr } = await here.run(['--url', elsewhere, 'queues']);
    expect(code).toBe(4);
    expect(stderr).toMatch(/\(unauthenticated, request [0-9a-f-]{36}\)/);
  });

  it('prefers a key in a file to the environment', async () => {
    const file = path.join(folder(), 'key');
    await writeFile(file, `${spool.apiKey}\n`);
    const wrong = commandLine({ SPOOL_URL: `${spool.url}/`, SPOOL_API_KEY: 'spool_000000000000_wrong' });
    expect(await wrong.run(['queues', '--api-key-file', file])).toMatchObject({ code: 0 });
    expect(await wrong.run(['queues'])).toMatchObject({ code: 4, stdout: '' });
    expect(await wrong.run(['queues', '--api-key-file', path.join(folder(), 'none')])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('cannot be read'),
    });
  });

  it('reads a key file with a byte order mark, and refuses one with more than a key', async () => {
    const file = path.join(folder(), 'saved.key');
    const given = ['workers', '--api-key-file', file];
    await writeFile(file, `\ufeff${spool.apiKey}\r\n`);
    expect(await cli.run(given)).toMatchObject({ code: 0 });
    await writeFile(file, `# the shop\n${spool.apiKey}\n`);
    expect(await cli.run(given)).toMatchObject({
      code: 2,
      stderr: `spool: ${file} must contain only the API key, on one line.\n`,
    });
  });

  it('has exit codes for usage errors and rejections', async () => {
    const usage = [
      ['queues', 'show'],
      ['queues', 'show', ''],
      ['tasks', '--to', '+9999999999999d'],
      ['work', 'orders', '--exec', 'true', '--timeout', '0'],
      ['frobnicate'],
      ['--url', 'ftp://spool', 'queues'],
    ];
    for (const given of usage) expect([given, (await cli.run(given)).code]).toEqual([given, 2]);
    expect(await cli.start('queues', 'show', 'nosuch').ended()).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringMatching(/spool: There is no queue "nosuch".*\n.*\(queue_not_found, request /),
    });
  });

  it('does not wait for a task for ever at a wrong address', async () => {
    const nowhere = `http://127.0.0.1:${await findFreePort()}`;
    expect((await cli.run(['--url', nowhere, 'tasks', 'wait', '1'])).code).toBe(3);
  });

  it.each([[[]], [['--json']]])(
    'does not print surplus arguments, which may be secrets (%j)',
    async (json) => {
      const { code, stderr } = await cli.run([...json, 'queues', 'show', 'orders', 'sk_live: 1.\n2']);
      expect([code, stderr]).toEqual([2, expect.stringContaining('Expected 1 argument but got 2.')]);
      expect(stderr).not.toMatch(/sk_live|^2/m);
    },
  );

  it('has an exit code for no response', async () => {
    const nowhere = `http://127.0.0.1:${await findFreePort()}`;
    const message = `Spool cannot be reached at ${nowhere}. Is it running at that address?`;
    const given = ['--url', nowhere, 'queues'];
    expect(await Promise.all([cli.run(given), cli.run(['--json', ...given])])).toEqual([
      { code: 3, stdout: '', stderr: `spool: ${message}\n` },
      { code: 3, stdout: '', stderr: `${JSON.stringify({ error: { message, errors: [] } })}\n` },
    ]);
  });

  const requestId = expect.any(String);

  it.each([
    ['queues show nosuch --json', 1, { code: 'queue_not_found', requestId }],
    ['--json --api-key-file /dev/null queues', 4, { code: 'unauthenticated', requestId }],
    ['--json frobnicate', 2, { message: expect.stringContaining("unknown command 'frobnicate'") }],
    ['queues --frobnicate --json', 2, { message: expect.stringContaining("unknown option '--frobnicate'") }],
    ['--json threads show', 2, { message: expect.stringContaining("missing required argument 'id'") }],
  ])('prints only the problem, as JSON, for %s', async (line, exitCode, error) => {
    const { code, stdout, stderr } = await cli.run(line.split(' '));
    expect([code, stdout]).toEqual([exitCode, '']);
    expect(JSON.parse(stderr).error).toEqual({ message: expect.any(String), errors: [], ...error });
  });

  it('shows in a terminal how far back a long search has come', async () => {
    const answers = [
      { items: [], nextCursor: 'second', lookedBackTo: '2026-11-15T12:00:00.000Z' },
      { items: [], nextCursor: null },
    ];
    const port = await findFreePort();
    const server = createServer((_, response) => {
      response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(answers.shift()));
    }).listen(port, '127.0.0.1');
    const listing = commandLine({ SPOOL_URL: `http://127.0.0.1:${port}`, SPOOL_API_KEY: 'spool_1_secret' });
    const stderr = Object.assign(new PassThrough(), { columns: 100 });
    await listing.runWith(['tasks', '--type', 'rare'], { stderr });
    server.close();
    expect(String(stderr.read(stderr.readableLength)).split('\r\u001b[K')).toEqual([
      '',
      expect.stringMatching(/^Searched back to 2026-11-1.*\. Press Ctrl\+C to stop\.$/),
      'There are none.\n',
    ]);
  });

  it('ends a list of which a page cannot be read as a document that names that page', async () => {
    const page = {
      items: [{ id: '12', queue: 'orders', threadId: null, state: 'ENQUEUED', maxAttempts: 1 }],
      nextCursor: 'second',
    };
    const answers = [page];
    const port = await findFreePort();
    const server = createServer((_, response) => {
      const answer = answers.shift();
      response.writeHead(answer === undefined ? 401 : 200, { 'content-type': 'application/json' });
      response.end(JSON.stringify(answer ?? {}));
    }).listen(port, '127.0.0.1');
    const listing = commandLine({ SPOOL_URL: `http://127.0.0.1:${port}`, SPOOL_API_KEY: 'spool_1_secret' });
    const { code, stdout, stderr } = await listing.run(['--json', 'tasks', '--all']);
    server.close();
    expect([code, JSON.parse(stdout)]).toEqual([4, page]);
    expect(JSON.parse(stderr).error).toMatchObject({ code: 'unexpected_answer' });
  });

  it('names a command that does not exist, in every group, and prints its version', async () => {
    const groups = ['queues', 'tasks', 'threads', 'dead', 'operations', 'keys', 'operators'];
    const ended = await Promise.all(groups.map((group) => cli.run([group, 'frobnicate'])));
    expect(ended.map(({ code, stderr }) => [code, stderr.split('\n')[0]])).toEqual(
      groups.map((group) => [
        2,
        expect.stringContaining(`unknown command 'frobnicate' of spool ${group}; its commands are list, `),
      ]),
    );
    const { version } = JSON.parse(await readFile(path.join(root, 'apps/cli/package.json'), 'utf8'));
    expect(await cli.run(['--version'])).toEqual({ code: 0, stdout: `${version}\n`, stderr: '' });
  });

  it('has an exit code for a missing permission', async () => {
    const making = ['keys', 'create', 'reader', '--scope', 'read', '--queue', 'shop-*'];
    const { id, key } = await cli.json<CreatedApiKey>(...making);
    const reader = commandLine({ SPOOL_URL: spool.url, SPOOL_API_KEY: key });
    expect(await reader.run(['queues'])).toMatchObject({ code: 0 });
    expect(await reader.run(['queues', 'create', 'shop-1'])).toMatchObject({
      code: 4,
      stderr: expect.stringContaining('(forbidden, request '),
    });
    const { items } = await cli.json<Page<ApiKey>>('keys', '--all');
    expect(items).toContainEqual(expect.objectContaining({ id, name: 'reader' }));
    expect(await cli.run(['keys', 'revoke', id])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('use --yes'),
    });
    expect(await cli.run(['keys', 'revoke', id, '--yes'])).toMatchObject({ code: 0 });
    expect(await reader.run(['queues'])).toMatchObject({ code: 4 });
  });

  it('has help for every command', async () => {
    const { code, stdout } = await cli.run(['--help']);
    expect(code).toBe(0);
    const names = [...stdout.matchAll(/^ {2}([a-z]+)(?:\|[a-z]+)? .*/gm)].map(([, name = '']) => name);
    expect(names).toEqual(expect.arrayContaining(['queues', 'enqueue', 'tail', 'dead', 'check']));
    const helps = await Promise.all(names.map((name) => cli.run([name, '--help'])));
    expect(helps.map(({ code: each }) => each)).toEqual(names.map(() => 0));
    expect(helps.every(({ stdout: text }) => text.includes('Usage: spool'))).toBe(true);
  });
});

describe('The command line: administration', () => {
  it('rotates keys', async () => {
    const making = ['keys', 'create', 'rotated', '--scope', 'read', '--expires', '+1h'];
    const made = await cli.json<CreatedApiKey>(...making);
    const old = commandLine({ SPOOL_URL: spool.url, SPOOL_API_KEY: made.key });
    const { stdout, stderr } = await cli.run(['keys', 'rotate', made.id, '--overlap', '0']);
    expect(stderr).toBe('The key is shown only once:\n');
    const rotated = commandLine({ SPOOL_URL: spool.url, SPOOL_API_KEY: stdout.trim() });
    expect(await rotated.run(['queues'])).toMatchObject({ code: 0 });
    expect(await old.run(['queues'])).toMatchObject({ code: 4 });
  });

  it('creates, changes, disables and deletes operators, which is audited', async () => {
    const file = path.join(folder(), 'password');
    await writeFile(file, 'a long password of mine\n');
    const random = await cli.run(['operators', 'create', 'berta']);
    expect(random).toMatchObject({ code: 0, stderr: 'The password is shown only once:\n' });
    const berta = { username: 'berta', password: random.stdout.trim() };
    expect(await spool.callAnonymously('POST', '/v1/session', berta)).toMatchObject({ status: 200 });

    const changes = ['--role', 'operator', '--password-file', file];
    expect(await cli.json('operators', 'set', 'berta', ...changes)).toMatchObject({ role: 'operator' });
    const mine = { username: 'berta', password: 'a long password of mine' };
    expect(await spool.callAnonymously('POST', '/v1/session', mine)).toMatchObject({ status: 200 });
    expect(await cli.json('operators', 'disable', 'berta')).toMatchObject({ enabled: false });
    expect(await cli.json('operators', 'enable', 'berta')).toMatchObject({ enabled: true });
    expect(await cli.run(['operators', 'delete', 'berta', '--yes'])).toMatchObject({ code: 0 });
    expect(await cli.run(['operators', 'disable', 'berta'])).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('There is no operator "berta"'),
    });
    const { items } = await cli.json('audit', '--action', 'operator.delete');
    expect(items).toEqual([expect.objectContaining({ actor: expect.objectContaining({ type: 'api-key' }) })]);
  });

  it('checks the rows and the schema by the programs of the service', async () => {
    const here = commandLine({ DATABASE_URL: spool.databaseUrl });
    const checked = await here.start('check', '--json').ended();
    expect([checked.code, JSON.parse(checked.stdout).contradictions]).toEqual([0, []]);
    expect(await commandLine({}).start('check').ended()).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('DATABASE_URL'),
    });
    expect(await here.start('migrate', 'status').ended()).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('The schema is current.'),
    });
    expect(await here.run(['migrate', 'down'])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('use --yes'),
    });
  });
});

describe('The command line: queues, tasks and threads', () => {
  it('creates, changes, pauses and deletes a queue', async () => {
    const config = path.join(folder(), 'queue.json');
    await writeFile(
      config,
      JSON.stringify({ maxAttempts: 9, backoff: { factor: 3 }, description: 'from a file' }),
    );
    const settings = ['--backoff-initial', '10s', '--keep-completed', '7d', '--keepalive-timeout', '5m'];
    const command = ['queues', 'create', 'made', '--config', config, '--max-attempts', '3', ...settings];
    const created = await cli.json(...command);
    expect(created).toMatchObject({
      maxAttempts: 3,
      backoff: { type: 'exponential', initialMs: 10_000, factor: 3 },
      keepaliveTimeoutMs: 300_000,
      retention: { completedMs: 604_800_000 },
      description: 'from a file',
    });
    expect(await cli.run(['queues', 'create', 'made'])).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('precondition_failed'),
    });
    expect(await cli.json('queues', 'set', 'made', '--backoff-jitter', '0.5')).toMatchObject({
      maxAttempts: 3,
      backoff: { factor: 3, jitter: 0.5 },
    });
    await cli.json('queues', 'create', 'reset', '--max-attempts', '3');
    expect(await cli.json('queues', 'create', 'reset', '--replace')).toMatchObject({ maxAttempts: 5 });
    expect(await cli.run(['queues', 'set', 'made', '--max-attempts', '0'])).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/\/maxAttempts: .*\n.*\(validation_failed, request /),
    });
    await writeFile(config, '{\n  "backoff": {\n    "factor": 99\n  }\n}');
    expect(await cli.run(['queues', 'set', 'made', '--config', config])).toMatchObject({
      code: 2,
      stderr: `spool: ${config}: line 3: /backoff/factor: This must be at most 10.\n`,
    });
    await cli.json('queues', 'set', 'made', '--max-in-progress', '10', '--key-rate', '100/1m+20');
    expect((await cli.run(['queues', 'set', 'made', '--max-live', '1'])).stdout).toMatch(
      /^max live tasks +1$/m,
    );
    const { id } = await tasks.enqueue('made', { limitKey: 'acme' });
    expect((await cli.run(['queues', 'backlog', 'made'])).stdout).toMatch(/^limit key +acme \(1 task\)$/m);
    await tasks.delete([id]);
    await cli.json('queues', 'set', 'made', '--max-live', 'none');
    expect(await cli.json('queues', 'set', 'made', '--max-in-progress', 'none')).toHaveProperty('limits', {
      perKey: { rate: { tasks: 100, perMs: 60_000, burst: 20 } },
    });
    await cli.run(['queues', 'pause', 'made', '--reason', 'a bad release']);
    const { stdout } = await cli.run(['queue', 'show', 'made']);
    expect(stdout).toMatch(/^paused +a bad release$/m);
    expect(stdout).toMatch(/^backoff +10s times 3 each, 1h at most; jitter 0.5$/m);
    await cli.run(['queues', 'resume', 'made']);
    expect(await cli.json('queues', 'show', 'made')).toMatchObject({ paused: false });
    expect(await cli.run(['queues', 'delete', 'made', '--yes'])).toMatchObject({
      code: 0,
      stdout: 'made is deleted.\n',
    });
  });

  it('says that a run passed a task in backoff, but not a task that was not due yet', async () => {
    const queue = await tasks.makeQueue({ backoff: { initialMs: 3_600_000, maxMs: 3_600_000 } });
    const passedIn = async (threadId: string) => {
      await tasks.enqueue(queue, { threadId });
      await tasks.takeOne(queue);
      return (await cli.run(['threads', 'history', threadId])).stdout.match(/\d+ \(\w+\)/g);
    };
    const failed = await tasks.enqueue(queue, { threadId: 'passes-retry' });
    await tasks.fail(await tasks.dequeue(queue));
    await tasks.enqueue(queue, { threadId: 'passes-future', scheduledAt: '2100-01-01T00:00:00Z' });

    expect(await passedIn('passes-retry')).toEqual([`${failed.id} (backoff)`]);
    expect(await passedIn('passes-future')).toBeNull();
  });

  it('shows a thread, and explains, reschedules and deletes its tasks', async () => {
    await cli.json('queues', 'create', 'lines');
    const [first, second] = await tasks.enqueueBatch('lines', [
      { payload: 1, threadId: 'line-1' },
      { payload: 2, threadId: 'line-1' },
    ]);
    const ids = [first?.id ?? '', second?.id ?? ''];
    const explained = await cli.run(['task', 'explain', ids[1] ?? '']);
    expect(explained.stdout).toContain(`It waits behind task ${ids[0]} of its thread.`);
    expect(await cli.json('thread', 'show', 'line-1')).toMatchObject({ size: 2, head: { id: ids[0] } });

    const later = await cli.json<TaskSummary>('task', 'reschedule', ids[0] ?? '', '+1h');
    expect(Date.parse(later.scheduledAt) - Date.now()).toBeGreaterThan(3_000_000);
    expect(await cli.json('task', 'prioritize', later.id, '0')).toMatchObject({ priority: 0 });
    for (const command of ['reschedule', 'prioritize'])
      expect(await cli.run(['task', command, later.id, 'soon'])).toMatchObject({
        code: 2,
        stderr: expect.stringContaining("'soon'"),
      });
    expect(await cli.json('thread', 'show', 'line-1')).toMatchObject({ head: { id: ids[1] } });
    const members = await cli.run(['threads', 'members', 'line-1']);
    expect(
      members.stdout
        .split('\n')
        .slice(1, 3)
        .map((line) => line.trim().split(' ')[0]),
    ).toEqual([ids[1], ids[0]]);
    expect(await cli.run(['tasks', 'delete', ids[0] ?? '', '999999', '--yes'])).toMatchObject({
      code: 1,
      stdout: expect.stringContaining(`${ids[0]} deleted\n999999 refused: `),
      stderr: 'spool: 1 of 2 tasks refused.\n',
    });
  });

  it('lists the requested number over pages, as one document', async () => {
    await cli.json('queues', 'create', 'many');
    await tasks.enqueueBatch(
      'many',
      Array.from({ length: 250 }, (_, index) => ({ payload: index })),
    );
    const all = await cli.json<Page<TaskSummary>>('tasks', '-q', 'many', '--all');
    expect(all.items).toHaveLength(250);
    expect(all.nextCursor).toBeNull();
    const some = await cli.json<Page<TaskSummary>>('tasks', '-q', 'many', '-n', '210');
    expect(some.items).toEqual(all.items.slice(0, 210));
    const rest = await cli.json<Page<TaskSummary>>('tasks', '-q', 'many', '--cursor', some.nextCursor ?? '');
    expect(rest.items).toEqual(all.items.slice(210));
  });

  it('escapes untrusted text, and ends silently when its output is closed', async () => {
    const hostile = '\u001b[2J\u009b31m\u202eevil\r\n';
    await cli.json('queues', 'create', 'hostile', '--max-attempts', '1');
    const task = await tasks.enqueue('hostile', { payload: { hostile } });
    await tasks.fail(await tasks.dequeue('hostile'), { error: { message: hostile, type: hostile } });
    const outputs = await Promise.all([
      cli.run(['dead', '-q', 'hostile']),
      cli.run(['dead', 'groups', '--json']),
      cli.run(['task', 'show', task.id]),
      cli.run(['task', 'show', task.id, '--json']),
    ]);
    for (const { code, stdout } of outputs) {
      expect(code).toBe(0);
      expect(stdout).toContain('evil');
      expect(stdout.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\u202e]/u);
    }
    expect(JSON.parse(outputs[3]?.stdout ?? '').payload).toEqual({ hostile });

    const running = cli.start('tasks', '--all');
    running.closeOutput();
    expect(await running.ended()).toMatchObject({ code: 0, stderr: '' });
  });
});

describe('The command line: breakers and tags', () => {
  it('explains a suspect that waits, and the suspect that runs', async () => {
    const queue = await tasks.makeQueue();
    const [first, second] = await tasks.enqueueBatch(queue, [{}, {}]);
    await byHand(spool, 'UPDATE tasks SET lapses = 4 WHERE id IN (?)', [[first.id, second.id]]);
    await tasks.dequeue(queue, { workerId: 'careful', max: 2 });
    const { stdout } = await cli.run(['tasks', 'explain', second.id]);
    expect(stdout).toContain(`waits for other suspects to end: ${first.id} at careful.`);
    expect(stdout).toMatch(/it runs +when a worker without a suspect dequeues/);
    expect((await cli.run(['tasks', 'explain', first.id])).stdout).toMatch(/it runs +now/);
    expect((await cli.run(['next', queue])).stdout).toMatch(new RegExp(`${second.id} .* suspect`));
  });

  it('sets and opens a breaker, and explains a task that it finds by a tag', async () => {
    const queue = await tasks.makeQueue();
    await tasks.enqueue(queue);
    const settings = ['--ramp', '30s', '--no-refund', '--error-type', 'A', '--error-type', 'B'];
    expect(await cli.json('queues', 'breaker', 'set', queue, ...settings)).toMatchObject({
      breaker: { minAttempts: 20, rampMs: 30_000, refundAttempts: false, errorTypes: ['A', 'B'] },
    });
    const opened = await cli.run(['queues', 'breaker', 'open', queue, '--reason', 'repairs']);
    expect(opened.stdout).toMatch(/is open since .+ \(repairs\), next probe at /);
    await cli.run(['enqueue', queue, '1', '--tag', 'order:1', '--tag', 'shop:2']);
    const { items } = await cli.json<Page<TaskSummary>>('tasks', '--tag', 'shop:2');
    expect(items).toMatchObject([{ tags: ['order:1', 'shop:2'] }]);
    expect((await cli.run(['tasks', 'explain', items[0]?.id ?? ''])).stdout).toContain(
      `The breaker of ${queue} is open since`,
    );
  });
});

const nightly = `
  nightly-report:
    queue: reports
    task: { type: report, payload: { format: pdf } }
    specs: [{ cron: '30 2 * * *', timeZone: Europe/Berlin }]
`;
const yearly = `
  yearly-report:
    queue: reports
    task: { payload: null }
    specs: [{ cron: '@yearly' }]
`;

describe('spool schedules', () => {
  it('apply shows what differs, makes it so, and deletes the rest only with --prune', async () => {
    await tasks.putQueue('reports');
    const file = path.join(folder(), 'schedules.yaml');
    const apply = async (text: string, ...options: string[]) => {
      await writeFile(file, text === '' ? 'schedules: {}' : `schedules:${text}`);
      return await cli.run(['schedules', 'apply', file, ...options]);
    };
    const names = async () => (await cli.json<Page<Schedule>>('schedules')).items.map(({ name }) => name);

    expect(await apply(nightly + yearly, '--dry-run')).toEqual({
      code: 0,
      stdout: '2 changes would be applied.\n',
      stderr: `+ nightly-report
    queue: "reports"
    task: {"type":"report","payload":"(given)"}
    specs: [{"cron":"30 2 * * *","timeZone":"Europe/Berlin"}]
+ yearly-report
    queue: "reports"
    task: {"payload":"(given)"}
    specs: [{"cron":"@yearly","timeZone":"UTC"}]
`,
    });
    expect(await names()).toEqual([]);
    expect(await apply(nightly + yearly)).toMatchObject({ code: 2, stdout: '' });
    expect(await apply(nightly + yearly, '--yes')).toMatchObject({ code: 0, stdout: '2 changes applied.\n' });
    expect(await apply(nightly + yearly, '--yes')).toMatchObject({ code: 0, stderr: '' });

    const hourly = nightly.replace("'30 2 * * *'", "'0 * * * *'");
    const changed = await apply(hourly, '--yes');
    expect(changed.stderr.split('\n')).toEqual([
      '~ nightly-report',
      expect.stringMatching(/^ {4}specs: .*30 2 \* \* \*.* -> .*0 \* \* \* \*/),
      '',
    ]);
    expect(await names()).toEqual(['nightly-report', 'yearly-report']);
    expect((await apply(hourly, '--prune', '--yes')).stderr).toBe('- yearly-report\n');
    expect(await names()).toEqual(['nightly-report']);
    expect(await apply(hourly.replace('0 *', '61 *'), '--yes')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('schedules.yaml: line 5: schedule nightly-report: specs.0.cron: '),
    });
  });

  it('apply checks the times and the queues of all schedules before it changes one', async () => {
    const queue = await tasks.makeQueue();
    const file = path.join(folder(), 'checked.yaml');
    const line = (name: string, to: string, cron: string) =>
      `  ${name}: { queue: ${to}, task: { payload: 1 }, specs: [{ cron: '${cron}' }] }\n`;
    await writeFile(
      file,
      `schedules:\n${line('good', queue, '@daily')}${line('late', queue, '0 25 * * *')}${line('lost', 'nosuch', '@daily')}`,
    );
    for (const option of ['--dry-run', '--yes']) {
      const { code, stderr } = await cli.run(['schedules', 'apply', file, option]);
      expect([code, ...stderr.trim().split('\n')]).toEqual([
        2,
        expect.stringContaining(`${file}: line 3: schedule late: specs.0.cron: `),
        expect.stringContaining(`${file}: line 4: schedule lost: queue: There is no queue "nosuch"`),
        'spool: Nothing was changed.',
      ]);
    }
    expect((await cli.json<Page<Schedule>>('schedules', '-q', queue)).items).toEqual([]);
  });

  it('apply prints warnings, and keeps a stored expression that a new schedule may not have', async () => {
    const queue = await tasks.makeQueue();
    const file = path.join(folder(), 'stored.yaml');
    const apply = async (spec: object, payload: number, option = '--yes') => {
      await writeFile(
        file,
        JSON.stringify({ schedules: { stored: { queue, task: { payload }, specs: [spec] } } }),
      );
      return await cli.run(['schedules', 'apply', file, option]);
    };
    const warning = /^Warning: .*: line 1: schedule stored: specs: /m;
    for (const option of ['--dry-run', '--yes'])
      expect((await apply({ cron: '0 0 1-7 * */7' }, 1, option)).stderr).toMatch(warning);
    expect((await cli.run(['schedules', 'preview', '0 0 1-7 * */7'])).stderr).toMatch(/^Warning: /);

    const refused = { cron: '0 12 1 1 *', timeZone: 'BST' };
    expect(await apply(refused, 1)).toMatchObject({ code: 2 });
    await byHand(
      spool,
      "UPDATE schedules SET configuration = JSON_SET(configuration, '$.specs', JSON_EXTRACT(?, '$')) WHERE name = 'stored'",
      [JSON.stringify([refused])],
    );
    const stderr = expect.stringMatching(warning);
    expect(await apply(refused, 1)).toEqual({ code: 0, stdout: '0 changes applied.\n', stderr });
    expect(await apply(refused, 2)).toEqual({ code: 0, stdout: '1 change applied.\n', stderr });
  });

  it('show, preview, pause, resume, trigger, backfill and delete', async () => {
    await tasks.putQueue('reports');
    await spool.call('PUT', '/v1/schedules/hourly', {
      queue: 'reports',
      task: { payload: null },
      specs: [{ cron: '@hourly' }],
    });
    const preview = await cli.run(['schedules', 'preview', '30 2 * * *', '--time-zone', 'Europe/Berlin']);
    expect(preview.stdout).toMatch(/^(\d{4}-\d\d-\d\d 0[01]:30:00\n){20}$/);
    expect((await cli.run(['schedules', 'pause', 'hourly', '--note', 'repairs'])).stdout).toBe(
      'hourly is paused.\n',
    );
    expect((await cli.run(['schedules'])).stdout).toMatch(/hourly.*@hourly UTC.*repairs/);
    expect((await cli.run(['schedules', 'resume', 'hourly'])).stdout).toMatch(
      /^hourly is resumed; its next time is .*:00:00\.$/m,
    );
    expect((await cli.run(['schedules', 'resume', 'hourly'])).stdout).toMatch(
      /^hourly was not paused; its next/,
    );
    expect((await cli.run(['schedules', 'trigger', 'hourly'])).stdout).toMatch(/^Enqueued task \d+\.$/m);
    const range = ['--from', '2026-01-01T00:00:00Z', '--to', '2026-01-01T02:00:00Z'];
    const planned = await cli.run(['schedules', 'backfill', 'hourly', ...range, '--dry-run']);
    expect([planned.stdout.split('\n').length, planned.stderr]).toEqual([4, '2 tasks would be enqueued.\n']);
    const done = await cli.run(['schedules', 'backfill', 'hourly', ...range, '--yes']);
    expect(done.stdout).toBe('2 tasks enqueued.\n');
    const { items } = await cli.json<Page<ScheduleRun>>('schedules', 'runs', 'hourly');
    expect(items.map(({ outcome }) => outcome)).toEqual(['enqueued', 'enqueued', 'enqueued']);
    expect((await cli.run(['schedules', 'show', 'hourly'])).stdout).toContain('all within 1h');
    expect((await cli.run(['schedules', 'delete', 'hourly', '--yes'])).stdout).toBe('hourly is deleted.\n');
    expect(await cli.run(['schedules', 'show', 'hourly'])).toMatchObject({ code: 1 });
  });
});
