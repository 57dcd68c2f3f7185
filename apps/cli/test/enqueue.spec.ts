// @nightly It starts many programs.
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { setUpSpool, startSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLine, commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);
const folder = setUpFolder();

/** The payloads of a queue, in the order in which they came. */
const payloadsIn = async (queue: string): Promise<unknown[]> => {
  const payloads: unknown[] = [];
  for (;;) {
    const taken = await tasks.dequeue(queue, { max: 500 });
    if (taken.length === 0) return payloads;
    payloads.push(...taken.map(({ payload }) => payload));
    await tasks.complete(taken);
  }
};

const numbers = (from: number, to: number): { n: number }[] =>
  Array.from({ length: to - from + 1 }, (_, index) => ({ n: from + index }));

const lines = (from: number, to: number): string =>
  numbers(from, to)
    .map((payload) => `${JSON.stringify(payload)}\n`)
    .join('');

describe('The command line: enqueue', () => {
  it('takes payloads as arguments, with options for each', async () => {
    await cli.json('queues', 'create', 'given');
    const options = ['--thread', 't', '--type', 'ship', '--max-attempts', '2', '--dedup-key', 'once'];
    const first = await cli.run(['enqueue', 'given', '{"a":[1]}', ...options]);
    expect(first).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^Enqueued 1 task in given: \d+\.\n$/),
    });
    const again = await cli.run(['enqueue', 'given', '{"a":[1]}', ...options]);
    expect(again.stdout).toMatch(/^Enqueued 1 task in given, 1 of which were there already: \d+\.\n$/);
    const [task] = await tasks.dequeue('given', { max: 10 });
    expect(task).toMatchObject({ payload: { a: [1] }, threadId: 't', type: 'ship', maxAttempts: 2 });
    expect(await cli.run(['enqueue', 'given', '{a}'])).toMatchObject({
      code: 2,
      stdout: '',
      stderr: expect.stringMatching(
        /^spool: argument 1: It is not valid JSON: .*\nspool: Nothing was accepted\.\n$/,
      ),
    });
  });

  it('streams lines in batches, in their order, and prints each batch', async () => {
    await cli.json('queues', 'create', 'streamed');
    const { code, stdout, stderr } = await cli.run(['enqueue', 'streamed', '--json'], lines(1, 1_200));
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    const batches = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(batches.map(({ first, last, tasks: count }) => [first, last, count])).toEqual([
      [1, 1_000, 1_000],
      [1_001, 1_200, 200],
    ]);
    expect(new Set(batches.flatMap(({ ids }) => ids)).size).toBe(1_200);
    expect(await payloadsIn('streamed')).toEqual(numbers(1, 1_200));
  });

  it('sends nothing of a file with an invalid line, a pipe up to that line, and continues behind it', async () => {
    await cli.json('queues', 'create', 'bad');
    const file = path.join(folder(), 'bad.ndjson');
    await writeFile(file, `${lines(1, 14)}{"n":15\n${lines(16, 30)}`);
    const checked = await cli.run(['enqueue', 'bad', '--file', file, '--dry-run']);
    expect(checked).toMatchObject({
      code: 2,
      stdout: 'Good: 29 tasks; nothing was sent.\n',
      stderr: expect.stringMatching(
        /bad\.ndjson: line 15: It is not valid JSON: .*\nspool: Bad: 1 line\.\n$/,
      ),
    });

    expect(await cli.run(['enqueue', 'bad', '--file', file, '--batch', '10'])).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(
        /^spool: .*bad\.ndjson: line 15: It is not valid JSON: .*\nspool: Nothing was accepted\.\n$/,
      ),
    });
    const ended = await cli.run(['enqueue', 'bad', '--batch', '10'], await readFile(file, 'utf8'));
    expect(ended).toMatchObject({ code: 2, stdout: '' });
    expect(ended.stderr).toMatch(
      /^spool: line 15: It is not valid JSON: .*\nspool: Accepted: 14 tasks, lines 1 to 14\. Continue with --skip 14\.\n$/,
    );
    await writeFile(file, `skipped\n${lines(2, 30)}`);
    expect(await cli.run(['enqueue', 'bad', '--file', file, '--skip', '14'])).toMatchObject({ code: 0 });
    expect(await payloadsIn('bad')).toEqual(numbers(1, 30));
  });

  it('skips invalid lines with --keep-going, and prints them', async () => {
    await cli.json('queues', 'create', 'going');
    const input = `${lines(1, 3)}nonsense\n\n${lines(4, 5)}`;
    expect(await cli.run(['enqueue', 'going', '--keep-going', '--batch', '2'], input)).toMatchObject({
      code: 2,
      stdout: expect.stringMatching(/^Enqueued 5 tasks in going/),
      stderr: expect.stringMatching(
        /^line 4: It is not valid JSON: .*\nspool: Invalid tasks that were left out: 1\.\n$/,
      ),
    });
    const { stderr } = await cli.run(['enqueue', 'going', '--keep-going', '--json'], 'nonsense\n');
    const [issue = '', summary = ''] = stderr.split('\n');
    expect(JSON.parse(issue).error.message).toMatch(/^line 1: It is not valid JSON: /);
    expect(JSON.parse(summary).error.message).toBe('Invalid tasks that were left out: 1.');
    expect(await payloadsIn('going')).toEqual(numbers(1, 5));
  });

  it('takes whole tasks, from lines and from an array, with their dedup keys', async () => {
    await cli.json('queues', 'create', 'whole');
    const whole = [
      { payload: 1, threadId: 'a', dedupKey: 'k1' },
      { payload: 2, threadId: 'a', dedupKey: 'k2', delayMs: 0 },
    ];
    const asLines = whole.map((task) => `${JSON.stringify(task)}\n`).join('');
    const [first] = (await cli.run(['enqueue', 'whole', '--tasks', '--json'], asLines)).stdout.split('\n');
    const [second] = (
      await cli.run(['enqueue', 'whole', '--tasks', '--array', '--json'], JSON.stringify(whole, null, 2))
    ).stdout.split('\n');
    expect(JSON.parse(first ?? '')).toMatchObject({ tasks: 2, deduplicated: 0 });
    expect(JSON.parse(second ?? '')).toEqual({ ...JSON.parse(first ?? ''), deduplicated: 2 });
    const invalid = await cli.run(
      ['enqueue', 'whole', '--tasks'],
      '{"payload":1}\n{"payload":2,"delay":1}\n[3]\n',
    );
    expect(invalid).toMatchObject({ code: 2, stderr: expect.stringContaining('line 2: ') });
    expect(invalid.stderr).toContain('delay');
  });

  it('refuses another task with a known dedup key, unless only the key must match', async () => {
    const queue = await tasks.makeQueue();
    await cli.run(['enqueue', queue, '1', '--dedup-key', 'import-1']);
    const whole = ['--tasks', '{"payload":10,"dedupKey":"import-1"}'];
    for (const changed of [['10', '--dedup-key', 'import-1'], whole]) {
      expect(await cli.run(['enqueue', queue, ...changed])).toMatchObject({
        code: 1,
        stderr: expect.stringMatching(
          /or --dedup-match key to get that task[^]*argument 1 has this dedup key/,
        ),
      });
      expect((await cli.run(['enqueue', queue, ...changed, '--dedup-match', 'key'])).code).toBe(0);
    }
    expect(await payloadsIn(queue)).toEqual([1]);
  });

  it('accepts and refuses the same tasks as the REST API', async () => {
    const queue = await tasks.makeQueue();
    const numberTexts = [
      '6.022e23',
      '1e20',
      '602200000000000000000000',
      '1234567890123456800000000',
      '1180591620717411303424',
      '12345678901234567e8',
      '99999999999999992000000',
      '9007199254740993',
      '0.30000000000000004',
      '0.10000000000000001',
      '0.1000000000000000055',
      '1.10',
      '-0',
      '-0.0',
      '5e-324',
      '1e-400',
      '1e400',
    ];
    const texts = [
      ...numberTexts.map((text) => `{"payload":${text}}`),
      ...['2027-03-04 10:00:00Z', '2027-01-01T10:00+0100', '2027-01-01 10:00'].map(
        (time) => `{"payload":1,"scheduledAt":"${time}"}`,
      ),
      '{"payload":1,"delayMs":null}',
      '{"payload":1,"payload":2}',
      '{"payload":"\\ud800"}',
    ];
    const headers = { authorization: `Bearer ${spool.apiKey}`, 'content-type': 'application/json' };
    for (const body of texts) {
      const response = await fetch(`${spool.url}/v1/queues/${queue}/tasks`, {
        method: 'POST',
        headers,
        body,
      });
      await response.text();
      const { code } = await cli.run(['enqueue', queue, '--tasks'], body);
      expect([body, code]).toEqual([body, response.ok ? 0 : 2]);
    }
  });

  it('takes a value that begins with -V for no request of the version', async () => {
    const queue = await tasks.makeQueue();
    await cli.run(['enqueue', queue, '1', '--thread', '-Vx7']);
    expect(await tasks.dequeue(queue)).toMatchObject([{ threadId: '-Vx7' }]);
  });

  it('prints the line numbers of rejected tasks', async () => {
    expect(await cli.run(['enqueue', 'nosuch'], lines(1, 3))).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(
        /no queue "nosuch".*\nspool: Nothing was accepted\.\nspool: Not accepted: lines 1 to 3\. .*\n.*queue_not_found/,
      ),
    });
  });

  it('ends on Ctrl-C, and prints the last accepted line', async () => {
    await cli.json('queues', 'create', 'interrupted');
    const run = cli.start('enqueue', 'interrupted', '--json', '--batch', '10');
    run.write(lines(1, 15));
    await run.untilPrinted('"last":10');
    run.signal('SIGINT');
    const { code, stderr } = await run.ended();
    expect(code).toBe(130);
    expect(JSON.parse(stderr).error.message).toBe(
      'Accepted: 10 tasks, lines 1 to 10. Continue with --skip 10.',
    );
    expect(await payloadsIn('interrupted')).toEqual(numbers(1, 10));
  });

  it('waits for the rate limit, and loses nothing', async () => {
    const limited = await startSpool({ environment: { SPOOL_REQUESTS_PER_CALLER: '2' } });
    try {
      const slow = commandLine({ SPOOL_URL: limited.url, SPOOL_API_KEY: limited.apiKey });
      await limited.call('PUT', '/v1/queues/limited', {});
      const input = lines(1, 4);
      expect(await slow.run(['enqueue', 'limited', '--batch', '1', '--json'], input)).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('"last":4'),
        stderr: '',
      });
    } finally {
      await limited.close();
    }
  });

  it('prints the unknown lines when Spool stops during the run', async () => {
    await cli.json('queues', 'create', 'away');
    const sibling = await spool.startSibling();
    const run = cli.start('--url', sibling.url, 'enqueue', 'away', '--json', '--batch', '10');
    run.write(lines(1, 10));
    await run.untilPrinted('"last":10');
    await sibling.close();
    run.write(lines(11, 20));
    run.end();
    const { code, stderr } = await run.ended();
    expect(code).toBe(3);
    expect(JSON.parse(stderr).error.message.split('\n').slice(-2)).toEqual([
      'Accepted: 10 tasks, lines 1 to 10. Continue with --skip 10.',
      expect.stringMatching(/^It is unknown whether lines 11 to 20 took effect: check before /),
    ]);
    expect(await payloadsIn('away')).toEqual(numbers(1, 10));
  });
});
