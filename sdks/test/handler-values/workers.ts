// @builds @spool/client
import { once } from 'node:events';
import { cp, mkdtemp, readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { SpoolClient } from '@spool/client';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { maven, quickStart, run } from '../java/maven.js';
import { setUpProcesses } from '../java/processes.js';
import { inVenv, pythonEnvironment } from '../python/venv.js';
import { checkoutOf, type Build } from '../support/builds.js';
import { releasedJar, unpack } from '../support/releases.js';
import { table, type Language } from './table.js';

/** A worker that prints `TYPES` and its types once its tasks are enqueued, and `WORK` for each step of a handler. */
export interface Program {
  readonly language: Language;
  /** Relative to sdks/test. */
  readonly file: string;
  /** The types of the tasks to enqueue, unless the program enqueues its own. */
  readonly types?: readonly string[];
}

export const languages = ['node', 'java', 'python'] as const;

export const rowsOf = (language: Language) =>
  Object.entries(table).flatMap(([name, { [language]: outcome }]) =>
    outcome === undefined ? [] : [{ name, type: `row:${name}`, outcome }],
  );

export const valuesIn = (language: Language): Program => ({
  language,
  file: `handler-values/${{ node: 'values.mjs', java: 'Values.java', python: 'values.py' }[language]}`,
  types: rowsOf(language).map(({ type }) => type),
});

/** Compiles a copy of today's client, which spares the library's own tests and leaves its checked build alone. */
const prepareJava = async (folder: string) => {
  const filter = (file: string) => path.basename(file) !== 'target';
  await cp(inRepository('sdks/java'), `${folder}/java`, { recursive: true, filter });
  await maven(`${folder}/java`, '-pl', 'spool-client', 'compile');
  const list = `${folder}/classpath.txt`;
  await maven(
    inRepository('sdks/test/handler-values'),
    'dependency:build-classpath',
    `-Dmdep.outputFile=${list}`,
  );
  return {
    classes: `${folder}/java/spool-client/target/classes`,
    dependencies: await readFile(list, 'utf8'),
  };
};

interface Command {
  readonly command: [string, ...string[]];
  readonly variables?: Record<string, string>;
}

const setUpCommands = (): Record<Language, (file: string, build: Build) => Promise<Command>> => {
  const folder = setUpFolder();
  const freshFolder = () => mkdtemp(`${folder()}/program-`);
  let preparedJava: ReturnType<typeof prepareJava> | undefined;
  return {
    node: async (file, build) => {
      const client = pathToFileURL(path.join(await checkoutOf(build), 'libs/client/dist/index.js')).href;
      return { command: [process.execPath, file, client] };
    },
    java: async (file, { recording }) => {
      const { classes, dependencies } = await (preparedJava ??= prepareJava(folder()));
      const library = recording === undefined ? classes : releasedJar(recording, 'spool-client');
      const output = await freshFolder();
      const classpath = [output, library, dependencies].join(path.delimiter);
      const quickly = quickStart.map((option) => `-J${option}`);
      await run(output, ['javac', ...quickly, '-proc:none', '-cp', classpath, '-d', output, file]);
      return { command: ['java', ...quickStart, '-cp', classpath, path.basename(file, '.java')] };
    },
    python: async (file, { recording }) => {
      await pythonEnvironment();
      const variables =
        recording === undefined
          ? {}
          : { PYTHONPATH: `${await unpack(recording, 'python', await freshFolder())}/src` };
      return { command: [inVenv('python'), file], variables };
    },
  };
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

/** Returns the function that runs a program with the library of a build, and tells what became of each task. */
export const setUpWorkers = () => {
  const commands = setUpCommands();
  const start = setUpProcesses();
  return async (program: Program, build: Build, { url, apiKey }: { url: string; apiKey: string }) => {
    const { command, variables } = await commands[program.language](
      inRepository(`sdks/test/${program.file}`),
      build,
    );
    const client = new SpoolClient({ url, apiKey });
    const queue = freshName(program.language);
    await client.queues.put(queue, { maxAttempts: 2, backoff: { type: 'fixed', initialMs: 0 } });
    if (program.types !== undefined)
      await client.tasks.enqueueBatch(
        queue,
        program.types.map((type) => ({ type, payload: null })),
      );
    // The pause keeps all tasks in one list until their ids are known.
    await client.queues.pause(queue);
    const partner = await startPartner((text) => worker.untilPrinted(text));
    const worker = start(command, {
      SPOOL_URL: url,
      SPOOL_API_KEY: apiKey,
      PARTNER_URL: `http://127.0.0.1:${(partner.address() as AddressInfo).port}`,
      QUEUE: queue,
      ...variables,
    });
    const live = async () =>
      (await client.tasks.list({ queue, state: ['ENQUEUED', 'IN_PROGRESS'], limit: 200 })).items;
    try {
      await worker.untilPrinted('TYPES ');
      const enqueued = await live();
      await client.queues.resume(queue);
      await worker.until('the end of all tasks', async () => (await live()).length === 0);
      const ended = await Promise.all(
        enqueued.map(({ id }) => client.tasks.waitFor(id, { timeoutMs: 60_000 })),
      );
      // A worker that stops has written its whole log.
      const lines = (await worker.end('SIGTERM')).split('\n');
      const tasks = ended.map(({ id, type, payload, state, attempt, result, resultError, error }) => {
        const naming = new RegExp(`^(WARNING|SEVERE) .*(${type}(?![\\w-])|[Tt]ask ${id}\\b)`);
        const outcome = {
          state,
          attempts: attempt,
          ...(state === 'DEAD' ? { errorType: error?.type } : { result: result ?? null }),
          ...(resultError !== undefined && { hasResultError: true }),
          work: lines.filter((line) => line.startsWith(`WORK ${type} `)).length,
          warns: lines.some((line) => naming.test(line)),
        };
        return { type: String(type), payload, outcome };
      });
      const handled = lines.find((line) => line.startsWith('TYPES ')) ?? '';
      return { tasks, handledTypes: handled.split(' ').slice(1).sort() };
    } finally {
      partner.closeAllConnections();
      await partner[Symbol.asyncDispose]();
    }
  };
};
