import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { addAbortSignal } from 'node:stream';
import { isObject, issueMessage, newTask, type NewTaskInput } from '@spool/contracts';
import { messageOf, usageError } from '../errors.js';
import type { Terminal } from '../terminal.js';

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
  const found = await stat(file).catch((error: unknown) => {
    throw usageError(`${file} cannot be read: ${messageOf(error)}`);
  });
  return sourceOf(createReadStream(file, { signal }), found.isFile() ? found.size : null);
};

/** The text of a line, element or argument, with its number from 1. */
export interface InputItem {
  readonly number: number;
  readonly text: string;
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
const maxItemCharacters = 4 * 1024 * 1024;

const checkLength = (number: number, text: string): void => {
  if (text.length <= maxItemCharacters) return;
  throw new InputError(number, 'It is longer than 4 MiB: is each task on a line of its own?');
};

/** Decodes UTF-8; refuses invalid bytes. */
async function* decode(source: AsyncIterable<Uint8Array>, numberNow: () => number): AsyncGenerator<string> {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  const textOf = (chunk: Uint8Array, stream: boolean): string => {
    try {
      return decoder.decode(chunk, { stream });
    } catch {
      throw new InputError(numberNow(), 'It is not UTF-8.');
    }
  };
  for await (const chunk of source) yield textOf(chunk, true);
  yield textOf(new Uint8Array(), false);
}

/** Reads the lines that are not blank. It holds one line at most. */
export async function* readLines(source: AsyncIterable<Uint8Array>): AsyncGenerator<InputItem> {
  let incomplete = '';
  let number = 1;
  for await (const text of decode(source, () => number)) {
    const lines = `${incomplete}${text}`.split('\n');
    incomplete = lines.pop() ?? '';
    for (const line of lines) {
      if (line.trim() !== '') yield { number, text: line };
      number += 1;
    }
    checkLength(number, incomplete);
  }
  if (incomplete.trim() !== '') yield { number, text: incomplete };
}

/** Splits a JSON array into the texts of its elements, without parsing them. */
class ArraySplitter {
  #depth = 0;
  #isInString = false;
  #isEscaped = false;
  #hasStarted = false;
  #element = '';
  number = 1;

  /** Takes the next chunk and returns the elements that it completes. */
  split(text: string): InputItem[] {
    const items: InputItem[] = [];
    for (const character of text) {
      if (this.#endsElement(character)) {
        const isEmptyArray = character === ']' && this.#element.trim() === '' && this.number === 1;
        if (!isEmptyArray) items.push({ number: this.number, text: this.#element });
        this.number += 1;
        this.#element = '';
      } else if (this.#depth > 0 || this.#isInString) this.#element += character;
      this.#advance(character);
    }
    checkLength(this.number, this.#element);
    return items;
  }

  /** Throws unless the array has ended. */
  end(): void {
    if (!this.#hasStarted) throw this.#notAnArray();
    if (this.#depth !== 0) throw new InputError(this.number, 'The array does not end.');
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
      if (character !== '[' || this.#hasStarted) throw this.#notAnArray();
      this.#hasStarted = true;
    }
    if (character === '"') this.#isInString = true;
    else if (character === '[' || character === '{') this.#depth += 1;
    else if (character === ']' || character === '}') this.#depth -= 1;
  }
}

/** Reads the elements of a JSON array. It holds one element at most. */
export async function* readElements(source: AsyncIterable<Uint8Array>): AsyncGenerator<InputItem> {
  const splitter = new ArraySplitter();
  for await (const text of decode(source, () => splitter.number)) yield* splitter.split(text);
  splitter.end();
}

/** How items become tasks. */
export interface ItemFormat {
  /** Whether an item is a whole task, or only a payload. */
  readonly isWholeTask: boolean;
  /** The fields of tasks that do not set them. */
  readonly defaults: Omit<NewTaskInput, 'payload'>;
  /** The prefix of dedup keys, which end with the item's number; null for none. */
  readonly dedupPrefix: string | null;
}

/** A valid task, or the issue of an invalid item. */
export type ParsedTask =
  | { readonly number: number; readonly task: NewTaskInput; readonly bytes: number }
  | { readonly number: number; readonly issue: string };

/** Parses an item and validates it as the service does. */
export const parseTask = ({ number, text }: InputItem, format: ItemFormat): ParsedTask => {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    return { number, issue: `It is no JSON: ${messageOf(error)}` };
  }
  if (format.isWholeTask && !isObject(value))
    return {
      number,
      issue: 'It is no task: an object with a payload. Leave --tasks out if it is a payload.',
    };
  const fields = format.isWholeTask && isObject(value) ? value : { payload: value };
  const dedup = format.dedupPrefix === null ? {} : { dedupKey: `${format.dedupPrefix}${number}` };
  const task = { ...format.defaults, ...dedup, ...fields };
  const checked = newTask.safeParse(task, { error: issueMessage });
  // The schema has validated it.
  if (checked.success) return { number, task: task as NewTaskInput, bytes: text.length };
  const [issue] = checked.error.issues;
  const path = (issue?.path ?? []).map((part) => `/${String(part)}`).join('');
  return { number, issue: `${path === '' ? '' : `${path}: `}${issue?.message ?? 'It is no task.'}` };
};
