import { delimiters, isSqlNull, type CsvRow } from '../../input/csv.js';
import { InputError, oneLineAdvice, type InputItem } from './enqueue-input.js';
import { isNumber } from './enqueue-summary-rows.js';
import {
  findRoundingIssue,
  firstRowsOf,
  invalidRow,
  isSearched,
  keyOf,
  notesAdvice,
  readChosen,
  readTable,
} from './enqueue-table.js';

/** Where the reader says how it reads the input. */
export interface Remarks {
  note(message: string): void;
  warn(message: string): void;
}

/** Excel's line that names the delimiter. */
const delimiterLine = /^"?sep=(.)"?\s*$/m;

const hasColumn = ({ cells }: CsvRow, name: string | undefined): boolean =>
  name !== undefined && cells.map(keyOf).includes(keyOf(name));

/** The delimiter that yields the column of the thread, then the most rows of one width, and then the most cells. */
const delimiterOf = (start: string, threadColumn: string | undefined): string => {
  const [, named = ''] = delimiterLine.exec(start.slice(0, 10)) ?? [];
  if (delimiters.includes(named)) return named;
  const [best] = delimiters
    .map((delimiter) => {
      const rows = firstRowsOf(start, { delimiter, isSpaced: true });
      const header = rows.find((row) => hasColumn(row, threadColumn));
      const width = (header ?? rows.find(({ cells }) => cells.length > 1))?.cells.length ?? 0;
      const even = rows.filter(({ cells }) => cells.length === width).length;
      // A few cells of a single column may have the character by chance.
      const splits = width > 1 && (rows[0]?.cells.length === width || even * 2 >= rows.length);
      return { delimiter, width, even, splits, hasThread: header !== undefined };
    })
    .filter(({ splits, hasThread }) => splits || hasThread)
    .sort(
      (left, right) =>
        Number(right.hasThread) - Number(left.hasThread) ||
        right.even - left.even ||
        right.width - left.width,
    );
  return best?.delimiter ?? ',';
};

/** The names of the columns; empty for one without a name. Throws an InputError. */
const namesOf = ({ line, cells }: CsvRow): string[] => {
  const names = cells.map((cell) => cell.trim());
  const seen = new Set<string>();
  for (const name of names) {
    if (name !== '' && seen.has(name))
      throw new InputError(line, `The column ${name} appears twice: rename one.`);
    seen.add(name);
  }
  return names;
};

