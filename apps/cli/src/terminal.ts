import { createInterface } from 'node:readline/promises';
import type { Readable, Writable } from 'node:stream';
import { styleText } from 'node:util';
import { JsonText } from '@spool/client';
import { counted, errorSummary, isTypedCount } from '@spool/contracts';
import stringWidth from 'fast-string-width';
import type { Ending } from './ending.js';
import { CommandError, exitCodes, usageError } from './errors.js';

/** An output stream, with its width if it is a terminal. */
export type OutputStream = Writable & { readonly isTTY?: boolean; readonly columns?: number };

/** The surroundings of one run of the program. */
export interface Surroundings {
  readonly stdin: Readable & { readonly isTTY?: boolean };
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Fires on Ctrl-C, SIGTERM and SIGHUP. The command then ends by itself. */
  readonly signal: AbortSignal;
  /** Fires when the program must end without waiting for the command. */
  readonly secondSignal?: AbortSignal;
}

/** The surroundings as commands get them. */
export interface Terminal extends Surroundings {
  readonly ending: Ending;
}

/** Control characters, and characters that change the direction of writing. */
const unsafeCharacters = /[\p{Cc}\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/gu;

const shortEscapes: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

const escapeOf = (character: string): string =>
  `\\u${(character.codePointAt(0) ?? 0).toString(16).padStart(4, '0')}`;

/** Escapes the characters that would control a terminal. */
export const escapeText = (text: string): string =>
  text
    .toWellFormed()
    .replaceAll(unsafeCharacters, (character) => shortEscapes[character] ?? escapeOf(character));

/** A value as JSON whose characters cannot control a terminal. It parses to the same value. */
export const escapedJson = (value: unknown, indent?: number): string =>
  JsonText.from(value)
    .format(indent)
    .replaceAll(unsafeCharacters, (character) => (character === '\n' ? character : escapeOf(character)));

/** The style of a text. */
export type Style = Parameters<typeof styleText>[0];

/** Whether a stream shows colours: a terminal, without NO_COLOR (no-color.org). */
const hasColours = (stream: OutputStream): boolean =>
  stream.isTTY === true && (process.env['NO_COLOR'] ?? '') === '' && process.env['TERM'] !== 'dumb';

/** Styles a text if the stream shows colours. */
export const styled = (stream: OutputStream, style: Style, text: string): string =>
  hasColours(stream) ? styleText(style, text, { validateStream: false }) : text;

/** A time for people, in UTC: `2026-11-30 01:02:03`. */
export const formatTime = (at: string | null | undefined): string =>
  at === null || at === undefined ? '' : at.slice(0, 19).replace('T', ' ');

/** A sentence names at most this many queues, because an installation can have thousands. */
export const maxNamedQueues = 10;

/** The first queues, and the number of the others. */
export const formatQueues = (names: readonly string[]): string => {
  const more = names.length - maxNamedQueues;
  const rest = more > 0 ? ` and ${counted(more, 'more queue')}` : '';
  return `${names.slice(0, maxNamedQueues).join(', ')}${rest}`;
};

/** The type, if any, and the message of an error. */
export const formatError = (type: string | null, message: string | null): string =>
  `${type ?? ''} ${errorSummary(message ?? '')}`.trim();

const durationUnits = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['m', 60_000],
  ['s', 1_000],
] as const;

/** A duration as options take it, in the largest unit that divides it: `30s`, `1h`, `1500ms`. */
export const formatDuration = (ms: number): string => {
  const [unit, unitMs] = durationUnits.find(([, size]) => ms !== 0 && ms % size === 0) ?? ['ms', 1];
  return `${ms / unitMs}${unit}`;
};

const ellipsis = '…';

/** Truncates a text to a number of terminal columns, with an ellipsis. */
export const truncate = (text: string, columns: number): string => {
  if (stringWidth(text) <= columns) return text;
  let kept = '';
  let width = 0;
  for (const { segment } of new Intl.Segmenter().segment(text)) {
    width += stringWidth(segment);
    if (width > columns - 1) break;
    kept += segment;
  }
  return `${kept}${ellipsis}`;
};

/** Pads a text to a number of terminal columns. */
const pad = (text: string, columns: number, align: 'left' | 'right' = 'left'): string => {
  const padding = ' '.repeat(Math.max(0, columns - stringWidth(text)));
  return align === 'left' ? `${text}${padding}` : `${padding}${text}`;
};

/** A column of a table. */
export interface Column<Row> {
  readonly title: string;
  readonly value: (row: Row) => string | number | null | undefined;
  readonly align?: 'left' | 'right';
  /** If the column does not fit, its texts stand whole below their rows. A table has at most one such column. */
  readonly mayMoveBelow?: true;
  /** The column is left out if no row has a value. */
  readonly isOptional?: true;
}

