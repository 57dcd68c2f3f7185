/** The console's order of problems. Among those with the same harm, what keeps other tasks waiting comes first. */
import { harmOf, harms, type HealthProblemKind, type ProblemLine } from '@spool/contracts';

const blockingKinds = new Set<HealthProblemKind>([
  'no-workers',
  'refused-push',
  'open-breaker',
  'full-queue',
  'silent-worker',
  'blocked-thread',
  'held-threads',
  'blocked-join',
]);

/** A note, such as a hold on purpose, needs nobody's help. */
const isBlocking = ({ problem, related }: ProblemLine): boolean =>
  [problem, ...related].some(({ kind, severity }) => severity !== 'info' && blockingKinds.has(kind));

const rankOf = (lines: readonly ProblemLine[]): number =>
  Math.min(...lines.map((line) => harms.indexOf(harmOf(line))));

/** Sorts items that have lines of problems. Items that rank alike keep their order. */
export const blockingFirst = <Item>(
  items: readonly Item[],
  linesOfItem: (item: Item) => readonly ProblemLine[],
): Item[] =>
  items
    .map((item) => ({ item, rank: rankOf(linesOfItem(item)), blocks: linesOfItem(item).some(isBlocking) }))
    .sort((left, right) => left.rank - right.rank || Number(right.blocks) - Number(left.blocks))
    .map(({ item }) => item);

export const sortLines = (lines: readonly ProblemLine[]): ProblemLine[] =>
  blockingFirst(lines, (line) => [line]);
