const months = '(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}';

/** The texts that a spreadsheet runs as a formula, trims, or reads as a number, a date or a truth value. */
const changedForms = [
  /^[\s=+\-@＝＋－＠]|\s$/,
  /^[$€£(.]?\d[\d\s.,:/e+-]*(?:[%)$€£]|[ap]m)?$/i,
  new RegExp(String.raw`^(?:\d+[\s./-]*${months}[\d\s.,/-]*|${months}[\s./-]*\d[\d\s.,/-]*)$`, 'i'),
  /^(?:true|false)$/i,
];
/** From twelve digits on, Excel shows and saves a number with an exponent. */
const keptNumber = /^(?:0|[1-9]\d{0,10})$/;

/** Apostrophes at the start do not count, so that a text which has some of its own is told from a marked one. */
const needsMark = (text: string): boolean => {
  const bare = text.replace(/^'+/, '');
  return !keptNumber.test(bare) && changedForms.some((form) => form.test(bare));
};

/**
 * A spreadsheet that separates cells by semicolons or tabs does not see the quotes of a file with commas. It begins a cell
 * behind each of these characters and behind each line break, and may drop quotes and spaces there.
 */
const innerBreak = String.raw`[;\t\r\n]`;
const beforeFormula = String.raw`(?=['" ]*[=+\-@＝＋－＠])`;
const innerFormula = new RegExp(`(${innerBreak})${beforeFormula}`, 'g');
const markedInnerFormula = new RegExp(`(${innerBreak})'${beforeFormula}`, 'g');
const semicolonBeforeFormula = new RegExp(`;${beforeFormula}`, 'g');

/** Puts an apostrophe before each formula that follows a semicolon, a tab or a line break within a text. */
export const markInnerFormulas = (text: string): string => text.replace(innerFormula, "$1'");

/** The same JSON value, written so that it needs no apostrophe within. `json` is compact. */
export const escapeFormulasInJson = (json: string): string => json.replace(semicolonBeforeFormula, '\\u003b');

/** A text for a cell of a CSV file. It gets an apostrophe wherever a spreadsheet would run or change what follows. */
export const markAsText = (text: string): string => {
  const marked = markInnerFormulas(text);
  return needsMark(marked) ? `'${marked}` : marked;
};

const formulaStart = /^[=+\-@\t\r]/;

/** A text for a cell that people read and Spool never reads back. Only its formulas get an apostrophe. */
export const markFormulas = (text: string): string => {
  const marked = markInnerFormulas(text);
  return formulaStart.test(marked) ? `'${marked}` : marked;
};

const needsQuotes = /[",;\t\r\n]/;

/** A line of CSV (RFC 4180). Mark its cells first, with {@link markAsText} or {@link markFormulas}. */
export const csvLine = (cells: readonly string[], quoting: 'always' | 'as-needed'): string => {
  const quoted = cells.map((cell) =>
    quoting === 'always' || needsQuotes.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell,
  );
  return `${quoted.join(',')}\r\n`;
};

/** A line of an export, in which every cell is quoted and marked as text. */
export const markedCsvLine = (cells: readonly (string | number | null | undefined)[]): string =>
  csvLine(
    cells.map((cell) => markAsText(String(cell ?? ''))),
    'always',
  );

/** The inverse of {@link markAsText}. */
export const unmarkText = (cell: string): string =>
  (cell.startsWith("'") && needsMark(cell) ? cell.slice(1) : cell).replace(markedInnerFormula, '$1');
