/** The numbers of a file of `spool apply`. YAML has read each as a double, so they are checked against their source. */
import { findNumberTextIssue, isObject, maxNumberCharacters } from '@spool/contracts';
import { parseExact } from '../../exact-numbers.js';
import type { Path } from '../../input/settings.js';

/** The setting of a schedule in a file with which its payload keeps the characters of its numbers. Spool does not store it. */
export const exactSetting = 'exactNumbers';

export const exactAdvice = `To keep the number as it is written, add "${exactSetting}: true" to the schedule.`;

export const isInPayload = (path: Path): boolean => path[0] === 'task' && path[1] === 'payload';

/** YAML also has `.5` and `5.`. */
const asJson = (source: string): string => source.replace(/^(-?)\./, '$10.').replace(/\.(?!\d)/, '.0');

interface NumberReader {
  readonly isExact: boolean;
  sourceOf(path: Path): string | undefined;
  refuse(path: Path, issue: string): void;
}

/** A copy of an entry with the exact numbers of its payload. Refuses each number that would lose digits. */
export const readNumbers = (value: unknown, reader: NumberReader, path: Path = []): unknown => {
  if (Array.isArray(value)) return value.map((item, index) => readNumbers(item, reader, [...path, index]));
  if (isObject(value))
    return Object.fromEntries(
      Object.entries(value).map(([key, member]) => [key, readNumbers(member, reader, [...path, key])]),
    );
  if (typeof value !== 'number') return value;
  const source = reader.sourceOf(path) ?? String(value);
  const canBeExact = isInPayload(path) && source.length <= maxNumberCharacters;
  if (canBeExact && reader.isExact) return parseExact(asJson(source));
  const issue = findNumberTextIssue(source);
  if (issue !== null)
    reader.refuse(path, `${source}: ${issue} Quote it: '${source}'.${canBeExact ? ` ${exactAdvice}` : ''}`);
  return value;
};