const gap = '  ';
const minWidth = 6;
/** The first column names the row. */
const minNameWidth = 20;

/** Narrows the widest columns until the table fits, or until each has its least width. */
const shrink = (widths: readonly number[], least: readonly number[], room: number): number[] => {
  const shrunk = [...widths];
  let excess = shrunk.reduce((sum, width) => sum + width, gap.length * (shrunk.length - 1)) - room;
  for (; excess > 0; excess -= 1) {
    const shrinkable = shrunk.map((width, index) => (width > (least[index] ?? 0) ? width : 0));
    const widest = Math.max(...shrinkable);
    if (widest === 0) break;
    shrunk[shrinkable.indexOf(widest)] = widest - 1;
  }
  return shrunk;
};

/** A cell that begins with an id, or with a few words and an id, such as `restart of 179870356000123`. */
const upToId = /^(?:[a-z_-]+ ){0,2}\d{1,19}\b/;

/** Ids differ in their last digits, so a cell is cut only behind its id. */
const widthForId = (text: string): number => {
  const kept = upToId.exec(text)?.[0].length;
  return kept === undefined ? 0 : Math.min(text.length, kept + ellipsis.length);
};

/** Titles, numbers and ids are never truncated. */
const leastWidthOf = <Row>(
  { title, align }: Column<Row>,
  index: number,
  texts: readonly string[][],
): number => {
  if (align === 'right') return Infinity;
  const least = Math.max(title.length, index === 0 ? minNameWidth : minWidth);
  return texts.reduce((most, line) => Math.max(most, widthForId(line[index] ?? '')), least);
};

/** The lines of a table, titles first, within `room` terminal columns (null for no limit). */
export const tableLines = <Row>(
  given: readonly Column<Row>[],
  rows: readonly Row[],
  room: number | null,
): string[] => {
  const columns = given.filter(
    ({ isOptional, value }) => isOptional !== true || rows.some((row) => (value(row) ?? '') !== ''),
  );
  const texts = rows.map((row) => columns.map(({ value }) => escapeText(String(value(row) ?? ''))));
  const lines = [columns.map(({ title }) => title), ...texts];
  const natural = columns.map((_, index) => Math.max(...lines.map((line) => stringWidth(line[index] ?? ''))));
  const least = columns.map((column, index) => leastWidthOf(column, index, texts));
  const widths = room === null ? natural : shrink(natural, least, room);
  const moved = columns.findIndex(({ mayMoveBelow }) => mayMoveBelow);
  if (widths[moved] !== natural[moved])
    return tableLines(columns.toSpliced(moved, 1), rows, room).flatMap((line, index) => {
      const text = texts[index - 1]?.[moved] ?? '';
      return text === '' ? [line] : [line, `${gap}${text}`];
    });
  return lines.map((line) =>
    line
      .map((text, index) => {
        const width = widths[index] ?? 0;
        return pad(truncate(text, width), width, columns[index]?.align);
      })
      .join(gap)
      .trimEnd(),
  );
};

/** A named value of a detail view. */
export type Detail = readonly [name: string, value: string | number | null | undefined];

/** The option of commands that ask for confirmation. */
export interface ConfirmOptions {
  readonly yes?: true;
}

const documentIndent = 2;

/** Prints the results of commands: JSON for scripts, tables and sentences for people. */
export class Output {
  constructor(
    readonly terminal: Terminal,
    readonly isJson: boolean,
  ) {}

  /** The width of the terminal in columns; null without a terminal. */
  get columns(): number | null {
    return this.terminal.stdout.columns ?? null;
  }

  /** Whether standard output has failed. Commands that only print end then. */
  get isLost(): boolean {
    return this.terminal.ending.outputLost.aborted;
  }

  /** Writes to standard output, with backpressure. */
  write(text: string): Promise<void> {
    return this.terminal.ending.write(text);
  }

  async line(text: string): Promise<void> {
    await this.write(`${text}\n`);
  }

  /** Prints one JSON document. */
  async document(value: unknown): Promise<void> {
    await this.line(escapedJson(value, documentIndent));
  }

  /** Prints one line of a stream of JSON documents. */
  async jsonLine(value: unknown): Promise<void> {
    await this.line(escapedJson(value));
  }

  /** Prints a JSON document, or a sentence for people. */
  async result(value: unknown, sentence: string): Promise<void> {
    await (this.isJson ? this.document(value) : this.line(escapeText(sentence)));
  }

