/**
 * Takes one task through its life with three generated clients, and prints what they saw.
 * `apps/api/test/http/openapi.spec.ts` generates them into `dist`, checks the types of this file and runs it.
 */
import createClient from 'openapi-fetch';
import * as heyApi from './dist/hey-api';
import * as orval from './dist/orval';
import type { paths } from './dist/paths';

const baseUrl = process.env['SPOOL_URL'] ?? '';
const headers = { authorization: `Bearer ${process.env['SPOOL_API_KEY']}` };
const path = { queue: 'generated' };

const typed = createClient<paths>({ baseUrl, headers });
await typed.PUT('/v1/queues/{queue}', { params: { path }, body: { maxAttempts: 2 } });
await typed.PATCH('/v1/queues/{queue}', { params: { path }, body: { backoff: { initialMs: 5 } } });

const enqueued = await orval.enqueueTask(path.queue, { payload: { invoice: 7 } }, { headers });
if (enqueued.status !== 201) throw new Error(JSON.stringify(enqueued.data));
const { id } = enqueued.data;

const options = { baseUrl, headers, throwOnError: true } as const;
const dequeued = await heyApi.dequeue({ ...options, path, body: { workerId: 'generated' } });
const items = dequeued.data.tasks.map((task) => ({ id, leaseToken: task.leaseToken, result: task.payload }));
await heyApi.completeTasks({ ...options, body: { items } });

const ended = await orval.getTask(id, { waitMs: 1_000 }, { headers });
const listed = await typed.GET('/v1/tasks', {
  params: { query: { state: ['COMPLETED', 'DEAD'], limit: 5 } },
});
const refused = await heyApi.getTask({ baseUrl, headers, path: { id: '999' } });

console.log(
  JSON.stringify({
    result: ended.status === 200 ? ended.data.result : ended.data,
    listed: listed.data?.items.map(({ state, maxAttempts }) => [state, maxAttempts]),
    refusal: refused.error?.code,
  }),
);
