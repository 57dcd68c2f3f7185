import { describe, expect, it } from '@jest/globals';
import { figuresOf, type RunResult } from './figures.js';
import { median, quantile } from './readings.js';

describe('statistics', () => {
  it.each([
    [[5], 5],
    [[3, 1, 2], 2],
    [[4, 1, 3, 2], 2.5],
    [[10, 9, 100], 10],
  ])('the median of %j is %d', (values, expected) => {
    expect(median(values)).toBe(expected);
  });

  it('takes quantiles by nearest rank', () => {
    const values = Array.from({ length: 100 }, (_, index) => 100 - index);
    expect([0, 0.5, 0.99, 1].map((share) => quantile(values, share))).toEqual([1, 50, 99, 100]);
  });

  it('refuses an empty list', () => {
    expect(() => median([])).toThrow('No values');
    expect(() => quantile([], 0.5)).toThrow('No values');
  });
});

describe('figuresOf', () => {
  const run = (
    side: RunResult['side'],
    value: number,
    workload: RunResult['workload'] = 'batches-in-threads',
  ): RunResult => ({
    workload,
    side,
    readings: [{ metric: 'drained', unit: 'tasks/s', value, size: '9 tasks' }],
    errors: [],
  });

  it('summarises the rounds of each side', () => {
    const results = [
      run('groupmq-fsync', 10),
      run('pg-boss', 1),
      run('groupmq-fsync', 30),
      run('groupmq-fsync', 20),
      run('pg-boss', 9, 'batches-without-threads'),
    ];
    expect(figuresOf('batches-in-threads', results)).toEqual([
      {
        metric: 'drained',
        unit: 'tasks/s',
        sides: [
          { side: 'groupmq-fsync', size: '9 tasks', rounds: 3, median: 20, lowest: 10, highest: 30 },
          { side: 'pg-boss', size: '9 tasks', rounds: 1, median: 1, lowest: 1, highest: 1 },
        ],
      },
    ]);
  });
});