const month = String.raw`(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}`;
/** Besides numbers: dates and phone numbers, dates with the name of a month, UUIDs, URLs and e-mail addresses. */
const valueForms = [
  /^[+(]?\d[\d\s()+,./:TZ-]*(?:[AP]M|UTC)?$/,
  /^\d(?:[.,]\d+)?e[+-]?\d+$/i,
  new RegExp(String.raw`^(?:\d\d?[ .-]+${month}[ ,.-]+|${month}\.? \d\d?,? )\d[\d :]+(?:[AP]M)?$`, 'i'),
  /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i,
  /^(?:[a-z][a-z\d+]*:\/\/|www\.)\S+$/i,
  /^[^\s@]+@[^\s@.]+\.[^\s@]+$/,
];

/** Throws an InputError for a first row that has only values. As a header, it would lose its own task. */
const checkHeader = ({ line, cells }: CsvRow): void => {
  const isValue = (cell: string): boolean =>
    cell === '' || isNumber(cell) || valueForms.some((form) => form.test(cell));
  if (cells.every((cell) => isValue(cell.trim())))
    throw new InputError(
      line,
      `The file seems to have no header, because this row has only numbers, dates, UUIDs, URLs or e-mail addresses. Add a first row with the names of the columns. ${notesAdvice}`,
    );
};

const readerOf = (header: CsvRow, threadColumn: string | undefined, remarks: Remarks, skips: boolean) => {
  if (header.cells[0]?.startsWith('```') === true)
    throw new InputError(header.line, 'This is a Markdown code fence: remove it.');
  if (!hasColumn(header, threadColumn)) checkHeader(header);
  const names = namesOf(header);
  const named = names.filter((name) => name !== '');
  const exact = threadColumn === undefined ? -1 : names.indexOf(threadColumn);
  const thread =
    threadColumn === undefined || exact !== -1 ? exact : names.map(keyOf).indexOf(keyOf(threadColumn));
  if (threadColumn !== undefined && thread === -1)
    throw new InputError(
      header.line,
      `The first row must be a header with the column ${threadColumn} of --thread-from. The columns are: ${named.join(', ')}. ${notesAdvice}`,
    );
  remarks.note(`Line ${header.line} is the header: ${named.join(', ')}.${skips ? ` ${notesAdvice}` : ''}`);
  const width = names.findLastIndex((name) => name !== '') + 1;
  let hasWarned = false;
  return (row: CsvRow): InputItem => {
    const { line, cells } = row;
    const unnamed = cells.findIndex((cell, place) => names[place] === '' && cell.trim() !== '');
    if (unnamed !== -1)
      return invalidRow(
        row,
        `Column ${unnamed + 1} has no name in line ${header.line}: give it a name. ${notesAdvice}`,
      );
    if (cells.length < width)
      return invalidRow(row, `The row has fewer cells than the header, which has ${width}.`);
    const threadCell = (cells[thread] ?? '').trim();
    const threadId = isSqlNull(threadCell) ? '' : threadCell;
    const issue = findRoundingIssue(threadId);
    if (issue !== null) return invalidRow(row, issue);
    if (thread !== -1 && threadId === '' && !hasWarned) {
      remarks.warn(
        `Line ${line} has no ${names[thread]}. Such a row gets the thread of --thread, or no thread without that option.`,
      );
      hasWarned = true;
    }
    const payload = Object.fromEntries(
      names.map((name, place) => [name, cells[place]] as const).filter(([name]) => name !== ''),
    );
    return { number: line, text: JSON.stringify(threadId === '' ? { payload } : { payload, threadId }) };
  };
};

const filledCells = ({ cells }: CsvRow): number => cells.filter((cell) => cell.trim() !== '').length;

/**
 * The first row, unless it is a title. Only a known column tells the header from a title above it. A row that is as wide as
 * that header may be data, and is never skipped.
 */
const findHeader = (rows: readonly CsvRow[], threadColumn: string | undefined): CsvRow | undefined => {
  const named = rows.find((row) => hasColumn(row, threadColumn));
  if (named === undefined) return rows[0];
  return rows.slice(0, rows.indexOf(named)).every((row) => filledCells(row) < filledCells(named))
    ? named
    : rows[0];
};

/** A header such as `a, b` shows that a space belongs to the delimiter. */
const hasSpaces = (cells: readonly string[] = []): boolean => {
  const width = cells.findLastIndex((cell) => cell.trim() !== '') + 1;
  return width > 1 && cells.slice(1, width).every((cell) => cell.startsWith(' '));
};

/** Reads each row of CSV as a task whose payload has a text for each column. It holds one row at most. */
export const readRowsAsPayloads = (
  source: AsyncIterable<Uint8Array>,
  threadColumn: string | undefined,
  remarks: Remarks,
  skips = false,
): AsyncGenerator<InputItem> =>
  readChosen(source, (start, isWhole) => {
    if (/^\s*(?:\{|\[\s*[[{"])/.test(start))
      throw new InputError(1, `It looks like JSON, and --rows reads CSV: leave --rows out. ${oneLineAdvice}`);
    if (!isWhole && !isSearched(start)) return undefined;
    const delimiter = delimiterOf(start, threadColumn);
    const rows = firstRowsOf(start, { delimiter, isSpaced: true }).filter(
      ({ cells }) => !/^sep=.?$/.test(cells[0] ?? ''),
    );
    const first = findHeader(rows, threadColumn)?.line ?? 1;
    const header = firstRowsOf(start, { delimiter, isSpaced: false }).find(({ line }) => line === first);
    return (texts) =>
      readTable(texts, {
        delimiter,
        isSpaced: hasSpaces(header?.cells),
        headerLine: first,
        isHeader: () => true,
        readerOf: (row) => readerOf(row, threadColumn, remarks, skips),
      });
  });
