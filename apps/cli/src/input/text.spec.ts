import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';
import { decode, findTextIssue, readTextFile } from './text.js';

const decoded = async (bytes: Buffer, size: number): Promise<string> => {
  const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, index) =>
    bytes.subarray(index * size, (index + 1) * size),
  );
  let text = '';
  for await (const part of decode(chunks)) text += part;
  return text;
};

const sample = '"Müller 注 🧵 \ufffd"\r\né';

describe('An input', () => {
  it.each([
    ['UTF-8', (text: string) => Buffer.from(text)],
    ['UTF-16LE', (text: string) => Buffer.from(text, 'utf16le')],
    ['UTF-16BE', (text: string) => Buffer.from(text, 'utf16le').swap16()],
  ])('in %s is decoded with and without a byte order mark, wherever it is split', async (_, encode) => {
    for (const mark of ['', '\ufeff'])
      for (const size of [1, 2, 3, 5, 1_000])
        expect(await decoded(encode(`${mark}${sample}`), size)).toBe(sample);
  });

  it.each([
    [
      'Latin-1',
      Buffer.concat([Buffer.from('"\ufffd"\n'), Buffer.from('"ü"\n1', 'latin1')]),
      [false, true, false],
    ],
    ['a cut character', Buffer.from('1\n注').subarray(0, -1), [false, true]],
    ['half a unit of UTF-16', Buffer.from('\ufeff1\n2', 'utf16le').subarray(0, -1), [false, true]],
    ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x31, 0, 0, 0]), [true]],
  ])('with %s has an issue in that line only', async (_, bytes, expected) => {
    for (const size of [1, 3, 1_000])
      expect((await decoded(bytes, size)).split('\n').map((line) => findTextIssue(line) !== null)).toEqual(
        expected,
      );
  });
});

describe('A file', () => {
  const folder = mkdtemp(path.join(tmpdir(), 'spool-text-'));
  afterAll(async () => rm(await folder, { recursive: true }));

  it('is refused with the line of its invalid bytes', async () => {
    const file = path.join(await folder, 'latin1.yaml');
    await writeFile(file, 'a: 1\r\nb: Müller\r\n', 'latin1');
    await expect(readTextFile(file)).rejects.toMatchObject({
      exitCode: 2,
      message: `${file}: line 2: It is not UTF-8: save or convert it as UTF-8.`,
    });
  });

  it('is refused if it is a directory, or larger than 64 MiB', async () => {
    await expect(readTextFile(await folder)).rejects.toThrow('it is a directory');
    await expect(readTextFile('/dev/zero')).rejects.toThrow('larger than 64 MiB');
  });
});
