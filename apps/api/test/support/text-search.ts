import { brotliDecompressSync, inflateRawSync, unzipSync } from 'node:zlib';
import { routes } from '@spool/contracts';
import { readRows } from '@spool/test-bed/support/database-faults.js';
import type { TestSpool } from '@spool/test-bed/support/spool.js';
import { addressOf, catalogue, encoded } from './route-calls.js';

/** The server's COMPRESS() writes four bytes of length first. */
const unpackers = [unzipSync, inflateRawSync, brotliDecompressSync, (bytes) => unzipSync(bytes.subarray(4))];

const decodingsOf = (bytes: Buffer): Buffer[] => {
  const runs = (pattern: RegExp, encoding: BufferEncoding, offsets: number[]) =>
    (bytes.toString('latin1').match(pattern) ?? []).flatMap((run) =>
      offsets.map((offset) => Buffer.from(run.slice(offset), encoding)),
    );
  const unpacked = unpackers.flatMap((unpack) => {
    try {
      return [unpack(bytes)];
    } catch {
      return [];
    }
  });
  return [
    ...runs(/[\da-f]{16,}/gi, 'hex', [0, 1]),
    ...runs(/[\w+/-]{12,}/g, 'base64', [0, 1, 2, 3]),
    ...unpacked,
  ];
};

const shortestMark = 8;

const formsOf = (bytes: Buffer, layers: number): Buffer[] =>
  layers === 0 || bytes.length < shortestMark
    ? [bytes]
    : [bytes, ...decodingsOf(bytes).flatMap((inner) => formsOf(inner, layers - 1))];

/** Decoding is slow, and most values are in every dump. */
const knownForms = new Map<string, Buffer[]>();

/** Whether bytes hold a mark: plainly, or under up to two layers of hex, base64 and compression. */
export const holdsMark = (bytes: Buffer, mark: string): boolean => {
  const key = bytes.toString('latin1');
  const forms = knownForms.get(key) ?? formsOf(bytes, 2);
  knownForms.set(key, forms);
  return forms.some((form) => form.includes(mark));
};

/** Every column of the database that holds a mark, as `table.column`. */
export const columnsWith = async (spool: TestSpool, mark: string): Promise<string[]> => {
  const found = new Set<string>();
  for (const table of (await readRows<object>(spool, 'SHOW TABLES')).flatMap(Object.values))
    for (const row of await readRows<object>(spool, `SELECT * FROM ${table}`))
      for (const [column, value] of Object.entries(row)) {
        if (value instanceof Date) continue;
        const isText = Buffer.isBuffer(value) || typeof value === 'string';
        if (holdsMark(Buffer.from(isText ? value : JSON.stringify(value)), mark))
          found.add(`${table}.${column}`);
      }
  return [...found].sort();
};

/** The names of the read routes whose response holds a mark. Each is called with every value of its parameter. */
export const routesWith = async (
  { url, apiKey }: TestSpool,
  mark: string,
  values: Readonly<Record<string, readonly string[]>>,
): Promise<string[]> => {
  const found = new Set<string>();
  for (const { name, route, sample } of catalogue) {
    // The stream has no end.
    if (route.method !== 'GET' || route === routes.streamEvents) continue;
    const [parameter = ''] = Object.keys({ ...sample.params, ...sample.required });
    const variants = values[parameter]?.map((value) => ({ [parameter]: value })) ?? [{}];
    for (const given of variants) {
      const query =
        route === routes.searchTasks
          ? { q: 'state:dead' }
          : sample.required && { ...sample.required, ...given };
      const response = await fetch(
        url + addressOf(route, encoded({ ...sample.params, ...given }), encoded(query)),
        {
          headers: { authorization: `Bearer ${apiKey}` },
          redirect: 'manual',
        },
      );
      if (response.status >= 500) throw new Error(`${name} responded with ${response.status}.`);
      const text = await response.text();
      // The response to an unknown id repeats the request.
      if (response.ok && text.includes(mark)) found.add(name);
    }
  }
  return [...found].sort();
};
