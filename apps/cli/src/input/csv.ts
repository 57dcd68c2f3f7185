/** A row of a CSV file, with the line at which it begins. */
export interface CsvRow {
  readonly line: number;
  readonly cells: readonly string[];
}

/** Splits CSV (RFC 4180) into rows as its text arrives. Lines may end with CR LF, LF or CR. */
export class CsvSplitter {
  /** The line at which the unfinished row begins. */
  rowLine = 1;
  /** The length of the unfinished row. */
  rowCharacters = 0;
  #line = 1;
  #cells: string[] = [];
  #cell = '';
  #place: 'plain' | 'quoted' | 'after quote' = 'plain';
  #previous = '';
  readonly #tokens: RegExp;

  /** `delimiter` is one character without a meaning in a class of a regular expression. */
  constructor(private readonly delimiter: string) {
    this.#tokens = new RegExp(`[^"\\r\\n${delimiter}]+|[^]`, 'g');
  }

  /** Whether the text so far ends within quotes. */
  get isQuoted(): boolean {
    return this.#place === 'quoted';
  }

  /** Takes the next chunk and yields the rows that it completes. */
  *rowsOf(text: string): Generator<CsvRow> {
    for (const [token] of text.matchAll(this.#tokens)) {
      const isBreak = token === '\r' || (token === '\n' && this.#previous !== '\r');
      this.#previous = token;
      this.rowCharacters += token.length;
      if (isBreak) this.#line += 1;
      if (token === '"') this.#takeQuote();
      else if (this.#place === 'quoted') this.#cell += token;
      else if (isBreak) yield this.endRow();
      else if (token === this.delimiter) this.#endCell();
      else if (token !== '\n' && (this.#place === 'plain' || token.trim() !== '')) {
        this.#cell += token;
        this.#place = 'plain';
      }
    }
  }

  /** Ends the unfinished row, as the end of the text does. */
  endRow(): CsvRow {
    this.#endCell();
    const row = { line: this.rowLine, cells: this.#cells };
    this.#cells = [];
    this.rowLine = this.#line;
    this.rowCharacters = 0;
    return row;
  }

  #endCell(): void {
    this.#cells.push(this.#cell);
    this.#cell = '';
    this.#place = 'plain';
  }

  /** A quote within a cell that did not begin with one is an ordinary character. */
  #takeQuote(): void {
    if (this.#place === 'quoted') this.#place = 'after quote';
    else if (this.#place === 'plain' && this.#cell.trim() !== '') this.#cell += '"';
    else {
      this.#cell = this.#place === 'plain' ? '' : `${this.#cell}"`;
      this.#place = 'quoted';
    }
  }
}

/** The characters that may separate cells, the most usual first. */
export const delimiters = [',', ';', '\t', '|'];

export const isBlank = ({ cells }: CsvRow): boolean => cells.every((cell) => cell.trim() === '');
