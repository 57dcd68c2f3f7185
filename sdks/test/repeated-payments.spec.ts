// @slow It builds both libraries, and kills a Spool for each language.
// @builds @spool/api @spool/client
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { json } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { forAllTests } from '@spool/test-bed/support/spool.js';
import { transform } from '@swc/core';
import { Installation } from '../conformance/src/installation.js';
import { buildTimeoutMs, builtJava, classpathOf, quickStart, run } from './java/maven.js';
import { setUpProcesses } from './java/processes.js';
import { inVenv, pythonEnvironment } from './python/venv.js';

/** The guide's worker that calls a bank, for one queue. */
const workerOf = (language: string, queue: string): string => {
  const code = new RegExp(
    `^## A handler that calls another service$.*?^### ${language}\n\n\`{3}\\w+\n(.*?)^\`{3}$`,
    'ms',
  ).exec(readFileSync(inRepository('docs/guides/workers.md'), 'utf8'))?.[1];
  if (code === undefined) throw new Error(`The guide has no handler in ${language}.`);
  return code.replaceAll(/(["'])transfers\1/g, `"${queue}"`);
};

const queues = ['transfers', 'parked'];

interface Language {
  readonly language: string;
  readonly build: (folder: string) => Promise<void>;
  readonly commandOf: (folder: string, queue: string) => [string, ...string[]];
}

const typeScript: Language = {
  language: 'TypeScript',
  build: async (folder) => {
    const preamble = `import { NonRetryableError, SpoolClient, Worker } from 'spool/client';
      const spool = new SpoolClient({ url: process.env.SPOOL_URL, apiKey: process.env.SPOOL_API_KEY });\n`;
    const client = pathToFileURL(inRepository('libs/client/dist/index.js')).href;
    for (const queue of queues) {
      const { code } = await transform(preamble + workerOf('TypeScript', queue), {
        swcrc: false,
        jsc: { parser: { syntax: 'typescript' }, target: 'es2022' },
      });
      await writeFile(`${folder}/${queue}.mjs`, code.replaceAll('spool/client', client));
    }
  },
  commandOf: (folder, queue) => [process.execPath, `${folder}/${queue}.mjs`],
};

const java: Language = {
  language: 'Java',
  build: async (folder) => {
    await builtJava();
    const imports = ['dev.spool.client', 'java.net', 'java.net.http', 'java.time'].map(
      (name) => `import ${name}.*;`,
    );
    const classes = queues.map(
      (queue) => `class ${queue} { public static void main(String[] args) {\n${workerOf('Java', queue)}} }`,
    );
    await writeFile(`${folder}/Workers.java`, [...imports, ...classes].join('\n'));
    await run(folder, ['javac', '-proc:none', '-cp', classpathOf('spool-client'), 'Workers.java']);
  },
  commandOf: (folder, queue) => [
    'java',
    ...quickStart,
    '-cp',
    folder + path.delimiter + classpathOf('spool-client'),
    queue,
  ],
};

const python: Language = {
  language: 'Python',
  build: async (folder) => {
    await pythonEnvironment();
    for (const queue of queues) await writeFile(`${folder}/${queue}.py`, workerOf('Python', queue));
    await run(folder, [inVenv('mypy'), '--strict', 'transfers.py']);
  },
  commandOf: (folder, queue) => [inVenv('python'), `${folder}/${queue}.py`],
};

/** Pays once for each key, and drops the connection instead of responding until `isResponding` is set. */
const startBank = async () => {
  const books = { centsByKey: new Map<string, number>(), requests: 0, isResponding: false };
  const server = createServer((request, response) => {
    void json(request).then((body) => {
      const key = String(request.headers['idempotency-key']);
      const cents = books.centsByKey.get(key) ?? (body as { cents: number }).cents;
      books.centsByKey.set(key, cents);
      books.requests += 1;
      return books.isResponding ? response.end(JSON.stringify({ paid: cents })) : response.destroy();
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, books, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
};

describe.each([typeScript, java, python])("The guide's handler in $language", ({ build, commandOf }) => {
  const folder = setUpFolder();
  const start = setUpProcesses();
  beforeAll(() => build(folder()), buildTimeoutMs);
  const bank = forAllTests(startBank, ({ server }) => server[Symbol.asyncDispose]());
  const spool = forAllTests(
    () => Installation.start(process.env['SPOOL_TEST_DATABASE_URL'] ?? '', folder()),
    (installation) => installation.close(),
  );

  const startWorker = (queue: string) =>
    start(commandOf(folder(), queue), {
      SPOOL_URL: spool().replica.url,
      SPOOL_API_KEY: spool().apiKey,
      BANK_URL: bank().url,
    });
  const endOf = (id = '') => spool().client.tasks.waitFor(id, { timeoutMs: 60_000 });
  const restart = async (id: string, payload?: unknown) => {
    const [result] = (await spool().client.deadTasks.restart({ ids: [id], payload })).results;
    if (result?.status !== 'ok') throw new Error(`Task ${id} was not restarted.`);
    return await endOf(result.newId);
  };

  it('pays once through three restarts, a forward and a killed Spool, and again after an edit', async () => {
    const { books } = bank();
    const { client } = spool();
    const worker = startWorker('transfers');
    await worker.until('its queue', async () => (await client.queues.list()).items.length > 0);
    await client.queues.patch('transfers', { maxAttempts: 2, backoff: { initialMs: 10 } });
    await client.queues.put('parked', { maxAttempts: 1 });

    const first = await endOf((await client.tasks.enqueue('transfers', { payload: { cents: 500 } })).id);
    const second = await restart(first.id);
    await client.queues.patch('transfers', { deadLetter: { mode: 'forward', queue: 'parked' } });
    const third = await restart(second.id);
    await spool().crash();
    await worker.end();
    startWorker('parked');
    const { items } = await spool().client.tasks.list({ queue: 'parked' });
    const forwarded = await endOf(items[0]?.id);
    const fourth = await restart(forwarded.id, { cents: 500 });

    const states = [first, second, third, forwarded, fourth].map(({ state }) => state);
    expect(states).toEqual(['DEAD', 'DEAD', 'FORWARDED', 'DEAD', 'DEAD']);
    expect(books.requests).toBeGreaterThanOrEqual(8);
    expect([...books.centsByKey]).toEqual([[fourth.idempotencyKey, 500]]);

    books.isResponding = true;
    expect((await restart(fourth.id, { cents: 700 })).state).toBe('COMPLETED');
    expect([...books.centsByKey.values()]).toEqual([500, 700]);
  }, 300_000);
});
