import { isUtf8 } from 'node:buffer';
import { limits, PreparedJson } from '@spool/contracts';
import { markNumbers, prepareExact } from '../shared/exact-json.js';
import { SpoolError, validationFailed } from '../shared/spool-error.js';
import { parseCompact } from './compact-json.js';
import { jsonMembers, JsonScan, type KeptNumbers } from './json-scan.js';

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const byteOrderMark = Buffer.from('\uFEFF');

export const invalidBody = (message: string, path = ''): SpoolError => validationFailed([{ path, message }]);

const decode = (bytes: Buffer, path: string): string => {
  try {
    return decoder.decode(bytes);
  } catch {
    throw invalidBody('The body is not UTF-8.', path);
  }
};

/**
 * Extracts the position from a `JSON.parse` error. The rest of its message is dropped, because it quotes the input,
 * which may be a payload.
 */
const positionOf = (error: unknown): string => {
  const [, position] = error instanceof Error ? (/at position ([0-9]+)/.exec(error.message) ?? []) : [];
  return position === undefined ? '' : ` (at position ${position})`;
};

const countMembers = (value: unknown): number => {
  if (typeof value !== 'object' || value === null) return 0;
  const children: unknown[] = Array.isArray(value) ? value : Object.values(value);
  let members = Array.isArray(value) ? 0 : children.length;
  for (const child of children) if (typeof child === 'object') members += countMembers(child);
  return members;
};

/** A slice of a request body. `members` is the number of object keys that {@link JsonScan} counted in the slice. */
interface JsonPart {
  readonly bytes: Buffer;
  readonly members: number;
  readonly path: string;
  readonly keptNumbers: KeptNumbers;
}

const parseText = (text: string, path: string): unknown => {
  try {
    const value: unknown = JSON.parse(text);
    return value;
  } catch (error) {
    throw invalidBody(`The body is not valid JSON${positionOf(error)}.`, path);
  }
};

/**
 * Throws `validation_failed` if an object has a duplicate key. `JSON.parse` drops duplicates silently, so this compares
 * the number of keys in `value` with the number that was counted in the raw bytes (`members`).
 */
const checkMembers = ({ bytes, members, path }: JsonPart, value: unknown): void => {
  if (countMembers(value) === members) return;
  try {
    new JsonScan('duplicates', 'all').write(bytes);
  } catch (error) {
    if (!(error instanceof SpoolError)) throw error;
    const issues = error.extras.errors ?? [];
    throw validationFailed(issues.map((issue) => ({ ...issue, path: `${path}${issue.path}` })));
  }
  throw invalidBody('A field appears twice: send each field once.', path);
};

const isContainer = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

/**
 * Copies every `payload`, `result` and `progress` field from `marked` into `value`. Both were parsed from the same
 * text, but `marked` preserves exact numbers (see `shared/exact-json.ts`). A field that is identical in both, such as a
 * string, is left alone, because it may just be a push header named `result`.
 */
const takeJsonMembers = (value: unknown, marked: unknown): void => {
  if (!isContainer(value) || !isContainer(marked)) return;
  for (const name of Object.keys(value)) {
    if (!jsonMembers.has(name)) takeJsonMembers(value[name], marked[name]);
    else if (value[name] !== marked[name]) value[name] = prepareExact(marked[name]);
  }
};

/**
 * Makes the payloads, results and progress in `value` keep their numbers exactly as written in `text`. Numbers in other
 * fields stay ordinary JavaScript numbers.
 */
const keepNumbers = (value: unknown, text: string): void => {
  const marked = markNumbers(text);
  if (marked !== text) takeJsonMembers(value, JSON.parse(marked));
};

/** Replaces a task's payload, result and progress with their JSON texts, so that the parsed values can be freed. */
const prepare = (task: unknown): unknown => {
  if (!isContainer(task) || Array.isArray(task)) return task;
  for (const name of jsonMembers)
    if (Object.hasOwn(task, name) && !(task[name] instanceof PreparedJson))
      task[name] = new PreparedJson(task[name]);
  return task;
};

/** Below this size, {@link parseCompact} is no faster than the regular parser. */
const compactFromBytes = 1_024;

const tryCompact = (
  text: string,
  { keptNumbers }: Pick<JsonPart, 'keptNumbers'>,
  isBatch: boolean,
): unknown =>
  text.length < compactFromBytes
    ? null
    : parseCompact(text, { isBatch, keepsNumbers: keptNumbers !== 'none' });

/**
 * A body up to this size is parsed without yielding to the event loop. That takes no longer than parsing one payload of
 * the maximum size.
 */
const onePartBytes = limits.payloadBytes;
/** How long scanning or parsing a body may block the event loop before it yields. */
export const turnMs = 10;

/** Callbacks that resume the parsing of large bodies. One is called per turn of the event loop. */
const waitingTurns: (() => void)[] = [];

const beginTurn = (): void => {
  waitingTurns.shift()?.();
  if (waitingTurns.length > 0) setImmediate(beginTurn);
};

