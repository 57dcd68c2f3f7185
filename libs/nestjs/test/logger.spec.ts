import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { BadRequestException, ConsoleLogger, HttpException, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { TaskDeath, WorkerTask } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { OnTask, OnWorkerEvent, Processor, SpoolModule } from '../src/index.js';

const token = 'Bearer secret-of-the-partner';
const headers = { authorization: token };
const callError = () =>
  Object.assign(new Error('Status 500.'), {
    code: 'ERR_BAD_RESPONSE',
    config: { headers },
    response: { status: 500, config: { headers } },
  });

@Module({})
class ApplicationModule {}

afterEach(() => void jest.restoreAllMocks());

describe.each([{ json: false }, { json: true }])("Nest's default logger with %j", (options) => {
  /** Returns what the logger prints until a task has died of the error. */
  const outputOf = async (error: Error): Promise<string> => {
    let output = '';
    for (const stream of [process.stdout, process.stderr])
      jest.spyOn(stream, 'write').mockImplementation((text) => Boolean((output += String(text))));
    let noteDeath: (heard: Error) => void;
    const death = new Promise((resolve) => (noteDeath = resolve));

    @Processor('calls')
    class Calls {
      @OnTask()
      call({ logger }: WorkerTask) {
        logger.warn({ err: error }, 'The partner refuses.');
        throw error;
      }

      @OnWorkerEvent('died')
      report(event: TaskDeath) {
        noteDeath(event.error);
      }
    }

    const { client } = new MemorySpool({ queues: { calls: { maxAttempts: 1 } } });
    await client.tasks.enqueue('calls', { payload: null });
    const app = await NestFactory.createApplicationContext(
      { module: ApplicationModule, imports: [SpoolModule.forRoot({ client })], providers: [Calls] },
      { logger: new ConsoleLogger(options) },
    );
    const heard = await death;
    await app.close();
    expect(heard).toBe(error);
    return output;
  };

  it.each<[string, () => Error]>([
    ['the error of a call', callError],
    ['an HttpException with that cause', () => new HttpException('Refused.', 502, { cause: callError() })],
  ])('prints %s without its token', async (_, make) => {
    const output = await outputOf(make());
    for (const text of ['The partner refuses.', 'The attempt failed.', 'died of', 'ERR_BAD_RESPONSE'])
      expect(output).toContain(text);
    expect(output).not.toContain(token);
  });

  it('prints what an HttpException says itself, without the call that it quotes', async () => {
    const output = await outputOf(new BadRequestException({ field: 'iban', partner: callError().response }));
    expect(output).toContain('iban');
    expect(output).not.toContain(token);
  });
});
