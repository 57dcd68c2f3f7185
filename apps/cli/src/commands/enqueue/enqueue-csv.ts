import { exportColumns, memberPaths, newTask, unmarkText } from '@spool/contracts';
import { everyNumber, jsonOf } from '../../exact-numbers.js';
import { completeRowsOf, delimiters, isSqlNull, type CsvRow } from '../../input/csv.js';
import { parseJson } from '../../input/json.js';
import { isOneTag } from '../../input/settings.js';
import { InputError, splitLines, type InputItem } from './enqueue-input.js';
import { findRoundingIssue, invalidRow, isSearched, keyOf, readChosen, readTable } from './enqueue-table.js';
import { keptMembers } from './enqueue-task.js';

type Warn = (message: string) => void;

const taskMembers = Object.keys(newTask.shape);
/** Not `id` or `attempt`, which many other files have too. */
const exportMarks = ['enqueuedAt', 'diedAt'];
/** The short names count only where the file lacks the member's own name. */
const shortNames: Readonly<Record<string, string>> = { threadId: 'thread', tags: 'tag' };

const isHeader = ({ cells }: CsvRow): boolean => cells.some((cell) => keyOf(cell) === 'payload');

const isExport = ({ cells }: CsvRow): boolean =>
  exportMarks.some((name) => cells.map(keyOf).includes(keyOf(name)));

