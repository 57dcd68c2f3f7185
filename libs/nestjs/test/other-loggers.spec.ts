// @slow It installs the loggers.
// @installs tools/testing/third-party
import { createRequire } from 'node:module';
import { PassThrough } from 'node:stream';
import { describe, expect, it } from '@jest/globals';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { MemorySpool } from '@spool/client/testing';
import { OnTask, OnWorkerEvent, Processor, SpoolModule } from '../src/index.js';

const require = createRequire(new URL('../../../tools/testing/third-party/', import.meta.url));
const [winston, nestWinston, nestPino] = ['winston', 'nest-winston', 'nestjs-pino'].map((name) =>
  require(name),
);

@Module({})
class ApplicationModule {}

const withWinston = (format) => (stream) =>
  nestWinston.WinstonModule.createLogger({ format, transports: [new winston.transports.Stream({ stream })] });

const output = new PassThrough({ encoding: 'utf8' });
const pino = new nestPino.Logger(new nestPino.PinoLogger({ pinoHttp: [{}, output] }), {});

/** Returns the line that the logger writes when a task dies of the error. */
const lineOf = async (logger, error: Error): Promise<string> => {
  let noteDeath: () => void;
  const death = new Promise<void>((resolve) => (noteDeath = resolve));

  @Processor('calls')
  class Calls {
    @OnTask()
    call() {
      throw error;
    }

    @OnWorkerEvent('died')
    report() {
      noteDeath();
    }
  }

  const { client } = new MemorySpool({ queues: { calls: { maxAttempts: 1 } } });
  await client.tasks.enqueue('calls', { payload: null });
  const app = await NestFactory.createApplicationContext(
    { module: ApplicationModule, imports: [SpoolModule.forRoot({ client })], providers: [Calls] },
    { logger },
  );
  await death;
  await app.close();
  return String(output.read(output.readableLength))
    .split('\n')
    .find((line) => line.includes('died of'));
};

const headers = { authorization: 'Bearer secret-of-the-partner' };

describe.each([
  ['nest-winston with JSON', () => withWinston(winston.format.json())(output)],
  [
    'nest-winston like Nest',
    () => withWinston(nestWinston.utilities.format.nestLike('Shop', { prettyPrint: false }))(output),
  ],
  ['nestjs-pino', () => pino],
])('%s', (_, make) => {
  it.each<[string, () => Error, string]>([
    ['a plain error', () => new Error('The card has expired.'), 'The card has expired.'],
    ['a frozen error', () => Object.freeze(new Error('The card has expired.')), 'The card has expired.'],
    ['a cause', () => new TypeError('fetch failed', { cause: new Error('ECONNREFUSED') }), 'ECONNREFUSED'],
    ['several errors', () => new AggregateError([new Error('ETIMEDOUT')]), 'ETIMEDOUT'],
    ['a timeout', () => new DOMException('It took too long.', 'TimeoutError'), 'It took too long.'],
    ['a call', () => Object.assign(new Error('Status 500.'), { config: { headers } }), 'Status 500.'],
  ])('prints the reason of %s, and no token', async (__, errorOf, reason) => {
    const line = await lineOf(make(), errorOf());
    expect(line).toContain('Task 1 of queue calls died of ');
    expect(line).toContain(reason);
    expect(line).not.toContain(headers.authorization);
  });
});

it('nest-winston gets no password of a URL', async () => {
  const error = new Error('No amqp://shop:hunter2@broker', {
    cause: new Error('No redis://shop:hunter2@cache'),
  });
  const { err } = JSON.parse(await lineOf(withWinston(winston.format.json())(output), error));
  expect(err).toMatchObject({
    message: 'No amqp://shop:***@broker',
    cause: { message: 'No redis://shop:***@cache' },
  });
  expect(JSON.stringify(err)).not.toContain('hunter2');
});

it('nestjs-pino keeps the type, the stack and the code of an error', async () => {
  const error = Object.assign(new RangeError('Too far.'), { code: 'E_FAR' });
  const { err } = JSON.parse(await lineOf(pino, error));
  expect(err).toEqual({ type: 'RangeError', message: 'Too far.', stack: error.stack, code: 'E_FAR' });
});
