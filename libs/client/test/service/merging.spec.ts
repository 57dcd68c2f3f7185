// @nightly It sends thousands of requests.
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { startHttpProxy } from '@spool/test-bed/support/http-servers.js';
import { forAllTests } from '@spool/test-bed/support/spool.js';
import { setUpReplica } from '@spool/test-bed/support/task-calls.js';

const { spool, here } = setUpReplica();

/** A proxy that passes every request on, and can lose the first response to each. */
const proxy = forAllTests(
  async () => {
    const state = { losesResponses: false, batches: 0 };
    const seen = new Set<string>();
    const started = await startHttpProxy(
      spool.url,
      async ({ path, headers, body, response, forward, send }) => {
        const reply = await forward();
        if (path.endsWith('/batch')) state.batches += 1;
        const identity = `${path} ${String(headers['idempotency-key'])} ${body.toString()}`;
        if (state.losesResponses && !seen.has(identity)) response.destroy();
        else send(reply);
        seen.add(identity);
      },
    );
    return { ...started, state };
  },
  async ({ close }) => close(),
);

const clientThroughProxy = (losesResponses: boolean, mergeEnqueues?: boolean) => {
  Object.assign(proxy().state, { losesResponses, batches: 0 });
  return new SpoolClient({
    url: proxy().url,
    apiKey: spool.apiKey,
    mergeEnqueues,
    retry: { idempotencyKeys: true, initialDelayMs: 1 },
  });
};

const errorOf = ({ name, status, code, detail, errors, taskId }) => ({
  name,
  status,
  code,
  detail,
  errors,
  taskId,
});

const faults = {
  'an invalid member': { priority: 10 },
  'an unknown member': { colour: 'red' },
  'too large a payload': { payload: 'x'.repeat(300_000) },
  'the dedup key of another task': { dedupKey: 'taken' },
};

describe.each([
  { losesResponses: false, hasDedupKeys: false },
  { losesResponses: true, hasDedupKeys: false },
  { losesResponses: true, hasDedupKeys: true },
])('64 concurrent enqueues of a client, %j,', ({ losesResponses, hasDedupKeys }) => {
  it.each(Object.entries(faults))(
    'R4: are stored once and in order beside a call with %s',
    async (_, fault) => {
      const queue = await here.makeQueue({ threadScope: 'queue' });
      await here.enqueue(queue, { dedupKey: 'taken', payload: 'first' });
      const tasks = Array.from({ length: 64 }, (_unused, payload) => ({
        payload,
        threadId: `thread-${payload % 3}`,
        ...(hasDedupKeys && { dedupKey: `key-${payload}` }),
        ...(payload === 40 && fault),
      }));
      const alone = await clientThroughProxy(false, false).tasks.enqueue(queue, tasks[40]).catch(errorOf);
      const client = clientThroughProxy(losesResponses);
      const results = await Promise.all(
        tasks.map((task) => client.tasks.enqueue(queue, task).catch(errorOf)),
      );

      expect(proxy().state.batches).toBeGreaterThan(0);
      expect(results[40]).toEqual({ ...alone, name: 'SpoolProblem' });
      const accepted = results.toSpliced(40, 1);
      expect(accepted).toMatchObject(
        tasks.toSpliced(40, 1).map(({ payload, threadId }) => ({ payload, threadId })),
      );
      for (const threadId of ['thread-0', 'thread-1', 'thread-2']) {
        const stored = await here.tasks({ queue, threadId });
        expect(stored.map(({ id }) => id).toReversed()).toEqual(
          accepted.filter((task) => task.threadId === threadId).map(({ id }) => id),
        );
      }
    },
  );
});

describe('Merged enqueues of a client', () => {
  it('give a dedup key to the first call, and tell the later ones', async () => {
    const queue = await here.makeQueue();
    const { tasks } = clientThroughProxy(false);
    const enqueueAll = (key: string, payloads: number[]) =>
      Promise.all(
        payloads.map((payload, index) =>
          tasks.enqueue(queue, { payload, dedupKey: index === 0 ? `${key} lone` : key }).catch(errorOf),
        ),
      );
    const [, first, second] = await enqueueAll('a', [0, 1, 1]);
    expect(proxy().state.batches).toBe(1);
    expect(first).not.toHaveProperty('deduplicated');
    expect(second).toEqual({ ...first, deduplicated: true });
    const [, winner, ...later] = await enqueueAll('b', [0, 1, 2, 1]);
    expect(later).toMatchObject([
      { code: 'dedup_conflict', taskId: winner.id },
      { id: winner.id, deduplicated: true },
    ]);
  });
});
