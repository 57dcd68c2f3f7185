// @nightly It runs every command twice.
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { describe, expect, it } from '@jest/globals';
import { settingsOfQueue } from '@spool/contracts';
import { setUpFolder, until } from '@spool/test-bed/support/eventually.js';
import {
  everyQueueSetting,
  everyScheduleSetting,
  pushEnvironment,
} from '@spool/test-bed/support/every-setting.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { makeDead, OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { setUpRecordingReceiver } from '@spool/test-bed/support/recording-receiver.js';
import { forAllTests, freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { settingsOf } from '../src/commands/schedules/schedules-file.js';
import { commandLine, commandLineOf } from './support/command-line.js';
import { startLaterSpool } from './support/later-spool.js';

const spool = setUpSpool({ environment: pushEnvironment });
const here = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);
const direct = commandLineOf(spool);
const folder = setUpFolder();
const [withFields, withValues] = [false, true].map((hasValues) =>
  forAllTests(
    () => startLaterSpool(spool.url, hasValues),
    (proxy) => proxy.close(),
  ),
);
const through = (proxy) => commandLine({ SPOOL_URL: proxy().url, SPOOL_API_KEY: spool.apiKey });
const receiver = setUpRecordingReceiver();
const endpoint = () => receiver().url;
const read = async (address: string) => (await spool.call('GET', `/v1/${address}`)).body;
const saved = async (content: unknown): Promise<string> => {
  const file = path.join(folder(), `${freshName('spool')}.yaml`);
  await writeFile(file, typeof content === 'string' ? content : JSON.stringify(content));
  return file;
};

/** A command that ends with `?` may exit with 1, because of what it finds or does not know. */
async function* everyCommand() {
  const q = freshName('later');
  yield* [`queues create ${q}`, `queues set ${q} --max-attempts 1`, `queues show ${q}`];
  yield* [`queues list`, `queues pause ${q}`, `enqueue ${q} 1 2 --thread ${q} --tag a`];
  const [second, first] = (await here.tasks({ queue: q })).map(({ id }) => id);
  yield* [`tasks explain ${second}`, `next ${q}`, `queues resume ${q}`, `queues backlog ${q}`];
  yield* [`queues overrides pause ${q} a --for 1h`, `queues overrides limit ${q} a --rate 1/1s`];
  yield* [
    `limit-keys list`,
    `queues overrides list`,
    `queues overrides resume ${q} a`,
    `queues overrides remove-limits ${q} a`,
  ];
  yield* [`threads list`, `threads show ${q}`, `threads members ${q}`, `forecast delete ${first}`];
  yield* [`tasks prioritize ${second} 1`, `tasks reschedule ${second} +1h`, `threads hold ${q} --reason a`];
  yield* [
    `threads held`,
    `threads release ${q}`,
    `work take ${q}`,
    `workers`,
    `tasks take-back ${first} --yes`,
  ];
  for (const verb of ['release', 'fail']) {
    await here.enqueue(q, { maxAttempts: 1, priority: 0 });
    const { id, leaseToken } = await here.takeOne(q);
    yield `work ${verb} ${id} ${leaseToken}${verb === 'fail' ? ' --message no' : ''}`;
  }
  await here.enqueue(q, { priority: 0 });
  const { id, leaseToken } = await here.takeOne(q);
  yield* [`work complete ${id} ${leaseToken}`, `tasks wait ${id} ?`, `tasks show ${id}`, `tasks chain ${id}`];
  yield* [`tasks logs ${id}`, `tasks list`, `tasks delete ${id} --yes`, `threads history ${q}`];
  yield `work run ${q} --until-empty --exec true`;
  yield* deadCommands();
  yield* bulkCommands(q);
  yield* otherCommands(q);
}

