/** Validates and interprets a row of the outbox. The relays of all languages follow docs/reference/outbox-table.md. */
import { isObject, limits, queueName, threadId } from '@spool/contracts';
import { parseKeepingPayloads, parseWithoutRounding } from '../json-text.js';
import { replaceData } from '../json-tokens.js';
import { assertSerializable } from '../json.js';
import type { NewTask } from '../tasks.js';
import { hexOf, strictTextOf, textOf } from './bytes.js';
import { mismatchCode, type OutboxRow, type RefusedTask, type StoredRow } from './table.js';

/** Why a row cannot be sent. The reason is logged, so it never quotes the payload. */
interface Malformed {
  readonly refusal: string;
  /** The task's `threadId` in hex, if it differs from the column `thread_id`. Such a row blocks both threads. */
  readonly otherThreadHex?: string;
}

type Members = Readonly<Record<string, unknown>>;

const parseObject = (text: string, parse: (text: string) => unknown): Members | null => {
  try {
    const value = parse(text);
    return isObject(value) ? value : null;
  } catch {
    return null;
  }
};

/**
 * Explains why a row's text is not a JSON object. The parser's own message is not used, because it quotes the payload.
 */
const explainInvalidJson = (text: string): string => {
  if (text.startsWith('\uFEFF')) return 'The task begins with a byte order mark. Write it without one.';
  return text.trimStart().startsWith('{')
    ? 'The task is not valid JSON. Common causes are NaN, Infinity, single quotes and unescaped characters.'
    : 'The task must be one JSON object.';
};

/**
 * Whether a parsed object has a `payload`. The other fields are left for Spool to validate, so that a relay need not
 * know the fields of later releases.
 */
const isTask = (members: Members | null): members is Members & NewTask =>
  members !== null && 'payload' in members;

const countMembers = (json: string): number => json.replace(/\\./g, '').replace(/"[^"]*"|[^:"]+/g, '').length;

/**
 * Finds faults that would be hidden from Spool once the relay parses the task and serialises it again, such as a
 * duplicate field. The payload is skipped, because Spool gets it as unchanged text.
 */
const findHiddenIssue = (text: string): string | null => {
  const frame = replaceData(text, () => '0');
  const value: unknown = JSON.parse(frame);
  try {
    assertSerializable(value, '');
  } catch {
    return 'A field beside "payload" has a number that is too large, or is nested too deeply.';
  }
  return countMembers(frame) === countMembers(JSON.stringify(value)) ? null : 'A field appears twice.';
};

const threadOf = (hex: string | null, named: unknown): { readonly id: string | null } | Malformed => {
  const bytes = hex === null ? null : Uint8Array.fromHex(hex);
  const id = bytes === null ? null : strictTextOf(bytes);
  if (named === null)
    return bytes !== null && id === null ? { refusal: 'invalid_encoding: thread_id is not UTF-8.' } : { id };
  const { data: name, error } = threadId.safeParse(named);
  if (error !== undefined) return { refusal: `invalid_task: /threadId ${error.issues[0]?.message}` };
  // Also accept the same thread id in latin1. If the row was written over a latin1 connection, MySQL has converted the
  // task to UTF-8, but has stored the binary `thread_id` unconverted.
  const isLatin1 = id === null && bytes?.length === name.length && String.fromCharCode(...bytes) === name;
  if (name === id || isLatin1) return { id: name };
  const otherThreadHex = hexOf(name);
  const advice = `The task names the thread ${JSON.stringify(name)}, and thread_id does not. Make them equal.`;
  return { refusal: `${mismatchCode}: ${otherThreadHex}: ${advice}`, otherThreadHex };
};

const isKey = (value: unknown): boolean => typeof value === 'string' && value !== '';

/** Explains why it is not safe to send a task twice. Its identity is its `outboxKey`, or else its `dedupKey`. */
const findUnsafeRepeat = (task: Members, hasOutboxKey: boolean, hasThread: boolean): string | null => {
  const isReplacing = (task['dedupMode'] ?? 'keep') !== 'keep';
  if (hasOutboxKey) {
    if (!isKey(task['outboxKey'])) return 'invalid_task: "outboxKey" must be a string, such as a UUID.';
    return isReplacing && !hasThread
      ? 'invalid_dedup_mode: Only a thread keeps rows in order, so without one "dedupMode" can only be "keep".'
      : null;
  }
  if (!isKey(task['dedupKey']))
    return 'missing_dedup_key: The task needs a string as its "outboxKey", such as a UUID.';
  return isReplacing
    ? 'invalid_dedup_mode: A relay may send a task twice, so this "dedupMode" needs an "outboxKey", such as a UUID.'
    : null;
};

/** Validates a row. Returns its task in a form that is safe to send twice, or the reason why the row is malformed. */
export const checkRow = (
  { id, queue, threadHex, bytes }: StoredRow,
  minWindowMs: number,
): OutboxRow | Malformed => {
  if (bytes === null)
    return {
      refusal: `row_too_large: A task can have at most ${limits.taskBodyBytes} bytes. Store the data elsewhere, and send a reference to it.`,
    };
  const text = strictTextOf(bytes);
  if (text === null) return { refusal: 'invalid_encoding: The task is not UTF-8.' };
  const task = parseObject(text, parseKeepingPayloads);
  if (task === null) return { refusal: `invalid_json: ${explainInvalidJson(text)}` };
  const thread = threadOf(threadHex, task['threadId'] ?? null);
  if ('refusal' in thread) return thread;
  if (!isTask(task))
    return { refusal: 'invalid_task: "payload" is required. Write null if you have no data.' };
  const issue = findHiddenIssue(text);
  if (issue !== null) return { refusal: `invalid_task: ${issue}` };
  const hasOutboxKey = (task['outboxKey'] ?? null) !== null;
  const refusal = findUnsafeRepeat(task, hasOutboxKey, thread.id !== null);
  if (refusal !== null) return { refusal };
  const { error } = queueName.safeParse(queue);
  if (error !== undefined) return { refusal: `invalid_queue: ${error.issues[0]?.message}` };
  const windowName = hasOutboxKey ? 'outboxWindowMs' : 'dedupWindowMs';
  const givenMs = task[windowName] ?? 0;
  const window: Members = {
    [windowName]: typeof givenMs === 'number' ? Math.max(givenMs, minWindowMs) : givenMs,
  };
  return { id, queue, task: { ...task, ...(thread.id !== null && { threadId: thread.id }), ...window } };
};

/** Converts a refused row for `Outbox.refused`. It accepts any content, however malformed. */
export const refusedTaskOf = ({
  threadHex,
  bytes,
  ...row
}: StoredRow & { readonly refusal: string }): RefusedTask => {
  const text = bytes === null ? null : textOf(bytes);
  const members = parseObject(text ?? '', parseWithoutRounding);
  return {
    task: isTask(members) ? members : { payload: null },
    threadId: threadHex === null ? null : textOf(Uint8Array.fromHex(threadHex)),
    text,
    ...row,
  };
};
