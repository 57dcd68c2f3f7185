import type { DeadTaskGroupSort, DeadTaskGroupStatus, SearchedText } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { type ErrorGroup, type ErrorGroupRecord, groupRecordOf, selectGroups } from './error-groups.js';
import { keyValues } from '../sql/key-lists.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';
import { groupTextCondition } from '../search/text-conditions.js';

/** A cursor in a list of error groups: the sort value, with the last death and the group's id as tie-breakers. */
export type GroupPosition = readonly [value: number, lastSeenAtMs: number, group: string];

export interface ErrorGroupSelection {
  readonly queueIds: readonly number[] | null;
  readonly errorType?: string | undefined;
  readonly texts?: readonly SearchedText[] | undefined;
  /** The groups that have a matching task. They are listed even if their newest task does not match. */
  readonly matchedGroups: readonly string[];
  readonly status: DeadTaskGroupStatus | undefined;
  readonly sort: DeadTaskGroupSort;
  readonly after: GroupPosition | null;
  readonly rows: number;
}

const sorts = {
  count: { column: 'g.dead', field: 'count' },
  'last-seen': { column: 'g.last_seen_at', field: 'lastSeenAtMs' },
  'first-seen': { column: 'g.first_seen_at', field: 'firstSeenAtMs' },
} as const;

const hasStatus: Readonly<Record<DeadTaskGroupStatus, string>> = {
  open: 'g.resolved_at IS NULL',
  resolved: 'g.last_seen_at <= g.resolved_at',
  regressed: 'g.last_seen_at > g.resolved_at',
};

export const positionOfGroup = (group: ErrorGroup, sort: DeadTaskGroupSort): GroupPosition => [
  group[sorts[sort].field],
  group.lastSeenAtMs,
  group.group,
];

const isBehind = ([number, lastSeenAtMs, group]: GroupPosition, sort: DeadTaskGroupSort): Condition => {
  const { column } = sorts[sort];
  const value = sort === 'count' ? number : new Date(number);
  const seenAt = new Date(lastSeenAtMs);
  // Each OR branch is an index range, so a page does not rescan earlier groups with the same sort value.
  const text = `(${column} < ? OR (${column} = ? AND g.last_seen_at < ?)
    OR (${column} = ? AND g.last_seen_at = ? AND g.error_group < ?))`;
  return [text, value, value, seenAt, value, seenAt, Buffer.from(group, 'hex')];
};

/** Lists a page of the error groups that have dead tasks, in descending order of `sort`. */
export const selectErrorGroups = async (
  sql: Sql,
  { queueIds, errorType, texts = [], matchedGroups, status, sort, after, rows }: ErrorGroupSelection,
): Promise<ErrorGroupRecord[]> => {
  if (queueIds?.length === 0) return [];
  const searched = texts.map(groupTextCondition);
  if (errorType !== undefined) searched.push(['g.error_type = ?', errorType]);
  const conditions: Condition[] =
    matchedGroups.length === 0
      ? searched
      : [[`(g.error_group IN (?) OR ${whereOf(searched)})`, keyValues(matchedGroups), ...valuesOf(searched)]];
  if (status !== undefined) conditions.push([hasStatus[status]]);
  // No index orders the groups of several queues, so a page reads past the groups of the other queues.
  const isIndexed = conditions.length === 0 && sort === 'count' && (queueIds?.length ?? 0) <= 1;
  const scan = isIndexed ? '' : '/* scan: groups are far fewer than tasks */';
  if (queueIds !== null) conditions.push(['g.queue_id IN (?)', queueIds]);
  if (after !== null) conditions.push(isBehind(after, sort));
  const statement = `
    ${selectGroups(queueIds?.length === 1 ? 'error_groups_by_queue' : 'error_groups_by_size')} ${scan}
    WHERE g.dead > 0 AND ${whereOf(conditions)}
    ORDER BY ${sorts[sort].column} DESC, g.last_seen_at DESC, g.error_group DESC LIMIT ?`;
  return (await sql.rows<{ queue: string }>(statement, [...valuesOf(conditions), rows])).map(groupRecordOf);
};
