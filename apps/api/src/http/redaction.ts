import { limits, parseFilter, redactionMark } from '@spool/contracts';
import { parseRedactionPath, type PathStep } from '../config/redaction-path.js';
import { isSameJson, parseExact, writeExact } from '../shared/exact-json.js';
import { payloadTooLarge, validationFailed } from '../shared/spool-error.js';
import { keepsPlaces } from './list-edits.js';

type Container = Record<string, unknown> | unknown[];
type Pointer = readonly string[];

const isContainer = (value: unknown): value is Container => typeof value === 'object' && value !== null;

const isOwn = (container: Container, name: string): boolean =>
  Object.hasOwn(container, name) && !(Array.isArray(container) && name === 'length');

/** Sets a property. Plain assignment would not work for a property named `__proto__`. */
const replace = (container: Container, name: string, value: unknown): void => {
  Object.defineProperty(container, name, { value, enumerable: true, configurable: true, writable: true });
};

const redactAt = (container: Container, [step, ...rest]: readonly PathStep[]): void => {
  if (step === undefined) return;
  if (step === 'any-depth') redactAt(container, rest);
  for (const [name, value] of Object.entries(container)) {
    if (typeof step === 'object' && step.name !== name) continue;
    if (step !== 'any-depth' && rest.length === 0) replace(container, name, redactionMark);
    else if (isContainer(value)) redactAt(value, step === 'any-depth' ? [step, ...rest] : rest);
  }
};

const valueAt = (root: unknown, pointer: Pointer): unknown => {
  let value = root;
  for (const name of pointer) {
    if (!isContainer(value) || !isOwn(value, name)) return undefined;
    value = Reflect.get(value, name);
  }
  return value;
};

/** Visits every placeholder of a hidden value (`redactionMark`) within a value, with its pointer. */
const visitMarks = (
  container: Container,
  pointer: Pointer,
  visit: (container: Container, pointer: Pointer) => void,
): void => {
  for (const [name, value] of Object.entries(container)) {
    const place = [...pointer, name];
    if (value === redactionMark) visit(container, place);
    else if (isContainer(value)) visitMarks(value, place, visit);
  }
};

/** Parses a payload and wraps it as `{ payload }`, so that JSON Pointers in errors start with `/payload`. */
const asPayload = (text: string): Container => ({ payload: parseExact(text) });

const pointerText = (pointer: Pointer): string =>
  pointer.map((name) => `/${name.replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');

/** What an edit did to a payload. It names no value, so the audit log may keep it. */
export interface PayloadComparison {
  readonly payloadChanged: boolean;
  readonly hasHiddenChange: boolean;
}

/** Hides the values at configured paths of payloads, results and progress from callers other than workers. */
export class Redaction {
  private readonly paths: readonly (readonly PathStep[])[];

  constructor(paths: readonly string[]) {
    this.paths = paths.flatMap((path) => [parseRedactionPath(path) ?? []]);
  }

  /** Throws `validation_failed` for a payload search while redaction is on, as matches would reveal hidden values. */
  checkSearch(q: string | undefined, path = '/q'): void {
    if (this.paths.length === 0 || !parseFilter(q ?? '').some(({ key }) => key === 'payload')) return;
    const message =
      'The filter "payload" is off while SPOOL_REDACTED_PATHS is set: it would reveal hidden values.';
    throw validationFailed([{ path, message }]);
  }

  /** Replaces each hidden value in a JSON text with `redactionMark`. */
  redact(text: string): string {
    if (this.paths.length === 0) return text;
    const root = parseExact(text);
    if (!isContainer(root)) return text;
    for (const path of this.paths) redactAt(root, path);
    return writeExact(root);
  }

  /**
   * Replaces the redaction marks in an edited payload with the original values, so that no mark reaches a worker.
   * Throws `validation_failed` if a mark appears where no value was hidden, or in a list whose items have changed places.
   */
  async restore(edited: string, readOriginal: () => Promise<string>): Promise<string> {
    if (this.paths.length === 0 || !edited.includes(redactionMark)) return edited;
    const text = await readOriginal();
    const root = asPayload(edited);
    const original = asPayload(text);
    const shown = asPayload(this.redact(text));
    visitMarks(root, [], (_container, place) => {
      if (valueAt(shown, place) !== redactionMark) throw strayMark(place);
    });
    checkLists(root, shown, []);
    visitMarks(root, [], (container, place) =>
      replace(container, place.at(-1) ?? '', valueAt(original, place)),
    );
    return withinLimit(writeExact(valueAt(root, ['payload'])));
  }

  /** Compares two payloads by the rule that gives a changed payload a new idempotency key (R9). */
  compare(before: string, after: string): PayloadComparison {
    const payloadChanged = !isSameJson(before, after);
    return {
      payloadChanged,
      hasHiddenChange: payloadChanged && !isSameJson(this.hiddenPartOf(before), this.hiddenPartOf(after)),
    };
  }

  /** Returns the hidden values of a payload by their JSON Pointers, as a JSON text. */
  private hiddenPartOf(text: string): string {
    if (this.paths.length === 0) return '{}';
    const original = asPayload(text);
    const hidden: Record<string, unknown> = {};
    visitMarks(asPayload(this.redact(text)), [], (_container, place) => {
      const value = valueAt(original, place);
      // A payload can contain the text of the mark itself, which hides nothing.
      if (value !== redactionMark) hidden[pointerText(place)] = value;
    });
    return writeExact(hidden);
  }
}

/**
 * Marks get their values by position, so each list around a mark must have kept its items in their places. Returns
 * whether `edited` has a mark.
 */
const checkLists = (edited: unknown, shown: unknown, place: Pointer): boolean => {
  if (!isContainer(edited)) return edited === redactionMark;
  const hasMark = Object.entries(edited)
    .map(([name, value]) => checkLists(value, valueAt(shown, [name]), [...place, name]))
    .includes(true);
  if (!hasMark || !Array.isArray(edited) || !Array.isArray(shown) || keepsPlaces(shown, edited))
    return hasMark;
  const message = `Items of this list seem to be removed, added or moved, so Spool cannot tell which hidden value each "${redactionMark}" stands for. Keep the items in their places, or send the real values.`;
  throw validationFailed([{ path: pointerText(place), message }]);
};

const strayMark = (place: Pointer) =>
  validationFailed([
    {
      path: pointerText(place),
      message: `"${redactionMark}" stands for a value that is hidden, but the stored data has no hidden value at this place: send the real value.`,
    },
  ]);

const withinLimit = (text: string): string => {
  if (Buffer.byteLength(text) <= limits.payloadBytes) return text;
  throw payloadTooLarge([
    {
      path: '/payload',
      message: `With its hidden values "payload" has more than ${limits.payloadBytes} bytes: store it elsewhere and send a reference.`,
    },
  ]);
};
