import { Readable } from 'node:stream';
import { describe, expect, it } from '@jest/globals';
import { jsonOf, parseExact } from '../../exact-numbers.js';
import { readTasks } from './enqueue-csv.js';
import { parseTask } from './enqueue-task.js';

/** Reads a text byte by byte, so that every place is the end of a chunk. */
const read = async (text: string) => {
  const bytes = Readable.from([...Buffer.from(text)].map((byte) => Buffer.of(byte)));
  const results: unknown[] = [];
  for await (const item of readTasks(bytes, (warning) => results.push(warning))) {
    const parsed = parseTask(item, { isWholeTask: true, defaults: {}, dedupPrefix: null });
    if ('issue' in parsed) results.push(`${parsed.number}: ${parsed.issue}`);
    else results.push(parseExact(jsonOf(parsed.task)));
  }
  return results;
};

describe('CSV as the input of whole tasks', () => {
  const task = { threadId: 'Köln', payload: { a: 1, b: 'x;y' } };
  const cell = '"{""a"":1,""b"":""x;y""}"';

  it.each([
    ['semicolons and no last line break', `threadId;payload\r\nKöln;${cell}`],
    ['tabs and CR', `threadId\tpayload\rKöln\t${cell}\r`],
    ['a title and empty rows', `sep=,\nDead tasks,\n,\nthreadId,payload,\n\nKöln,${cell},\n,,\n`],
    ['other names and spaces', `Payload, Thread ID\n ${cell}, Köln\n`],
    ['a second header', `\ufeff"threadId","payload"\n\ufeff"threadId","payload"\nKöln,${cell}\n`],
  ])('may have %s', async (_, text) => {
    expect(await read(text)).toEqual([task]);
  });

  it('names the line and the column of what cannot be read, and the columns that are ignored', async () => {
    const rows = [
      'threadId,payload,Notes',
      'a,1,"two\r\nlines"',
      '1.23457E+15,1,',
      'a,,',
      'a,{,',
      'a,[1,2,3]',
      '"a" ,1,',
    ];
    expect(await read(rows.join('\n'))).toEqual([
      'These columns are ignored: Notes.',
      { threadId: 'a', payload: 1 },
      expect.stringMatching(/^4: column threadId: A spreadsheet has rounded/),
      expect.stringMatching(/^5: column payload: The cell is empty/),
      expect.stringMatching(/^6: column payload: It is not valid JSON/),
      expect.stringMatching(/^7: The row has more cells/),
      expect.stringMatching(/^8: A cell has spaces outside its quotes/),
    ]);
  });

  it.each([
    ['thread,payload\nc1,1', { threadId: 'c1', payload: 1 }],
    ['payload,tag\nhello world,vip', { payload: 'hello world', tags: ['vip'] }],
    ['payload,tags\n2027-03-04,4711', { payload: '2027-03-04', tags: ['4711'] }],
    ['payload,Scheduled at\n1,2031-05-06T07:00:00Z', { payload: 1, scheduledAt: '2031-05-06T07:00:00Z' }],
    [
      'payload,dedupKey,dedupMode,delayMs,maxDelayMs\n1,a,debounce,500,1m',
      { payload: 1, dedupKey: 'a', dedupMode: 'debounce', delayMs: 500, maxDelayMs: 60_000 },
    ],
    [
      'payload,dedupKey,dedupMode,delayMs,dedupWindowMs,maxAttempts,awaited,backoff\n1,7,debounce,30s,500,3.0,TRUE,"{""initialMs"":""1m""}"',
      {
        payload: 1,
        dedupKey: '7',
        dedupMode: 'debounce',
        delayMs: 30_000,
        dedupWindowMs: 500,
        maxAttempts: 3,
        awaited: true,
        backoff: { initialMs: 60_000 },
      },
    ],
    [
      'payload,threadId,dedupKey,limitKey,tags\n1,NULL,\\N,null,NULL',
      { payload: 1, threadId: null, dedupKey: null, limitKey: null, tags: null },
    ],
    ['payload,threadId,diedAt\n1,NULL,', { payload: 1, threadId: 'NULL' }],
    ['payload,scheduledAt,maxAttempts,diedAt\n1,2031-05-06T07:00:00Z,9,', { payload: 1 }],
    [`threadId,payload\na;'=1,"[""a;'=1""]"`, { threadId: 'a;=1', payload: ["a;'=1"] }],
  ])('reads %j', async (text, expected) => {
    expect(await read(text)).toEqual([expected]);
  });

  it('is an export with the column enqueuedAt, and says what that leaves out', async () => {
    expect(await read('enqueuedAt,payload,scheduledAt\n1,1,2031-05-06T07:00:00Z')).toEqual([
      expect.stringContaining(
        'ignored: enqueuedAt, scheduledAt. The column enqueuedAt marks the file as an export',
      ),
      { payload: 1 },
    ]);
  });

  it.each(['id', 'ID', 'attempt'])('keeps its times beside a column %s of its own', async (name) => {
    expect(await read(`${name},payload,scheduledAt\n1,1,2031-05-06T07:00:00Z`)).toEqual([
      `These columns are ignored: ${name}.`,
      { payload: 1, scheduledAt: '2031-05-06T07:00:00Z' },
    ]);
  });

  it('prefers threadId to thread', async () => {
    expect(await read('thread,threadId,payload\na,b,1')).toEqual([
      'These columns are ignored: thread.',
      { threadId: 'b', payload: 1 },
    ]);
  });

  it.each([
    ...['{a:1}', "'a'", 'a: 1}', '007', '"1,5"', 'TRUE', 'None', '#NAME?'].map((payload) => [
      `payload,type\n${payload},t`,
      'payload: It is not valid JSON',
    ]),
    ['payload,diedAt\nhello,', 'payload: It is not valid JSON'],
    ['payload,tags\n1,a;b', 'one tag or several'],
    ['payload,delayMs\n1,5.000', 'decimals or thousands'],
    ['payload,scheduledAt\n1,05/06/2031', 'ISO 8601'],
  ])('refuses %j, which has no certain reading', async (text, issue) => {
    expect(await read(text)).toEqual([expect.stringContaining(issue)]);
  });

  it('is refused with a column twice, and where it breaks off', async () => {
    await expect(read('payload,payload\n1,2\n')).rejects.toThrow('appears twice');
    await expect(read('payload,history\n1,"[]')).rejects.toThrow('may be incomplete');
  });

  it('ends at a row that is too long, behind the rows before it', async () => {
    const items = readTasks(
      Readable.from([Buffer.from(`payload\n1\n"${'x'.repeat(5 << 20)}`)]),
      () => undefined,
    );
    expect((await items.next()).value).toMatchObject({ number: 2 });
    await expect(items.next()).rejects.toMatchObject({
      number: 3,
      message: expect.stringContaining('4 MiB'),
    });
  });

  it('is not mistaken for JSON Lines behind a bad line', async () => {
    expect(await read('oops\n{"payload":["a","payload","b"]}\n')).toEqual([
      expect.stringMatching(/^1: It is not valid JSON/),
      { payload: ['a', 'payload', 'b'] },
    ]);
  });
});

