import { describe, expect, it } from '@jest/globals';
import type { LeasedTask, Task } from '@spool/contracts';
import { codeBlocksOf } from '@spool/test-bed/support/manual.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { setUpTerminal } from './support/terminal.ts';

const spool = setUpSpool();

const blocks = codeBlocksOf('docs/reference/http-examples.md');

const jsonOf = (page: string): object[] =>
  codeBlocksOf(`docs/reference/${page}`)
    .filter(({ language }) => language === 'json')
    .map(({ code }) => JSON.parse(code) as object);

/** The values that differ from run to run, although the database is new. */
const varying = /At$|^(leaseToken|leaseMs|idempotencyKey|requestId|createdBy)$/;

const parseResponse = (text: string) => {
  const [head = '', body = ''] = text.replaceAll('\r', '').trim().split('\n\n');
  const [status, ...headers] = head.split('\n');
  const withoutVarying = (name: string, value: unknown) =>
    varying.test(name) && value !== null ? typeof value : value;
  return { status, headers, body: body === '' ? null : (JSON.parse(body, withoutVarying) as unknown) };
};

const token = /(?<="leaseToken": ?")\d+/g;

describe('The HTTP examples', () => {
  const terminal = setUpTerminal(spool, ['curl']);

  it('show the response that each request gets', async () => {
    const realTokens = new Map<string, string | undefined>();
    const requests = blocks.filter(({ code }) => code.startsWith('curl '));
    const responses = blocks.filter(({ language }) => language === 'http');
    expect(requests.length).toBeGreaterThan(0);
    expect(responses).toHaveLength(requests.length);

    for (const [index, { code: request }] of requests.entries()) {
      const shown = responses[index]?.code ?? '';
      const real = await terminal.run(request.replaceAll(token, (given) => realTokens.get(given) ?? ''));
      const { headers, ...expected } = parseResponse(shown);
      expect({ request, ...parseResponse(real) }).toEqual({
        request,
        ...expected,
        headers: expect.arrayContaining(headers),
      });
      for (const [place, given] of (shown.match(token) ?? []).entries())
        realTokens.set(given, real.match(token)?.[place]);
    }
  });
});

describe('The JSON examples of the reference', () => {
  it('configure a queue, and change a part of it', async () => {
    const [settings, patch] = jsonOf('queue-settings.md');
    expect((await spool.call('PUT', '/v1/queues/settings', settings)).body).toMatchObject({ ...settings });
    const { body } = await spool.call('PATCH', '/v1/queues/settings', patch);
    expect(body).toMatchObject({ maxAttempts: 8, backoff: { initialMs: 5_000, maxMs: 60_000 } });
    expect(body).toHaveProperty('limits', {});
  });

  it('enqueue a task that is due in a minute', async () => {
    await spool.call('PUT', '/v1/queues/invoices', {});
    const { body } = await spool.call<Task>('POST', '/v1/queues/invoices/tasks', jsonOf('task-fields.md')[0]);
    expect(body).toMatchObject({ type: 'send-invoice', threadId: 'customer-42', maxAttempts: 3 });
    expect(Date.parse(body.scheduledAt) - Date.parse(body.enqueuedAt)).toBe(60_000);
  });

  it('complete a task with a follow-up', async () => {
    for (const queue of ['payments', 'mail']) await spool.call('PUT', `/v1/queues/${queue}`, {});
    await spool.call('POST', '/v1/queues/payments/tasks', { payload: 7 });
    const dequeued = await spool.call<{ tasks: LeasedTask[] }>('POST', '/v1/queues/payments/dequeue', {
      workerId: 'w',
    });
    const [task] = dequeued.body.tasks;
    const completion = { ...jsonOf('worker-protocol.md').at(-1), leaseToken: task?.leaseToken };
    await spool.call('POST', `/v1/tasks/${task?.id}/complete`, completion);
    const { body } = await spool.call<{ items: Task[] }>('GET', '/v1/tasks?queue=mail');
    expect(body.items).toMatchObject([{ type: 'receipt', followsFrom: task?.id }]);
  });
});
