/** Compares declared settings with those of a stored queue or schedule. */
import { isObject, scheduleSpecs } from '@spool/contracts';
import { sendableBody } from './json.js';
import { parseKeepingPayloads, serialize } from './json-text.js';

/**
 * Fills in the default time zone and anchor in a schedule's `specs`. Omitting these fields resets them to their
 * defaults, so the comparison with the stored specs must use the defaults too.
 */
const withDefaults = (specs: unknown): unknown => scheduleSpecs.safeParse(specs).data ?? specs;

/** Converts a setting to a normalised string, so that equivalent values compare as equal. */
const textOf = (pointer: string, value: unknown): string => {
  if (pointer === '/task/payload') return serialize({ payload: value }).text;
  if (pointer === '/specs') return JSON.stringify(withDefaults(value));
  if (/^\/\w+At$/.test(pointer) && typeof value === 'string') return String(Date.parse(value));
  // Spool's responses leave out empty lists, and some settings that are false.
  return JSON.stringify(
    value === false || (Array.isArray(value) && value.length === 0) ? null : (value ?? null),
  );
};

/** A declaration that names a key of this map turns off its value, unless it names both. */
const turnedOffBy: Readonly<Record<string, string>> = {
  deadMs: 'keepDead',
  catchUp: 'catchUpBeyondWindow',
  catchUpWindowMs: 'catchUpBeyondWindow',
};

const withImplied = (wanted: Record<string, unknown>): Record<string, unknown> => ({
  ...Object.fromEntries(
    Object.entries(turnedOffBy).flatMap(([name, off]) => (name in wanted ? [[off, false]] : [])),
  ),
  ...wanted,
});

const differencesAt = (pointer: string, wanted: unknown, stored: unknown): string[] => {
  if (pointer === '/task/payload' || !isObject(wanted) || !isObject(stored))
    return textOf(pointer, wanted) === textOf(pointer, stored) ? [] : [pointer];
  return Object.entries(withImplied(wanted)).flatMap(([name, member]) =>
    differencesAt(`${pointer}/${name}`, member, stored[name]),
  );
};

/** The JSON Pointers of the wanted values that differ from the stored values. */
export const differences = (wanted: unknown, stored: object): string[] => {
  const sent = serialize(sendableBody(wanted, false));
  return differencesAt('', parseKeepingPayloads(sent.text), stored);
};
