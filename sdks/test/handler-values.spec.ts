// @slow It builds the libraries for Java and Python.
// @builds @spool/client
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { table, type Language } from './handler-values/table.js';
import { buildTimeoutMs, builtJava, maven, quickStart, run } from './java/maven.js';
import { setUpProcesses } from './java/processes.js';
import { inVenv, pythonEnvironment } from './python/venv.js';
import { releasedJar, unpack } from './support/releases.js';

/** A folder of sdks/releases, whose libraries replace today's in Java and Python. */
const release = process.env['SPOOL_TEST_RELEASE'];
/** A built checkout, whose client replaces today's in Node. */
const checkout = process.env['SPOOL_TEST_CHECKOUT'] ?? inRepository('');

const programs = inRepository('sdks/test/handler-values');

interface Program {
  readonly command: [string, ...string[]];
  readonly variables?: Record<string, string>;
}

const builds: Record<Language, (folder: string) => Promise<Program>> = {
  node: async () => {
    const client = pathToFileURL(path.join(checkout, 'libs/client/dist/index.js')).href;
    return { command: [process.execPath, `${programs}/values.mjs`, client] };
  },
  java: async (folder) => {
    if (release === undefined) await builtJava();
    await maven(programs, 'dependency:build-classpath', `-Dmdep.outputFile=${folder}/classpath.txt`);
    const classpath = [
      folder,
      release === undefined
        ? inRepository('sdks/java/spool-client/target/classes')
        : releasedJar(release, 'spool-client'),
      await readFile(`${folder}/classpath.txt`, 'utf8'),
    ].join(path.delimiter);
    await run(programs, ['javac', '-proc:none', '-cp', classpath, '-d', folder, 'Values.java']);
    return { command: ['java', ...quickStart, '-cp', classpath, 'Values'] };
  },
  python: async (folder) => {
    await pythonEnvironment();
    const variables =
      release === undefined ? {} : { PYTHONPATH: `${await unpack(release, 'python', folder)}/src` };
    return { command: [inVenv('python'), `${programs}/values.py`], variables };
  },
};

const linesUpTo = (count: number) => Array.from({ length: count }, (_, index) => `${index + 1}\n`).join('');

/**
 * Serves ten rows at `/<type>/<attempt>/<rows>`, but only that many to a first attempt. It cuts that connection once the
 * handler has saved them, because an HTTP client may drop the rows that it has buffered.
 */
const startPartner = async (untilPrinted: (text: string) => Promise<unknown>) => {
  const server = createServer((request, response) => {
    const [, type, attempt, rows] = String(request.url).split('/');
    if (attempt !== '1') return void response.end(linesUpTo(10));
    response.flushHeaders();
    response.write(linesUpTo(Number(rows)));
    const cut = () => response.destroy();
    untilPrinted(`WORK ${type} ${Number(rows) + 1}\n`).then(cut, cut);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
};

const spool = setUpSpool({ atEnd: expectConsistent });

describe.each(['node', 'java', 'python'] as const)('A handler in %s', (language) => {
  const rows = Object.entries(table).flatMap(([name, { [language]: outcome }]) =>
    outcome === undefined ? [] : [{ name, type: `row:${name}`, outcome }],
  );
  const folder = setUpFolder();
  const start = setUpProcesses();
  const outcomes = new Map<string, unknown>();
  let lines: string[] = [];

  beforeAll(async () => {
    const { command, variables } = await builds[language](folder());
    const client = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
    await client.queues.put(language, { maxAttempts: 2, backoff: { type: 'fixed', initialMs: 0 } });
    const { tasks } = await client.tasks.enqueueBatch(
      language,
      rows.map(({ type }) => ({ type, payload: null })),
    );
    const partner = await startPartner((text) => worker.untilPrinted(text));
    const worker = start(command, {
      SPOOL_URL: spool.url,
      SPOOL_API_KEY: spool.apiKey,
      PARTNER_URL: `http://127.0.0.1:${(partner.address() as AddressInfo).port}`,
      QUEUE: language,
      ...variables,
    });
    try {
      await worker.until('the end of all tasks', async () => {
        const { items } = await client.tasks.list({ queue: language, state: ['ENQUEUED', 'IN_PROGRESS'] });
        return items.length === 0;
      });
      const ended = await Promise.all(tasks.map(({ id }) => client.tasks.waitFor(id, { timeoutMs: 60_000 })));
      // A worker that stops has written its whole log.
      lines = (await worker.end('SIGTERM')).split('\n');
      for (const { id, type, state, attempt, result, error } of ended) {
        const naming = new RegExp(`^(WARNING|SEVERE) .*(${type}(?![\\w-])|[Tt]ask ${id}\\b)`);
        outcomes.set(String(type), {
          state,
          attempts: attempt,
          ...(state === 'DEAD' ? { errorType: error?.type } : { result: result ?? null }),
          work: lines.filter((line) => line.startsWith(`WORK ${type} `)).length,
          warns: lines.some((line) => naming.test(line)),
        });
      }
    } finally {
      partner.closeAllConnections();
      await partner[Symbol.asyncDispose]();
    }
  }, buildTimeoutMs);

  it('exists for each row of its language, and for no other', () => {
    const types = lines
      .find((line) => line.startsWith('TYPES '))
      ?.split(' ')
      .slice(1);
    expect(types?.sort()).toEqual(rows.map(({ type }) => type).sort());
  });

  it.each(rows)('has the outcome of the row $name', ({ type, outcome }) => {
    expect(outcomes.get(type)).toEqual(outcome);
  });
});
