import { describe, expect, it, jest } from '@jest/globals';
import { Worker } from '../src/index.js';
import { silentLogger } from '../src/logger.js';
import { pass } from './fake-clock.js';
import { page, setUpGateways, sleep, type Gateway } from './gateway.js';

jest.setTimeout(30_000);
const behind = setUpGateways();

const setUp = (gateway: Gateway) => {
  const lines: unknown[][] = [];
  const write = (fields: unknown, line: string) => void lines.push([fields, line]);
  return { lines, logger: { ...silentLogger, warn: write, error: write }, ...behind(gateway) };
};

const line = (pattern: RegExp) => [{ queue: 'orders' }, expect.stringMatching(pattern)];

describe("A worker's log", () => {
  it('has the start of an outage, a reminder each minute, and the end', async () => {
    let isDown = true;
    const refusal = new Error('connect ECONNREFUSED');
    const { work, lines, logger } = setUp(() => (isDown ? Promise.reject(refusal) : undefined));
    let errors = 0;
    work(() => 1, { logger }).on('error', () => (errors += 1));
    await pass(100_000);
    isDown = false;
    await pass(10_000);
    expect(lines).toEqual([
      line(/^The worker of queue orders failed while .*ECONNREFUSED/),
      line(/^The worker of queue orders still fails while .*, after 6\d s/),
      line(/^The worker of queue orders works again after (9|10)\d s/),
    ]);
    expect(errors).toBeGreaterThan(10);
  });

  it('has one problem for the keepalives, reports and dequeues of a busy worker', async () => {
    let isDown = false;
    const { work, enqueue, lines, logger, states } = setUp(() => (isDown ? page(503) : undefined));
    await enqueue(3);
    work(() => sleep(12_000), { logger });
    await pass(1_000);
    isDown = true;
    await pass(15_000);
    isDown = false;
    await pass(10_000);
    expect(states()).toEqual(['COMPLETED', 'COMPLETED', 'COMPLETED']);
    expect(lines).toEqual([line(/failed while/), line(/works again/)]);
  });

  it('has at most three starts a minute of a problem that comes and goes', async () => {
    let requests = 0;
    const { work, enqueue, lines, logger } = setUp(({ url }) =>
      url.endsWith('/exchange') && ++requests % 2 === 0 ? page(502) : undefined,
    );
    await enqueue(50);
    work(() => sleep(200), { logger, concurrency: 1 });
    await pass(50_000);
    expect(lines).toEqual([1, 2, 3].flatMap(() => [line(/failed while/), line(/works again/)]));
  });

  it('consists of process warnings if there is no logger and no listener', async () => {
    const warn = jest.spyOn(process, 'emitWarning').mockReturnValue();
    let isDown = true;
    const { client } = behind(() => (isDown ? page(502) : undefined));
    const worker = new Worker({ client, queue: 'orders', handlers: () => 1 });
    void worker.start();
    await pass(30_000);
    isDown = false;
    await pass(10_000);
    await Promise.all([worker.stop(), pass(1_000)]);
    expect(warn.mock.calls).toEqual([
      [expect.stringMatching(/queue orders failed/), { type: 'SpoolWorker' }],
      [expect.stringMatching(/queue orders works again/), { type: 'SpoolWorker' }],
    ]);
  });
});