async function* deadCommands() {
  const q = await here.makeQueue({ onDeath: 'hold' });
  const threads = ['a', 'b', 'c', 'd'].map((name) => ({ threadId: `${q}${name}` }));
  const dead = await makeDead(here, q, [{}, {}, ...threads]);
  const group = await until(
    'a group',
    async () => (await read(`dead-tasks/groups?queue=${q}`)).items?.[0]?.group,
  );
  yield* [`dead list`, `dead groups`, `dead show ${dead[0]}`, `dead export --queue ${q}`, `problems ?`];
  yield* [`dead resolve ${group}`, `dead reopen ${group}`, `forecast retry --thread ${q}a`];
  yield* [`dead restart ${dead[0]} --yes`, `dead delete ${dead[1]} --yes`, `threads resolve ${q}a skip`];
  for (const [index, action] of ['retry', 'skip', 'drop'].entries())
    yield `bulk ${action} --thread ${threads[index + 1].threadId} --yes`;
}

async function* bulkCommands(q: string) {
  const other = await here.makeQueue();
  await here.enqueueBatch(q, [{ threadId: q }, {}, {}, {}]);
  const actions = ['cancel', 'restore', 'reschedule --at +1h', 'retry-now', 'prioritize --to-priority 1'];
  for (const action of [...actions, 'hold --reason a', 'release']) yield `bulk ${action} --queue ${q} --yes`;
  const { id } = await operations.create({ action: 'cancel', filter: { queue: q }, ratePerSecond: 1 });
  yield* ['pause', 'show', 'tasks', 'resume', 'cancel --yes'].map((verb) => `operations ${verb} ${id}`);
  yield* [`operations undo ${id} --yes ?`, `operations follow ${id} ?`, `operations list`];
  yield* [`bulk move --queue ${q} --to-queue ${other} --yes`, `bulk purge --queue ${other} --yes`];
  yield `enqueue ${q} 1 --join {"payload":1}`;
  const [join] = (await read(`joins?queue=${q}`)).items;
  yield* [
    `joins list`,
    `joins show ${join.id}`,
    `joins explain ${join.id}`,
    `joins close ${join.id} --yes ?`,
    `joins delete ${join.id} --yes`,
  ];
  yield* [`queues purge ${q} --yes`, `bulk erase --queue ${q} --yes`];
}

async function* otherCommands(q: string) {
  yield* ['set', 'open', 'close', 'remove'].map((verb) => `queues breaker ${verb} ${q}`);
  yield* [`queues push set ${q} --to ${endpoint()}`, `queues push secret ${q}`, `queues show ${q}`];
  yield* [`queues push rotate ${q} --yes`, `queues push test ${q}`, `queues push remove ${q} --yes`];
  const schedule = { queue: q, task: { payload: 1 }, specs: [{ cron: '@yearly' }] };
  yield `schedules apply ${await saved({ schedules: { [q]: schedule } })} --yes`;
  yield `apply ${await saved({ queues: { [`${q}-new`]: { maxAttempts: 2 } } })} --yes`;
  yield* ['trigger', 'show', 'runs', 'pause', 'resume'].map((verb) => `schedules ${verb} ${q}`);
  yield* [`export`, `schedules list`, `schedules preview @daily`];
  yield* [`schedules backfill ${q} --from -400d --to -1d --yes`, `schedules delete ${q} --yes`];
  yield `alerts set ${q} --type webhook --address ${endpoint()}`;
  yield* [`alerts list`, `alerts test ${q}`, `alerts secret ${q}`, `alerts rotate ${q} --yes`];
  yield* [`alerts delete ${q} --yes`, `alerts silence --for 1h`, `alerts silences`];
  yield `alerts unsilence ${(await read('alert-silences')).items[0].id}`;
  yield* [`keys create ${q} --scope read`, `keys list`];
  const key = (await read('api-keys')).items.find(({ name }) => name === q);
  yield* [`keys rotate ${key.id}`, `keys revoke ${key.id} --yes`, `operators create ${q} --role viewer`];
  yield* [`operators set ${q} --role viewer`, `operators disable ${q}`, `operators enable ${q}`];
  yield* [`operators list`, `operators delete ${q} --yes`, `audit`, `health ?`];
  yield `queues delete ${await here.makeQueue()} --yes`;
}

