import { hasMembers, jsonOf } from '../../exact-numbers.js';

/** A setting that differs between a file and Spool. */
export interface SettingChange {
  readonly name: string;
  readonly before: unknown;
  readonly after: unknown;
}

/** One difference between a file and Spool. */
export interface Change {
  readonly name: string;
  readonly change: 'create' | 'replace' | 'delete';
  readonly settings: readonly SettingChange[];
}

/** A change, and the call that makes it. */
export interface Step extends Change {
  readonly kind: 'queue' | 'schedule';
  readonly run: () => Promise<unknown>;
}

/** A message on the setting at a path, with the file, the line and the name of what it configures. */
export type Describe = (path: readonly PropertyKey[], message: string) => string;

/** A value with the members of its objects in the order of their names. */
const ordered = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(ordered);
  if (!hasMembers(value)) return value;
  const entries = Object.entries(value).sort(([left], [right]) => (left < right ? -1 : 1));
  return Object.fromEntries(entries.map(([name, member]) => [name, ordered(member)]));
};

const textOf = (value: unknown): string => (value === undefined ? 'none' : jsonOf(value));

export const differs = ({ before, after }: Omit<SettingChange, 'name'>): boolean =>
  textOf(ordered(before)) !== textOf(ordered(after));

export const withoutDefaults = (settings: object, defaults: object): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(settings).filter(([name, after]) =>
      differs({ before: Reflect.get(defaults, name), after }),
    ),
  );

/** Stands for a secret of the file that Spool does not have, or does not compare. */
export const givenValue = '(given)';

const signs = { create: '+', replace: '~', delete: '-' } as const;

export const linesOf = ({ change, settings }: Change, title: string): string[] => [
  `${signs[change]} ${title}`,
  ...settings.map(
    ({ name, before, after }) =>
      `    ${name}: ${change === 'create' ? '' : `${textOf(before)} -> `}${textOf(after)}`,
  ),
];
