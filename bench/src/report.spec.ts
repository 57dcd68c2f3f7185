import { describe, expect, it } from '@jest/globals';
import type { RunResult } from './figures.js';
import type { SizedReading } from './readings.js';
import { placeResults, reportResults } from './report.js';

const workloads = [
  { workload: 'W1', title: 'W1: threads', purpose: 'Keyed work.', section: 'Batches and a single thread' },
  { workload: 'W2', title: 'W2: free', purpose: 'Free work.', section: 'Batches and a single thread' },
  { workload: 'W14', title: 'Calls', purpose: 'Single calls.', section: 'Ordinary calls' },
  { workload: 'W32', title: 'Steady', purpose: 'Costs.', section: 'Many queues', isAboutCosts: true },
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
): RunResult => ({ workload: 'W1', side, readings, errors });
const thrice = (...round: RunResult[]): RunResult[] => [...round, ...round, ...round];
const report = (...results: RunResult[]) => reportResults(workloads, results, header);

describe('reportResults', () => {
  it('has the measured workloads only', () => {
    for (const text of Object.values(report(run([rate(9_000)])))) {
      expect(text).toContain('| W1: threads | drained, tasks/s | 500 tasks | 9,000 |');
      expect(text).not.toContain('W2');
      expect(text).toContain('Every round was correct.');
    }
  });

  it('names the command, the date, the machine, the versions and the absent sides after the figures', () => {
    const { summary } = report(run([rate(9_000)]));
    const ending = summary.slice(summary.indexOf('9,000'));
    for (const part of ['`npm run bench`', '2031-02-03', '2 cores', 'Spool 1', 'pg-boss was not measured'])
      expect(ending).toContain(part);
  });

  it('states the size of a side that ran another size than its row', () => {
    const { summary } = report(...thrice(run([rate(100)]), run([rate(400, '5,000 tasks')], 'groupmq')));
    expect(summary).toContain('| 500 tasks | 100 | 400 with 5,000 tasks | 0.25 |');
  });

  it('puts many queues and ordinary calls first, and leaves out a section without figures', () => {
    const { summary } = report(
      run([rate(1)]),
      { ...run([rate(2)]), workload: 'W14' },
      { ...run([rate(3)]), workload: 'W32' },
    );
    expect(summary.match(/^## .*/gm)).toEqual([
      '## Many queues',
      '## Ordinary calls',
      '## Batches and a single thread',
      '## The run',
    ]);
  });

  it('lists the errors of a run that was not correct', () => {
    for (const text of Object.values(report(run([], 'spool-mariadb', ['2 tasks ran again'])))) {
      expect(text).toContain('- W1, spool-mariadb: 2 tasks ran again');
      expect(text).not.toContain('Every round was correct.');
    }
  });

  it('has a column for each side, with medians, extremes and the ratio to each peer', () => {
    const rounds = [
      run([rate(11_000), delay(12.3)]),
      run([rate(12_345), delay(1.234)]),
      run([rate(13_000), delay(1)]),
    ];
    expect(report(...rounds, ...thrice(run([rate(24_000)], 'groupmq'))).summary).toContain(
      [
        '| workload | figure | size | Spool on MariaDB | groupmq as shipped (not durable) | Spool on MariaDB ÷ groupmq as shipped |',
        '| --- | --- | --- | --: | --: | --: |',
        '| W1: threads | drained, tasks/s | 500 tasks | 12,300 (11,000–13,000) | 24,000 | 0.51 |',
        '|  | p50, ms | 6 s | 1.23 (1.00–12) |  |  |',
      ].join('\n'),
    );
  });

  it('has no ratio of two sides while either has fewer than three rounds', () => {
    const rounds = thrice(run([rate(1)]), run([rate(2)], 'groupmq'));
    for (const fewer of [rounds.slice(1), rounds.slice(0, -1)])
      for (const text of Object.values(report(...fewer))) expect(text).not.toContain('÷');
  });

  it('has a ratio within a workload only from three rounds on', () => {
    const round = run([rate(1), { metric: 'under ÷ without', unit: 'ratio', value: 1.49, size: '6 s' }]);
    for (const text of Object.values(report(round, round))) expect(text).not.toContain('÷');
    expect(report(...thrice(round)).summary).toContain('| under ÷ without | 6 s | 1.49 |');
  });

  it('compares each other checkout with the same side of this one', () => {
    const at = (checkout: string, value: number) => ({ ...run([rate(value)], 'spool-mysql'), checkout });
    const { details } = report(
      ...thrice(run([rate(7)]), run([rate(100)], 'spool-mysql'), at('/a/last', 50), at('/a/first', 400)),
    );
    expect(details).toContain('| Spool on MySQL at last | Spool on MySQL ÷ Spool on MySQL at last |');
    expect(details).toContain('| 7 | 100 | 50 | 2.00 | 400 | 0.25 |');
  });

  it('puts workloads without peers into a table of their own', () => {
    const { summary } = report(run([rate(7)], 'groupmq'), { ...run([rate(5)]), workload: 'W2' });
    expect(summary).toContain(
      [
        '| workload | figure | size | Spool on MariaDB |',
        '| --- | --- | --- | --: |',
        '| W2: free | drained, tasks/s | 500 tasks | 5 |',
      ].join('\n'),
    );
  });

  it('has the costs per task and the purposes in the details only', () => {
    const cost: SizedReading = { metric: 'CPU of the service', unit: 'µs/task', value: 233, size: '9 tasks' };
    const { summary, details } = report(run([rate(1), cost]));
    for (const part of ['CPU of the service, µs/task | 9 tasks | 233', 'Keyed work.']) {
      expect(details).toContain(part);
      expect(summary).not.toContain(part);
    }
  });

  it('has the costs per task in the summary if the workload is about them', () => {
    const commits: SizedReading = { metric: 'commits', unit: 'per task', value: 4.4, size: '12 s' };
    expect(report({ ...run([commits]), workload: 'W32' }).summary).toContain(
      '| commits, per task | 12 s | 4.4 |',
    );
  });
});

describe('placeResults', () => {
  it('replaces the earlier results and keeps the rest of the document', () => {
    const first = placeResults(
      '# Performance\n\nWritten by hand.\n',
      report(run([], 'groupmq', ['old'])).summary,
    );
    const second = placeResults(`${first}\nAn ending.\n`, report(run([rate(1)])).summary);
    expect(second).toContain('Written by hand.');
    expect(second).toContain('An ending.');
    expect(second).not.toContain('old');
    expect(second.match(/W1: threads/g)).toHaveLength(1);
  });
});