  /** Prints a result that cannot be read again. Throws a CommandError with the remedy if it is lost. */
  async secret(value: unknown, text: string, remedy: string): Promise<void> {
    await this.result(value, text);
    if (this.isLost)
      throw new CommandError(`${this.terminal.ending.outputFailure}\n${remedy}`, exitCodes.refused);
  }

  /** Prints a table. */
  async table<Row>(columns: readonly Column<Row>[], rows: readonly Row[]): Promise<void> {
    const [titles = '', ...lines] = tableLines(columns, rows, this.columns);
    await this.line([styled(this.terminal.stdout, 'bold', titles), ...lines].join('\n'));
  }

  /** Prints one line per value; null, undefined and empty values are left out. */
  async details(details: readonly Detail[]): Promise<void> {
    const shown = details.filter(([, value]) => value !== null && value !== undefined && value !== '');
    const width = Math.max(...shown.map(([name]) => name.length));
    for (const [name, value] of shown)
      await this.line(
        `${styled(this.terminal.stdout, 'bold', name.padEnd(width))}  ${escapeText(String(value))}`,
      );
  }

  /** Prints a note for people to standard error. */
  note(text: string): void {
    if (!this.isJson) this.terminal.stderr.write(`${escapeText(text)}\n`);
  }

  /** Prints a problem that does not end the command to standard error. */
  problem(message: string): void {
    if (this.isJson) this.terminal.stderr.write(`${escapedJson({ error: { message } })}\n`);
    else this.note(message);
  }

  /** Prints a warning to standard error. */
  warning(message: string): void {
    if (this.isJson) this.terminal.stderr.write(`${escapedJson({ warning: { message } })}\n`);
    else this.note(`Warning: ${message}`);
  }

  get canAsk(): boolean {
    return this.terminal.stdin.isTTY === true && this.terminal.stderr.isTTY === true;
  }

  /** Asks for a yes, or for `count` to be typed. Throws a CommandError for a no, after a signal, and without a terminal. */
  async confirm(question: string, { yes }: ConfirmOptions, count?: number): Promise<void> {
    const interrupted = new CommandError('Interrupted. Nothing was changed.', exitCodes.interrupted);
    if (this.terminal.signal.aborted) throw interrupted;
    if (yes === true) return;
    const { stdin, stderr, signal } = this.terminal;
    if (!this.canAsk) throw usageError(`${question} There is no terminal to confirm on: use --yes.`);
    const hint = count === undefined ? '[y/N]' : `Type ${count} to confirm:`;
    const prompt = createInterface({ input: stdin, output: stderr });
    try {
      // At a prompt, Ctrl-C and Ctrl-D are keys, and leave the question open.
      const answer = await new Promise<string>((resolve, reject) => {
        prompt.on('SIGINT', () => reject(interrupted)).on('close', () => resolve(''));
        prompt.question(`${escapeText(question)} ${hint} `, { signal }).then(resolve, () => {
          if (signal.aborted) reject(interrupted);
        });
      });
      const isConfirmed = count === undefined ? /^y(es)?$/i.test(answer.trim()) : isTypedCount(answer, count);
      if (!isConfirmed) throw new CommandError('Nothing was changed.', exitCodes.refused);
    } finally {
      prompt.close();
    }
  }
}

/** The progress of some work. */
export interface Progress {
  readonly done: number;
  /** Null if unknown. */
  readonly total: number | null;
  /** The text after the bar. */
  readonly text: string;
}

const barColumns = 24;
const drawIntervalMs = 100;

/** The text of a progress bar: `[########________________]  33 %  330 of 1,000 tasks`. */
export const barLine = ({ done, total, text }: Progress): string => {
  if (total === null || total === 0) return text;
  const part = Math.min(1, done / total);
  const filled = Math.floor(part * barColumns);
  const bar = `${'#'.repeat(filled)}${'_'.repeat(barColumns - filled)}`;
  return `[${bar}] ${String(Math.floor(part * 100)).padStart(3)} %  ${text}`;
};

/** A progress bar on standard error, if that is a terminal. */
export class ProgressBar {
  private drawnAtMs = -drawIntervalMs;
  private isShown = false;

  constructor(private readonly stream: OutputStream) {}

  /** Draws the bar, at most ten times a second. */
  show(progress: Progress): void {
    const nowMs = performance.now();
    const { columns } = this.stream;
    if (columns === undefined || nowMs - this.drawnAtMs < drawIntervalMs) return;
    this.drawnAtMs = nowMs;
    this.isShown = true;
    this.stream.write(`\r\u001b[K${truncate(barLine(progress), columns - 1)}`);
  }

  /** Removes the bar. */
  clear(): void {
    if (this.isShown) this.stream.write('\r\u001b[K');
    this.isShown = false;
    this.drawnAtMs = -drawIntervalMs;
  }
}