/** They make no call, or have a test of their own. */
const otherwise = /^(relay|tail|server|check|backup|restore|migrate|reset-admin|demo|profiles|completion)\b/;

describe.each([
  ['members', withFields],
  ['members and values', withValues],
])('Against a later Spool with unknown %s', (_, proxy) => {
  it('every command does its work', async () => {
    const [ran, wrong] = [[], []];
    for await (const line of everyCommand()) {
      const command = line.replace(/ \?$/, '');
      const { code, stdout, stderr } = await through(proxy).run(command.split(' '));
      const isRight = code === 0 || (code === 1 && command !== line);
      if (
        !isRight ||
        /undefined|NaN|\[object |Cannot read|invalid_value|unrecognized_keys/.test(stdout + stderr)
      )
        wrong.push({ command, code, stdout: stdout.slice(0, 600), stderr });
      ran.push(`${command} `);
    }
    expect(wrong).toEqual([]);
    const manual = readFileSync(inRepository('docs/reference/commands.md'), 'utf8');
    const names = manual.match(/(?<=^#+ spool ).*/gm) ?? [];
    const commands = names.filter((name) => !names.some((other) => other.startsWith(`${name} `)));
    expect(commands.length).toBeGreaterThan(100);
    const missing = commands.filter((name) => !ran.some((line) => line.startsWith(`${name} `)));
    expect(missing.filter((name) => !otherwise.test(name))).toEqual([]);
  }, 120_000);

  it('spool tail prints a death', async () => {
    const queue = await here.makeQueue();
    const [stdout, stop] = [new PassThrough(), new AbortController()];
    const running = through(proxy).runWith(['tail', queue], { stdout, signal: stop.signal });
    await until('a death', async () => {
      await makeDead(here, queue, [{}]);
      return String(stdout.read(stdout.readableLength)).includes('died');
    });
    stop.abort();
    expect((await running).stderr).not.toMatch(/undefined|Cannot read/);
  });
});

describe('Settings of a later Spool', () => {
  const whole = () => ({
    queues: {
      parked: {},
      whole: {
        ...everyQueueSetting,
        retention: { deadMs: 1_000 },
        push: { ...everyQueueSetting.push, url: `${endpoint()}?key=1`, headers: { a: '1', b: '2' } },
      },
    },
    schedules: { whole: everyScheduleSetting },
  });
  const bare = { queue: 'parked', task: { payload: null }, specs: [{ everyMs: 1e10 }] };
  const stored = async () => {
    const schedule = settingsOf(await read('schedules/whole'));
    return { queue: settingsOfQueue(await read('queues/whole')), schedule };
  };

  it('are named by spool export, whose file changes nothing', async () => {
    await direct.json('apply', await saved(whole()), '--yes');
    const { stdout, stderr } = await through(withFields).run(['export', 'whole', 'parked']);
    expect(stdout).toBe((await direct.run(['export', 'whole', 'parked'])).stdout);
    expect(stderr).toMatch(/limits\.perKey\.rate\.addedLater.* for queue whole/);
    expect(stderr).toMatch(/specs\.0\.addedLater.* for schedule whole/);
    expect(stderr).not.toMatch(/counts|lastRuns|unhandledTypes|limitUsage/);
    expect(await through(withFields).json('apply', await saved(stdout), '--yes')).toMatchObject({
      changes: [],
    });
  });

  it('are exported with their unknown values', async () => {
    await direct.json('apply', await saved(whole()), '--yes');
    const { stdout } = await through(withValues).run(['export', 'whole', 'parked']);
    expect(stdout).toMatch(/onDeath: later[^]*overlap: later/);
  });

  it.each([
    ['queue', { queues: { whole: {} } }],
    ['schedule', { schedules: { whole: bare } }],
  ])('stop spool apply from changing their %s', async (kind, changed) => {
    await direct.json('apply', await saved(whole()), '--yes');
    const before = await stored();
    expect(await through(withFields).run(['apply', await saved(changed), '--yes'])).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(`${kind} whole: .*addedLater.*Upgrade the command`),
    });
    expect(await stored()).toEqual(before);
  });
});
