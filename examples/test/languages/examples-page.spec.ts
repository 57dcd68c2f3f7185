// @builds package @spool/examples
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { findFreePort } from '@spool/test-bed/replica.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf, inRepository } from '@spool/test-bed/support/manual.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildTimeoutMs, python } from './programs.js';

const spool = setUpSpool({ environment: { SPOOL_PUSH_ALLOW: '127.0.0.0/8' } });
const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });

const [workers = '', receiver = ''] = codeBlocksOf('examples/README.md')
  .map(({ code }) => code)
  .slice(-2);

/** Runs a script in the root of the clone until `work` ends, and then kills every program that the script started. */
const whileRunning = async <Result>(script: string, queue: string, work: () => Promise<Result>) => {
  const shell = spawn('bash', ['-e', '-c', script], {
    cwd: inRepository(''),
    env: {
      ...process.env,
      PATH: [path.dirname(python), inRepository('node_modules/.bin'), process.env['PATH']].join(
        path.delimiter,
      ),
      PIP_REQUIRE_VIRTUALENV: '1',
      SPOOL_URL: spool.url,
      SPOOL_API_KEY: spool.apiKey,
      SPOOL_QUEUE: queue,
    },
    stdio: ['ignore', 'ignore', 'pipe'],
    detached: true,
  });
  let errors = '';
  shell.stderr.setEncoding('utf8').on('data', (text: string) => (errors += text));
  const ended = once(shell, 'exit').then(() => Promise.reject(new Error(`${script} has ended:\n${errors}`)));
  try {
    return await Promise.race([work(), ended]);
  } finally {
    try {
      if (shell.pid !== undefined) process.kill(-shell.pid, 'SIGKILL');
    } catch {
      // The script has failed, and left no program behind.
    }
  }
};

describe('The README of the examples', () => {
  it.each(workers.trim().split('\n'))(
    'starts a worker with: %s',
    async (line) => {
      const client = makeClient();
      const queue = freshName('example');
      await client.queues.put(queue);
      const task = await whileRunning(line, queue, () =>
        client.tasks.enqueueAndWait(queue, { payload: { seconds: 0 } }),
      );
      expect(task.state).toBe('COMPLETED');
    },
    buildTimeoutMs,
  );

  it('starts a receiver, and a queue that pushes to it with the same secret', async () => {
    const client = makeClient();
    await client.queues.put('orders');
    const script = receiver.replaceAll('8080', String(await findFreePort())).replace('npx ', '');
    const task = await whileRunning(`${script}wait`, 'orders', async () => {
      await until('the queue pushes', async () => Boolean((await client.queues.get('orders')).push));
      return client.tasks.enqueueAndWait('orders', { payload: { order: 'a' } });
    });
    expect(task).toMatchObject({ state: 'COMPLETED', result: { shipped: 'a' } });
  });
});
