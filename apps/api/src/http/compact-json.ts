/**
 * A fast path for parsing requests. Payloads are stored as `JSON.stringify(JSON.parse(sent))`. For a typical payload, a
 * single pass can validate the text and produce the same output without allocating thousands of values. This module
 * gives up on anything unusual or invalid, so all errors still come from the regular parser. It shortens a whole enqueue
 * by about a sixth for payloads of 2 to 20 KiB, and by two fifths for 200 KiB.
 */
import { findNumberTextIssue, isPlainNumber, limits, PreparedJson } from '@spool/contracts';
import { jsonMembers, numberForm } from './json-scan.js';

const space = 0x20;
const quote = 0x22;
const comma = 0x2c;
const zero = 0x30;
const nine = 0x39;
const colon = 0x3a;
const openBracket = 0x5b;
const backslash = 0x5c;
const closeBracket = 0x5d;
const openBrace = 0x7b;
const closeBrace = 0x7d;
const point = 0x2e;
const literals: ReadonlyMap<number, string> = new Map(
  ['true', 'false', 'null'].map((word) => [word.charCodeAt(0), word]),
);
/**
 * The maximum number of keys per object. Beyond it the compactor gives up, because its duplicate check is quadratic.
 */
const mostKeys = 200;
/** Any number with up to 15 significant digits survives a round trip through a double. */
const exactDigits = 15;

const isDigit = (code: number): boolean => code >= zero && code <= nine;
const isSpace = (code: number): boolean => code === space || code === 0x0a || code === 0x0d || code === 0x09;
/** A digit, a point, a sign or the letter of an exponent. */
const isOfNumber = (code: number): boolean =>
  isDigit(code) || code === point || code === 0x2d || code === 0x2b || code === 0x65 || code === 0x45;

export interface Compacting {
  /** Whether the body is a batch, whose items can each have a payload, result or progress. */
  readonly isBatch: boolean;
  readonly keepsNumbers: boolean;
}

/**
 * Validates and compacts JSON text in one pass. Each parsing method consumes one JSON construct, and returns false if
 * the text must be left to the regular parser.
 */
class Compactor {
  /** The extracted payloads, results and progress as compact JSON. The output refers to them as `[0]`, `[1]`, etc. */
  readonly members: string[] = [];
  private at = 0;
  private output = '';
  /** The position up to which the input has been copied to the output. */
  private copied = 0;
  /** The hashes of the keys of all open objects. */
  private readonly keyHashes: number[] = [];
  private keyCount = 0;

  constructor(
    private readonly text: string,
    private readonly options: Compacting,
  ) {}

  run(): string | null {
    if (this.next() !== openBrace || !this.object(1, true) || !Number.isNaN(this.next())) return null;
    return this.takeOutput();
  }

  /** Reads any JSON value. `hasItems` is true if the value may be a batch's list of items, or one of those items. */
  private value(depth: number, hasItems = false): boolean {
    const code = this.next();
    if (code === quote) return this.string();
    if (code === openBrace) return this.object(depth + 1, hasItems && depth === 2);
    if (code === openBracket) return this.array(depth + 1, hasItems && depth === 1);
    if (isOfNumber(code)) return this.number();
    const literal = literals.get(code);
    if (literal === undefined || !this.text.startsWith(literal, this.at)) return false;
    this.at += literal.length;
    return true;
  }

  /**
   * Reads an object. `isTask` is true for the request body and for an item of a batch. The `payload`, `result` and
   * `progress` of such an object are extracted into `members`.
   */
  private object(depth: number, isTask: boolean): boolean {
    this.at += 1;
    if (depth > limits.payloadLevels) return false;
    if (this.take(closeBrace)) return true;
    const firstKey = this.keyCount;
    do {
      if (this.next() !== quote) return false;
      const start = this.at + 1;
      if (!this.key(firstKey)) return false;
      const isJsonMember = isTask && jsonMembers.has(this.text.slice(start, this.at - 1));
      if (!this.take(colon)) return false;
      if (!(isJsonMember ? this.jsonMember(depth) : this.value(depth, depth === 1 && this.options.isBatch)))
        return false;
    } while (this.take(comma));
    this.keyCount = firstKey;
    return this.take(closeBrace);
  }

  private array(depth: number, hasItems: boolean): boolean {
    this.at += 1;
    if (depth > limits.payloadLevels) return false;
    if (this.take(closeBracket)) return true;
    do if (!this.value(depth, hasItems)) return false;
    while (this.take(comma));
    return this.take(closeBracket);
  }

