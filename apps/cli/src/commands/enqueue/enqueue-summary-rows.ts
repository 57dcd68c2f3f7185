/** Finds the rows of a table that are no data: dashes and units below the header, and totals and a count at the end. */
import { isSqlNull } from '../../input/csv.js';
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

/** The words with which spreadsheets label their totals, in the most common languages. */
const totalWord = String.raw`(?:(?:grand |sub-?)?total[est]?|totaal|eindtotaal|sum(?:m?[ae])?|\p{L}+summe|som(?:m?[ae])?|gesamt\p{L}*|ergebnis|razem|celkem|yhteensä|toplam|итого?|всего|[合总總総][计計]|합계)`;
/** Such as `Total due`, `** Total **` or `Invoice total (EUR):`. */
const totalLabel = new RegExp(
  String.raw`^[^\p{L}\d]*${totalWord}(?!\p{L})|(?<!\p{L})${totalWord}(?: ?\([^()]*\))?[^\p{L}\d]*$`,
  'iu',
);
/** What psql and sqlcmd print below a result, such as `(2 rows)`, `(1 row affected)` or `(2 Zeilen)`. */
const rowCount = /^\((?<count>\d+) ?(?<noun>\p{L}[\p{L}() ]*)\)$/u;
/** What sqlcmd, psql and Markdown have below a header. */
const dashes = /^:?-[-+: ]*$/;
const cent = 0.01;
/** Among tiny amounts or very many rows, a cent for each row would make any number a sum. */
const maxRoundingShare = 0.05;
/** In the forms of `valuesOf`. Such a mark may separate thousands, and a cent would then be ten whole units. */
const thousandsMarks = [/\.\d{3}(?!\d)/, /,\d{3}(?!\d)/];
/** Such as `$`, `kg`, `[km/h]` or `m2`. */
const unit = /^\D{1,12}(?:[23][)\]]?)?$/;
/** How many rows below a row of units must show that its columns have numbers. */
const rowsBelowUnits = 10;

const isMissing = (cell: string): boolean => cell === '' || isSqlNull(cell);

/** Zeros at the end do not count, because round amounts often add up by chance. */
const significantDigits = (cell: string): number =>
  cell.replaceAll(/\D/g, '').replace(/^0+/, '').replace(/0+$/, '').length;

/** What a column has in the rows so far. */
class Column {
  filled = 0;
  isComplete = true;
  #numbers = 0;
  #largest = 0;
  #sums: readonly [number, number] = [0, 0];

  add(cell: string): void {
    if (isMissing(cell)) this.isComplete = false;
    if (cell === '') return;
    this.filled += 1;
    const values = valuesOf(cell);
    if (values === null) return;
    this.#numbers += 1;
    this.#largest = Math.max(this.#largest, Math.abs(values[0]));
    this.#sums = [this.#sums[0] + values[0], this.#sums[1] + values[1]];
  }

  /** Whether a sum would hardly be chance. Among zeros or refunds, a repeated price is also the sum. */
  isTelling(cell: string): boolean {
    const repeatsLargest = Math.abs(valuesOf(cell)?.[0] ?? 0) === this.#largest;
    return this.#numbers >= 3 && significantDigits(cell) >= 3 && !repeatsLargest;
  }

