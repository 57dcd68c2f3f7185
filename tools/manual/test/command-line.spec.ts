// @nightly It starts many programs.
import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { shortLivedNodeOptions } from '@spool/test-bed/replica.js';
import { commandLineOf } from '@spool/cli/test/support/command-line.js';
import { codeBlocksOf, inRepository } from '@spool/test-bed/support/manual.js';
import { setUpRecordingReceiver } from '@spool/test-bed/support/recording-receiver.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { setUpTerminal } from './support/terminal.ts';

const spool = setUpSpool({ environment: { SPOOL_PUSH_ALLOW: '127.0.0.1' } });
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);
const terminal = setUpTerminal(spool);
const receiver = setUpRecordingReceiver();
const signingSecret = `whsec_${'a'.repeat(32)}`;
const outage = { error: { type: 'TimeoutError', message: 'The bank answered 503' }, retryable: false };

const blocks = codeBlocksOf('docs/reference/command-line.md').map(({ code }) => code);
const usedBlocks = new Set<string>();

/** The only block that has a text. Tests name their blocks while they are declared, so that none is left out. */
const block = (text: string): string => {
  const [found, ...others] = blocks.filter((code) => code.includes(text));
  if (found === undefined || others.length > 0) throw new Error(`Not exactly one block has "${text}".`);
  usedBlocks.add(found);
  return found;
};

const fastStart = `spool() { node ${shortLivedNodeOptions.join(' ')} '${inRepository('apps/cli/bin/spool.js')}' "$@"; }`;

const run = (script: string, options?: Parameters<typeof terminal.run>[1]): Promise<string> =>
  terminal.run(`${fastStart}\n${script}`, options);

