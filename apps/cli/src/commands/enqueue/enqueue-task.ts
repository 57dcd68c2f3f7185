import type { NewTask } from '@spool/client';
import { isObject, newTask, queueName, redactionMark, type NewTaskInput } from '@spool/contracts';
import { everyNumber, hasMembers, jsonOf, noNumber, prepare, textOfPrepared } from '../../exact-numbers.js';
import { parseJson, type ParsedJson } from '../../input/json.js';
import { readMembers, settingIssueMessage, wholeNumbersAsText } from '../../input/settings.js';
import { lineAt } from '../../input/text.js';
import { findLineEndIssue, oneLineAdvice, type InputItem } from './enqueue-input.js';

/** How items become tasks. */
export interface ItemFormat {
  /** Whether an item is a whole task, or only a payload. */
  readonly isWholeTask: boolean;
  /** The fields of tasks that do not set them. */
  readonly defaults: Omit<NewTaskInput, 'payload'>;
  /** The prefix of dedup keys, which end with the item's number; null for none. */
  readonly dedupPrefix: string | null;
  /** Whether an exported task may have marks in place of hidden values. */
  readonly allowsRedacted?: boolean;
  /** Whether the numbers of every payload keep their characters. Those of an export always do. */
  readonly hasExactNumbers?: boolean;
}

/** What an export says of the past of a task. */
export interface Origin {
  readonly queue: string | null;
  /** The start of its first attempt. */
  readonly firstRunMs: number | null;
}

/** A valid task. */
export interface ValidTask {
  readonly number: number;
  /** Its payload is a JsonText, because a batch of parsed payloads takes several times the memory. */
  readonly task: NewTask;
  /** What the payload looks like, if that hints at a missing option. */
  readonly payloadForm: 'array' | 'task' | null;
  /** Its size in a request. */
  readonly bytes: number;
  /** Whether its dedup key comes from `--dedup-prefix`. */
  readonly hasKeyOfPrefix: boolean;
  /** Set for a task of an export. */
  readonly origin: Origin | null;
}

/** The issue of an invalid item, with its line where the item is an element. */
export interface InvalidItem {
  readonly number: number;
  readonly issue: string;
  readonly line?: number | undefined;
}

/** Cells that begin with a word or a number, or the header of a single column. */
const csvLine = /^(?:"[^"]*"|[^{["/,;\t|][^,;\t|]*)?[,;\t|]|^payload$/i;

/** The issue of a line that is no JSON, with advice where the input seems to have another form. */
const withAdvice = (issue: string, line: string, { isWholeTask }: ItemFormat): string => {
  const isCsv = csvLine.test(line.split('\r', 1)[0] ?? '');
  const lineEndIssue = isCsv ? null : findLineEndIssue(line);
  if (lineEndIssue !== null) return lineEndIssue;
  if (line.startsWith('[') && !line.endsWith(']'))
    return `${issue} For one JSON array over several lines, use --array.`;
  if (line === '{') return `${issue} ${oneLineAdvice}`;
  if (isCsv && issue.startsWith('It is not valid JSON:'))
    return isWholeTask
      ? 'It looks like CSV without a column "payload". Add that column, or use --rows in place of --tasks to make each row a payload.'
      : 'It looks like CSV, not JSON. Use --tasks for a file with a column "payload", or --rows to make each row a payload.';
  return line.includes('\r') ? `${issue} Lines must end with LF or CR LF, not with CR alone.` : issue;
};

/** Null is the same as no member, and leaves it to the option. For a thread, a type and a limit key it means none. */
const isUnset = (name: string, member: unknown, defaults: object): boolean =>
  member === null && Object.hasOwn(defaults, name) && !['threadId', 'type', 'limitKey'].includes(name);

/** The members that a task of an export keeps. It is a new arrival, with the attempts and the backoff of its new queue. */
export const keptMembers = ['payload', 'threadId', 'type', 'priority', 'limitKey', 'tags'] as const;

type Fields = Readonly<Record<string, unknown>>;

const keptOf = (exported: Fields): Fields =>
  Object.fromEntries(keptMembers.filter((name) => name in exported).map((name) => [name, exported[name]]));

/** A payload whose marks were replaced by hand is whole again. */
const isRedacted = (redacted: unknown, payload: unknown = null): boolean =>
  redacted !== false && JSON.stringify(payload).includes(JSON.stringify(redactionMark));

