import { findNumberTextIssue, limits, maxNumberCharacters } from '@spool/contracts';
import { payloadTooLarge, validationFailed } from '../shared/spool-error.js';

const quote = 0x22;
const comma = 0x2c;
const minus = 0x2d;
const point = 0x2e;
const zero = 0x30;
const nine = 0x39;
const colon = 0x3a;
const openBracket = 0x5b;
const backslash = 0x5c;
const closeBracket = 0x5d;
const openBrace = 0x7b;
const closeBrace = 0x7d;
/** The first letters of true, false and null. */
const firstLetters: ReadonlySet<number> = new Set([0x74, 0x66, 0x6e]);
/** The bytes of a number besides its digits and its point. */
const otherNumberBytes: ReadonlySet<number> = new Set([minus, 0x2b, 0x45, 0x65]);

/** Any number with up to 15 significant digits survives a round trip through a double. */
const exactCharacters = 15;
export const numberForm = /^-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?$/;

/** Returns why a number is refused, or null. Malformed numbers are left to the parser, unless they are too long. */
const findLoss = (text: string): string | null => {
  const issue = findNumberTextIssue(text);
  return issue !== null && (text.length > maxNumberCharacters || numberForm.test(text)) ? issue : null;
};

/** The request fields that can hold arbitrary JSON. */
export const jsonMembers: ReadonlySet<string> = new Set(['payload', 'result', 'progress']);

/**
 * Which numbers are kept exactly as written, subject only to a length limit. The value `members` means the numbers
 * inside {@link jsonMembers}.
 */
export type KeptNumbers = 'none' | 'members' | 'all';

/** The byte range of one batch item within a request body. */
export interface ItemSpan {
  readonly start: number;
  end: number;
  /** The item's JSON Pointer. */
  readonly path: string;
  /** The total number of object keys in the item, at any depth. */
  members: number;
}

/** A payload in a batch is nested three levels deep: in the body, the list and the item. */
const levelsAroundPayload = 3;
/**
 * The maximum nesting depth of a body. The extra 2 allow for a follow-up task, whose payload is nested two levels
 * deeper. The request's schema later checks the exact depth of each payload.
 */
const mostLevels = limits.payloadLevels + levelsAroundPayload + 2;
/**
 * The maximum number of JSON values in a body or batch item. A value takes at least two bytes with its separator, so no
 * payload within the size limit can exceed this.
 */
export const mostValues = limits.payloadBytes / 2 + 1_000;
/**
 * The maximum number of items in all lists of a body. It is twice the batch limit, because an exchange has both a
 * `complete` and a `fail` list.
 */
const mostItems = 2 * limits.batchItems;
const shownKeyCharacters = 200;

/** An object or array that is open at the current scan position. */
interface Level {
  isArray: boolean;
  /** For an array, the index of the current element. */
  index: number;
  /** For an object, the byte range of the current key. */
  keyStart: number;
  keyEnd: number;
  /** Whether the current key is one of {@link jsonMembers}. Computed lazily, and null until then. */
  isJsonMember: boolean | null;
  /** The object's keys so far. Null unless the scan is looking for duplicate keys. */
  keys: Set<string> | null;
}

const escapePointer = (segment: string): string => segment.replaceAll('~', '~0').replaceAll('/', '~1');

/**
 * Scans a JSON body as its bytes arrive, before parsing. The scan limits the nesting depth and the number of values,
 * rejects numbers that parsing would change, and locates batch items. All other errors are left to the parser.
 */
export class JsonScan {
  /** The items in the lists of a batch. */
  readonly items: ItemSpan[] = [];
  /** The total number of object keys seen so far. */
  members = 0;
  private readonly chunks: Buffer[] = [];
  private readonly levels: Level[] = [];
  private depth = 0;
  private item: ItemSpan | null = null;
  /** The JSON Pointer to the list that contains the current item. */
  private listPath = '';
  private itemMembers = 0;
  private values = 0;
  private itemValues = 0;
  /** The number of bytes before the current chunk. */
  private offset = 0;
  private isInString = false;
  private isEscaped = false;
  private stringStart = 0;
  private stringEnd = 0;
  /** The beginning of a number that continues in the next chunk. */
  private number = '';

