import { findNumberTextIssue, isPlainNumber, maxNumberCharacters, replaceNumbers } from '@spool/contracts';
import { brand } from './errors.js';
import { isRecord } from './json.js';
import {
  exactNumbersIn,
  isDataName,
  isMapName,
  layOut,
  mayExceedDouble,
  quoteLongNumbers,
  replaceData,
} from './json-tokens.js';

/**
 * The key of a global callback that stands in for `JSON.rawJSON`, which refuses objects. While {@link serialize} runs,
 * each JsonText passes its text to the callback and gets a placeholder, which is replaced with that text afterwards.
 * The callback is global so that it also works for a JsonText from another copy of this package.
 */
const hook = Symbol.for('@spool/client/placeholderOf');
const shared: typeof globalThis & { [hook]?: ((text: string) => string) | undefined } = globalThis;

/**
 * Returns a random placeholder that will not occur in real data. It avoids `randomUUID`, which browsers offer only with
 * HTTPS.
 */
const randomMark = (): string => globalThis.crypto.getRandomValues(new Uint32Array(4)).join('-');

/**
 * A payload, result or progress as JSON text, or any part of such a value. Spool keeps its numbers exactly as they
 * are written.
 *
 * The client sends the header `Spool-Numbers: exact` when a JsonText needs it. If Spool does not confirm the header,
 * the numbers may have been rounded, and the client warns once. The client refuses a plain number that JavaScript may
 * have rounded already, such as `2 ** 60`, even beside a JsonText.
 *
 * @see `libs/client/README.md#exact-numbers`
 */
export class JsonText {
  static {
    brand(this, 'JsonText');
  }

  /** Throws a SyntaxError unless the text is one JSON value. */
  constructor(readonly text: string) {
    // A number is refused, because it may have been rounded already.
    if (typeof text !== 'string')
      throw new TypeError('A JsonText takes a string: use JsonText.from for a value.');
    JSON.parse(text);
  }

  /**
   * Returns a value as a JsonText. Any JsonText inside the value keeps its exact numbers. `JSON.stringify` does not
   * keep them, because it writes the result of {@link parse}.
   */
  static from(value: unknown): JsonText {
    // The constructor would parse a text that is known to be JSON.
    return Object.assign(new JsonText('0'), { text: serialize(value).text });
  }

  /** Parses the text. A number that a double cannot hold is returned as a string. */
  parse(): unknown {
    return JSON.parse(mayExceedDouble(this.text) ? quoteLongNumbers(this.text) : this.text);
  }

  /**
   * Parses the text, but keeps a number as a JsonText if parsing would change it. You can edit the result and send it
   * again without losing precision.
   */
  parseExact(): unknown {
    const mark = randomMark();
    const marked = replaceNumbers(this.text, (number) =>
      isPlainNumber(number) ? number : `"${mark}${number}"`,
    );
    // A reviver makes parsing several times slower, so only a text with such numbers gets one.
    if (marked === this.text) return JSON.parse(marked);
    return JSON.parse(marked, (_name, value: unknown) =>
      typeof value === 'string' && value.startsWith(mark) ? new JsonText(value.slice(mark.length)) : value,
    );
  }

  /** The text, indented by `indent` spaces per level. Without `indent`, the text has no white space. */
  format(indent = 0): string {
    return layOut(this.text, indent);
  }

  toString(): string {
    return this.text;
  }

  /** `JSON.stringify` writes the value of {@link parse}. */
  toJSON(): unknown {
    return shared[hook]?.(this.text) ?? this.parse();
  }
}

/** A value that has been serialised for a request. */
export interface Serialized {
  readonly text: string;
  /** Whether a JsonText in the value needs the header `Spool-Numbers: exact`. */
  readonly isExact: boolean;
  /**
   * An error message if the value has exact numbers, but also an ordinary number that JavaScript may have rounded.
   * Spool normally refuses such a number, but not with the header `Spool-Numbers: exact`, so the client must refuse it.
   */
  readonly roundedIssue: string | null;
}

const firstIssueOf = (numbers: readonly string[]): string | null =>
  numbers.map(findNumberTextIssue).find((issue) => issue !== null) ?? null;

/** Escapes lone surrogates, which UTF-8 cannot encode. */
const escapeSurrogates = (text: string): string =>
  text.replace(/\p{Surrogate}/gu, (half) => JSON.stringify(half).slice(1, -1));

/** Serialises a value, and embeds the text of each JsonText. Throws a TypeError if the value has no JSON form. */
export const serialize = (value: unknown): Serialized => {
  const texts: string[] = [];
  let placeholder = '';
  let frame: string | undefined;
  const outer = shared[hook];
  shared[hook] = (text) => {
    texts.push(escapeSurrogates(text));
    return (placeholder ||= randomMark());
  };
  try {
    frame = JSON.stringify(value);
  } finally {
    shared[hook] = outer;
  }
  if (frame === undefined) throw new TypeError('This value has no JSON text.');
  if (texts.length === 0) return { text: frame, isExact: false, roundedIssue: null };
  const parts = frame.split(`"${placeholder}"`);
  if (parts.length !== texts.length + 1)
    throw new TypeError('A toJSON method cannot pass a JsonText to JSON.stringify: use JsonText.from.');
  const isExact = texts.some((text) => exactNumbersIn(text).length > 0);
  return {
    text: parts.map((part, index) => part + (texts[index] ?? '')).join(''),
    isExact,
    roundedIssue: isExact ? firstIssueOf(exactNumbersIn(frame)) : null,
  };
};

/**
 * Parses a serialised value for validation. Each exact number is replaced by a string of the same JSON length, so that
 * size limits still apply. Throws a TypeError for a number that cannot be sent.
 */
export const standInOf = ({ text, isExact, roundedIssue }: Serialized): unknown => {
  if (!isExact) return JSON.parse(text);
  const issue =
    roundedIssue ?? firstIssueOf(exactNumbersIn(text).filter(({ length }) => length > maxNumberCharacters));
  if (issue !== null) throw new TypeError(issue);
  return JSON.parse(
    replaceNumbers(text, (number) => (isPlainNumber(number) ? number : `"${number.slice(2)}"`)),
  );
};

/** Parses a request or a response. The raw text of each payload, result and progress is parsed by `read`. */
export const parseWith = (text: string, read: (data: string) => unknown): unknown => {
  const plain: unknown = JSON.parse(text);
  const values: unknown[] = [];
  const frame = replaceData(text, (data) => String(values.push(read(data)) - 1));
  if (values.length === 0) return plain;
  const root: unknown = JSON.parse(frame);
  const containers = [root].filter(isRecord);
  for (const container of containers) {
    for (const [name, member] of Object.entries(container)) {
      if (isDataName(name)) Reflect.set(container, name, values[Number(member)]);
      else if (isRecord(member) && !isMapName(name)) containers.push(member);
    }
  }
  return root;
};

/** Parses a task, such as a line of an export or the body of a push. Each payload, result and progress is a JsonText. */
export const parseKeepingPayloads = (text: string): unknown => parseWith(text, (data) => new JsonText(data));

/** Parses a response. In a payload, result or progress, a number that a double cannot hold becomes a string. */
export const parseWithoutRounding = (text: string): unknown => {
  const value: unknown = JSON.parse(text);
  return mayExceedDouble(text) ? JSON.parse(replaceData(text, quoteLongNumbers)) : value;
};

/** Parses a payload, result or progress if it is a JsonText. Any other value is returned unchanged. */
export const valueOf = (data: unknown): unknown => (data instanceof JsonText ? data.parse() : data);
