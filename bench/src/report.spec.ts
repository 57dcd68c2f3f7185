import { describe, expect, it } from '@jest/globals';
import type { RunResult } from './figures.js';
import type { SizedReading } from './readings.js';
import { reportResults } from './report.js';

const workloads = [
  { workload: 'batches-in-threads', question: 'How fast is keyed work?' },
  { workload: 'batches-without-threads', question: 'How fast is free work?' },
] as const;
const header = {
  date: '2031-02-03',
  command: 'npm run bench',
  machine: '2 cores',
  versions: 'Spool 1',
  absent: ['pg-boss was not measured: its server is not on this machine.'],
};

const rate = (value: number, size = '500 tasks'): SizedReading => ({
  metric: 'drained',
  unit: 'tasks/s',
  value,
  size,
});
const delay = (value: number): SizedReading => ({ metric: 'p50', unit: 'ms', value, size: '6 s' });
const run = (
  readings: readonly SizedReading[],
  side: RunResult['side'] = 'spool-mariadb',
  errors: readonly string[] = [],
): RunResult => ({ workload: 'batches-in-threads', side, readings, errors });
const thrice = (...round: RunResult[]): RunResult[] => [...round, ...round, ...round];
const report = (...results: RunResult[]) => reportResults(workloads, results, header);

describe('reportResults', () => {
  it('has the measured workloads only', () => {
    const text = report(run([rate(9_000)]));
    expect(text).toContain('| drained, tasks/s | 500 tasks | 9,000 |');
    expect(text).not.toContain('batches-without-threads');
    expect(text).toContain('Every round was correct.');
  });

  it('names the command, the date, the machine, the versions and the absent sides after the figures', () => {
    const text = report(run([rate(9_000)]));
    const ending = text.slice(text.indexOf('9,000'));
    for (const part of ['`npm run bench`', '2031-02-03', '2 cores', 'Spool 1', 'pg-boss was not measured'])
      expect(ending).toContain(part);
  });

  it('states the size of a side that ran another size than its row', () => {
    const text = report(...thrice(run([rate(100)]), run([rate(400, '5,000 tasks')], 'fastify')));
    expect(text).toContain('| 500 tasks | 100 | 400 with 5,000 tasks | 0.25 |');
  });

  it('lists the errors of a run that was not correct', () => {
    const text = report(run([], 'spool-mariadb', ['2 tasks ran again']));
    expect(text).toContain('- batches-in-threads, spool-mariadb: 2 tasks ran again');
    expect(text).not.toContain('Every round was correct.');
  });

  it('has a column for each side, with medians, extremes and the ratio to each peer', () => {
    const rounds = [
      run([rate(11_000), delay(12.3)]),
      run([rate(12_345), delay(1.234)]),
      run([rate(13_000), delay(1)]),
    ];
    expect(report(...rounds, ...thrice(run([rate(24_000)], 'fastify')))).toContain(
      [
        '| figure | size | Spool on MariaDB | bare Fastify (not durable) | Spool on MariaDB ÷ bare Fastify |',
        '| --- | --- | --: | --: | --: |',
        '| drained, tasks/s | 500 tasks | 12,300 (11,000–13,000) | 24,000 | 0.51 |',
        '| p50, ms | 6 s | 1.23 (1.00–12) |  |  |',
      ].join('\n'),
    );
  });

  it('has no ratio of two sides while either has fewer than three rounds', () => {
    const rounds = thrice(run([rate(1)]), run([rate(2)], 'fastify'));
    for (const fewer of [rounds.slice(1), rounds.slice(0, -1)]) expect(report(...fewer)).not.toContain('÷');
  });

  it('has a ratio within a workload only from three rounds on', () => {
    const round = run([rate(1), { metric: 'under ÷ without', unit: 'ratio', value: 1.49, size: '6 s' }]);
    expect(report(round, round)).not.toContain('÷');
    expect(report(...thrice(round))).toContain('| under ÷ without | 6 s | 1.49 |');
  });

  it('compares each other checkout with the same side of this one', () => {
    const at = (checkout: string, value: number) => ({ ...run([rate(value)], 'spool-mysql'), checkout });
    const text = report(
      ...thrice(run([rate(7)]), run([rate(100)], 'spool-mysql'), at('/a/last', 50), at('/a/first', 400)),
    );
    expect(text).toContain('| Spool on MySQL at last | Spool on MySQL ÷ Spool on MySQL at last |');
    expect(text).toContain('| 7 | 100 | 50 | 2.00 | 400 | 0.25 |');
  });
});
