// @slow It tests a rare behaviour of clients.
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls, untilWaiting } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);

const requestOf = (method: string, path: string, body?: unknown): string => {
  const json = body === undefined ? '' : JSON.stringify(body);
  return (
    `${method} ${path} HTTP/1.1\r\nHost: spool\r\nAuthorization: Bearer ${spool.apiKey}\r\n` +
    `Content-Type: application/json\r\nContent-Length: ${json.length}\r\n\r\n${json}`
  );
};

const open = () => connect({ port: Number(new URL(spool.url).port), host: '127.0.0.1', allowHalfOpen: true });

/** Everything that arrives until the service closes the connection. */
const sendAndClose = (request: string): Promise<string> => text(open().end(request));

const statusesOf = (responses: string): string[] => responses.match(/(?<=HTTP\/1\.1 )\d+/g) ?? [];

describe('A caller that closes its sending side', () => {
  it('gets the response to each of its enqueues', async () => {
    const queue = await calls.makeQueue();
    const enqueue = requestOf('POST', `/v1/queues/${queue}/tasks`, { payload: 1 });
    expect(statusesOf(await sendAndClose(enqueue))).toEqual(['201']);
    expect(statusesOf(await sendAndClose(enqueue.repeat(3)))).toEqual(['201', '201', '201']);
    expect(await calls.dequeue(queue, { max: 10 })).toHaveLength(4);
  });

  it('stores nothing with a request that is cut off', async () => {
    const queue = await calls.makeQueue();
    const enqueue = requestOf('POST', `/v1/queues/${queue}/tasks`, { payload: 1 });
    expect(statusesOf(await sendAndClose(enqueue.slice(0, -1)))).toEqual(['400']);
    expect(await calls.dequeue(queue)).toEqual([]);
  });

  it('has hung up for a dequeue, which ends its wait and takes no task', async () => {
    const queue = await calls.makeQueue();
    const dequeue = requestOf('POST', `/v1/queues/${queue}/dequeue`, { workerId: 'w', waitMs: 30_000 });
    const socket = open();
    socket.write(dequeue);
    await untilWaiting(spool, queue);
    expect(await text(socket.end())).toMatch(/\{"tasks":\[\]\}$/);
    const { id } = await calls.enqueue(queue);
    expect(await sendAndClose(dequeue)).toMatch(/\{"tasks":\[\]\}$/);
    expect(await calls.takeOne(queue)).toMatchObject({ id, attempt: 1 });
    await expectConsistent(spool);
  });

  it('gets the results of an exchange, but no task', async () => {
    const { queue, second } = await calls.makePair();
    const { id, leaseToken } = await calls.takeOne(queue);
    const body = { complete: [{ id, leaseToken }], dequeue: { workerId: 'w' } };
    const response = await sendAndClose(requestOf('POST', `/v1/queues/${queue}/exchange`, body));
    expect(response).toMatch(/"status":"ok".*"tasks":\[\]/);
    expect(await calls.takeOne(queue)).toMatchObject({ id: second, attempt: 1 });
    await expectConsistent(spool);
  });

  it('gets a whole export', async () => {
    const queue = await calls.makeQueue({ maxAttempts: 1 });
    await calls.enqueue(queue, { payload: 'exported' });
    await calls.fail([await calls.takeOne(queue)]);
    const response = await sendAndClose(requestOf('GET', `/v1/dead-tasks/export?queue=${queue}`));
    expect(response).toMatch(/"exported".*\r\n0\r\n\r\n$/s);
  });
});
