import { settingChanges } from '@spool/contracts';
import { jsonOf } from '../../exact-numbers.js';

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

const textOf = (value: unknown): string => (value === undefined ? 'none' : jsonOf(value));

export const withoutDefaults = (settings: object, defaults: object): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(settings).filter(
      ([name, value]) => settingChanges(Reflect.get(defaults, name), value).length > 0,
    ),
  );

const signs = { create: '+', replace: '~', delete: '-' } as const;

export const linesOf = ({ change, settings }: Change, title: string): string[] => [
  `${signs[change]} ${title}`,
  ...settings.map(
    ({ name, before, after }) =>
      `    ${name}: ${change === 'create' ? '' : `${textOf(before)} -> `}${textOf(after)}`,
  ),
];