  /**
   * `purpose` selects extra work: `batch` records where each batch item is, `duplicates` rejects an object that repeats
   * a key, and `one` does neither.
   */
  constructor(
    private readonly purpose: 'one' | 'batch' | 'duplicates',
    readonly keptNumbers: KeptNumbers = 'none',
  ) {}

  /** Scans the next chunk. Throws `validation_failed` or `payload_too_large` if the body exceeds a limit. */
  write(chunk: Buffer): void {
    this.chunks.push(chunk);
    let at = 0;
    while (at < chunk.length) {
      if (this.isInString) at = this.skipString(chunk, at);
      else if (this.number !== '') at = this.skipNumber(chunk, at);
      else at = this.skipToken(chunk, at);
    }
    this.offset += chunk.length;
  }

  /** Finishes the scan and returns the whole body. Throws `validation_failed` if the body ends in a refused number. */
  end(): Buffer {
    this.checkNumber(this.number);
    const [first] = this.chunks;
    return first !== undefined && this.chunks.length === 1 ? first : Buffer.concat(this.chunks);
  }

  private skipString(chunk: Buffer, from: number): number {
    let at = from;
    if (this.isEscaped) {
      this.isEscaped = false;
      at += 1;
    }
    for (; at < chunk.length; at += 1) {
      const byte = chunk[at];
      if (byte === quote) {
        this.isInString = false;
        this.stringEnd = this.offset + at + 1;
        return at + 1;
      }
      if (byte === backslash) at += 1;
    }
    this.isEscaped = at > chunk.length;
    return chunk.length;
  }

  private skipToken(chunk: Buffer, at: number): number {
    const byte = chunk[at] ?? 0;
    switch (byte) {
      case quote:
        this.startValue(at);
        this.isInString = true;
        this.stringStart = this.offset + at;
        break;
      case openBrace:
      case openBracket:
        this.startValue(at);
        this.open(byte === openBracket);
        break;
      case closeBrace:
      case closeBracket:
        if (this.depth === 2) this.endItem(at);
        this.depth = Math.max(0, this.depth - 1);
        break;
      case comma:
        if (this.depth === 2) this.endItem(at);
        this.next();
        break;
      case colon:
        this.endKey();
        break;
      default:
        if (byte === minus || (byte >= zero && byte <= nine)) {
          this.startValue(at);
          return this.skipNumber(chunk, at);
        }
        if (firstLetters.has(byte)) this.startValue(at);
    }
    return at + 1;
  }

  private skipNumber(chunk: Buffer, from: number): number {
    let at = from;
    // A short number of only digits and a point (`isPlain`) needs no check for lost precision. Skip a leading minus so
    // that negative numbers qualify too, unless they start with `-0`.
    if (chunk[at] === minus && (chunk[at + 1] ?? 0) > zero && this.number === '') at += 1;
    let isPlain = this.number === '';
    for (; at < chunk.length; at += 1) {
      const byte = chunk[at] ?? 0;
      if ((byte >= zero && byte <= nine) || byte === point) continue;
      if (!otherNumberBytes.has(byte)) break;
      isPlain = false;
    }
    if (at < chunk.length && isPlain && at - from <= exactCharacters) return at;
    // Keep only slightly more characters than a valid number can have. That is enough to detect one that is too long.
    const text = this.number + chunk.toString('latin1', from, Math.min(at, from + maxNumberCharacters + 1));
    if (at === chunk.length) this.number = text.slice(0, maxNumberCharacters + 1);
    else {
      this.checkNumber(text);
      this.number = '';
    }
    return at;
  }

  private checkNumber(text: string): void {
    if (text === '' || (this.keptNumbers !== 'none' && this.canKeep(text))) return;
    const loss = findLoss(text);
    if (loss === null) return;
    const message = this.canKeep(text)
      ? `${loss} To keep the number as it is, send the header "Spool-Numbers: exact".`
      : loss;
    throw validationFailed([{ path: this.path(), message }]);
  }

