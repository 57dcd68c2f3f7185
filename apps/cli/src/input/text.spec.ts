import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, describe, expect, it } from '@jest/globals';
import { decode, readTextFile } from './text.js';

const decoded = async (bytes: Buffer, size: number): Promise<string> => {
  const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, index) =>
    bytes.subarray(index * size, (index + 1) * size),
  );
  let text = '';
  for await (const part of decode(Readable.from(chunks))) text += part;
  return text;
};

const sample = '"Müller 注 🧵 \ufffd"\r\né';

describe('An input', () => {
  it('is decoded with and without a byte order mark, wherever it is split', async () => {
    for (const mark of ['', '\ufeff'])
      for (const size of [1, 2, 3, 5, 1_000])
        expect(await decoded(Buffer.from(`${mark}${sample}`), size)).toBe(sample);
  });

  it.each([
    ['Latin-1', Buffer.from('"ü"\n1', 'latin1')],
    ['a cut character', Buffer.from('1\n注').subarray(0, -1)],
    ['UTF-16', Buffer.from('\ufeff1\n2', 'utf16le')],
    ['UTF-16 without a byte order mark', Buffer.from('1\n2', 'utf16le')],
  ])('with %s is refused', async (_, bytes) => {
    for (const size of [1, 3, 1_000]) await expect(decoded(bytes, size)).rejects.toThrow('save it as UTF-8');
  });
});

describe('A file', () => {
  const folder = mkdtemp(path.join(tmpdir(), 'spool-text-'));
  afterAll(async () => rm(await folder, { recursive: true }));

  it('is refused with its name if it is not UTF-8', async () => {
    const file = path.join(await folder, 'latin1.yaml');
    await writeFile(file, 'a: 1\r\nb: Müller\r\n', 'latin1');
    await expect(readTextFile(file)).rejects.toMatchObject({
      exitCode: 2,
      message: `${file} cannot be read: it is not UTF-8, so save it as UTF-8.`,
    });
  });

  it('is refused if it is a directory, or larger than 16 MiB', async () => {
    await expect(readTextFile(await folder)).rejects.toThrow('it is a directory');
    const file = path.join(await folder, 'large.yaml');
    await writeFile(file, Buffer.alloc(16 * 1024 * 1024 + 1, ' '));
    await expect(readTextFile(file)).rejects.toThrow('larger than 16 MiB');
  });
});
