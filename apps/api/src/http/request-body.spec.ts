import { PassThrough } from 'node:stream';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { SpoolError } from '../spool-error.js';
import { JsonScan } from './json-scan.js';
import { parseBody, readBody } from './request-body.js';

const parse = (body: Buffer | string, purpose: 'one' | 'batch' = 'one'): Promise<unknown> => {
  const scan = new JsonScan(purpose);
  scan.write(Buffer.from(body));
  return parseBody(scan.end(), scan);
};

const refusalOf = async (body: Buffer | string, purpose: 'one' | 'batch' = 'one'): Promise<string> => {
  try {
    await parse(body, purpose);
  } catch (error) {
    if (error instanceof SpoolError && error.code === 'validation_failed') return error.message;
    throw error;
  }
  return 'accepted';
};

describe('parseBody', () => {
  it('reads values, and nothing as undefined', async () => {
    expect(await parse('{"a":[1,"ü"]}')).toEqual({ a: [1, 'ü'] });
    expect(await parse('null')).toBeNull();
    expect(await parse('')).toBeUndefined();
  });

  it('keeps __proto__ and constructor as keys like any other, and pollutes nothing', async () => {
    const value = await parse('{"__proto__":{"polluted":true},"constructor":{"prototype":1}}');
    expect(JSON.stringify(value)).toBe('{"__proto__":{"polluted":true},"constructor":{"prototype":1}}');
    expect(Reflect.get({}, 'polluted')).toBeUndefined();
  });

  it('says where the text stops being JSON, without repeating it', async () => {
    const message = await refusalOf('{"secret": nope}');
    expect(message).toMatch(/^The body is not valid JSON( \(at position [0-9]+\))?\.$/);
  });

  it.each([
    ['a byte order mark', Buffer.from('\uFEFF{}'), 'byte order mark'],
    ['broken UTF-8', Buffer.from([0x22, 0xc3, 0x28, 0x22]), 'not UTF-8'],
    ['UTF-16', Buffer.from('{}', 'utf16le'), 'not valid JSON'],
    ['blanks alone', Buffer.from('  '), 'not valid JSON'],
  ])('refuses %s', async (_, body, reason) => {
    expect(await refusalOf(body)).toContain(reason);
  });
});

describe('A member that is there twice', () => {
  it.each([
    ['{"a":1,"a":1}', '/a'],
    ['{"a":[1,{"b":1,"c":{},"b":2}]}', '/a/1/b'],
    ['{"a":1,"\\u0061":2}', '/a'],
    ['{"__proto__":1,"__proto__":2}', '/__proto__'],
  ])('is refused with its path: %s', async (text, path) => {
    expect(await refusalOf(text)).toMatch(`${path} "${path.split('/').at(-1)}" is here twice`);
  });

  it('is no member of another object, and no text', async () => {
    const text = '{"a":{"a":1},"b":[{"a":1},{"a":2}],"c":"\\"a\\":1,\\"a\\":2"}';
    expect(JSON.stringify(await parse(text))).toBe(text);
  });
});

describe('A large batch', () => {
  const filler = { filler: 'x'.repeat(270_000) };
  const batch = (items: readonly unknown[]) => JSON.stringify({ items, more: { list: [1] } });

  it('is what JSON.parse makes of it, but for the JSON of its tasks', async () => {
    const items = [filler, 'text', null, { id: '1', other: { a: [1] } }];
    expect(await parse(batch(items), 'batch')).toEqual(JSON.parse(batch(items)));
    const value = await parse(batch([filler, { id: '1', result: { b: [1, 'ü'] } }]), 'batch');
    expect(value).toMatchObject({
      items: [filler, { id: '1', result: { text: '{"b":[1,"ü"]}', issue: null } }],
    });
  });

  it.each([
    ['{"a":tru}', '/items/1 The body is not valid JSON'],
    ['{"a":1,"a":2}', '/items/1/a "a" is here twice'],
    ['1 2', '/items/1 The body is not valid JSON'],
    ['', 'The body is not valid JSON'],
    ['1]', 'The body is not valid JSON'],
  ])('is refused with the path for an item %s', async (item, refusal) => {
    const text = `{"items":[${JSON.stringify(filler)},${item},1]}`;
    expect(await refusalOf(text, 'batch')).toContain(refusal);
  });

  it('is refused for two lists of one name', async () => {
    const text = `{"items":[${JSON.stringify(filler)}],"items":[1]}`;
    expect(await refusalOf(text, 'batch')).toContain('/items "items" is here twice');
  });

  it('lets other work run between its items', async () => {
    const items = Array.from({ length: 12 }, () => ({ payload: Array.from({ length: 10_000 }, () => ({})) }));
    const text = JSON.stringify({ items });
    let turns = 0;
    const count = (): void => {
      turns += 1;
      immediate = setImmediate(count);
    };
    let immediate = setImmediate(count);
    await parse(text, 'batch');
    clearImmediate(immediate);
    expect(turns).toBeGreaterThan(1);
  });
});

describe('readBody', () => {
  let stream: PassThrough;
  const kept: number[] = [];

  beforeEach(() => {
    jest.useFakeTimers();
    stream = new PassThrough();
    kept.length = 0;
  });

  afterEach(() => {
    stream.destroy();
    jest.useRealTimers();
  });

  const read = (mostBytes = 1_000_000) =>
    readBody({ stream, mostBytes, addBytes: (bytes) => kept.push(bytes), scan: new JsonScan('one') }).then(
      (bytes) => bytes.toString(),
      (error: SpoolError) => error.code,
    );

  const arrive = async (text: string): Promise<void> => {
    stream.write(text);
    await jest.advanceTimersByTimeAsync(0);
  };

  it('returns the bytes, and counts them as they arrive', async () => {
    const body = read();
    await arrive('[1,');
    await arrive('2]');
    expect(kept).toEqual([3, 2]);
    stream.end();
    expect(await body).toBe('[1,2]');
  });

  it('refuses a body beyond its limit before its end', async () => {
    const body = read(4);
    await arrive('[1,2]');
    expect(await body).toBe('payload_too_large');
    expect(kept).toEqual([]);
  });

  it('ends a body that trickles, and one that stops before its end', async () => {
    const body = read();
    await arrive('[1,');
    await jest.advanceTimersByTimeAsync(9_999);
    await arrive('2,');
    await jest.advanceTimersByTimeAsync(1);
    expect(await body).toBe('request_timeout');
  });

  it('lets a large body take long that arrives steadily', async () => {
    const body = read();
    await arrive('["');
    for (let second = 0; second < 40; second += 5) {
      await arrive('x'.repeat(40_000));
      await jest.advanceTimersByTimeAsync(5_000);
    }
    await arrive('"]');
    stream.end();
    await jest.advanceTimersByTimeAsync(0);
    expect(await body).toHaveLength(320_004);
  });

  it('refuses a body that ends early', async () => {
    const body = read();
    await arrive('[1');
    stream.destroy();
    await jest.advanceTimersByTimeAsync(0);
    expect(await body).toBe('validation_failed');
  });
});