const originOf = ({ queue, history }: Fields): Origin => {
  const first: unknown = Array.isArray(history) ? history[0] : undefined;
  const ms =
    isObject(first) && typeof first['startedAt'] === 'string' ? Date.parse(first['startedAt']) : Number.NaN;
  return { queue: queueName.safeParse(queue).data ?? null, firstRunMs: Number.isNaN(ms) ? null : ms };
};

const formOf = (payload: unknown): ValidTask['payloadForm'] => {
  if (Array.isArray(payload)) return 'array';
  const isTask =
    isObject(payload) &&
    'payload' in payload &&
    ('diedAt' in payload || Object.keys(payload).every((name) => Object.hasOwn(newTask.shape, name)));
  return isTask ? 'task' : null;
};

const parseItem = (item: InputItem, format: ItemFormat): ParsedJson => {
  // Files that were joined have a byte order mark each.
  const text = item.text.replace(/^\ufeff/, '');
  if (format.hasExactNumbers === true || item.hasStoredNumbers === true) return parseJson(text, everyNumber);
  if (format.isWholeTask && text.includes('"diedAt"')) {
    const parsed = parseJson(text, everyNumber);
    if ('issue' in parsed || (hasMembers(parsed.value) && 'diedAt' in parsed.value)) return parsed;
  }
  return parseJson(text, noNumber);
};

/** Parses an item and validates it as the service does. */
export const parseTask = (item: InputItem, format: ItemFormat): ValidTask | InvalidItem => {
  const { number, text, line } = item;
  if (item.issue !== undefined) return { number, issue: item.issue };
  const refuse = (issue: string, lineInText = lineAt(text, Math.max(0, text.search(/\S/)))): InvalidItem => ({
    number,
    issue,
    line: line === undefined ? undefined : line + lineInText - 1,
  });
  if (line !== undefined && text.trim() === '')
    return refuse(
      'The array has a comma without an element, such as a trailing comma: remove the extra comma.',
    );
  const parsed = parseItem(item, format);
  if ('issue' in parsed)
    return refuse(
      line === undefined ? withAdvice(parsed.issue, text.trim(), format) : parsed.issue,
      parsed.line,
    );
  const { value } = parsed;
  if (format.isWholeTask && !hasMembers(value))
    return refuse(
      `A task must be an object with a "payload". If the input has only payloads, leave --tasks out.${Array.isArray(value) && line === undefined ? ' For an array of tasks, add --array.' : ''}`,
    );
  const whole = format.isWholeTask && hasMembers(value) ? value : { payload: value };
  const isExportedLine = 'diedAt' in whole;
  const exported = isExportedLine ? whole : item.exported;
  if (
    exported !== undefined &&
    format.allowsRedacted !== true &&
    isRedacted(exported['redacted'], whole['payload'])
  )
    return refuse(
      `The payload has "${redactionMark}" in place of a hidden value: put the value in, or use --allow-redacted.`,
    );
  const fields = readMembers(isExportedLine ? keptOf(whole) : whole, wholeNumbersAsText);
  const dedup = format.dedupPrefix === null ? {} : { dedupKey: `${format.dedupPrefix}${number}` };
  const defaults = { ...format.defaults, ...dedup };
  const own = Object.fromEntries(
    Object.entries(fields).filter(([name, member]) => !isUnset(name, member, defaults)),
  );
  // A task's own expiry replaces that of an option, in either form.
  const expiry = 'ttlMs' in own || 'expiresAt' in own ? { ttlMs: undefined, expiresAt: undefined } : {};
  const given = { ...defaults, ...expiry, ...own };
  const payload = own['payload'] === undefined ? undefined : prepare(own['payload']);
  const checked = newTask.safeParse({ ...given, payload }, { error: settingIssueMessage });
  if (!checked.success || payload === undefined) {
    const [issue] = checked.error?.issues ?? [];
    const path = (issue?.path ?? []).map((part) => `/${String(part)}`).join('');
    return refuse(`${path === '' ? '' : `${path}: `}${issue?.message ?? 'It is not a valid task.'}`);
  }
  // The schema has validated it. The service takes a null that is left as a member that is not set.
  const task = { ...given, payload: textOfPrepared(payload) } as NewTask;
  const bytes = Buffer.byteLength(jsonOf({ ...given, payload: 0 })) - 1 + payload.bytes;
  const hasKeyOfPrefix = format.dedupPrefix !== null && !('dedupKey' in own);
  const origin = exported === undefined ? null : originOf(exported);
  return { number, task, payloadForm: formOf(own['payload']), bytes, hasKeyOfPrefix, origin };
};
