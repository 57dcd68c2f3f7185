import { addAbortSignal } from 'node:stream';
import { decode, openFile } from '../../input/text.js';
import type { Terminal } from '../../terminal.js';

/** An input and the number of its bytes that were read. */
export interface Source {
  readonly bytes: AsyncIterable<Uint8Array>;
  /** In bytes; null for a pipe. */
  readonly size: number | null;
  readonly readBytes: () => number;
}

const sourceOf = (input: AsyncIterable<Uint8Array>, size: number | null): Source => {
  let read = 0;
  const counted = async function* (): AsyncGenerator<Uint8Array> {
    for await (const chunk of input) {
      read += chunk.length;
      yield chunk;
    }
  };
  return { bytes: counted(), size, readBytes: () => read };
};

/**
 * Opens a file, or standard input for `-`. Reading ends with an error when the signal fires. Throws a usage error if the
 * file cannot be read.
 */
export const openSource = async (file: string, { stdin, signal }: Terminal): Promise<Source> => {
  if (file === '-') return sourceOf(addAbortSignal(signal, stdin), null);
  const { stream, size } = await openFile(file);
  return sourceOf(addAbortSignal(signal, stream), size);
};

/** The text of a line, element or argument, with its number from 1. */
export interface InputItem {
  readonly number: number;
  readonly text: string;
  /** The line at which the text of an element begins. */
  readonly line?: number;
  /** The members of an export that a row of CSV has beside its task. */
  readonly exported?: Readonly<Record<string, unknown>>;
  /** Whether a row of CSV has its payload as Spool exported it. */
  readonly hasStoredNumbers?: boolean;
  /** Why a row of CSV is no task. */
  readonly issue?: string;
}

/** An invalid input that cannot be read further, with the number of the item. */
export class InputError extends Error {
  override readonly name = 'InputError';

  constructor(
    readonly number: number,
    message: string,
  ) {
    super(message);
  }
}

/** A payload has 256 KiB as compact JSON. Spaces and escapes may make its text longer. */
export const maxItemCharacters = 4 * 1024 * 1024;

export const tooLongIssue = 'It is longer than 4 MiB: is each task on a line of its own?';

const checkLength = (number: number, characters: number): void => {
  if (characters > maxItemCharacters) throw new InputError(number, tooLongIssue);
};

