import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { growthOf, longKeptTables } from './growth.js';

describe('A soak', () => {
  it.each([
    ['grows only in the first third', true, (minute: number) => 50 + Math.min(minute, 20)],
    ['has one peak', true, (minute: number) => (minute === 59 ? 90 : 50)],
    ['grows by 0.1 MB per minute', false, (minute: number) => 50 + minute / 10],
  ])('calls a heap that %s flat: %s', (_, isFlat, heapAt) => {
    const samples = Array.from({ length: 60 }, (_sample, minute) => [
      { metric: 'heap', unit: 'MB', kind: 'heap', value: heapAt(minute) } as const,
    ]);
    expect(growthOf(samples)).toMatchObject([{ isFlat }]);
  });

  it('lets only the tables grow whose retention is documented', () => {
    const page = readFileSync(
      new URL('../../../docs/running/database-administration.md', import.meta.url),
      'utf8',
    );
    const section = page.split('\n## ').find((part) => part.startsWith('Retention')) ?? '';
    const documented = [...section.matchAll(/^\| `(\w+)`/gm)].map(([, table]) => table);
    expect(documented).toEqual(longKeptTables);
  });
});