  /** Each row may differ by `rounding`, because a spreadsheet adds its numbers before it rounds them. */
  hasSum(cell: string, rounding: number): boolean {
    // The third of the row numbers 1, 2, 3 is the sum of the others by chance.
    if (this.#numbers < 2 || (this.#numbers === 2 && cell === '3')) return false;
    const values = valuesOf(cell) ?? [0, 0];
    return this.#sums.some((sum, form) => {
      const value = values[form] ?? 0;
      const size = Math.abs(value);
      const slack = thousandsMarks[form]?.test(cell) === true ? 0 : rounding * this.#numbers;
      return value !== 0 && Math.abs(sum - value) <= Math.min(slack, size * maxRoundingShare) + size * 1e-11;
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
  /** The latest row, if it may have the number of rows. */
  #footer: DataRow | null = null;
  /** The rows that were given, without the dashes. */
  #taken = 0;

  constructor(private readonly names: readonly string[]) {
    this.#columns = names.map(() => new Column());
  }

  *take({ cells: given, item }: DataRow): Generator<InputItem, void> {
    const row = { cells: this.names.map((_, place) => given[place]?.trim() ?? ''), item };
    if (this.#taken === 0 && this.#hasOnlyDashes(row)) {
      yield refused(
        row,
        'It looks like the row of dashes below a header. Remove it. If it is a task, move it down.',
      );
      return;
    }
    yield* this.#releaseFooter();
    if (this.#mayCountRows(row)) this.#footer = row;
    else yield* this.#takeRow(row);
    this.#taken += 1;
  }

  /** The table has ended, or the header of another file follows. */
  *end(): Generator<InputItem, void> {
    yield* this.#releaseStart();
    if (this.#totals !== null) {
      const name = this.names[this.#summedPlace(this.#totals)] ?? '';
      yield refused(
        this.#totals,
        `It looks like a row of totals, because it has the sum of the column ${name.trim()}. Remove it. If it is a task, move it up.`,
      );
    }
    if (this.#footer !== null)
      yield refused(
        this.#footer,
        'It looks like the number of rows that psql or sqlcmd prints. Remove it. If it is a task, move it up.',
      );
  }

  /** The rest of the table cannot be read, so the latest row is not its last. */
  *abandon(): Generator<InputItem, void> {
    yield* this.#releaseFooter();
    yield* this.#releaseStart();
    if (this.#totals !== null) yield this.#totals.item;
  }

  /** A single dash under a longer name stands for a missing value. */
  #hasOnlyDashes({ cells }: DataRow): boolean {
    const isRule = (cell: string, place: number): boolean =>
      dashes.test(cell) && cell.length >= Math.min(3, this.names[place]?.trim().length ?? 0);
    return cells.some(isRule) && cells.every((cell, place) => cell === '' || isRule(cell, place));
  }

  /** In another language, only the right number tells the line from a text such as `(12 eggs)`. */
  #mayCountRows({ cells: [first = '', ...others] }: DataRow): boolean {
    const { count, noun = '' } = rowCount.exec(first)?.groups ?? {};
    return (/^rows?\b/.test(noun) || Number(count) === this.#taken) && others.every((cell) => cell === '');
  }

  *#releaseFooter(): Generator<InputItem, void> {
    if (this.#footer !== null) yield* this.#takeRow(this.#footer);
    this.#footer = null;
  }

  *#takeRow(row: DataRow): Generator<InputItem, void> {
    if (this.#count > 0) return yield* this.#takeData(row);
    this.#start.push(row);
    if (!this.#mayStartWithUnits() || this.#start.length > rowsBelowUnits) yield* this.#releaseStart();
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
    this.#totals = this.#summedPlace(row) === -1 ? null : row;
    if (this.#totals === null) yield this.#accept(row);
  }

  #accept({ cells, item }: DataRow): InputItem {
    this.#count += 1;
    for (const [place, column] of this.#columns.entries()) column.add(cells[place] ?? '');
    return item;
  }

  /** The column whose sum makes a row one of totals, or -1. Numbers add up by chance, so a sum alone is not enough. */
  #summedPlace({ cells }: DataRow): number {
    // A column that only a few rows fill says nothing by being empty.
    const first =
      cells.find((cell, place) => cell !== '' || (this.#columns[place]?.filled ?? 0) * 2 > this.#count) ?? '';
    const hasOnlyGap = this.#columns.some(
      ({ isComplete }, place) => isComplete && isMissing(cells[place] ?? ''),
    );
    const isLabelled = totalLabel.test(first);
    return this.#columns.findIndex((column, place) => {
      const cell = cells[place] ?? '';
      if (isLabelled || (hasOnlyGap && column.isTelling(cell))) return column.hasSum(cell, cent);
      return first === '' && column.hasSum(cell, 0);
    });
  }
}
