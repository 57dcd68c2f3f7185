// @slow It installs winston.
// @installs tools/testing/third-party
import { createRequire } from 'node:module';
import { PassThrough } from 'node:stream';
import { runInThisContext } from 'node:vm';
import { expect, it } from '@jest/globals';
import { Worker } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { codeOf } from '@spool/test-bed/support/manual.js';
import { transformSync } from '@swc/core';

const winston = createRequire(new URL('../../testing/third-party/', import.meta.url))('winston');
const output = new PassThrough({ encoding: 'utf8' });
const headers = { authorization: 'Bearer secret-of-the-partner' };

it("plain winston prints the reason through the guide's adapter, and no token", async () => {
  const [source] = /(?<=^export )function fromWinston.*?^}$/ms.exec(codeOf('docs/guides/workers.md', 'ts'));
  const { code } = transformSync(source, {
    swcrc: false,
    jsc: { parser: { syntax: 'typescript' }, target: 'es2022' },
  });
  const fromWinston = runInThisContext(`(${code})`);
  const { client } = new MemorySpool({ queues: { calls: { maxAttempts: 1 } } });
  await client.tasks.enqueue('calls', { payload: null });
  const worker = new Worker({
    client,
    queue: 'calls',
    logger: fromWinston(
      winston.createLogger({ transports: [new winston.transports.Stream({ stream: output })] }),
    ),
    handlers: () => Promise.reject(Object.assign(new Error('Status 500.'), { config: { headers } })),
  });
  const death = new Promise((resolve) => worker.on('died', resolve));
  await worker.start();
  await death;
  await worker.stop();

  const last = JSON.parse(String(output.read(output.readableLength)).trim().split('\n').at(-1));
  expect(last).toMatchObject({
    level: 'error',
    message: 'Task 1 of queue calls died of Error.',
    taskId: '1',
  });
  expect(last.err).toEqual({ type: 'Error', message: 'Status 500.', stack: expect.any(String) });
});
