import { PassThrough } from 'node:stream';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { limits } from '@spool/contracts';
import { SpoolError } from '../shared/spool-error.js';
import { parseBody, turnMs } from './json-parse.js';
import { JsonScan } from './json-scan.js';
import { readBody } from './request-body.js';

type Purpose = ConstructorParameters<typeof JsonScan>[0];

/** Scans a text in pieces of a length; returns the refusal, or null. */
const scanRefusalOf = (text: string, purpose: Purpose = 'one', pieceBytes = 7): string | null => {
  const bytes = Buffer.from(text);
  const scan = new JsonScan(purpose);
  try {
    for (let at = 0; at < bytes.length; at += pieceBytes) scan.write(bytes.subarray(at, at + pieceBytes));
    scan.end();
    return null;
  } catch (error) {
    if (error instanceof SpoolError) return error.message;
    throw error;
  }
};

const payload = (number: string): string => `{"type":"t","payload":{"a":["x",${number}]}}`;

describe('A number', () => {
  it.each([
    '0',
    '1',
    '-1',
    '-10',
    '0.1',
    '-0.5',
    '1.0',
    '100',
    '1e2',
    '1E+2',
    '1.50',
    '0.30000000000000004',
    '123456789012345',
    '9007199254740991',
    '-9007199254740991',
    '5e-324',
    '6.022e23',
    '-1.7976931348623157E308',
    '1.5E18',
    '1500000000000000000',
    '0.000001',
    '1e-7',
    '0e0',
    '0.0e400',
    '0.1000000000000000000',
    '0.10000000000000001',
    '12345678901234.566',
    '1234567.1234567',
  ])('that a double keeps is accepted: %s', (number) => {
    for (const pieceBytes of [1, 2, 3, 1_000]) {
      expect([number, scanRefusalOf(payload(number), 'one', pieceBytes)]).toEqual([number, null]);
      expect(scanRefusalOf(number, 'one', pieceBytes)).toBeNull();
    }
  });

  it.each([
    ['1e-400', 'too close to 0'],
    ['2e-324', 'too close to 0'],
    ['-1e-999999', 'too close to 0'],
    ['-0', '-0 would lose its sign'],
    ['-0.0', '-0 would lose its sign'],
    ['-0e5', '-0 would lose its sign'],
    ['1e400', 'too large'],
    ['-1e309', 'too large'],
    ['12345678901234567890', 'would lose digits'],
    ['9007199254740993', 'would lose digits'],
    ['10000000000000001', 'more digits'],
    ['99999999999999992000000', 'more digits'],
    ['602200000000000000000001', 'more digits'],
    ['0.1000000000000000055', 'more digits'],
    ['3.14159265358979323846', 'more digits'],
    ['6e-324', 'more digits'],
    ['12345678901234.567', 'more digits'],
    [`0.${'1'.repeat(2_000)}`, 'at most 1000 characters'],
  ])('that would change is refused with its path: %s', (number, reason) => {
    for (const pieceBytes of [1, 2, 3, 10_000]) {
      const refusal = scanRefusalOf(payload(number), 'one', pieceBytes);
      expect(refusal).toMatch(/^\/payload\/a\/1 /);
      expect(refusal).toContain(reason);
      expect(refusal).toContain('string');
    }
    expect(scanRefusalOf(number)).toContain(reason);
  });

  it('is not looked for in a text', () => {
    expect(scanRefusalOf('{"-0":"1e400","\\"":"\\\\","b":"-0"}', 'one', 1)).toBeNull();
  });
});

