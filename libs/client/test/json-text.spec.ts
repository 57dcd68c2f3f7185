import { describe, expect, it, jest } from '@jest/globals';
import { JsonText, parseKeepingPayloads, SpoolClient, type Logger } from '@spool/client';
import { createTestTask, MemorySpool } from '@spool/client/testing';
import { findNumberTextIssue } from '@spool/contracts';
import * as fc from 'fast-check';

const order = new JsonText('{"id":1541815603606036481,"price":19.90}');

describe('A JsonText', () => {
  it.each(['', '1,"threadId":"a"', '{"a":01}', 'NaN'])('refuses the text %p', (text) => {
    expect(() => new JsonText(text)).toThrow(/JSON/);
  });

  it('is laid out and found in a task whatever its strings and keys are', async () => {
    const hostile = { payload: ['\\', '","payload":1.0}', '$&', {}], ['__proto__']: { result: [] } };
    const property = fc.property(fc.jsonValue(), (value) => {
      const [compact, pretty] = [JSON.stringify(value), JSON.stringify(value, null, 2)];
      expect([new JsonText(compact).format(2), new JsonText(pretty).format()]).toEqual([pretty, compact]);
      const text = `[${compact},1.0]`;
      expect(JsonText.from(new JsonText(text).parseExact()).text).toBe(text);
      expect(
        parseKeepingPayloads(`{"tags":["payload"],"payload" : ${pretty} ,"lease":{"progress":${text}}}`),
      ).toEqual({
        tags: ['payload'],
        payload: new JsonText(pretty),
        lease: { progress: new JsonText(text) },
      });
    });
    await fc.assert(property, { numRuns: 200, examples: [[hostile]] });
  });

  it('gives a string for every number that a double cannot hold', async () => {
    const spelling = fc.stringMatching(/^-?[1-9]\d{0,17}(\.\d{1,17})?([eE][+-]?\d{1,3})?$/);
    const property = fc.property(spelling, (number) => {
      const value = findNumberTextIssue(number) === null ? Number(number) : number;
      expect(new JsonText(`[":${number}", ${number}]`).parse()).toEqual([`:${number}`, value]);
    });
    await fc.assert(property, { numRuns: 1_000 });
  });

  it('does not stand for a header of a push that is called result', () => {
    expect(parseKeepingPayloads('{"push":{"headers":{"result":"a"}},"result":1.0}')).toEqual({
      push: { headers: { result: 'a' } },
      result: new JsonText('1.0'),
    });
  });

  it('reads a string of a megabyte of escapes', () => {
    const text = `[${JSON.stringify('"'.repeat(500_000))},1e400]`;
    expect(parseKeepingPayloads(`{"payload":${text}}`)).toEqual({ payload: new JsonText(text) });
  });

  it('is not rounded by JSON.stringify, by the list of a MemorySpool or by a test task', async () => {
    const value = { id: '1541815603606036481', price: 19.9 };
    const memory = new MemorySpool({ queues: { q: {} } });
    await memory.client.tasks.enqueue('q', { payload: order });
    const task = createTestTask({ payload: null });
    task.followUp({ payload: order });
    expect([JSON.parse(JSON.stringify(order)), memory.tasks()[0]?.payload]).toEqual([value, value]);
    expect(JsonText.from(task.recorded.followUps[0]?.payload)).toEqual(order);
  });
});

const watchedClient = ({ isOlder = false, mergeEnqueues = false } = {}) => {
  const memory = new MemorySpool({ queues: { q: {} } });
  const sent: (string | null)[] = [];
  const warn = jest.fn<Logger['warn']>();
  const client = new SpoolClient({
    url: 'http://spool.invalid',
    mergeEnqueues,
    logger: { ...console, warn },
    fetch: (url, init) => {
      const headers = new Headers(init?.headers);
      sent.push(headers.get('spool-numbers'));
      if (isOlder) headers.delete('spool-numbers');
      return memory.fetch(url, { ...init, headers });
    },
  });
  return { client, sent, warnings: () => warn.mock.calls.map(([, message]) => message) };
};

describe('The client', () => {
  it('asks for exact numbers only where one needs it', async () => {
    const { client, sent, warnings } = watchedClient();
    const payloads: unknown[] = [19.9, new JsonText('[19.9,"1.0"]'), { price: new JsonText('19.90') }];
    for (const payload of payloads) await client.tasks.enqueue('q', { payload });
    await client.tasks.enqueue('q', { payload: order }, { headers: { 'Spool-Numbers': 'exact' } });
    expect([sent, warnings()]).toEqual([[null, null, 'exact', 'exact'], []]);
  });

  it('warns once when a replica ignores the header', async () => {
    const { client, warnings } = watchedClient({ isOlder: true });
    await client.tasks.enqueue('q', { payload: 1 });
    expect(warnings()).toEqual([]);
    for (const text of ['19.90', '1.0']) await client.tasks.enqueue('q', { payload: new JsonText(text) });
    expect(warnings()).toEqual([expect.stringContaining('Upgrade every replica')]);
  });
});
