import { describe, expect, it } from '@jest/globals';
import { pass } from './fake-clock.js';
import { type Gateway, hang, page, setUpGateways } from './gateway.js';

const setUp = setUpGateways();
const fiveMinutesMs = 300_000;
const graceMs = 30_000;

const refuse = () =>
  Promise.reject(
    new TypeError('fetch failed', { cause: Object.assign(new Error('refused'), { code: 'ECONNREFUSED' }) }),
  );
const unavailable = (retryAfter: string) => () =>
  Response.json(
    { type: 'about:blank', title: 'Unavailable', status: 503, code: 'unavailable', detail: 'Try again.' },
    { status: 503, headers: { 'content-type': 'application/problem+json', 'retry-after': retryAfter } },
  );

const outages: Readonly<Record<string, Gateway>> = {
  'refused connections': refuse,
  'the status 503': unavailable('1'),
  'a Retry-After of an hour': unavailable('3600'),
  "a gateway's 502": () => page(502),
  silence: ({ signal }) => hang(signal),
};

describe('A finished task', () => {
  it.each(Object.keys(outages).flatMap((outage) => [0, 10].map((lookahead) => ({ outage, lookahead }))))(
    'is reported within the grace after five minutes of $outage, with a lookahead of $lookahead',
    async ({ outage, lookahead }) => {
      let isDown = false;
      const finished = new Set<string>();
      const reported = new Set<string>();
      const { work, enqueue, memory } = setUp(
        (request) => {
          if (isDown) return outages[outage](request);
          if (finished.size < 4) return undefined;
          // `MemorySpool` has no grace, and would refuse a keepalive.
          if (request.url.endsWith('/keepalive')) return page(502);
          for (const { id } of JSON.parse(request.body || '{}').complete ?? []) reported.add(id);
          return undefined;
        },
        { lookahead, maxAttempts: 1 },
      );
      await enqueue(4, { threadId: 'customer' });
      work(({ id, payload }) => {
        finished.add(id);
        if (payload === 3) isDown = true;
      });
      await pass(fiveMinutesMs);
      const unsettled = memory.tasks('orders').filter(({ state }) => state !== 'COMPLETED');
      isDown = false;
      await pass(graceMs - 5_000);

      expect(unsettled.length).toBeGreaterThanOrEqual(lookahead === 0 ? 1 : 2);
      expect([...reported]).toEqual(expect.arrayContaining(unsettled.map(({ id }) => id)));
    },
  );

  it.each(['refused connections', 'the status 503'])(
    'is given up after %s until five minutes past its lease',
    async (outage) => {
      let isDown = false;
      const { work, enqueue, events } = setUp((request) => (isDown ? outages[outage](request) : undefined));
      await enqueue(1);
      work(() => void (isDown = true));
      await pass(30_000 + fiveMinutesMs - 1_000);
      expect(events).toEqual([]);
      await pass(2_000);
      expect(events).toEqual(['leaseLost 0']);
    },
  );
});

describe('A dequeue whose response an outage has taken', () => {
  it('is cancelled after five minutes', async () => {
    let isDown = false;
    let cancels = 0;
    let hasLeased = false;
    const { work, enqueue } = setUp(({ url, send }) => {
      if (isDown) return refuse();
      if (url.endsWith('/cancel-dequeues')) cancels += 1;
      if (hasLeased || !url.endsWith('/dequeue')) return undefined;
      hasLeased = true;
      isDown = true;
      return send().then(() => page(502));
    });
    await enqueue(1);
    work(() => undefined);
    await pass(fiveMinutesMs);
    isDown = false;
    await pass(2_000);
    expect(cancels).toBe(1);
  });
});