/** For a line that cannot be read. A CR does not end a line, because valid JSON may have it as white space. */
export const findLineEndIssue = (line: string): string | null =>
  /(?:["\]}\d]|true|false|null)[ \t]*\r\s*["[{\dtfn-]/.test(line)
    ? 'Lines must end with LF or CR LF, not with CR alone: convert the line ends.'
    : null;

/** `jq -c .` alone would make one task of an export that wraps all its messages in one object. */
export const oneLineAdvice = `Put each task on a line of its own. For a list in an object, such as {"Messages":[…]}, use jq -c '.Messages[]'.`;

/** Throws an InputError for the first line of indented JSON, because some of its later lines are valid on their own. */
const checkFirstLine = ({ number, text }: InputItem): void => {
  const line = text.trim();
  if (!/^[[{]/.test(line) || !/[[{]$/.test(line)) return;
  const advice = line.startsWith('[') ? 'For one JSON array, use --array.' : oneLineAdvice;
  throw new InputError(number, `The JSON spans several lines. ${advice}`);
};

/** Reads the lines that are not blank. It holds one line at most. */
export const readLines = (source: AsyncIterable<Uint8Array>): AsyncGenerator<InputItem> =>
  splitLines(decode(source));

/** The same of a decoded text. */
export async function* splitLines(texts: AsyncIterable<string>): AsyncGenerator<InputItem> {
  let incomplete = '';
  let number = 1;
  let isFirst = true;
  for await (const text of texts) {
    const lines = text.split('\n');
    lines[0] = `${incomplete}${lines[0]}`;
    incomplete = lines.pop() ?? '';
    for (const line of lines) {
      if (line.trim() !== '') {
        if (isFirst) checkFirstLine({ number, text: line });
        isFirst = false;
        yield { number, text: line };
      }
      number += 1;
    }
    const issue = incomplete.length > maxItemCharacters ? findLineEndIssue(incomplete) : null;
    if (issue !== null) throw new InputError(number, issue);
    checkLength(number, incomplete.length);
  }
  if (incomplete.trim() !== '') yield { number, text: incomplete };
}

const beforeMarkOfString = /[^"\\\r\n]*/y;
const beforeMarkOfArray = /[^"[\]{},\r\n]*/y;
/** Also passes whole strings without escapes. The bound keeps the stack of the regular expression small. */
const beforeMarkOfElement = /[^"[\]{}\r\n]*(?:"[^"\\\r\n]*"[^"[\]{}\r\n]*){0,1000}/y;

/** Splits a JSON array into the texts of its elements, without parsing them. */
class ArraySplitter {
  #depth = 0;
  #isInString = false;
  #isEscaped = false;
  #hasStarted = false;
  #element = '';
  #previous = '';
  #line = 1;
  #elementLine = 1;
  number = 1;

  /** Takes the next chunk and yields the elements that it completes. */
  *split(text: string): Generator<InputItem> {
    let start = 0;
    for (let at = 0; at < text.length; at += 1) {
      if (this.#depth > 0 && !this.#isEscaped) {
        const next = this.#nextMark(text, at);
        if (next > at) this.#previous = '';
        at = next;
      }
      const character = text.charAt(at);
      if (character === '') break;
      if (character === '\r' || (character === '\n' && this.#previous !== '\r')) this.#line += 1;
      this.#previous = character;
      const endsElement = this.#endsElement(character);
      if (endsElement) {
        const element = this.#element + text.slice(start, at);
        const isEmptyArray = character === ']' && this.number === 1 && element.trim() === '';
        if (!isEmptyArray) yield { number: this.number, text: element, line: this.#elementLine };
        this.number += 1;
        this.#element = '';
      }
      if (endsElement || this.#depth === 0) [start, this.#elementLine] = [at + 1, this.#line];
      this.#advance(character);
    }
    this.#element += text.slice(start);
    checkLength(this.number, this.#element.length);
  }

  /** Throws unless the array has ended. */
  end(): void {
    if (!this.#hasStarted) throw this.#notAnArray();
    if (this.#depth !== 0) throw new InputError(this.number, 'The array has no closing bracket.');
  }

  /** The offset of the next character that can change the state, or the end of the text. */
  #nextMark(text: string, from: number): number {
    const outside = this.#depth === 1 ? beforeMarkOfArray : beforeMarkOfElement;
    const skipped = this.#isInString ? beforeMarkOfString : outside;
    skipped.lastIndex = from;
    skipped.test(text);
    return skipped.lastIndex;
  }

  #endsElement(character: string): boolean {
    return this.#depth === 1 && !this.#isInString && (character === ',' || character === ']');
  }

  #notAnArray(): InputError {
    return new InputError(this.number, 'The input is not one JSON array.');
  }

  #advance(character: string): void {
    if (this.#isInString) {
      if (this.#isEscaped) this.#isEscaped = false;
      else if (character === '\\') this.#isEscaped = true;
      else if (character === '"') this.#isInString = false;
      return;
    }
    if (this.#depth === 0 && character.trim() !== '') {
      if (character === '{' && !this.#hasStarted)
        throw new InputError(
          this.number,
          `The input is not one JSON array: leave --array out. ${oneLineAdvice}`,
        );
      if (character !== '[' || this.#hasStarted) throw this.#notAnArray();
      this.#hasStarted = true;
    }
    if (this.#depth === 1 && character === '}')
      throw new InputError(this.number, `A } in line ${this.#line} has no matching {.`);
    if (character === '"') this.#isInString = true;
    else if (character === '[' || character === '{') this.#depth += 1;
    else if (character === ']' || character === '}') this.#depth -= 1;
  }
}

/** Reads the elements of a JSON array. It holds one element at most. */
export async function* readElements(source: AsyncIterable<Uint8Array>): AsyncGenerator<InputItem> {
  const splitter = new ArraySplitter();
  for await (const text of decode(source)) yield* splitter.split(text);
  splitter.end();
}