/** The delimiter of a text that has a header; null for JSON Lines; undefined while more text is needed to tell. */
const delimiterOf = (start: string): string | null | undefined => {
  if (/^\s*[{[]/.test(start)) return null;
  const [beforeJson = '', json] = start.split(/^\{/m, 2);
  const found = delimiters.find((delimiter) =>
    completeRowsOf(beforeJson, { delimiter, isSpaced: true }).some(isHeader),
  );
  return found ?? (json !== undefined || isSearched(start) ? null : undefined);
};

/** The columns of a file. */
interface Columns {
  /** The places of those that are read, by member. */
  readonly places: ReadonlyMap<string, number>;
  /** Whether Spool has written the file, so that every payload was JSON. */
  readonly isOfSpool: boolean;
  /** Whether the file is an export, in which `NULL` is a text. */
  readonly isExport: boolean;
  readonly queue: number;
  readonly history: number;
}

const columnsOf = ({ line, cells }: CsvRow, warn: Warn): Columns => {
  const keys = cells.map(keyOf);
  const mark = exportMarks.find((name) => keys.includes(keyOf(name)));
  const places = new Map<string, number>();
  for (const name of [...(mark === undefined ? taskMembers : keptMembers), 'redacted']) {
    const key = keys.includes(keyOf(name)) ? keyOf(name) : shortNames[name];
    if (key === undefined || !keys.includes(key)) continue;
    if (keys.indexOf(key) !== keys.lastIndexOf(key))
      throw new InputError(line, `The column ${name} appears twice: remove one.`);
    places.set(name, keys.indexOf(key));
  }
  const isOfSpool = keys.includes('diedat');
  const read = new Set(places.values());
  const known = new Set(['', ...(isOfSpool ? exportColumns : []).map(keyOf)]);
  const ignored = cells.filter((cell, place) => !read.has(place) && !known.has(keyOf(cell)));
  const hasMember = ignored.some((cell) => taskMembers.some((name) => keyOf(name) === keyOf(cell)));
  const reason = hasMember
    ? ` The column ${mark} marks the file as an export, and exported tasks do not keep their times and attempts.`
    : '';
  if (ignored.length > 0) warn(`These columns are ignored: ${ignored.join(', ')}.${reason}`);
  return {
    places,
    isOfSpool,
    isExport: mark !== undefined,
    queue: keys.indexOf('queue'),
    history: keys.indexOf('history'),
  };
};

/** Broken JSON, and a number, a truth value or a null as a spreadsheet or another language writes it. */
const mayBeOtherValue =
  /^[{["']|[}\]]$|^[+-]?[\d.,\s]+(?:e[+-]?\d+)?%?$|^(?:true|false|null|none|nan|undefined)$|^#[A-Z/0]+[!?]?$/i;

type Cell = { readonly value: unknown } | { readonly issue: string };

const payloadOf = (text: string, { isOfSpool }: Columns): Cell => {
  // `parseTask` decides which numbers stay exact.
  if (isOfSpool || mayBeOtherValue.test(text)) return parseJson(text, everyNumber);
  return { value: text };
};

const tagsOf = (text: string): Cell => {
  if (/^["[{]|^null$/.test(text)) return parseJson(text);
  return isOneTag(text)
    ? { value: [text] }
    : { issue: 'This may be one tag or several: write a JSON array, such as ["a","b"].' };
};

const jsonColumns = new Set(['payload', 'tags', 'backoff']);
const numberColumns = new Set(memberPaths(newTask, 'integer'));
const booleanColumns = new Set(memberPaths(newTask, 'boolean'));
const wholeNumber = /^\d+(?:[.,]0+)?$/;
const thousands = /^[1-9]\d{0,2}[.,]000$/;

const valueOf = (name: string, cell: string, columns: Columns): Cell => {
  const issue = findRoundingIssue(cell);
  if (issue !== null) return { issue };
  // JSON has no marks within: an apostrophe there belongs to a string.
  const marked = jsonColumns.has(name) ? cell.trimStart() : cell;
  const unmarked = jsonColumns.has(name) && !marked.startsWith("'") ? marked : unmarkText(marked);
  const text = unmarked === marked ? marked.trim() : unmarked;
  if (text === '')
    return name === 'payload'
      ? { issue: 'The cell is empty: write null for a task without a payload.' }
      : { value: null };
  if (name === 'payload') return payloadOf(text, columns);
  if (!columns.isExport && isSqlNull(text)) return { value: null };
  if (name === 'tags') return tagsOf(text);
  if (name === 'backoff') return parseJson(text);
  if (booleanColumns.has(name) && /^(?:true|false)$/i.test(text))
    return { value: text.toLowerCase() === 'true' };
  if (name.endsWith('Ms') && thousands.test(text))
    return {
      issue: `${text} is ambiguous, because the separator may mark decimals or thousands: write digits only.`,
    };
  if (numberColumns.has(name) && wholeNumber.test(text)) return { value: Number.parseInt(text, 10) };
  return { value: name === 'redacted' ? text.toLowerCase() !== 'no' : text };
};

/** An export marks `7.0` as text, so without the mark it is a 7 that a spreadsheet has formatted. */
const formattedWhole = /^\s*\d+\.0+\s*$/;

const itemOf = (row: CsvRow, columns: Columns): InputItem => {
  const members: Record<string, unknown> = {};
  for (const [name, place] of columns.places) {
    const parsed = valueOf(name, row.cells[place] ?? '', columns);
    if ('issue' in parsed) return invalidRow(row, `column ${name}: ${parsed.issue}`);
    members[name] = parsed.value;
  }
  const { redacted, ...task } = members;
  // A spreadsheet cuts a long history, which is then no JSON.
  const [, startedAt] = /"startedAt":\s*"([^"]+)"/.exec(row.cells[columns.history] ?? '') ?? [];
  const queue = unmarkText(row.cells[columns.queue] ?? '').trim();
  return {
    number: row.line,
    text: jsonOf(task),
    hasStoredNumbers:
      columns.isOfSpool && !formattedWhole.test(row.cells[columns.places.get('payload') ?? 0] ?? ''),
    exported: { redacted, queue, history: [{ startedAt }] },
  };
};

/** Reads whole tasks: CSV if a header with the column `payload` comes first, else JSON Lines. It holds one task at most. */
export const readTasks = (source: AsyncIterable<Uint8Array>, warn: Warn): AsyncGenerator<InputItem> =>
  readChosen(source, (start, isWhole) => {
    const delimiter = delimiterOf(start);
    if (typeof delimiter !== 'string') return delimiter === null || isWhole ? splitLines : undefined;
    const readerOf = (header: CsvRow) => {
      const columns = columnsOf(header, warn);
      return (row: CsvRow) => itemOf(row, columns);
    };
    const format = { delimiter, isSpaced: true };
    const headerLine = completeRowsOf(start, format).find(isHeader)?.line ?? 1;
    return (texts) => readTable(texts, { ...format, headerLine, isHeader, readerOf, isExport });
  });
