/** Compares two payloads line by line, as texts, so that numbers keep their exact characters. */
import type { JsonText } from '@spool/client';
import { diffArrays } from 'diff';

export interface DifferenceLine {
  /** A `gap` stands for unchanged lines that are left out. */
  readonly kind: 'same' | 'removed' | 'added' | 'gap';
  readonly text: string;
}

/** The comparison takes quadratic time in the number of changed lines, and runs while the operator types. */
export const maxChangedLines = 1_000;
const contextLines = 2;

/** A member gets a comma when another is added behind it, which is no change of that member. */
const linesOf = (payload: JsonText): string[] =>
  payload
    .format(2)
    .split('\n')
    .map((line) => line.replace(/,$/, ''));

const depthOf = ({ text }: DifferenceLine): number => text.search(/\S/);

/** The changed lines, the lines around them, and the lines that open the objects and lists in which they stand. */
const shownIndexes = (lines: readonly DifferenceLine[]): Set<number> => {
  const shown = new Set<number>();
  const openers: number[] = [];
  for (const [index, line] of lines.entries()) {
    const level = depthOf(line) / 2;
    openers.length = Math.min(openers.length, level);
    if (line.kind !== 'same') {
      for (const opener of openers) shown.add(opener);
      for (let near = index - contextLines; near <= index + contextLines; near += 1) shown.add(near);
    }
    openers[level] = index;
  }
  return shown;
};

/** Returns no lines for equal payloads, and null if more than {@link maxChangedLines} differ. */
export const differenceOf = (before: JsonText, after: JsonText): DifferenceLine[] | null => {
  const changes = diffArrays(linesOf(before), linesOf(after), { maxEditLength: maxChangedLines });
  if (changes === undefined) return null;
  const lines = changes.flatMap(({ added, removed, value }) => {
    const kind = added ? 'added' : removed ? 'removed' : 'same';
    return value.map((text): DifferenceLine => ({ kind, text }));
  });
  const shown = shownIndexes(lines);
  if (shown.size === 0) return [];
  return lines.flatMap((line, index): DifferenceLine[] => {
    if (shown.has(index)) return [line];
    return shown.has(index - 1) ? [{ kind: 'gap', text: '…' }] : [];
  });
};
