import { describe, expect, it } from '@jest/globals';
import { withResults } from './saved-results.js';
import { comparedProducts, comparedRates } from './workloads/compared-rates.js';

const header = {
  date: '2031-02-03',
  command: 'npm run bench',
  machine: '2 cores',
  versionsOf: (sides) => `Spool 1 for ${[...new Set(sides)].join(' and ')}`,
};
const reported = ['steady-load', 'backlog', 'long-thread'].map((workload) => ({
  workload,
  question: 'It costs $&.',
  answer: /memory|commits|drained/,
}));
const pages = {
  readme: 'Top\n<!-- rates -->\nold\n<!-- end of rates -->\n<!-- loads -->\n<!-- end of loads -->\nEnd\n',
  performance: 'Before\n\n<!-- loads -->\nold\n<!-- end of loads -->\n\nAfter\n',
  results: '# Results\n',
};
const run = (workload, readings, side = 'spool-mysql-binlog') => ({
  workload,
  side,
  errors: [],
  readings: readings.map(([metric, unit, value]) => ({ metric, unit, value, size: '12 s' })),
});
const loads = ['30 per second', '100 per second', '300 per second', 'the peak'].flatMap((load, index) => [
  [`at ${load}: completed`, 'tasks/s', 100 * index],
  [`at ${load}: load of the database`, '% of a core', 64],
  [`at ${load}: load of the service`, '% of a core', 118],
  [`at ${load}: memory of the service`, 'MB', 287],
  [`at ${load}: time to the start, median`, 'ms', 21],
  [`at ${load}: time to the start, p99`, 'ms', 95],
  [`at ${load}: commits`, 'per task', 2.75],
  [`at ${load}: statements`, 'per task', 30.7],
]);

const compared = [90, 100, 130].flatMap((rate) =>
  [...comparedProducts.keys()].map((side, column) => {
    const readings = Object.values(comparedRates).map((metric, row) => [
      metric,
      'tasks/s',
      row === column ? 20 * rate : rate,
    ]);
    return run('comparison', side === 'spool-mysql' ? readings : readings.slice(0, -1), side);
  }),
);

describe('The figures of the README', () => {
  it('mark the fastest product of each row, whichever product that is', () => {
    const { readme, performance } = withResults(pages, reported, compared, header);
    expect(readme).toContain('| Spool | pg-boss | graphile-worker | Restate | groupmq |');
    expect(readme).toContain('64 callers | **2,000** | 100 | 100 | 100 | 100 |');
    expect(readme).toContain('backlog | 100 | **2,000** | 100 | 100 | 100 |');
    expect(readme).toContain('lookahead | 100 |  |  |  |  |');
    expect(readme).toMatch(/^Top\n(?!.*old).*End\n$/s);
    expect(performance).toContain('64 callers | 2,000 (1,800–2,600) | 100 (90–130) |');
    expect(performance).toContain('`npm run bench -- --workload comparison`');
  });

  it('mark the lowest wait and the lowest processor time of the everyday load', () => {
    const rounds = [...comparedProducts.keys()].map((side, column) => {
      const readings = [30, 100].flatMap((load) => [
        [`at ${load} per second: time to the start, median`, 'ms', load + column],
        [`at ${load} per second: CPU per task in all`, 'ms', load - column],
      ]);
      return run('everyday-load', readings, side);
    });
    const { readme, performance } = withResults(pages, reported, rounds, header);
    expect(readme).toContain('| Median wait at 30 per second | **30** | 31 | 32 | 33 | 34 |');
    expect(readme).toContain('| Processor time at 100 per second | 100 | 99 | 98 | 97 | **96** |');
    expect(performance).toMatch(/<!-- everyday -->.*\| 97 \| 96 \|.*--workload everyday-load/s);
  });

  it('stay as they are if a product was not measured', () => {
    const rounds = compared.filter(({ side }) => side !== 'pg-boss');
    expect(withResults(pages, reported, rounds, header)).toEqual(pages);
  });

  it('add up the cores of the database and the replicas', () => {
    const { readme } = withResults(pages, reported, [run('steady-load', loads)], header);
    expect(readme).toMatch(/keep 1\.8 cores busy.*starts 21 ms after/);
  });
});

describe('Saved results', () => {
  it('have each figure on one page, with its release', () => {
    const { performance, results } = withResults(pages, reported, [run('steady-load', loads)], header);
    expect(performance).toContain('| the example | 100 | 0.6 | 1.2 | 287 | 21 | 95 |');
    expect(performance).toMatch(/^Before\n.*Spool 1.*\nAfter\n$/s);
    expect(performance).not.toMatch(/old|2\.75|rates/);
    expect(results).toMatch(/It costs \$&.*2\.75.*Spool 1/s);
    expect(results).not.toContain('287');
  });

  it('have only the figures that answer the question, and link to the headline figures', () => {
    const { results } = withResults(pages, reported, [run('steady-load', loads)], header);
    expect(results).toMatch(/performance\.md.*commits/s);
    expect(results).not.toContain('statements');
  });

  it('have no section for a workload that names no answer', () => {
    const soak = [{ workload: 'soak', question: 'Does it grow?' }];
    expect(withResults(pages, soak, [run('soak', loads)], header)).toEqual(pages);
  });

  it('name the versions of the sides of each table', () => {
    const rounds = [run('steady-load', loads), run('backlog', [['drained', 'tasks/s', 1]], 'spool-mariadb')];
    const { performance, results } = withResults(pages, reported, rounds, header);
    expect(performance).toContain('for spool-mysql-binlog.');
    expect(results).toMatch(/for spool-mysql-binlog\..*for spool-mariadb\./s);
  });

  it.each([run('steady-load', loads.slice(1)), run('steady-load', loads, 'spool-mariadb')])(
    'keep a table of the manual that the run cannot fill (%#)',
    (result) => {
      const { performance, results } = withResults(pages, reported, [result], header);
      expect(performance).toBe(pages.performance);
      expect(results).toContain('287');
    },
  );

  it('leave out a workload with a wrong round', () => {
    const rounds = [run('steady-load', loads), { ...run('steady-load', []), errors: ['A task ran twice.'] }];
    expect(withResults(pages, reported, rounds, header)).toEqual(pages);
  });

  it('replace only the measured workloads', () => {
    const rate = (workload, value) => run(workload, [['drained', 'tasks/s', value]]);
    const first = withResults(pages, reported, [rate('backlog', 111), rate('long-thread', 222)], header);
    const { results } = withResults(first, reported, [rate('backlog', 333)], header);
    expect(results.match(/111|222|333/g)).toEqual(['333', '222']);
  });
});
