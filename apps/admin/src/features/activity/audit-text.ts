import {
  csvLine,
  escapeFormulasInJson,
  isObject,
  limits,
  markFormulas,
  type AuditEntry,
  type Page,
} from '@spool/contracts';

/** One changed value, as text; null where the value did not exist. */
export interface Change {
  /** The path of the value, such as `backoff.maxMs`. */
  readonly path: string;
  readonly before: string | null;
  readonly after: string | null;
}

type AuditState = Readonly<Record<string, unknown>> | null;

const isPlain = (value: unknown): boolean => typeof value !== 'object' || value === null;

const valueText = (value: unknown): string => {
  if (typeof value === 'string') return value;
  if (Array.isArray(value) && value.every(isPlain)) return value.map(String).join(', ');
  return JSON.stringify(value);
};

const flatten = (state: Readonly<Record<string, unknown>>, parent = ''): [path: string, text: string][] =>
  Object.entries(state).flatMap(([name, value]) =>
    isObject(value) && Object.keys(value).length > 0
      ? flatten(value, `${parent}${name}.`)
      : [[`${parent}${name}`, valueText(value)] satisfies [string, string]],
  );

/** The entry of such an action has all settings before and after. Others may list afterwards only what they changed. */
export const changesSettings = (action: string): boolean => /\.(put|patch)$/.test(action);

/** The log never has a payload, only the fact that it changed. */
const changedPayload: Change = { path: 'payload', before: null, after: 'changed' };

/** Returns the differences between two states; every value when one of the states is null. */
export const diffStates = (before: AuditState, after: AuditState, action = ''): Change[] => {
  const [oldValues, newValues] = [new Map(flatten(before ?? {})), new Map(flatten(after ?? {}))];
  const paths = [...new Set([...oldValues.keys(), ...newValues.keys()])];
  return paths.flatMap((path) => {
    const change = { path, before: oldValues.get(path) ?? null, after: newValues.get(path) ?? null };
    const isUnlisted = after !== null && change.after === null && !changesSettings(action);
    // The members of a group that was filled or emptied say all.
    const isGroup =
      ['{}', 'null'].includes(change.before ?? change.after ?? '') &&
      paths.some((other) => other.startsWith(`${path}.`));
    if (path === 'payloadChanged' && change.after === 'true') return [changedPayload];
    return change.before === change.after || isUnlisted || isGroup ? [] : [change];
  });
};

/** Describes a change in one line. */
export const describeChange = ({ path, before, after }: Change): string => {
  if (before === null) return `${path}: ${after ?? ''}`;
  return after === null ? `${path}: ${before}, removed` : `${path}: ${before} → ${after}`;
};

const maxEntries = 10_000;

type ReadPage = (paging: {
  readonly limit: number;
  readonly cursor: string | undefined;
}) => Promise<Page<AuditEntry>>;

/** Entries to export, and whether there are older ones that were left out. */
export interface ExportedEntries {
  readonly entries: readonly AuditEntry[];
  readonly isTruncated: boolean;
}

/** Reads the newest entries page by page, 10,000 at most. */
export const readEntries = async (readPage: ReadPage, max = maxEntries): Promise<ExportedEntries> => {
  const entries: AuditEntry[] = [];
  let cursor: string | undefined;
  for (;;) {
    const { items, nextCursor } = await readPage({ limit: limits.listItems, cursor });
    entries.push(...items);
    if (nextCursor === null || entries.length >= max)
      return { entries: entries.slice(0, max), isTruncated: nextCursor !== null || entries.length > max };
    cursor = nextCursor;
  }
};

const jsonOrNull = (state: AuditEntry['before']): string | null =>
  state === null ? null : escapeFormulasInJson(JSON.stringify(state));

/** The columns of the CSV file. */
const cells: Readonly<Record<string, (entry: AuditEntry) => string | null>> = {
  id: ({ id }) => id,
  at: ({ at }) => at,
  actorType: ({ actor }) => actor.type,
  actorId: ({ actor }) => actor.id,
  actorName: ({ actor }) => actor.name,
  action: ({ action }) => action,
  targetType: ({ target }) => target.type,
  targetId: ({ target }) => target.id,
  queue: ({ queue }) => queue,
  reason: ({ reason }) => reason,
  before: ({ before }) => jsonOrNull(before),
  after: ({ after }) => jsonOrNull(after),
  requestId: ({ requestId }) => requestId,
  address: ({ address }) => address,
};

const rowOf = (entry: AuditEntry): string[] =>
  Object.values(cells).map((textOf) => markFormulas(textOf(entry) ?? ''));

/** Formats entries as CSV (RFC 4180). A spreadsheet runs no cell as a formula. */
export const formatCsv = (entries: readonly AuditEntry[]): string =>
  [Object.keys(cells), ...entries.map(rowOf)].map((row) => csvLine(row, 'as-needed')).join('');

/** Formats entries as JSON, one in each line, as the API returns them. */
export const formatJsonLines = (entries: readonly AuditEntry[]): string =>
  entries.map((entry) => `${JSON.stringify(entry)}\n`).join('');
