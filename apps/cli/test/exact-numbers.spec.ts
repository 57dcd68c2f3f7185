// @nightly It starts many programs.
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { setUpRecordingReceiver } from '@spool/test-bed/support/recording-receiver.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ environment: { SPOOL_REDACTED_PATHS: '/card', SPOOL_PUSH_ALLOW: '127.0.0.1' } });
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);
const folder = setUpFolder();
const receiver = setUpRecordingReceiver();

const order = '{"id":1541815603606036481,"price":19.90}';
const exact = '--exact-numbers';

const run = async (given: string[], input?: string): Promise<string> => {
  const result = await cli.run(given, input);
  expect(result).toEqual({ ...result, code: 0 });
  return result.stdout;
};

/** The text of a response, which no parser has seen. */
const rest = async (route: string, body?: string): Promise<string> => {
  const headers = {
    authorization: `Bearer ${spool.apiKey}`,
    'content-type': 'application/json',
    'spool-numbers': 'exact',
  };
  const method = body === undefined ? 'GET' : 'POST';
  return await (await fetch(`${spool.url}/v1/${route}`, { method, headers, body })).text();
};

const dequeuedPayloads = async (queue: string) => {
  const text = await rest(`queues/${queue}/dequeue`, '{"workerId":"w","max":100}');
  return [...text.matchAll(/"payload":(\{.*?\}|[^,}]+)/g)].map(([, payload]) => payload);
};

const queueWith = async (...payloads: string[]) => {
  const queue = await tasks.makeQueue();
  const { ids } = JSON.parse(await run(['enqueue', queue, exact, '--json'], payloads.join('\n')));
  return { queue, id: String(ids[0]) };
};

const deadQueueWith = async (...payloads: string[]) => {
  const made = await queueWith(...payloads);
  for (const { id, leaseToken } of await tasks.dequeue(made.queue, { max: 100 }))
    await run(['work', 'fail', id, leaseToken, '--no-retry']);
  return made;
};

describe('spool enqueue', () => {
  it.each<[string, (payload: string) => [string[], string?]]>([
    ['an argument', (payload) => [[payload]]],
    ['a line', (payload) => [[], payload]],
    ['an array', (payload) => [['--array'], `[\n${payload}\n]`]],
    ['a task', (payload) => [['--tasks'], `{"payload":${payload},"priority":2.0,"type":"diedAt"}`]],
    ['CSV', (payload) => [['--tasks'], `payload,type\n"${payload.replaceAll('"', '""')}",a\n`]],
  ])('keeps the numbers of %s only on request', async (_, inputOf) => {
    const queue = await tasks.makeQueue();
    const enqueue = (payload: string, ...more: string[]) => {
      const [given, input] = inputOf(payload);
      return cli.run(['enqueue', queue, ...given, ...more], input);
    };
    expect(await enqueue(order)).toMatchObject({ code: 2, stderr: expect.stringContaining(exact) });
    expect(await enqueue(order, exact)).toMatchObject({ code: 0, stderr: '' });
    expect(await enqueue('{"count":1.0}')).toMatchObject({ code: 0, stderr: '' });
    expect(await dequeuedPayloads(queue)).toEqual([order, '{"count":1}']);
  });

  it('has the limits of the service for length, depth and size', async () => {
    const queue = await tasks.makeQueue();
    for (const over of [0, 1])
      for (const payload of [
        '1'.repeat(1_000 + over),
        `${'['.repeat(limits.payloadLevels + over)}1.0${']'.repeat(limits.payloadLevels + over)}`,
        `[1.000,"${'a'.repeat(limits.payloadBytes - 10 + over)}"]`,
      ])
        expect(await cli.run(['enqueue', queue, exact], payload)).toMatchObject({ code: 2 * over });
  });

  it('takes a long number as a thread id with all its digits', async () => {
    const queue = await tasks.makeQueue();
    await run(['enqueue', queue, '--tasks', exact], '{"payload":1,"threadId":1541815603606036481}');
    expect(await tasks.dequeue(queue)).toMatchObject([{ threadId: '1541815603606036481' }]);
  });

  it.each([
    [[exact], order, order],
    [[], '1.0', '1'],
  ])('with %j gives the final task of a join %s as %s', async (options, given, stored) => {
    const queue = await tasks.makeQueue();
    await run(['enqueue', queue, '7', '--join', `{"queue":"${queue}","payload":${given}}`, ...options]);
    await tasks.complete(await tasks.dequeue(queue));
    expect(await run(['work', 'take', queue, '--wait', '20s'])).toContain(` ${stored}\n`);
  });
});

