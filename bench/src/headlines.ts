/** The figures that README.md and docs/performance.md show. bench/results.md does not repeat them. */
import { figuresOf, formatValue, type RunResult, type SideFigure } from './figures.js';
import type { Unit } from './readings.js';
import { isSpool, type SideName } from './sides/catalogue.js';
import { markdownTable, spreadText } from './tables.js';
import type { WorkloadName } from './workloads/catalogue.js';
import {
  comparedProducts,
  comparedRates,
  everydayLoads,
  totalProcessorTime,
} from './workloads/compared-rates.js';

interface Source {
  readonly metric: string;
  readonly side: SideName;
}

interface Row<Cell> {
  readonly title: string;
  readonly cells: readonly Cell[];
}

type Measured = SideFigure & { readonly unit: Unit };

interface Texts {
  readonly performance: string;
  readonly readme: string;
}

interface Headline {
  /** The name of the markers between which both pages have the text. */
  readonly name: string;
  readonly workload: WorkloadName;
  readonly rows: readonly Row<Source>[];
  write(rows: readonly Row<Measured>[]): Texts;
}

const medianText = ({ median, unit }: Measured): string =>
  unit === '% of a core' ? (median / 100).toFixed(1) : formatValue(median, unit);

const tableText = (
  heads: readonly string[],
  rows: readonly Row<Measured>[],
  textOf: (cell: Measured, row: readonly Measured[]) => string,
): string => {
  const texts = rows.map(({ title, cells }) => [title, ...cells.map((cell) => textOf(cell, cells))]);
  return markdownTable(
    heads,
    texts.map((row) => heads.map((_, column) => row[column] ?? '')),
    1,
  );
};

/** The head of each column, by its metric. */
const loadColumns = {
  completed: 'tasks/s',
  'load of the database': 'busy cores of MySQL',
  'load of the service': 'busy cores of all replicas',
  'memory of the service': 'MB per replica',
  'time to the start, median': 'median wait, ms',
  'time to the start, p99': 'p99 wait, ms',
};

const loadRow = (title: string, load: string): Row<Source> => ({
  title,
  cells: Object.keys(loadColumns).map((metric) => ({
    metric: `at ${load}: ${metric}`,
    side: 'spool-mysql-binlog',
  })),
});

const example = loadRow('the example', '100 per second');

const exampleText = (rows: readonly Row<Measured>[]): string => {
  const [, database, service, , wait] = rows.find(({ title }) => title === example.title)?.cells ?? [];
  if (!database || !service || !wait) throw new Error('The table of loads lacks the example.');
  const cores = medianText({ ...service, median: database.median + service.median });
  return `With three replicas on MySQL and a simulated standby, 100 tasks per second in 20 queues keep ${cores} cores busy, the database included. The median task starts ${medianText(wait)} ms after its enqueue.`;
};

const loads: Headline = {
  name: 'loads',
  workload: 'steady-load',
  rows: [
    loadRow('light', '30 per second'),
    example,
    loadRow('heavy', '300 per second'),
    loadRow('the peak', 'the peak'),
  ],
  write: (rows) => ({
    performance: tableText(['load', ...Object.values(loadColumns)], rows, medianText),
    readme: exampleText(rows),
  }),
};

type Best = (...medians: number[]) => number;

const boldIf =
  (best: Best) =>
  (cell: Measured, row: readonly Measured[]): string =>
    row.length > 1 && cell.median === best(...row.map(({ median }) => median))
      ? `**${medianText(cell)}**`
      : medianText(cell);

const productTables = (corner: string, rows: readonly Row<Measured>[], best: Best): Texts => {
  const heads = [corner, ...comparedProducts.values()];
  return {
    performance: tableText(heads, rows, (cell) => spreadText(cell, cell.unit)),
    readme: tableText(heads, rows, boldIf(best)),
  };
};

const everydayMetrics = { 'Median wait': 'time to the start, median', 'Processor time': totalProcessorTime };

const everyday: Headline = {
  name: 'everyday',
  workload: 'everyday-load',
  rows: Object.entries(everydayMetrics).flatMap(([title, metric]) =>
    everydayLoads.map((load) => ({
      title: `${title} at ${load} per second`,
      cells: [...comparedProducts.keys()].map((side) => ({
        metric: `at ${load} per second: ${metric}`,
        side,
      })),
    })),
  ),
  write: (rows) => productTables('milliseconds per task', rows, Math.min),
};

const rates: Headline = {
  name: 'rates',
  workload: 'comparison',
  rows: Object.values(comparedRates).map((metric) => ({
    title: metric,
    cells: [...comparedProducts.keys()]
      .filter((side) => metric !== comparedRates.lookahead || isSpool(side))
      .map((side) => ({ metric, side })),
  })),
  write: (rows) => productTables('tasks per second', rows, Math.max),
};

type WrittenHeadline = Texts & Pick<Headline, 'name' | 'workload'> & { readonly sources: readonly Source[] };

/** Returns nothing if a figure is missing, because a table must not mix the figures of several runs. */
const writeHeadline = (headline: Headline, results: readonly RunResult[]): WrittenHeadline[] => {
  const { name, workload, rows } = headline;
  const figures = figuresOf(workload, results).flatMap(({ metric, unit, sides }) =>
    sides.map((one) => ({ metric, unit, ...one })),
  );
  const find = ({ metric, side }: Source): Measured[] =>
    figures.filter((one) => one.metric === metric && one.side === side);
  const sources = rows.flatMap(({ cells }) => cells);
  if (sources.some((source) => find(source).length === 0)) return [];
  const measured = rows.map(({ title, cells }) => ({ title, cells: cells.flatMap(find) }));
  return [{ name, workload, sources, ...headline.write(measured) }];
};

/** The headlines whose figures were all measured, and the results without those figures. */
export const takeHeadlines = (
  results: readonly RunResult[],
): { readonly headlines: readonly WrittenHeadline[]; readonly rest: readonly RunResult[] } => {
  const headlines = [loads, everyday, rates].flatMap((headline) => writeHeadline(headline, results));
  const rest = results.map((result) => {
    const taken = headlines
      .flatMap(({ workload, sources }) => (workload === result.workload ? sources : []))
      .filter(({ side }) => side === result.side);
    return {
      ...result,
      readings: result.readings.filter(({ metric }) => !taken.some((source) => source.metric === metric)),
    };
  });
  return { headlines, rest };
};