/** Yields to the event loop once parsing has run for `turnMs`. */
class Turns {
  private startedMs = performance.now();

  async next(): Promise<void> {
    if (performance.now() - this.startedMs < turnMs) return;
    await new Promise<void>((resolve) => {
      waitingTurns.push(resolve);
      if (waitingTurns.length === 1) setImmediate(beginTurn);
    });
    this.startedMs = performance.now();
  }
}

/**
 * Parses a body or an item of a batch. It yields to the event loop between steps, so that it does not delay other
 * requests, such as keepalives.
 */
const parseLarge = async (part: JsonPart, turns = new Turns()): Promise<unknown> => {
  const text = decode(part.bytes, part.path);
  const compact = tryCompact(text, part, false);
  if (compact !== null) {
    await turns.next();
    return prepare(compact);
  }
  const value = parseText(text, part.path);
  await turns.next();
  checkMembers(part, value);
  await turns.next();
  if (part.keptNumbers === 'members') keepNumbers(value, text);
  const prepared = prepare(value);
  await turns.next();
  return prepared;
};

/** The body of a batch, with each item replaced by its index. */
const frameOf = (bytes: Buffer, { items, members, keptNumbers }: JsonScan): JsonPart => {
  const parts: Buffer[] = [];
  let from = 0;
  let ofItems = 0;
  for (const [number, item] of items.entries()) {
    parts.push(bytes.subarray(from, item.start), Buffer.from(String(number)));
    from = item.end;
    ofItems += item.members;
  }
  parts.push(bytes.subarray(from));
  return { bytes: Buffer.concat(parts), members: members - ofItems, path: '', keptNumbers };
};

/** Parses a batch item by item, so that only the values of one item are in memory. */
const parseBatch = async (bytes: Buffer, scan: JsonScan): Promise<unknown> => {
  const turns = new Turns();
  const body = await parseLarge(frameOf(bytes, scan), turns);
  const lists: unknown[] = typeof body === 'object' && body !== null ? Object.values(body) : [];
  for (const list of lists) {
    if (!Array.isArray(list)) continue;
    for (const [index, number] of list.entries()) {
      const item = scan.items[Number(number)];
      if (item === undefined) throw new Error(`The scan found no item ${String(number)}.`);
      const { start, end, path, members } = item;
      list[index] = await parseLarge(
        { bytes: bytes.subarray(start, end), members, path, keptNumbers: scan.keptNumbers },
        turns,
      );
    }
  }
  return body;
};

/**
 * Parses a scanned JSON body, or returns undefined if it is empty. Keys such as `__proto__` become own properties, as
 * with JSON.parse. Throws `validation_failed` for invalid JSON, invalid UTF-8, a byte order mark or a duplicate key.
 */
export const parseBody = async (bytes: Buffer, scan: JsonScan): Promise<unknown> => {
  if (bytes.length === 0) return undefined;
  if (bytes[0] === byteOrderMark[0] && bytes.subarray(0, byteOrderMark.length).equals(byteOrderMark))
    throw invalidBody('The body starts with a byte order mark: send plain UTF-8.');
  const part = { bytes, members: scan.members, path: '', keptNumbers: scan.keptNumbers };
  if (bytes.length > onePartBytes)
    return scan.items.length === 0 ? await parseLarge(part) : await parseBatch(bytes, scan);
  const text = decode(part.bytes, part.path);
  return (scan.items.length > 0 ? tryCompact(text, part, true) : null) ?? parseWhole(text, part);
};

/**
 * Whether a non-batch body of this size can skip {@link JsonScan}. It must be large enough for {@link parseUnscanned}
 * to save time, and too small to exceed the scan's limit on the number of values.
 */
export const mayStayUnscanned = (bytes: number): boolean =>
  bytes >= compactFromBytes && bytes <= onePartBytes;

/**
 * Like {@link parseBody}, for a body that has not been scanned yet. It tries the fast parser first, and runs `scan`
 * only if that parser gives up on an unusual or invalid body.
 */
export const parseUnscanned = async (bytes: Buffer, scan: JsonScan): Promise<unknown> => {
  const compact = isUtf8(bytes) ? tryCompact(bytes.toString('utf8'), scan, false) : null;
  if (compact !== null) return compact;
  scan.write(bytes);
  return await parseBody(scan.end(), scan);
};

/**
 * Parses scanned JSON that is not a request body, so a `payload` field gets no special treatment. Throws
 * `validation_failed` if the JSON is invalid.
 */
export const parseValue = (bytes: Buffer, { members, keptNumbers }: JsonScan): unknown =>
  parseWhole(decode(bytes, ''), { bytes, members, path: '', keptNumbers });

const parseWhole = (text: string, part: JsonPart): unknown => {
  const value = parseText(text, part.path);
  checkMembers(part, value);
  if (part.keptNumbers === 'members') keepNumbers(value, text);
  return value;
};