describe('Dead tasks', () => {
  it.each(['jsonl', 'csv'])('keep their numbers through an export as %s and an import', async (format) => {
    const payloads = [
      order,
      '19.90',
      '1541815603606036481',
      '-0',
      '1.5E+18',
      '1e400',
      '"1.0"',
      '{"__proto__":1.0}',
    ];
    const [{ queue }, target] = [await deadQueueWith(...payloads), await tasks.makeQueue()];
    await run(['enqueue', target, '--tasks'], await run(['dead', 'export', '-q', queue, '--format', format]));
    expect(await dequeuedPayloads(target)).toEqual(payloads);
  });

  it('do not make the other lines of their batch exact', async () => {
    const { queue } = await deadQueueWith(order);
    await run(['enqueue', queue, '--tasks'], `${await run(['dead', 'export', '-q', queue])}{"payload":1.0}`);
    expect(await dequeuedPayloads(queue)).toEqual([order, '1']);
  });

  it.each([
    [order, order.replace('19.90', '21.50'), [], order.replace('19.90', '21.50')],
    ['{"count":2}', '{"count":1.0}', [], '{"count":1}'],
    ['{"count":2}', order, [exact], order],
    ['{"card":4111111111111111111}', '{"card":"[redacted]","a":1}', [], '{"card":4111111111111111111,"a":1}'],
  ])('with %s are edited to %s %j', async (before, edit, options, after) => {
    const { queue, id } = await deadQueueWith(before);
    await run(['dead', 'restart', id, '--payload', edit, ...options]);
    expect(await dequeuedPayloads(queue)).toEqual([after]);
  });
});

