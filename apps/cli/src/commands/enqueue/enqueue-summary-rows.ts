/** Finds the rows of a spreadsheet that are no data: units below the header, and totals at the end. */
import type { InputItem } from './enqueue-input.js';

/** The cells of a row below the header, and the item that was read from them. */
export interface DataRow {
  readonly cells: readonly string[];
  readonly item: InputItem;
}

/** A number with a sign or brackets, with separators, and with a currency or a percent sign. */
const formattedNumber =
  /^(?<before>[-+(\s\p{Sc}]*(?:[A-Z]{3}\s)?-?)(?<digits>\d[\d.,'’\s]*)(?:[)%\s\p{Sc}]*|(?<=\s)[A-Z]{3})$/u;

/** The value of a cell with a decimal point, and with a decimal comma. Null if the cell is no number. */
const valuesOf = (cell: string): readonly [number, number] | null => {
  const { before = '', digits } = formattedNumber.exec(cell)?.groups ?? {};
  if (digits === undefined) return null;
  const sign = /[-(]/.test(before) ? -1 : 1;
  const withPoint = digits.replaceAll(/[^\d.]/g, '');
  const withComma = digits.replaceAll(/[^\d,]/g, '').replace(',', '.');
  return [sign * Number(withPoint), sign * Number(withComma)];
};

/** The first word with which spreadsheets label their totals, in the most common languages. */
const totalLabel =
  /^(?:(?:grand |sub-?)?total[est]?|totaal|eindtotaal|sum(?:m?[ae])?|som(?:m?[ae])?|gesamt\p{L}*|ergebnis|razem|celkem|yhteensä|toplam|итого?|всего|[合总總総][计計]|합계)(?!\p{L})/iu;
/** Such as `$`, `kg`, `[km/h]` or `m2`. */
const unit = /^\D{1,12}(?:[23][)\]]?)?$/;
/** How many rows below a row of units must show that its columns have numbers. */
const rowsBelowUnits = 10;

/** What a column has in the rows so far. */
class Column {
  filled = 0;
  #numbers = 0;
  #sums: readonly [number, number] = [0, 0];

  add(cell: string): void {
    if (cell === '') return;
    this.filled += 1;
    const values = valuesOf(cell);
    if (values === null) return;
    this.#numbers += 1;
    this.#sums = [this.#sums[0] + values[0], this.#sums[1] + values[1]];
  }

  hasSum(cell: string): boolean {
    // The third of the row numbers 1, 2, 3 is the sum of the others by chance.
    if (this.#numbers < 2 || (this.#numbers === 2 && cell === '3')) return false;
    const values = valuesOf(cell) ?? [0, 0];
    return this.#sums.some((sum, form) => {
      const value = values[form] ?? 0;
      return value !== 0 && Math.abs(sum - value) <= Math.abs(value) * 1e-11;
    });
  }
}

/** Whether a cell has a number, in any of the formats of a spreadsheet. */
export const isNumber = (cell: string): boolean => formattedNumber.test(cell);

const refused = ({ item }: DataRow, issue: string): InputItem => ({ number: item.number, text: '', issue });

/** Passes the rows of one table on in their order. It holds a row back only while that row may be no data. */
export class SummaryRows {
  readonly #columns: readonly Column[];
  #count = 0;
  /** A first row that may have units, and the rows below it. */
  #start: DataRow[] = [];
  /** The latest row, if it may have totals. */
  #totals: DataRow | null = null;

  constructor(private readonly names: readonly string[]) {
    this.#columns = names.map(() => new Column());
  }

  *take({ cells: given, item }: DataRow): Generator<InputItem, void> {
    const row = { cells: this.names.map((_, place) => given[place]?.trim() ?? ''), item };
    if (this.#count > 0) return yield* this.#takeData(row);
    this.#start.push(row);
    if (!this.#mayStartWithUnits() || this.#start.length > rowsBelowUnits) yield* this.#releaseStart();
  }

  /** The table has ended, or the header of another file follows. */
  *end(): Generator<InputItem, void> {
    yield* this.#releaseStart();
    if (this.#totals === null) return;
    const name = this.names[this.#summedPlace(this.#totals)] ?? '';
    yield refused(
      this.#totals,
      `It looks like a row of totals, because it has the sum of the column ${name.trim()}. Remove it. If it is a task, move it up.`,
    );
  }

  /** The rest of the table cannot be read, so the latest row is not its last. */
  *abandon(): Generator<InputItem, void> {
    yield* this.#releaseStart();
    if (this.#totals !== null) yield this.#totals.item;
  }

  #mayStartWithUnits(): boolean {
    const [first, ...below] = this.#start;
    if (first === undefined || this.names.length < 2) return false;
    const isNumberOrEmpty = (cell = ''): boolean => cell === '' || isNumber(cell);
    return first.cells.every(
      (cell, place) =>
        cell === '' || (unit.test(cell) && below.every(({ cells }) => isNumberOrEmpty(cells[place]))),
    );
  }

  *#releaseStart(): Generator<InputItem, void> {
    const [first, ...below] = this.#start;
    if (first === undefined) return;
    const hasUnits =
      this.#mayStartWithUnits() &&
      first.cells.every((cell, place) => cell === '' || below.some(({ cells }) => cells[place] !== ''));
    this.#start = [];
    if (hasUnits && first.item.issue === undefined)
      yield refused(
        first,
        'It looks like a row of units, because it has only short texts in columns of numbers. Remove it. If it is a task, move it down.',
      );
    else yield* this.#takeData(first);
    for (const row of below) yield* this.#takeData(row);
  }

  *#takeData(row: DataRow): Generator<InputItem, void> {
    if (this.#totals !== null) yield this.#accept(this.#totals);
    this.#totals = this.#mayHaveTotals(row) ? row : null;
    if (this.#totals === null) yield this.#accept(row);
  }

  #accept({ cells, item }: DataRow): InputItem {
    this.#count += 1;
    for (const [place, column] of this.#columns.entries()) column.add(cells[place] ?? '');
    return item;
  }

  /** Small numbers often add up by chance, so a row is data if its first cell is filled, and is no label of totals. */
  #mayHaveTotals(row: DataRow): boolean {
    // A column that only a few rows fill says nothing by being empty.
    const first =
      row.cells.find((cell, place) => cell !== '' || (this.#columns[place]?.filled ?? 0) * 2 > this.#count) ??
      '';
    return (first === '' || totalLabel.test(first)) && this.#summedPlace(row) !== -1;
  }

  #summedPlace({ cells }: DataRow): number {
    return this.#columns.findIndex((column, place) => column.hasSum(cells[place] ?? ''));
  }
}
