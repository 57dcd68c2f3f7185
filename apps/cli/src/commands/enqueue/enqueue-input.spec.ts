import { describe, expect, it } from '@jest/globals';
import { type InputItem, readElements, readLines } from './enqueue-input.js';
import { parseTask } from './enqueue-task.js';

/** A file in chunks of a number of bytes. */
async function* chunksOf(content: string | Uint8Array, size: number): AsyncGenerator<Uint8Array> {
  const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
  for (let from = 0; from < bytes.length; from += size) yield bytes.subarray(from, from + size);
}

const all = async (items: AsyncIterable<InputItem>): Promise<InputItem[]> => {
  const found: InputItem[] = [];
  for await (const item of items) found.push(item);
  return found;
};

const parse = (item: InputItem) => parseTask(item, { isWholeTask: false, defaults: {}, dedupPrefix: null });

describe('The lines of a file', () => {
  it('are read with their numbers, wherever the file is split', async () => {
    const lines = [
      { number: 1, text: '{"é":"注"}\r' },
      { number: 3, text: '2' },
      { number: 4, text: '"last"' },
    ];
    for (const size of [1, 2, 3, 7, 1_000])
      expect(await all(readLines(chunksOf('{"é":"注"}\r\n\n2\n"last"', size)))).toEqual(lines);
  });

  it('leave a member that is null to the options, except a thread', () => {
    const text = '{"payload":null,"dedupKey":null,"delayMs":null,"threadId":null}';
    const format = { isWholeTask: true, defaults: { delayMs: 5, threadId: 't' }, dedupPrefix: 'import-' };
    expect(parseTask({ number: 7, text }, format)).toMatchObject({
      task: { payload: { text: 'null' }, dedupKey: 'import-7', delayMs: 5, threadId: null },
    });
  });

  it('count towards a batch by their bytes', () => {
    expect(parse({ number: 1, text: '"注注"' })).toMatchObject({ bytes: '{"payload":""}'.length + 6 });
  });

  it('are refused if they are too long', async () => {
    await expect(all(readLines(chunksOf('x'.repeat(5 * 1024 * 1024), 1 << 16)))).rejects.toMatchObject({
      number: 1,
      message: expect.stringContaining('longer than 4 MiB'),
    });
  });
});

describe('The elements of an array', () => {
  const texts = async (content: string, size: number) =>
    (await all(readElements(chunksOf(content, size)))).map(({ text }) => text.trim());

  it('are read wherever the file is split', async () => {
    const content = ' [ {"a":"],[\\"}"}, [1,[2]],\n"x\\\\" ,null ]\n';
    for (const size of [1, 2, 5, 1_000])
      expect(await texts(content, size)).toEqual(['{"a":"],[\\"}"}', '[1,[2]]', '"x\\\\"', 'null']);
    expect(await texts('[]', 1)).toEqual([]);
    expect(await texts('[ ]\n', 1)).toEqual([]);
  });

  it.each([
    ['{"a":1}', 'not one JSON array'],
    ['[1] 2', 'not one JSON array'],
    ['[1][2]', 'not one JSON array'],
    ['', 'not one JSON array'],
    ['[1,\n2}', 'A } in line 2 has no matching {'],
    ['[1, 2', 'has no closing bracket'],
    ['["a', 'has no closing bracket'],
  ])('are refused from %s', async (content, message) => {
    await expect(texts(content, 3)).rejects.toThrow(message);
  });

  it('are refused with the line of the issue', async () => {
    const elements = await all(readElements(chunksOf('[\n 1,\n {\n  "a": 1,\n  "a": 2\n }\n]', 4)));
    expect(elements.map(parse)).toMatchObject([{ task: { payload: { text: '1' } } }, { number: 2, line: 5 }]);
  });

  it('include missing elements, for the parser to refuse', async () => {
    expect(await texts('[1,,2]', 10)).toEqual(['1', '', '2']);
    expect(await texts('[1,]', 10)).toEqual(['1', '']);
  });
});
