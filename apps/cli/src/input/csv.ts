import { CsvError, Parser, type Options } from 'csv-parse';
import { parse } from 'csv-parse/sync';
import { lineEnd } from './text.js';

/** A row of a CSV file, with the line at which it begins. */
export interface CsvRow {
  readonly line: number;
  readonly cells: readonly string[];
  /** Whether a cell has spaces outside its quotes. The parser then keeps the quotes as text, which nobody means. */
  readonly hasPaddedQuotes?: boolean;
}

/** Why the rest of a file cannot be read, from the row that begins at `line`. */
export interface CsvIssue {
  readonly line: number;
  readonly issue: 'open quote' | 'stray quote' | 'too long';
}

export interface CsvFormat {
  readonly delimiter: string;
  /** Whether spaces at the start of a cell belong to the delimiter. */
  readonly isSpaced: boolean;
}

const optionsOf = ({ delimiter, isSpaced }: CsvFormat): Options => ({
  delimiter,
  ltrim: isSpaced,
  record_delimiter: ['\r\n', '\n', '\r'],
  relax_quotes: true,
  relax_column_count: true,
  skip_records_with_error: true,
});

/** Numbers the rows. The parser's own count takes a CR LF within quotes for two lines. */
class Lines {
  constructor(public next = 1) {}

  rowOf(cells: readonly string[]): CsvRow {
    const line = this.next;
    this.next += 1;
    for (const cell of cells) if (lineEnd.test(cell)) this.next += cell.split(lineEnd).length - 1;
    return { line, cells };
  }
}

/** The rows that are complete in the start of a text. */
export const completeRowsOf = (start: string, format: CsvFormat): CsvRow[] => {
  const end = Math.max(start.lastIndexOf('\n'), start.lastIndexOf('\r')) + 1;
  const lines = new Lines();
  return parse(start.slice(0, end), optionsOf(format)).map((cells) => lines.rowOf(cells));
};

type Parsed = { readonly record: string[]; readonly raw: string } | CsvError;

/** Tests the text of a row, because a parsed cell does not show where its quotes stood. */
const quoteTestOf = ({ delimiter, isSpaced }: CsvFormat) => {
  const [start, end] = [`(?<=^|[${delimiter}])`, `(?=$|[${delimiter}\\r\\n])`];
  const wellQuoted = new RegExp(`${start}${isSpaced ? ' *' : ''}(?:"[^"]*")+${end}`, 'g');
  const padded = new RegExp(`${start}(?: +"|(?:"[^"]*")+ +${end})`);
  return (raw: string) => {
    const rest = raw.replace(wellQuoted, '');
    // A line break that is left lies between a stray quote and a later one, such as that of `27" screen`.
    return { hasPaddedQuotes: padded.test(rest), hasJoinedLines: lineEnd.test(rest.trim()) };
  };
};

/** Reads rows as their text arrives. `firstLine` must begin in the first text. Stop at the first issue. */
export async function* readRows(
  texts: AsyncIterable<string>,
  format: CsvFormat,
  { firstLine, maxRowBytes }: { readonly firstLine: number; readonly maxRowBytes: number },
): AsyncGenerator<CsvRow | CsvIssue> {
  const parser = new Parser({ ...optionsOf(format), max_record_size: maxRowBytes, raw: true });
  // As an error of the stream, it would discard the rows before it.
  parser.on('skip', (error: CsvError) => parser.push(error));
  const lines = new Lines(firstLine);
  const testQuotes = quoteTestOf(format);
  const rowOf = (parsed: Parsed): CsvRow | CsvIssue => {
    if (parsed instanceof CsvError)
      return { line: lines.next, issue: parsed.code === 'CSV_MAX_RECORD_SIZE' ? 'too long' : 'open quote' };
    const { hasPaddedQuotes, hasJoinedLines } = testQuotes(parsed.raw);
    return hasJoinedLines
      ? { line: lines.next, issue: 'stray quote' }
      : { hasPaddedQuotes, ...lines.rowOf(parsed.record) };
  };
  // The parser builds an error for each row that is not as wide as its first one, so a title would slow it tenfold.
  let title: RegExp | null = new RegExp(`^(?:[^\\r\\n]*(?:${lineEnd.source})){${firstLine - 1}}`);
  // A pipeline would read ahead, and a silent pipe would then delay the end of the command.
  for await (const text of texts) {
    parser.write(title === null ? text : text.replace(title, ''));
    title = null;
    while (parser.readableLength > 0) yield rowOf(parser.read() as Parsed);
  }
  for await (const parsed of parser.end() as AsyncIterable<Parsed>) yield rowOf(parsed);
}

/** The characters that may separate cells, the most usual first. */
export const delimiters = [',', ';', '\t', '|'];

export const isBlank = ({ cells }: CsvRow): boolean => cells.every((cell) => cell.trim() === '');

/** Whether a trimmed cell is how a database writes a missing value. `Null` is a surname. */
export const isSqlNull = (cell: string): boolean => cell === 'NULL' || cell === 'null' || cell === '\\N';
