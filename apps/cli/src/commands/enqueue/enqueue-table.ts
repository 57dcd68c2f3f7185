/** What the two readers of CSV share: that of whole tasks, and that of rows as payloads. */
import { completeRowsOf, isBlank, readRows, type CsvFormat, type CsvRow } from '../../input/csv.js';
import { decode } from '../../input/text.js';
import { InputError, maxItemCharacters, tooLongIssue, type InputItem } from './enqueue-input.js';
import { SummaryRows } from './enqueue-summary-rows.js';

/** A title or notes may stand above the header. */
const headerSearchLines = 20;
const headerSearchCharacters = 64 * 1024;

/** Whether the start of a text is long enough to have its header. */
export const isSearched = (start: string): boolean =>
  start.length > headerSearchCharacters || start.split(/\r\n?|\n/).length > headerSearchLines;

/** The rows among which the header is, however much of the text has arrived. */
export const firstRowsOf = (start: string, format: CsvFormat): CsvRow[] =>
  completeRowsOf(start, format).filter((row) => row.line <= headerSearchLines && !isBlank(row));

/** People write `Thread ID` or `thread_id` for `threadId`. */
export const keyOf = (name: string): string => name.toLowerCase().replaceAll(/[\s_-]/g, '');

/** Reads an input with the reader that its start calls for. `choose` returns undefined while it needs more text. */
export async function* readChosen(
  source: AsyncIterable<Uint8Array>,
  choose: (
    start: string,
    isWhole: boolean,
  ) => ((texts: AsyncIterable<string>) => AsyncIterable<InputItem>) | undefined,
): AsyncGenerator<InputItem> {
  const texts = decode(source);
  let start = '';
  const whole = async function* (): AsyncGenerator<string> {
    yield start;
    yield* texts;
  };
  try {
    let read: ReturnType<typeof choose>;
    while (read === undefined) {
      const next = await texts.next();
      if (next.done !== true) start += next.value;
      read = next.done === true ? choose(`${start}\n`, true) : choose(start, false);
    }
    yield* read(whole());
  } finally {
    await texts.return(undefined);
  }
}

const csvIssues = {
  'open quote': 'A quote is not closed: the file may be incomplete.',
  'stray quote':
    'A cell begins with a quote, runs over several lines, and does not end with a quote. If a quote belongs to the text, double it and quote the whole cell, as in "27"" screen".',
  'too long': tooLongIssue,
};

/** A CSV file with a header. */
export interface Table extends CsvFormat {
  readonly headerLine: number;
  readonly isHeader: (row: CsvRow) => boolean;
  /** Makes the reader of the rows below a header. Throws an InputError for an invalid header. */
  readonly readerOf: (header: CsvRow) => (row: CsvRow) => InputItem;
  /** Whether Spool has written the file, which then has neither units nor totals. */
  readonly isExport?: (header: CsvRow) => boolean;
}

export const invalidRow = ({ line }: CsvRow, issue: string): InputItem => ({ number: line, text: '', issue });

export const notesAdvice =
  'If notes stand above the header, remove them, as tail -n +4 does for three lines: --skip only resumes an import.';

const textOf = ({ cells }: CsvRow): string => keyOf(cells.join('').replaceAll('"', ''));

const findWideRow = (row: CsvRow, { line, cells: { length: width } }: CsvRow): InputItem | null =>
  row.cells.slice(width).some((cell) => cell.trim() !== '')
    ? invalidRow(
        row,
        `The row has more cells than the header in line ${line}, which has ${width}: quote any cell that contains a delimiter. ${notesAdvice}`,
      )
    : null;

const findPaddedQuotes = (row: CsvRow): InputItem | null =>
  row.hasPaddedQuotes === true ? invalidRow(row, 'A cell has spaces outside its quotes: remove them.') : null;

/** Reads the rows below the header. Files that were joined have a header each. */
export async function* readTable(
  texts: AsyncIterable<string>,
  { headerLine, isHeader, readerOf, isExport, ...format }: Table,
): AsyncGenerator<InputItem> {
  let header: { readonly row: CsvRow; readonly text: string; read(row: CsvRow): InputItem } | undefined;
  let summaries: SummaryRows | undefined;
  try {
    for await (const row of readRows(texts, format, {
      firstLine: headerLine,
      maxRowBytes: maxItemCharacters,
    })) {
      if ('issue' in row) throw new InputError(row.line, csvIssues[row.issue]);
      if (isBlank(row)) continue;
      if (isHeader(row) && (header === undefined || textOf(row) === header.text)) {
        const padded = header === undefined ? findPaddedQuotes(row)?.issue : undefined;
        if (padded !== undefined) throw new InputError(row.line, padded);
        header ??= { row, text: textOf(row), read: readerOf(row) };
        yield* summaries?.end() ?? [];
        summaries = isExport?.(row) === true ? undefined : new SummaryRows(header.row.cells);
      } else if (header !== undefined) {
        const item = findWideRow(row, header.row) ?? findPaddedQuotes(row) ?? header.read(row);
        yield* summaries?.take({ cells: row.cells, item }) ?? [item];
      }
    }
  } catch (error) {
    // The caller reports that every line before the error was read.
    if (error instanceof InputError) yield* summaries?.abandon() ?? [];
    throw error;
  }
  yield* summaries?.end() ?? [];
}

/** An export marks a text of this form, so without the mark it is a number that a spreadsheet has rounded. */
const roundedNumber = /^\d(?:[.,]\d+)?E\+\d+$/;

export const findRoundingIssue = (cell: string): string | null =>
  roundedNumber.test(cell)
    ? `A spreadsheet has rounded this to ${cell}: take the value from the original export.`
    : null;
