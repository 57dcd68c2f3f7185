/** The few figures that docs/performance.md shows. bench/results.md does not repeat them. */
import { figuresOf, formatValue, type RunResult } from './figures.js';
import type { Unit } from './readings.js';
import type { SideName } from './sides/catalogue.js';
import { markdownTable } from './tables.js';
import type { WorkloadName } from './workloads/catalogue.js';

type Source = readonly [workload: WorkloadName, metric: string, side?: SideName];

interface Row {
  readonly title: string;
  readonly sources: readonly Source[];
}

interface Median {
  readonly value: number;
  readonly unit: Unit;
  readonly side: SideName;
}

interface Headline {
  readonly heads: readonly string[];
  readonly rows: readonly Row[];
  cells(medians: readonly Median[]): string[];
}

const production: SideName = 'spool-mysql-binlog';
const peerNames: Partial<Record<SideName, string>> = { 'groupmq-fsync': 'groupmq', restate: 'Restate' };

const textOf = ({ value, unit }: Median): string =>
  unit === '% of a core' ? (value / 100).toFixed(1) : formatValue(value, unit);

const loadRow = (title: string, load: string): Row => ({
  title,
  sources: [
    'completed',
    'load of the database',
    'load of the service',
    'memory of the service',
    'time to the start, median',
    'time to the start, p99',
  ].map((metric) => ['steady-load', `at ${load}: ${metric}`]),
});

const rateRow = (title: string, source: Source, peer?: SideName): Row => ({
  title,
  sources: peer === undefined ? [source] : [source, [source[0], source[1], peer]],
});

const headlines: Readonly<Record<string, Headline>> = {
  loads: {
    heads: [
      'load',
      'tasks/s',
      'busy cores of MySQL',
      'busy cores of all replicas',
      'MB per replica',
      'median wait, ms',
      'p99 wait, ms',
    ],
    rows: [
      loadRow('light', '30 per second'),
      loadRow('the example', '100 per second'),
      loadRow('heavy', '300 per second'),
      loadRow('the peak', 'the peak'),
    ],
    cells: (medians) => medians.map(textOf),
  },
  rates: {
    heads: ['tasks per second', 'Spool', 'other product', 'Spool ÷ other'],
    rows: [
      rateRow(
        'Enqueue from Node, 64 queues',
        ['library-in-many-queues', 'enqueued in 64 queues'],
        'groupmq-fsync',
      ),
      rateRow(
        'Process in Node, 64 queues',
        ['library-in-many-queues', 'drained in 64 queues'],
        'groupmq-fsync',
      ),
      rateRow(
        'From a POST to a pushed handler, 50 queues',
        ['push-in-many-queues', 'delivered in 50 queues'],
        'restate',
      ),
      rateRow('Enqueue over REST, 64 queues', ['requests-in-many-queues', 'enqueued in 64 queues']),
      rateRow('Process over REST, 64 queues', ['requests-in-many-queues', 'exchanged in 64 queues']),
      rateRow(
        'Enqueue from Node, a single caller',
        ['calls-in-threads', 'enqueued by one caller'],
        'groupmq-fsync',
      ),
      rateRow('Process a single thread', ['single-thread', 'drained'], 'groupmq-fsync'),
      rateRow('Process a single thread with lookahead', [
        'single-thread',
        'drained',
        'spool-lookahead-mysql-binlog',
      ]),
    ],
    cells: ([own, peer]) => {
      if (own === undefined) return [];
      if (peer === undefined) return [textOf(own), '', ''];
      return [
        textOf(own),
        `${peerNames[peer.side]}: ${textOf(peer)}`,
        formatValue(own.value / peer.value, 'ratio'),
      ];
    },
  },
};

const medianOf = ([workload, metric, side = production]: Source, results: readonly RunResult[]): Median[] =>
  figuresOf(workload, results)
    .filter((figure) => figure.metric === metric)
    .flatMap(({ unit, sides }) =>
      sides.filter((one) => one.side === side).map(({ median }) => ({ value: median, unit, side })),
    );

interface HeadlineTable {
  readonly name: string;
  readonly text: string;
  readonly sides: readonly SideName[];
}

/** The tables whose figures were all measured, and the results without those figures. */
export const takeHeadlines = (
  results: readonly RunResult[],
): { readonly tables: readonly HeadlineTable[]; readonly rest: readonly RunResult[] } => {
  const tables: HeadlineTable[] = [];
  const taken: Source[] = [];
  for (const [name, headline] of Object.entries(headlines)) {
    const needed = headline.rows.flatMap(({ sources }) => sources);
    if (needed.some((source) => medianOf(source, results).length === 0)) continue;
    const rows = headline.rows.map(({ title, sources }) => [
      title,
      ...headline.cells(sources.flatMap((source) => medianOf(source, results))),
    ]);
    const sides = needed.map(([, , side = production]) => side);
    tables.push({ name, text: markdownTable(headline.heads, rows, 1), sides });
    taken.push(...needed);
  }
  const rest = results.map((result) => {
    const own = taken.filter(
      ([workload, , side = production]) => workload === result.workload && side === result.side,
    );
    return {
      ...result,
      readings: result.readings.filter(({ metric }) => !own.some((source) => source[1] === metric)),
    };
  });
  return { tables, rest };
};
