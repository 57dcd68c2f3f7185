// @nightly It runs the guides' examples beside customers that are refused slowly.
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { until } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf } from '@spool/test-bed/support/manual.js';
import { loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { setUpTerminal } from './support/terminal.ts';

const spool = setUpSpool({ environment: loopbackAllowed });
const terminal = setUpTerminal(spool, []);
const here = new TaskCalls(spool.call);

const blockOf = (guide: string, language: string, text: string): string =>
  codeBlocksOf(`docs/guides/${guide}.md`).find(
    (block) => block.language === language && block.code.includes(text),
  )?.code ?? `The guide has no block with ${text}.`;

const runProgram = async (code: string): Promise<void> => {
  await terminal.save(
    'program.mts',
    `import { SpoolClient, Worker } from 'spool/client';
    const spool = new SpoolClient({ url: process.env.SPOOL_URL!, apiKey: process.env.SPOOL_API_KEY });
    ${code}`,
  );
  await terminal.compile('program.mts');
  await terminal.run('node program.mjs');
};

/** Accepts the healthy customer at once, and takes 300 ms to refuse any other. */
const partner = forAllTests(
  () =>
    startReceiver(async ({ task, response }) => {
      if (task.limitKey === 'healthy') return response.end();
      await pause(300);
      return response.writeHead(429, { 'retry-after': '1', 'spool-pause': 'limit-key' }).end();
    }),
  async ({ close }) => close(),
);

const enqueueAll = async (queue: string): Promise<void> => {
  const payload = { url: partner().url };
  const throttled = repeat(30).flatMap((_, at) => repeat(30, { limitKey: `throttled-${at}`, payload }));
  await here.enqueueBatch(queue, [...throttled, ...repeat(5, { limitKey: 'healthy', payload })]);
};

describe('Beside 30 throttled customers and with no limit, the tasks of a healthy customer complete', () => {
  it("with the guide's handler", async () => {
    await here.putQueue('webhooks');
    await enqueueAll('webhooks');
    // The guide's handler sends no body, and the partner needs the customer.
    const handler = blockOf('priorities-and-limits', 'ts', 'PauseLimitKeyError').replace(
      "method: 'POST',",
      "method: 'POST', body: JSON.stringify({ limitKey: task.limitKey }),",
    );
    await runProgram(`${handler}
      const worker = new Worker({ client: spool, queue: 'webhooks', handlers: deliver, concurrency: 10 });
      await worker.start();
      while ((await spool.queues.get('webhooks')).counts.completed < 5)
        await new Promise((resolve) => setTimeout(resolve, 100));
      await worker.stop();`);
    expect((await here.queue('webhooks')).counts).toMatchObject({ completed: 5, dead: 0 });
  }, 120_000);

  it('by push', async () => {
    await here.putQueue('parcels', { push: { url: partner().url } });
    await enqueueAll('parcels');
    await until('the completions', async () => (await here.queue('parcels')).counts.completed === 5);
    expect((await here.queue('parcels')).counts).toMatchObject({ completed: 5, dead: 0 });
    await here.pause('parcels');
  }, 120_000);
});
