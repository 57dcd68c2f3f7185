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

const titleOf = ({ side, checkout }: Contender): string => titleAt(sides[side].title, checkout);

/** The first `textColumns` are aligned to the left, and the figures to the right. */
export const markdownTable = (
  heads: readonly string[],
  rows: readonly (readonly string[])[],
  textColumns: number,
): string =>
  [heads, heads.map((_, index) => (index < textColumns ? '---' : '--:')), ...rows]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n');

interface Column {
  readonly head: string;
  readonly cell: (figure: Figure) => string;
}

const find = (figure: Figure, contender: Contender): SideFigure | undefined =>
  figure.sides.find((one) => isSameContender(one, contender));

/** A row states the size of its first side. A side that ran another size states that in its cell. */
const sizeOf = (figure: Figure): string => figure.sides[0]?.size ?? '';

export const spreadText = ({ median, lowest, highest }: SideFigure, unit: Unit): string => {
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
export const tableOf = (figures: readonly Figure[]): string => {
  const columns = distinctContenders(figures.flatMap((figure) => figure.sides))
    .flatMap((one, _, all) => {
      const dividend = dividendOf(one, all);
      return dividend === undefined ? [sideColumn(one)] : [sideColumn(one), ratioColumn(dividend, one)];
    })
    .filter(({ cell }) => figures.some((figure) => cell(figure) !== ''));
  const rows = figures.map((figure) => [
    figure.unit === 'ratio' ? figure.metric : `${figure.metric}, ${figure.unit}`,
    sizeOf(figure),
    ...columns.map(({ cell }) => cell(figure)),
  ]);
  return markdownTable(['figure', 'size', ...columns.map(({ head }) => head)], rows, 2);
};
