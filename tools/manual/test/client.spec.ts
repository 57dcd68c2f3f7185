// @slow It compiles and runs the examples as programs.
import { describe, expect, it } from '@jest/globals';
import type { TaskSummary } from '@spool/contracts';
import { codeOf } from '@spool/test-bed/support/manual.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { setUpTerminal } from './support/terminal.ts';

const spool = setUpSpool();
const terminal = setUpTerminal(spool);

const tasksOf = async (queue: string): Promise<TaskSummary[]> =>
  (await spool.call<{ items: TaskSummary[] }>('GET', `/v1/tasks?queue=${queue}`)).body.items.toReversed();

/** Runs the worker of the last example, with a tracer that prints its spans. */
const tracing = `
const startActiveSpan = (name: string, { kind }: { kind: SpanKind }, _parent: unknown, run: Function) =>
  run({ end: () => console.log(name, SpanKind[kind]) });
Object.assign(tracer, { startActiveSpan });
const completed = new Promise((resolve) => tracedWorker.on('completed', resolve));
await spool.queues.put('mail');
await spool.tasks.enqueue('mail', { payload: 'receipt' });
await tracedWorker.start();
await completed;
await tracedWorker.stop();
`;

describe('The README of the client', () => {
  it('has examples that print what their comments say, and enqueue what the text says', async () => {
    const code = codeOf('libs/client/README.md', 'ts');
    const printed = [...code.matchAll(/console\.log\(.*\); \/\/ (.*)/g)].map(([, line]) => line);
    await terminal.save('client.mts', code + tracing);
    await terminal.compile('client.mts');
    expect((await terminal.run('node client.mjs')).split('\n')).toEqual([
      ...printed,
      'process mail CONSUMER',
      '',
    ]);

    const quotes = await tasksOf('quotes');
    expect(quotes.filter(({ threadId }) => threadId === 'ann')).toHaveLength(4);
    expect(await tasksOf('mail')).toMatchObject([{ state: 'COMPLETED' }]);
  });
});

it('A test of handlers compiles with a built task, and with the types of every release', async () => {
  await terminal.save(
    'handlers.mts',
    `import { defineJobs, type HandlersByType, type TaskOf, type WorkerTask } from 'spool/client';
    import { createTestTask } from 'spool/client/testing';
    import { z } from 'zod';
    const jobs = defineJobs({ ship: { payload: z.object({ by: z.enum(['air', 'sea']) }) } });
    const ship = (task: TaskOf<typeof jobs, 'ship'>) => task.payload.by;
    ship(createTestTask({ payload: { by: 'air' } }));
    // @ts-expect-error The payload keeps its type.
    ship(createTestTask({ payload: 1 }));
    declare const [others, withoutFollowUp]: [HandlersByType, Omit<WorkerTask, 'followUp'>];
    let handlers = jobs.handlers({ ship });
    if (typeof handlers.ship !== 'function') handlers.ship.handle(withoutFollowUp);
    handlers = others;`,
  );
  expect(await terminal.compile('handlers.mts')).toBe('');
});
