import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it } from '@jest/globals';
import { writeHistory } from '../src/failed-histories.js';

it('A kept history has a file per list and a line per record, with its maps and sets', async () => {
  const parent = await mkdtemp(path.join(tmpdir(), 'spool-history-'));
  try {
    const records = new Map([
      ['calls', [{ text: 'two\nlines' }, { ids: new Set([1]), times: new Map([[1, 2]]) }]],
      ['without a/b', []],
    ]);
    const folder = await writeHistory('push on mariadb 10.11', records, parent);
    expect(folder).toBe(path.join(parent, 'push-on-mariadb-10.11'));
    expect((await readdir(folder)).toSorted()).toEqual(['calls.jsonl', 'without-a-b.jsonl']);
    expect(await readFile(path.join(folder, 'calls.jsonl'), 'utf8')).toBe(
      '{"text":"two\\nlines"}\n{"ids":[1],"times":[[1,2]]}\n',
    );
  } finally {
    await rm(parent, { recursive: true });
  }
});