describe('A JSON line as a whole task', () => {
  it('may have whole numbers for texts, one tag and a duration, but its payload stays as it is', async () => {
    const payload = { threadId: 1, delayMs: '1s' };
    const line = { payload, threadId: 4711, type: 2, limitKey: 3, dedupKey: 4, tags: 'vip', delayMs: '2m' };
    expect(await read(JSON.stringify(line))).toEqual([
      { payload, threadId: '4711', type: '2', limitKey: '3', dedupKey: '4', tags: ['vip'], delayMs: 120_000 },
    ]);
  });

  it.each([
    ['{"payload":1,"threadId":1.10}', '/threadId: This must be a string'],
    ['{"payload":1} // first', 'remove the comment'],
    ['[{"payload":1}]', 'add --array'],
    ['order;amount', 'CSV without a column "payload"'],
  ])('such as %j is refused with its cause', async (text, issue) => {
    expect(await read(text)).toEqual([expect.stringContaining(issue)]);
  });
});

it.each([
  ["'7.0", '7.0'],
  [" '19.90", '19.90'],
  ['19.90', '19.90'],
  ['7.00', '7'],
])('the cell %j of an export is the payload %s', async (cell, payload) => {
  expect(jsonOf(await read(`diedAt,payload\n,${cell}\n`))).toBe(`[{"payload":${payload}}]`);
});