const withoutIdsAndTimes = (output: string): string =>
  output
    .replaceAll(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d/g, 'TIME')
    .replaceAll(/(?<=[Tt]ask |orders: (?:\d+, )?|"ids":\[")\d+/g, 'ID');

/** Repeats a step until a script has ended, and returns the script's output. */
const repeatUntil = async (running: Promise<string>, step: () => Promise<unknown>): Promise<string> => {
  const script = { hasEnded: false };
  const end = () => (script.hasEnded = true);
  running.then(end, end);
  while (!script.hasEnded) await step();
  return await running;
};

describe('The examples of the page on the command line', () => {
  beforeAll(async () => {
    for (const queue of ['mail', 'invoices', 'shipping']) await tasks.putQueue(queue);
  });

  const [first, thread] = [block('queues create orders'), block('No task is running')];
  const [many, manyOutput] = [block('--dedup-prefix import-7-'), block('Good: 2 tasks')];
  const next = block('spool next');
  const wait = block('spool tasks wait');

  it('enqueue, explain and await tasks', async () => {
    const shown = await run(first);
    expect(withoutIdsAndTimes(shown.slice(shown.lastIndexOf('\nthread  ') + 1))).toBe(
      withoutIdsAndTimes(thread),
    );
    expect(shown.match(/^ *\d+ +orders +customer-42 +ENQUEUED/gm)).toHaveLength(2);
    const [, head = '', second = ''] = /Enqueued 2 tasks in orders: (\d+), (\d+)/.exec(shown) ?? [];
    expect(await run(next.replace('4812', second))).toMatch(
      new RegExp(`^ *${head} +customer-42 +5 +no$[^]*It waits behind task ${head} of its thread`, 'm'),
    );
    expect(withoutIdsAndTimes(await run(many))).toBe(withoutIdsAndTimes(manyOutput));

    await tasks.fail(await tasks.dequeue('orders', { max: 10 }), outage);
    const awaited = await tasks.takeOne('orders');
    const lines = [{ message: 'The parcel is on its way.' }];
    await spool.call('POST', `/v1/tasks/${awaited.id}/logs`, { leaseToken: awaited.leaseToken, lines });
    await tasks.complete([awaited]);
    expect(await run(wait.replaceAll('4812', awaited.id))).toMatch(
      /^state +COMPLETED$[^]*The parcel is on its way\.\n$/m,
    );
  });

  const tail = block('spool tail');

  it('follow deaths', async () => {
    await tasks.putQueue('orders');
    // The examples before may have left tasks, and the command does not say on its output when it has begun.
    const printed = await repeatUntil(run(tail, { interruptAfterLines: 1 }), async () => {
      await tasks.enqueue('orders');
      await tasks.fail(await tasks.dequeue('orders', { max: 10 }), outage);
      await tasks.dequeue('mail', { waitMs: 200 });
    });
    expect(printed).toMatch(/^\S+ +died +task \d+ of orders, TimeoutError The bank answered 503\n/);
  });

  const profiles = block('spool profiles set');

  it('store and choose a profile', async () => {
    await terminal.save('live.key', spool.apiKey);
    const environment = { XDG_CONFIG_HOME: path.join(terminal.folder(), 'profiles') };
    const printed = await run(profiles.replace('https://spool.example', spool.url), { environment });
    expect(printed).toContain(`Spool at ${spool.url} is ready.`);
    expect(printed).toMatch(/^live +http\S+ +\S+live\.key +yes\n$/m);
  });

  const [hold, resolve, bulk] = [block('threads hold'), block('threads resolve'), block('bulk hold')];

  it('hold threads and change them in bulk', async () => {
    await tasks.putQueue('ledger', { onDeath: 'hold' });
    await tasks.enqueue('ledger', { threadId: 'ledger-7' });
    await tasks.fail(await tasks.dequeue('ledger'), { retryable: false });
    expect(await run(hold)).toBe('customer-42 is held: review\ncustomer-42 is released.\n');
    expect(await run(resolve)).toMatch(/before .*\(held\)[^]*ledger-7 goes on with task/);
    await tasks.fail(await tasks.dequeue('ledger'), { retryAfterMs: 3_600_000 });
    expect(await run(bulk)).toMatch(/: 1 task [^]*1 thread held[^]*1 thread released[^]*1 task deleted/);
  });

  const completion = block('spool completion');

  it('complete commands, options and queues in bash', async () => {
    const complete = (...words: string[]): string => `
      COMP_WORDS=(${words.map((word) => `'${word}'`).join(' ')}); COMP_CWORD=${words.length - 1}
      _spool; echo "\${COMPREPLY[*]}"`;
    const script = `${completion}
      ${complete('spool', 'qu')}
      ${complete('spool', 'dlq', 're')}
      ${complete('spool', 'queues', 'create', 'orders', '--keep')}
      ${complete('spool', '--json', 'enqueue', 'tabb')}
      ${complete('spool', 'tasks', '-q', 'tabb')}`;
    await tasks.putQueue('tabbed');
    expect((await run(script)).trim().split('\n')).toEqual([
      'queues queue',
      'resolve reopen restart',
      '--keepalive-timeout --keep-completed --keep-dead --keep-cancelled',
      'tabbed',
      'tabbed',
    ]);
  });

  const [csv, rows] = [block('customer,sum'), block('--rows')];

  it('enqueue the rows of a CSV file', async () => {
    await tasks.putQueue('orders');
    await terminal.save('orders.csv', csv);
    const [, id = ''] = /^Enqueued 1 task in orders: (\d+)/.exec(await run(rows)) ?? [];
    expect(await tasks.task(id)).toMatchObject({ threadId: '42', payload: { customer: '42', sum: '12.50' } });
  });

  const exact = block('--exact-numbers');

  it('enqueue exact numbers', async () => {
    await tasks.putQueue('orders');
    const [, id = ''] = /^Enqueued 1 task in orders: (\d+)/.exec(await run(exact)) ?? [];
    const { stdout } = await cli.run(['tasks', 'show', id]);
    expect(stdout).toContain('{"id":1541815603606036481,"price":19.90}');
  });

  const [join, showJoin] = [block('--join-name'), block('joins show')];

  it('start, show and delete a join', async () => {
    await terminal.save('march.ndjson', '{"invoice":1}\n');
    const [, id = ''] = /as join (\d+)\.\n.*\n *\1 +March +invoices +open/.exec(await run(join)) ?? [];
    await tasks.fail(await tasks.dequeue('invoices'), outage);
    expect(await run(showJoin.replaceAll('7', id))).toMatch(
      new RegExp(`waits for dead +yes[^]*invoices +DEAD[^]*Join ${id} is deleted`),
    );
  });

  const [file, apply] = [block('nightly-report'), block('spool apply')];

  it('apply and export a file', async () => {
    await terminal.save('spool.yaml', file);
    expect(await run(apply)).toBe('2 changes would be applied.\n2 changes applied.\n');
    const exported = await readFile(path.join(terminal.folder(), 'exported.yaml'), 'utf8');
    expect(exported).toMatch(/reports:\n +maxAttempts: 3\n[^]*nightly-report:\n +queue: reports\n/);
  });

  const secrets = block('WEBHOOK_URL');

  it('read secrets from the environment', async () => {
    await terminal.save('secrets.yaml', secrets);
    const environment = { WEBHOOK_URL: receiver().url, WEBHOOK_SECRET: signingSecret, TOKEN: 't1' };
    await run('spool apply secrets.yaml --yes', { environment });
    expect(await cli.json('queues', 'push', 'secret', 'webhooks')).toMatchObject({ secret: signingSecret });
    await cli.json('queues', 'push', 'test', 'webhooks');
    expect(receiver().deliveries.at(-1)?.headers).toMatchObject({ authorization: 'Bearer t1' });
  });

  const work = block('--exec');

  it('run a shell command as a worker', async () => {
    const [, id = ''] = /^(\d+) completed$/m.exec(await run(work)) ?? [];
    expect(await tasks.task(id)).toMatchObject({ state: 'COMPLETED', result: { order: 1 } });
    expect(await cli.json('tasks', 'logs', id)).toMatchObject({
      lines: [{ message: `Shipping task ${id}` }],
    });
  });

  it('take and complete a task by hand', async () => {
    const { stdout: help } = await cli.run(['work', 'take', '--help']);
    const [take = '', complete = ''] = help.match(/(?<=^ {2})spool .*/gm) ?? [];
    await tasks.enqueue('shipping');
    const [, id = '', token = ''] = /^task +(\d+)\ntoken +(\d+)/.exec(await run(take)) ?? [];
    await run(complete.replace('4812 90210', `${id} ${token}`));
    expect(await tasks.task(id)).toMatchObject({ state: 'COMPLETED', result: { sent: true } });
    expect(await tasks.takeOne('mail')).toMatchObject({ payload: { order: 2 } });
  });

  const push = block('queues push set');

  it('turn on push', async () => {
    await cli.run(['queues', 'purge', 'orders', '--yes']);
    await tasks.putQueue('orders');
    await terminal.save('secret.txt', `${signingSecret}\n`);
    await terminal.save('headers.txt', 'X-Shop: 7\n');
    const printed = await run(push.replace('https://shop.example/tasks', receiver().url));
    expect(printed).toContain(`\n${signingSecret}\ndelivered  yes\n`);
    expect(receiver().deliveries.at(-1)).toMatchObject({
      headers: { 'x-shop': '7' },
      task: { payload: { order: 1 } },
    });
  });

  it('are all run by this file', () => {
    expect(blocks.filter((code) => !usedBlocks.has(code))).toEqual([]);
  });
});

/** The usage and the description of each command that is no group, from the help texts. */
const commandsOf = async (words: readonly string[] = []): Promise<string[][]> => {
  const { stdout } = await cli.run([...words, '--help']);
  const [usage = '', description = '', ...sections] = stdout.split('\n\n');
  const names = sections.find((text) => text.startsWith('Commands:'))?.match(/(?<=^ {2})[a-z-]+/gm);
  if (names) {
    const groups = names.filter((name) => name !== 'help').map((name) => commandsOf([...words, name]));
    return (await Promise.all(groups)).flat();
  }
  const values = usage.match(/[<[](?!options)\S+/g) ?? [];
  return [[['spool', ...words, ...values].join(' '), `${description.replaceAll(/\s+/g, ' ').trim()}.`]];
};

describe('docs/reference/commands.md', () => {
  it('lists every command as its help describes it', async () => {
    const page = readFileSync(inRepository('docs/reference/commands.md'), 'utf8');
    const sections = [...page.matchAll(/^#+ (spool .*)\n\n(.*)\n\n```text\nUsage: (.*)/gm)];
    const commands = sections.filter(
      ([, name]) => !sections.some(([, other]) => other.startsWith(`${name} `)),
    );
    const index = page.split('\n## ').find((part) => part.startsWith('All commands'));
    for (const [, name] of commands) expect(index).toContain(`(#${name.replaceAll(' ', '-')})`);
    const listed = commands.map(([, name, description, usage]) => [
      [name, ...(usage.match(/[<[](?!options)\S+/g) ?? [])].join(' '),
      description.replaceAll('`', ''),
    ]);
    expect(listed).toEqual(await commandsOf());
    expect(listed.length).toBeGreaterThan(100);
  });
});

describe('apps/cli/README.md', () => {
  const [installation, usage] = codeBlocksOf('apps/cli/README.md');

  it('installs the package of this version', () => {
    const { version } = JSON.parse(readFileSync(inRepository('apps/cli/package.json'), 'utf8'));
    expect(installation?.code).toContain(`./dist/packages/spool-cli-${version}.tgz`);
  });

  it('has an example that works', async () => {
    await tasks.putQueue('orders');
    const printed = await run(usage?.code.replace('spool_…', spool.apiKey) ?? '');
    expect(printed).toMatch(/^Spool at \S+ is ready\.\nQUEUE [^]*^orders /m);
  });
});