  private jsonMember(depth: number): boolean {
    const code = this.next();
    if (code !== openBrace && code !== openBracket) return this.value(depth);
    const before = this.takeOutput();
    if (!this.value(depth)) return false;
    const index = this.members.push(this.takeOutput()) - 1;
    this.output = `${before}[${index}]`;
    return true;
  }

  private key(firstKey: number): boolean {
    const { text, keyHashes } = this;
    let at = this.at + 1;
    // Give up on a key that starts with a digit, because `JSON.parse` moves integer keys to the front.
    if (isDigit(text.charCodeAt(at)) || this.keyCount - firstKey === mostKeys) return false;
    let hash = 0;
    for (let code = text.charCodeAt(at); code !== quote; code = text.charCodeAt(++at)) {
      if (!(code >= space) || code === backslash) return false;
      hash = (Math.imul(hash, 131) + code) & 0x3fff_ffff;
    }
    this.at = at + 1;
    // Equal hashes probably mean a duplicate key. Give up, so that the regular parser reports it.
    for (let key = firstKey; key < this.keyCount; key += 1) if (keyHashes[key] === hash) return false;
    keyHashes[this.keyCount++] = hash;
    return true;
  }

  private string(): boolean {
    const { text, at: start } = this;
    let at = start + 1;
    let hasEscapes = false;
    for (let code = text.charCodeAt(at); code !== quote; code = text.charCodeAt(++at)) {
      // Give up on a control character. The negated test also catches the end of the text, where `code` is NaN.
      if (!(code >= space)) return false;
      if (code !== backslash) continue;
      hasEscapes = true;
      at += 1;
    }
    this.at = at + 1;
    if (!hasEscapes) return true;
    try {
      this.replace(start, JSON.stringify(JSON.parse(text.slice(start, this.at))));
      return true;
    } catch {
      return false;
    }
  }

  private number(): boolean {
    const { text, at: start } = this;
    let at = start;
    while (isDigit(text.charCodeAt(at))) at += 1;
    const startsWithZero = text.charCodeAt(start) === zero;
    let isShortest = at === start + 1 || (at > start && !startsWithZero);
    if (text.charCodeAt(at) === point) {
      do at += 1;
      while (isDigit(text.charCodeAt(at)));
      const last = text.charCodeAt(at - 1);
      isShortest &&= !startsWithZero && last !== zero && last !== point;
    }
    const end = at;
    while (isOfNumber(text.charCodeAt(at))) at += 1;
    this.at = at;
    // Fast path: a short number without a sign, exponent or redundant zero is already in canonical form.
    if (isShortest && at === end && at - start <= exactDigits) return true;
    const number = text.slice(start, at);
    if (isPlainNumber(number)) return true;
    if (this.options.keepsNumbers || !numberForm.test(number) || findNumberTextIssue(number) !== null)
      return false;
    this.replace(start, String(Number(number)));
    return true;
  }

  /** Skips white space, and returns the code of the next character. */
  private next(): number {
    const { text, at: start } = this;
    if (text.charCodeAt(start) > space) return text.charCodeAt(start);
    while (isSpace(text.charCodeAt(this.at))) this.at += 1;
    this.replace(start, '');
    return text.charCodeAt(this.at);
  }

  private take(code: number): boolean {
    if (this.next() !== code) return false;
    this.at += 1;
    return true;
  }

  /** Writes `replacement` to the output in place of the input between `start` and the current position. */
  private replace(start: number, replacement: string): void {
    this.output += this.text.slice(this.copied, start) + replacement;
    this.copied = this.at;
  }

  private takeOutput(): string {
    this.replace(this.at, '');
    const { output } = this;
    this.output = '';
    return output;
  }
}

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Parses a request body or an item of a batch. Objects and arrays in `payload`, `result` and `progress` stay as text,
 * wrapped in a {@link PreparedJson}. Returns null if the text needs the regular parser.
 */
export const parseCompact = (text: string, options: Compacting): Record<string, unknown> | null => {
  const compactor = new Compactor(text, options);
  const frame = compactor.run();
  const body: unknown = frame === null ? null : JSON.parse(frame);
  if (!isRecord(body)) return null;
  const lists = options.isBatch ? Object.values(body).filter((value) => Array.isArray(value)) : [];
  for (const task of [body, ...lists.flat().filter(isRecord)])
    for (const name of jsonMembers) {
      const place = task[name];
      if (Array.isArray(place))
        task[name] = new PreparedJson(null, () => compactor.members[Number(place[0])] ?? '');
    }
  return body;
};
