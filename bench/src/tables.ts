import { type Figure, formatValue, type SideFigure } from './figures.js';
import type { Unit } from './readings.js';
import { type SideName, sides } from './sides/catalogue.js';

/** The rows of one workload. */
export interface Rows {
  readonly title: string;
  readonly figures: readonly Figure[];
}

const isSpool = (name: SideName): boolean => name.startsWith('spool');

const sideNames = (workloads: readonly Rows[]): SideName[] => [
  ...new Set(
    workloads.flatMap(({ figures }) => figures.flatMap((figure) => figure.sides.map(({ side }) => side))),
  ),
];

/** A workload with peers has a table of its own, because a shared table would be mostly empty cells. */
export const tablesOf = (workloads: readonly Rows[]): string[] => {
  const hasPeers = (one: Rows): boolean => !sideNames([one]).every(isSpool);
  return [...workloads.filter(hasPeers).map((one) => [one]), workloads.filter((one) => !hasPeers(one))]
    .filter((group) => sideNames(group).length > 0)
    .map(table);
};

interface Column {
  readonly head: string;
  readonly cell: (figure: Figure) => string;
}

const find = (figure: Figure, name: SideName): SideFigure | undefined =>
  figure.sides.find(({ side }) => side === name);

/** A row states the size of its first side. A side that ran another size states that in its cell. */
const sizeOf = (figure: Figure): string => figure.sides[0]?.size ?? '';

const spreadText = ({ median, lowest, highest }: SideFigure, unit: Unit): string => {
  const range = lowest === highest ? '' : ` (${formatValue(lowest, unit)}–${formatValue(highest, unit)})`;
  return `${formatValue(median, unit)}${range}`;
};

const sideColumn = (name: SideName): Column => ({
  head: sides[name].isDurable ? sides[name].title : `${sides[name].title} (not durable)`,
  cell: (figure) => {
    const own = find(figure, name);
    if (own === undefined) return '';
    return `${spreadText(own, figure.unit)}${own.size === sizeOf(figure) ? '' : ` with ${own.size}`}`;
  },
});

const ratioColumn = (spool: SideName, peer: SideName): Column => ({
  head: `${sides[spool].title} ÷ ${sides[peer].title}`,
  cell: (figure) => {
    const [own, other] = [find(figure, spool), find(figure, peer)];
    if (own === undefined || other === undefined || other.median === 0) return '';
    return formatValue(own.median / other.median, 'ratio');
  },
});

/** A row for each figure, a column for each side, and after each peer the ratio of the first Spool to it. */
const table = (workloads: readonly Rows[]): string => {
  const names = sideNames(workloads);
  const spool = names.find(isSpool);
  const columns = names.flatMap((name) =>
    spool === undefined || isSpool(name) ? [sideColumn(name)] : [sideColumn(name), ratioColumn(spool, name)],
  );
  const rows = workloads.flatMap(({ title, figures }) =>
    figures.map((figure, index) => [
      index === 0 ? title : '',
      figure.unit === 'ratio' ? figure.metric : `${figure.metric}, ${figure.unit}`,
      sizeOf(figure),
      ...columns.map(({ cell }) => cell(figure)),
    ]),
  );
  return [
    ['workload', 'figure', 'size', ...columns.map(({ head }) => head)],
    ['---', '---', '---', ...columns.map(() => '--:')],
    ...rows,
  ]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n');
};
