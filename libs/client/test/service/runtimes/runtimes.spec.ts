// @builds @spool/client
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool();
const folder = setUpFolder();

const programOf = (variable: string): string => {
  const program = process.env[variable];
  if (!program)
    throw new Error(`${variable} names no program. \`.ci/run runtimes\` installs it and sets the variable.`);
  return program;
};

/** Prints what happened, and must end by itself. */
const source = `
  import { SpoolClient, Worker } from ${JSON.stringify(new URL('../../../dist/index.js', import.meta.url).href)};

  const { SPOOL_URL: url, SPOOL_API_KEY: apiKey, QUEUE: queue } = process.env;
  const client = new SpoolClient({ url, apiKey });
  await client.queues.put(queue);
  for (const payload of ['charge', 'ship']) await client.tasks.enqueue(queue, { threadId: 'a', payload });
  const merging = client.child({ mergeEnqueues: true });
  await Promise.all([1, 2, 3, 4, 5].map((payload) => merging.tasks.enqueue(queue, { threadId: 'a', payload })));

  const handled = [];
  const worker = new Worker({ client, queue, handlers: (task) => ({ count: handled.push(task.payload) }) });
  await worker.start();
  const { result } = await client.tasks.enqueueAndWait(queue, { threadId: 'a', payload: 'ž😀' });
  await worker.stop();
  const code = await client.queues.get('missing').catch((error) => error.code);
  console.log(JSON.stringify({ runtime: navigator.userAgent.split('/')[0], handled, result, code }));`;

describe('the built client', () => {
  it.each([
    ['Bun', 'SPOOL_TEST_BUN', ['--no-install']],
    [
      'Deno',
      'SPOOL_TEST_DENO',
      ['run', '--node-modules-dir=manual', '--allow-env', '--allow-net', '--allow-read', '--allow-sys'],
    ],
  ])('enqueues and works a thread in order on %s', async (runtime, variable, options) => {
    await writeFile(path.join(folder(), 'program.mjs'), source);
    const { stdout, stderr } = await promisify(execFile)(programOf(variable), [...options, 'program.mjs'], {
      cwd: folder(),
      timeout: 90_000,
      env: {
        HOME: folder(),
        DENO_NO_UPDATE_CHECK: '1',
        DO_NOT_TRACK: '1',
        SPOOL_URL: spool.url,
        SPOOL_API_KEY: spool.apiKey,
        QUEUE: freshName('orders'),
      },
    });
    expect(stderr).toBe('');
    expect(JSON.parse(stdout)).toEqual({
      runtime,
      handled: ['charge', 'ship', 1, 2, 3, 4, 5, 'ž😀'],
      result: { count: 8 },
      code: 'queue_not_found',
    });
  });
});
