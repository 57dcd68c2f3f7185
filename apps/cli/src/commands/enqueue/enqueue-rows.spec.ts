import { Readable } from 'node:stream';
import { describe, expect, it } from '@jest/globals';
import { readRowsAsPayloads } from './enqueue-rows.js';

const read = async (text: string, threadColumn?: string) => {
  const bytes = Readable.from([...Buffer.from(text)].map((byte) => Buffer.of(byte)));
  const results: unknown[] = [];
  for await (const item of readRowsAsPayloads(bytes, threadColumn, (warning) => results.push(warning)))
    results.push(item.issue === undefined ? JSON.parse(item.text) : `${item.number}: ${item.issue}`);
  return results;
};

describe('The rows of CSV as payloads', () => {
  it.each([
    ['commas', 'customer,sum\n007,"1,50"'],
    ['semicolons', '\ufeffcustomer;sum\r\n007;1,50\r\n;\r\n'],
    ['tabs and an empty column', 'customer\tsum\t\n007\t1,50\t\n'],
    ['a line that names the delimiter', 'sep=|\ncustomer|sum\n007|1,50\n'],
    ['spaces behind commas', 'customer, sum\n007, "1,50"'],
    ['a title', 'Orders, May\n\ncustomer;sum\n007;1,50\n'],
    ['a second header', 'customer;sum\n\ufeffcustomer;sum\n007;1,50\n'],
  ])('are texts in a file with %s', async (_, text) => {
    expect(await read(text, 'Customer')).toEqual([
      { threadId: '007', payload: { customer: '007', sum: '1,50' } },
    ]);
  });

  it('have no thread without a column or a value for it', async () => {
    expect(await read('name\nAnn\na;b\n')).toEqual([
      { payload: { name: 'Ann' } },
      { payload: { name: 'a;b' } },
    ]);
    expect(await read('a,b\n,1\n', 'a')).toEqual([
      expect.stringContaining('Line 2 has no a.'),
      { payload: { a: '', b: '1' } },
    ]);
  });

  it.each([
    ['a,b\n1\n', '2: The row has fewer cells'],
    ['Orders\na;b\n', '2: The row has more cells'],
    ['Orders,\na,b\n', '2: Column 2 has no name'],
    ['Ann,12.5\n', 'looks like data'],
  ])('are not misread from %j', async (text, issue) => {
    expect(await read(text)).toEqual([expect.stringContaining(issue)]);
  });

  it('are refused with a wrong header, or as JSON', async () => {
    await expect(read('a,a\n1,2')).rejects.toThrow('appears twice');
    await expect(read('a,b\n1,2', 'c')).rejects.toThrow('The columns are: a, b.');
    await expect(read('{"a":1,"b":2}')).rejects.toThrow('leave --rows out');
  });
});