  private canKeep(number: string): boolean {
    if (number.length > maxNumberCharacters) return false;
    return (
      this.keptNumbers === 'all' ||
      this.levels.some(
        (level, depth) =>
          depth < this.depth && !level.isArray && (level.isJsonMember ??= jsonMembers.has(this.keyOf(level))),
      )
    );
  }

  private startValue(at: number): void {
    if (this.depth === 2 && this.item === null && this.purpose === 'batch') this.startItem(at);
    if (this.item === null) this.values += 1;
    else this.itemValues += 1;
    if (this.values <= mostValues && this.itemValues <= mostValues) return;
    const message = `This has more than ${limits.payloadBytes / 2} values: store them elsewhere and send a reference.`;
    throw payloadTooLarge([{ path: this.path(this.item === null ? 1 : levelsAroundPayload), message }]);
  }

  private startItem(at: number): void {
    const list = this.levels[1];
    if (list?.isArray !== true) return;
    if (list.index >= limits.batchItems || this.items.length >= mostItems) {
      const message = `This must have at most ${limits.batchItems} items.`;
      throw validationFailed([{ path: this.path(1), message }]);
    }
    if (list.index === 0) this.listPath = this.path(1);
    this.item = { start: this.offset + at, end: 0, path: `${this.listPath}/${list.index}`, members: 0 };
    this.itemMembers = this.members;
    this.itemValues = 0;
  }

  private endItem(at: number): void {
    const { item } = this;
    if (item === null) return;
    item.end = this.offset + at;
    item.members = this.members - this.itemMembers;
    this.item = null;
    this.items.push(item);
    if (item.end - item.start <= limits.itemBodyBytes) return;
    const message = `An item of a batch may have at most ${limits.itemBodyBytes / 1_048_576} MiB: store its data elsewhere and send a reference.`;
    throw payloadTooLarge([{ path: item.path, message }]);
  }

  private open(isArray: boolean): void {
    if (this.depth >= mostLevels) {
      const message = `A value may be nested at most ${limits.payloadLevels} levels deep: flatten the value.`;
      throw validationFailed([{ path: this.path(), message }]);
    }
    const level = (this.levels[this.depth] ??= {
      isArray,
      index: 0,
      keyStart: 0,
      keyEnd: 0,
      isJsonMember: null,
      keys: null,
    });
    level.isArray = isArray;
    level.index = 0;
    level.keyStart = 0;
    level.keyEnd = 0;
    if (this.purpose === 'duplicates') level.keys = new Set();
    this.depth += 1;
  }

  private next(): void {
    const level = this.levels[this.depth - 1];
    if (level !== undefined) level.index += 1;
  }

  private endKey(): void {
    const level = this.levels[this.depth - 1];
    if (level === undefined) return;
    this.members += 1;
    level.keyStart = this.stringStart;
    level.keyEnd = this.stringEnd;
    level.isJsonMember = null;
    if (this.purpose !== 'duplicates') return;
    const key = this.keyOf(level);
    if (level.keys?.has(key) === true) {
      const message = `"${key.slice(0, shownKeyCharacters)}" appears twice: send each field once.`;
      throw validationFailed([{ path: this.path(), message }]);
    }
    level.keys?.add(key);
  }

  /** The JSON Pointer to the current value, or to its ancestor at `depth`. */
  private path(depth = this.depth): string {
    const levels = this.levels.slice(0, Math.min(depth, this.depth));
    return levels
      .map((level) => {
        if (level.isArray) return `/${level.index}`;
        return level.keyEnd === 0 ? '' : `/${escapePointer(this.keyOf(level).slice(0, shownKeyCharacters))}`;
      })
      .join('');
  }

  private keyOf({ keyStart, keyEnd }: Level): string {
    const parts: Buffer[] = [];
    let start = 0;
    for (const chunk of this.chunks) {
      if (start < keyEnd && start + chunk.length > keyStart)
        parts.push(chunk.subarray(Math.max(0, keyStart - start), keyEnd - start));
      start += chunk.length;
    }
    const text = String(parts.length === 1 ? parts[0] : Buffer.concat(parts));
    if (text !== '' && !text.includes('\\')) return text.slice(1, -1);
    try {
      return String(JSON.parse(text));
    } catch {
      return text;
    }
  }
}
