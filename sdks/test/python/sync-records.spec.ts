// @slow It runs a service, relays, workers and replicas for a minute, and kills them.
// @builds @spool/api @spool/cli @spool/client @spool/nestjs
import { mkdir, writeFile } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { findFreePort } from '@spool/test-bed/replica.js';
import { choicesOf } from '@spool/test-bed/support/choices.js';
import { setUpFolder, until } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf, inRepository, runShell } from '@spool/test-bed/support/manual.js';
import { ReplicaGroup } from '@spool/test-bed/support/replicas.js';
import { createTestDatabase, forAllTests } from '@spool/test-bed/support/spool.js';
import { createPool } from 'mysql2/promise';
import { buildTimeoutMs, run } from '../java/maven.js';
import { setUpProcesses } from '../java/processes.js';
import { type Fields, startCrm } from './sync-crm.js';
import { inVenv, pythonEnvironment } from './venv.js';

const blocks = codeBlocksOf('docs/guides/sync-records.md');
const commandsWith = (text: string): string => {
  const found = blocks.find(({ language, code }) => language === 'sh' && code.includes(text));
  if (found === undefined) throw new Error(`The guide has no command with ${text}.`);
  return found.code;
};
const [serviceCommand, relayCommand, workerCommand] = commandsWith('spool relay').split('\n');
const maxDelayMs = 10_000;

// In this folder, the service finds the packages of the repository.
const cache = inRepository('node_modules/.cache');
beforeAll(() => mkdir(cache, { recursive: true }));
const folder = setUpFolder(cache);
const start = setUpProcesses();
const [spoolDatabase, contactsDatabase] = [0, 1].map(() =>
  forAllTests(createTestDatabase, (created) => created.drop()),
);
const pool = forAllTests(
  async () => createPool(contactsDatabase().url),
  (created) => created.end(),
);
const group = forAllTests(
  () => ReplicaGroup.make({ databaseUrl: spoolDatabase().url, environment: { SPOOL_LEASE_GRACE_MS: '0' } }),
  (made) => made.close(),
);
const crm = forAllTests(startCrm, ({ close }) => close());
let port = 0;

const environment = (replica = 0) => ({
  PATH: `${inVenv('')}:${inRepository('node_modules/.bin')}:${process.env['PATH']}`,
  SPOOL_URL: group().replicas[replica].url,
  SPOOL_API_KEY: group().apiKey,
  CONTACTS_DATABASE_URL: contactsDatabase().url,
  CONTACTS_PORT: String(port),
  SPOOL_OUTBOX_DATABASE_URL: contactsDatabase().url,
  CRM_URL: crm().url,
});
const shell = (script: string) => runShell(script, { folder: folder(), environment: environment() });
const launch = (command: string, replica = 0) =>
  start(['sh', '-c', `cd "$0" && exec ${command}`, folder()], environment(replica));
const client = () => new SpoolClient({ url: group().replicas[0].url, apiKey: group().apiKey });
const rowsOf = async (statement: string) => (await pool().query(statement))[0];

beforeAll(async () => {
  await pythonEnvironment();
  await writeFile(`${folder()}/package.json`, '{"type":"module"}');
  for (const { code } of blocks.filter(({ language }) => language !== 'sh'))
    await writeFile(`${folder()}/${/^\S+ (\S+)\n/.exec(code)?.[1]}`, code);
  await group().start(2);
  port = await findFreePort();
  // The compiler would find the repository's tsconfig.json above the folder.
  await shell(commandsWith('npx tsc').replace('npx tsc', 'tsc --ignoreConfig'));
  await run(folder(), [inVenv('mypy'), '--strict', 'worker.py']);
}, buildTimeoutMs);

const send = async (method: string, path: string, fields?: Fields) => {
  const body = fields && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(fields) };
  const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, ...body });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
  return text;
};

/** A contact's name is the number of its version. */
let version = 0;
const create = async (customer: string): Promise<string> => {
  const { id } = JSON.parse(await send('POST', `/${customer}/contacts`, { name: '0', email: '' }));
  return `/${customer}/contacts/${id}`;
};
/** Two users save at once, and the database decides who is last. */
const edit = async (path: string) => {
  const name = String((version += 1));
  await Promise.all(['ann', 'bob'].map((email) => send('PUT', path, { name, email })));
};
const threadOf = (path: string) => `contact-${path.split('/').at(-1)}`;

/** Repeats a step until the returned function is called. */
const repeatEvery = (pauseMs: number, step: () => Promise<unknown>) => {
  const stopping = new AbortController();
  const ended = (async () => {
    while (!stopping.signal.aborted) await step().then(() => pause(pauseMs));
  })();
  ended.catch(() => undefined);
  return async () => {
    stopping.abort();
    await ended;
  };
};

const startService = async () => {
  const service = launch(serviceCommand);
  await service.until('the service', () =>
    fetch(`http://127.0.0.1:${port}`).then(
      () => true,
      () => false,
    ),
  );
  await until('the queue', async () => (await client().queues.list()).items.length > 0);
};