describe('The scan', () => {
  it('bounds the depth, with the path', () => {
    const nested = (levels: number) => `${'['.repeat(levels)}${']'.repeat(levels)}`;
    expect(scanRefusalOf(nested(limits.payloadLevels + 5))).toBeNull();
    expect(scanRefusalOf(nested(limits.payloadLevels + 6))).toMatch(
      /^(\/0){105} A value may be nested at most 100 levels deep/,
    );
    expect(scanRefusalOf('['.repeat(1_000_000), 'one', 65_536)).toContain(
      'A value may be nested at most 100 levels deep',
    );
  });

  it('bounds the number of values of one body, and of each item of a batch', () => {
    const values = (count: number) => `[${Array.from({ length: count }, () => '{}').join(',')}]`;
    const most = limits.payloadBytes / 2;
    expect(scanRefusalOf(`{"payload":${values(most)}}`, 'one', 65_536)).toBeNull();
    expect(scanRefusalOf(`{"payload":${values(most + 1_001)}}`, 'one', 65_536)).toMatch(
      /^\/payload This has more than 131072 values/,
    );
    const item = `{"payload":${values(most - 10)}}`;
    expect(scanRefusalOf(`{"tasks":[${item},${item}]}`, 'batch', 65_536)).toBeNull();
    const tooMany = `{"payload":${values(most + 1_001)}}`;
    expect(scanRefusalOf(`{"tasks":[${item},${tooMany}]}`, 'batch', 65_536)).toMatch(
      /^\/tasks\/1\/payload This has more than 131072 values/,
    );
    expect(scanRefusalOf(`{"tasks":[],"x":{"y":${values(most + 1_001)}}}`, 'batch', 65_536)).toMatch(
      /^\/x This has/,
    );
  });

  it('bounds the number and the size of items', () => {
    const list = (count: number) => `[${Array.from({ length: count }, () => '1').join(',')}]`;
    expect(scanRefusalOf(`{"items":${list(1_000)}}`, 'batch', 65_536)).toBeNull();
    expect(scanRefusalOf(`{"items":${list(1_001)}}`, 'batch', 65_536)).toBe(
      '/items This must have at most 1000 items.',
    );
    const lists = ['a', 'b', 'c'].map((name) => `"${name}":${list(1_000)}`).join(',');
    expect(scanRefusalOf(`{${lists}}`, 'batch', 65_536)).toBe('/c This must have at most 1000 items.');
    const large = JSON.stringify({ items: [1, 'x'.repeat(limits.itemBodyBytes)] });
    expect(scanRefusalOf(large, 'batch', 65_536)).toMatch(
      /^\/items\/1 An item of a batch may have at most 4 MiB/,
    );
  });

  it('finds the items of a batch with their members, however the bytes arrive', () => {
    const text = '{ "tasks" : [ {"a":{"b":1}} , 2 ,"]," , [3,{"c":4}]], "n":{"x":[5]}, "e":[] }';
    const bytes = Buffer.from(text);
    for (const pieceBytes of [1, 5, 1_000]) {
      const scan = new JsonScan('batch');
      for (let at = 0; at < bytes.length; at += pieceBytes) scan.write(bytes.subarray(at, at + pieceBytes));
      const found = scan.items.map(({ start, end, path, members }) => [
        path,
        text.slice(start, end).trim(),
        members,
      ]);
      expect(found).toEqual([
        ['/tasks/0', '{"a":{"b":1}}', 2],
        ['/tasks/1', '2', 0],
        ['/tasks/2', '"],"', 0],
        ['/tasks/3', '[3,{"c":4}]', 1],
      ]);
      expect(scan.end().toString()).toBe(text);
      expect(scan.members).toBe(7);
    }
  });
});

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
    expect(await refusalOf(text)).toMatch(`${path} "${path.split('/').at(-1)}" appears twice`);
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
    ['{"a":1,"a":2}', '/items/1/a "a" appears twice'],
    ['1 2', '/items/1 The body is not valid JSON'],
    ['', 'The body is not valid JSON'],
    ['1]', 'The body is not valid JSON'],
  ])('is refused with the path for an item %s', async (item, refusal) => {
    const text = `{"items":[${JSON.stringify(filler)},${item},1]}`;
    expect(await refusalOf(text, 'batch')).toContain(refusal);
  });

  it('is refused for two lists of one name', async () => {
    const text = `{"items":[${JSON.stringify(filler)}],"items":[1]}`;
    expect(await refusalOf(text, 'batch')).toContain('/items "items" appears twice');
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
    // A fast machine parses the whole text within one turn.
    let nowMs = 0;
    const clock = jest.spyOn(performance, 'now').mockImplementation(() => (nowMs += turnMs));
    await parse(text, 'batch');
    clock.mockRestore();
    clearImmediate(immediate);
    expect(turns).toBeGreaterThan(items.length);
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
