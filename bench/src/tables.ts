import { titleAt } from './checkouts.js';
import {
  type Contender,
  distinctContenders,
  type Figure,
  formatValue,
  isSameContender,
  roundsForRatio,
  type SideFigure,
} from './figures.js';
import type { Unit } from './readings.js';
import { isSpool, sides } from './sides/catalogue.js';

/** The rows of one workload. */
export interface Rows {
  readonly title: string;
  readonly figures: readonly Figure[];
}

const contendersOf = (workloads: readonly Rows[]): Contender[] =>
  distinctContenders(workloads.flatMap(({ figures }) => figures.flatMap((figure) => figure.sides)));

const titleOf = ({ side, checkout }: Contender): string => titleAt(sides[side].title, checkout);

/** A workload with peers has a table of its own, because a shared table would be mostly empty cells. */
export const tablesOf = (workloads: readonly Rows[]): string[] => {
  const hasPeers = (one: Rows): boolean => !contendersOf([one]).every(({ side }) => isSpool(side));
  return [...workloads.filter(hasPeers).map((one) => [one]), workloads.filter((one) => !hasPeers(one))]
    .filter((group) => contendersOf(group).length > 0)
    .map(table);
};

interface Column {
  readonly head: string;
  readonly cell: (figure: Figure) => string;
}

const find = (figure: Figure, contender: Contender): SideFigure | undefined =>
  figure.sides.find((one) => isSameContender(one, contender));

/** A row states the size of its first side. A side that ran another size states that in its cell. */
const sizeOf = (figure: Figure): string => figure.sides[0]?.size ?? '';

const spreadText = ({ median, lowest, highest }: SideFigure, unit: Unit): string => {
  const range = lowest === highest ? '' : ` (${formatValue(lowest, unit)}–${formatValue(highest, unit)})`;
  return `${formatValue(median, unit)}${range}`;
};

const sideColumn = (contender: Contender): Column => ({
  head: sides[contender.side].isDurable ? titleOf(contender) : `${titleOf(contender)} (not durable)`,
  cell: (figure) => {
    const own = find(figure, contender);
    if (own === undefined) return '';
    return `${spreadText(own, figure.unit)}${own.size === sizeOf(figure) ? '' : ` with ${own.size}`}`;
  },
});

const ratioColumn = (spool: Contender, peer: Contender): Column => ({
  head: `${titleOf(spool)} ÷ ${titleOf(peer)}`,
  cell: (figure) => {
    const [own, other] = [find(figure, spool), find(figure, peer)];
    if (own === undefined || other === undefined || other.median === 0) return '';
    if (figure.unit === 'ratio' || Math.min(own.rounds, other.rounds) < roundsForRatio) return '';
    return formatValue(own.median / other.median, 'ratio');
  },
});

/** Another checkout is compared with the same side of this one, and a peer with the first Spool. */
const dividendOf = (divisor: Contender, all: readonly Contender[]): Contender | undefined => {
  if (divisor.checkout !== undefined) return { side: divisor.side };
  return isSpool(divisor.side) ? undefined : all.find(({ side }) => isSpool(side));
};

/** A row for each figure, a column for each side, and a ratio after each peer and each other checkout. */
const table = (workloads: readonly Rows[]): string => {
  const columns = contendersOf(workloads)
    .flatMap((one, _, all) => {
      const dividend = dividendOf(one, all);
      return dividend === undefined ? [sideColumn(one)] : [sideColumn(one), ratioColumn(dividend, one)];
    })
    .filter(({ cell }) => workloads.some(({ figures }) => figures.some((figure) => cell(figure) !== '')));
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