const isDrained = async (): Promise<boolean> => {
  if ((await rowsOf('SELECT id FROM spool_outbox LIMIT 1')).length > 0) return false;
  // One list for both states, because a task can move between them.
  for await (const { state } of client().tasks.list({ queue: 'crm', limit: 200 }))
    if (state === 'ENQUEUED' || state === 'IN_PROGRESS') return false;
  return true;
};

const untilDead = (path: string) =>
  until(
    'a death',
    async () => (await client().deadTasks.list({ threadId: threadOf(path) })).items.length > 0,
  );

const expectLastVersions = async () => {
  const stored = await rowsOf('SELECT * FROM contacts');
  const synced = [...crm().writes].map(([path, writes]) => [path, writes.at(-1)]);
  expect(Object.fromEntries(synced.filter(([, fields]) => fields !== null))).toEqual(
    Object.fromEntries(stored.map(({ customer, id, ...fields }) => [`/${customer}/contacts/${id}`, fields])),
  );
  for (const [path, writes] of crm().writes) {
    const versions = writes.map((fields) => Number(fields?.name ?? Number.MAX_SAFE_INTEGER));
    expect([path, versions]).toEqual([path, versions.toSorted((left, right) => left - right)]);
  }
};

/** Users who edit, delete and create the contacts of three customers. Returns the function that stops them. */
const startUsers = async () => {
  const choices = choicesOf();
  const customers = ['acme', 'globex', 'initech'];
  const paths = await Promise.all(Array.from({ length: 45 }, (_, index) => create(customers[index % 3])));
  return repeatEvery(80, async () => {
    const index = choices.below(paths.length);
    await edit(paths[index]);
    if (choices.below(15) > 0) return;
    await send('DELETE', paths[index]);
    paths[index] = await create(choices.oneOf(customers));
  });
};

const throttleAndFail = async () => {
  crm().refusals.set('/globex/', 429);
  await until('the pause', async () =>
    (await client().overrides.list({ queue: 'crm' })).items.some(({ limitKey }) => limitKey === 'globex'),
  );
  crm().refusals.set('/', 503).delete('/globex/');
  const isOpen = async () => (await client().queues.get('crm')).breakerStatus?.state === 'open';
  await until('the open breaker', isOpen);
  crm().refusals.delete('/');
  await until('the closed breaker', async () => !(await isOpen()));
};

describe('The guide to syncing records', () => {
  it('syncs the last version of every contact, although the CRM fails and processes are killed', async () => {
    await startService();
    const relays = [0, 1].map((replica) => launch(relayCommand, replica));
    let worker = launch(workerCommand, 1);
    const stopUsers = await startUsers();
    await worker.until('the first sync', () => crm().writes.size > 0);

    const busy = await create('hooli');
    const createdAtMs = performance.now();
    crm().reliable.add(busy);
    const stopBusyUser = repeatEvery(200, () => edit(busy));
    await worker.until('a sync of the busy contact', () => crm().writes.has(busy));
    expect(performance.now() - createdAtMs).toBeLessThan(maxDelayMs + 5_000);

    crm().refusals.set('/umbrella/', 403);
    const refused = await create('umbrella');
    await untilDead(refused);
    await edit(refused);

    await new Promise((resolve) => (crm().interrupt = () => worker.end().then(resolve)));
    worker = launch(workerCommand, 1);
    for (const index of [0, 1, 0, 1]) {
      await until('a row to send', async () => (await rowsOf('SELECT id FROM spool_outbox')).length > 0);
      await relays[index].end();
      relays[index] = launch(relayCommand, index);
      await pause(1_000);
    }
    await group().replicas[1].kill();
    await group().restart(1);
    await throttleAndFail();
    await Promise.all([stopUsers(), stopBusyUser()]);

    crm().refusals.clear();
    await shell(commandsWith('--holds-thread'));
    await worker.until('the end of all tasks', isDrained);
    await expectLastVersions();
    expect((await client().deadTasks.list()).items).toEqual([]);
    expect(crm().faults).toBeGreaterThan(10);
    const cancelled = await client().tasks.list({ queue: 'crm', state: 'CANCELLED' });
    expect(cancelled.items[0]?.supersededBy).toBeDefined();
  }, 300_000);

  it('drops a refused version, and leaves a skipped one out of a restart', async () => {
    await startService();
    launch(relayCommand);
    const worker = launch(workerCommand);
    crm().refusals.set('/', 422);
    const [dropped, skipped] = [await create('acme'), await create('acme')];
    for (const path of [dropped, skipped]) await untilDead(path);
    crm().refusals.clear();
    for (const path of [dropped, skipped]) await edit(path);

    await shell(commandsWith('threads resolve').replace('contact-1', threadOf(dropped)));
    await client().threads.resolve(threadOf(skipped), { action: 'skip' });
    await worker.until('the end of all tasks', isDrained);
    await expectLastVersions();
    const restart = await client().operations.create({ action: 'restart', filter: { queue: 'crm' } });
    expect(restart).toMatchObject({ total: 0, superseded: 1 });
  }, 300_000);
});
