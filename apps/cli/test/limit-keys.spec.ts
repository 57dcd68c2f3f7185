import { PassThrough } from 'node:stream';
import { text as readText } from 'node:stream/consumers';
import { describe, expect, it } from '@jest/globals';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool();
const tasks = new TaskCalls(spool.call);
const cli = commandLineOf(spool);

describe('The command line: limit keys', () => {
  it('lists the worst keys first, with their limits and pauses', async () => {
    const queue = await tasks.makeQueue({ limits: { perKey: { maxInProgress: 2 } } });
    await tasks.enqueue(queue, { limitKey: 'globex', maxAttempts: 1 });
    await tasks.fail([await tasks.takeOne(queue)]);
    await tasks.enqueueBatch(queue, repeat(3, { limitKey: 'acme' }));
    await tasks.takeOne(queue);
    await cli.run(['queues', 'overrides', 'pause', queue, 'globex', '--reason', 'An outage']);
    const [titles, first, second] = (await cli.run(['limit-keys'])).stdout.split('\n');
    expect(titles).toMatch(
      /^KEY +QUEUE +READY +WAITING +SCHEDULED +BACKOFF +RUNNING +FAILING +DEAD +OLDEST READY/,
    );
    expect(first).toMatch(/^acme +\S+ +2 +0 +0 +0 +1 of 2 +0 +0 +\d{4}-/);
    expect(second).toMatch(/^globex .* 1 +paused by key .+ \(An outage\)$/);
    for (const given of [
      ['--sort', 'dead', '--limit', '1'],
      ['--prefix', 'glo'],
      ['--limit-key', 'globex', '--queue', queue],
    ])
      expect((await cli.json('limit-keys', ...given))['items']).toMatchObject([{ limitKey: 'globex' }]);
  });

  it('shows the wait in a terminal of 100 columns', async () => {
    const queue = await tasks.makeQueue();
    await tasks.enqueue(queue, { limitKey: 'cus_Q8x7Lk2mN4pR9sT1' });
    const stdout = Object.assign(new PassThrough(), { columns: 100 });
    const printed = readText(stdout);
    await cli.runWith(['limit-keys', '--queue', queue], { stdout });
    stdout.end();
    const [, row = ''] = (await printed).split('\n');
    expect(row).toMatch(/^cus_Q8x7Lk2mN4pR9sT1 .* \d{4}-\d\d-\d\d \d\d:\d\d/);
    expect(row.length).toBeLessThanOrEqual(100);
  });
});