describe('spool work', () => {
  it('prints and settles a task by hand', async () => {
    const { queue, id } = await queueWith(order);
    const taken = await run(['work', 'take', queue, '--json']);
    expect(taken).toContain('"payload": {\n    "id": 1541815603606036481,\n    "price": 19.90\n  }');
    const { leaseToken } = JSON.parse(taken);
    await rest(`tasks/${id}/keepalive`, `{"leaseToken":"${leaseToken}","progress":0.50}`);
    expect(await run(['tasks', 'show', id])).toMatch(/progress +0\.50\n/);
    const complete = [
      'work',
      'complete',
      id,
      leaseToken,
      '--result',
      order,
      '--follow-up',
      '{"payload":1.0}',
    ];
    expect(await cli.run(complete)).toMatchObject({ code: 2, stderr: expect.stringContaining(exact) });
    await run([...complete, exact]);
    expect((await run(['tasks', 'show', id])).replaceAll(/ +/g, ' ')).toContain(
      `payload ${order}\nresult ${order}\n`,
    );
    expect(await dequeuedPayloads(queue)).toEqual(['1.0']);
  });

  it.each([
    [[], '1'],
    [[exact], '1.0'],
  ])('with %j keeps the numbers of the payload, and stores a new 1.0 as %s', async (options, stored) => {
    const [{ queue, id }, next] = [await queueWith(order), await tasks.makeQueue()];
    const followUps = `printf '{"queue":"${next}","payload":%s}\\n' "$p" 1.0 > "$SPOOL_FOLLOW_UPS_FILE"`;
    await run(['work', queue, '--once', '--exec', `p=$(cat); ${followUps}; echo "[$p,1.0]"`, ...options]);
    expect(await rest(`tasks/${id}`)).toContain(`"result":[${order},${stored}]`);
    expect(await dequeuedPayloads(next)).toEqual([order, stored]);
  });

  it('keeps both ends of a long line of standard error', async () => {
    const { queue, id } = await queueWith('1');
    const file = path.join(folder(), 'error');
    await writeFile(file, `Start ${'€'.repeat(100_000)} cause\n`);
    await run(['work', queue, '--once', '--exec', `cat '${file}' >&2; exit 65`]);
    for (const route of [`tasks/${id}`, `tasks/${id}/logs`])
      expect(await rest(route)).toMatch(/Start €+ \[\.\.\. cut \.\.\.\] €+ cause"/);
  });
});

describe('spool apply', () => {
  const apply = async (text: string) => {
    const file = path.join(folder(), 'spool.yaml');
    await writeFile(file, text);
    return await cli.run(['apply', file, '--yes']);
  };
  const fileOf = (name: string, payload: string, setting = '') =>
    `queues: { ${name}: }\nschedules:\n  ${name}:\n    queue: ${name}\n    specs: [{ cron: '@yearly' }]\n    task: { payload: ${payload} }\n    ${setting}`;

  it('reads numbers as doubles without exactNumbers', async () => {
    const name = freshName('plain');
    const advice = expect.stringMatching(/line 6: .*exactNumbers: true/);
    expect(await apply(fileOf(name, order))).toMatchObject({ code: 2, stderr: advice });
    expect(await apply(fileOf(name, '[1.0]'))).toMatchObject({ code: 0, stderr: advice });
    expect(await rest(`schedules/${name}`)).toContain('"payload":[1]');
    expect(await run(['export', name])).not.toContain('exactNumbers');
  });

  it.each([[[]], [['--json']]])('keeps and compares the numbers of spool export %j', async (options) => {
    const name = freshName('exact');
    await apply(fileOf(name, order, 'exactNumbers: true'));
    const exported = await run(['export', name, ...options]);
    expect(await apply(exported)).toEqual({ code: 0, stdout: '0 changes applied.\n', stderr: '' });
    for (const [from, to] of [
      ['@yearly', '@monthly'],
      ['036481', '036482'],
      ['19.90', '19.900'],
    ] as const) {
      const { stdout, stderr } = await apply(exported.replace(from, to));
      expect([stdout, stderr]).toEqual([
        '1 change applied.\n',
        expect.stringMatching(`${from}.* -> .*${to}`),
      ]);
      expect(await run(['schedules', 'show', name])).toContain(order.replace(from, to));
      await apply(exported);
    }
    await run(['schedules', 'trigger', name]);
    expect(await dequeuedPayloads(name)).toEqual([order]);
  });
});

it('a test push has exact numbers, and a header may be named like a payload', async () => {
  const queue = await tasks.makeQueue();
  await run(['queues', 'push', 'set', queue, '--to', receiver().url, '--header', 'payload: 1.0']);
  await run(['queues', 'push', 'test', queue, '--payload', order, exact]);
  expect(receiver().deliveries.at(-1)?.body).toContain(order);
  expect(await run(['export', queue])).toContain('payload: (hidden)');
});

it('warns once if the service does not confirm exact numbers', async () => {
  const queue = await tasks.makeQueue();
  receiver().response.body = await rest(`queues/${queue}/tasks/batch`, '{"tasks":[{"payload":1}]}');
  const given = ['enqueue', queue, '1.0', '2.0', exact, '--batch', '1', '--json', '--url', receiver().url];
  const { code, stderr } = await cli.run(given);
  expect([code, JSON.parse(stderr)]).toEqual([
    0,
    { warning: { message: expect.stringContaining('Spool-Numbers') } },
  ]);
});
