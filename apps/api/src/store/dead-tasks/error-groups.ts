import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Sql } from '../../database/pipelined-session.js';
import type { ListedError } from '../../shared/attempt-summary.js';
import type { ErrorTraits } from '../../shared/error-fingerprint.js';
import { databaseTime, EntityRows, hexadecimal, SafeBigintColumn, TimeColumn } from '../tasks/columns.js';
import { type GroupChange, noteDeaths } from './error-group-changes.js';
import { idList, idTable, rowLists, rowTable } from '../sql/key-lists.js';
import { selectEach } from '../sql/statements.js';

/** The changes to one error group that result from applying the journal (see `error-group-changes.ts`). */
export interface GroupUpdate {
  readonly group: string;
  readonly queueId: number;
  readonly errorType: string | null;
  readonly message: string;
  readonly dead: number;
  readonly threads: number;
  readonly firstSeenAtMs: number;
  readonly lastSeenAtMs: number;
  readonly sampleTaskId: string;
}

/** The number of dead tasks that one thread has in an error group. */
export interface GroupThread {
  readonly group: string;
  readonly threadKey: string;
  readonly dead: number;
}

/** The number of deaths in an error group during one hour. */
export interface GroupHour {
  readonly group: string;
  readonly hourAtMs: number;
  readonly deaths: number;
}

type GroupThreadRow = Omit<GroupThread, 'dead'> & { readonly dead: number | string };

const bytes = (hex: string): Buffer => Buffer.from(hex, 'hex');

/**
 * Selects the newest dead task of each group. Each group has its own SELECT, because the database jumps straight to a
 * group's last index entry only if the group is a constant.
 */
const selectNewestDead = (groupCount: number): string =>
  Array.from(
    { length: groupCount },
    () => `
  SELECT ? AS hex, (SELECT d.id FROM dead_tasks d FORCE INDEX (dead_tasks_by_group)
    WHERE d.error_group = ? ORDER BY d.died_at DESC, d.id DESC LIMIT 1) AS id`,
  ).join(' UNION ALL');
const groupsAStatement = 100;
const joinThreads = `${rowTable({ grp: 'CHAR(16) CHARACTER SET ascii', thread: 'CHAR(32) CHARACTER SET ascii' })} j
  STRAIGHT_JOIN error_group_threads t FORCE INDEX (PRIMARY)
    ON t.error_group = UNHEX(j.grp) AND t.thread_key = UNHEX(j.thread)`;
const selectGroupThreads = `
  SELECT LOWER(HEX(t.error_group)) AS \`group\`, LOWER(HEX(t.thread_key)) AS threadKey, t.dead FROM ${joinThreads}`;
const deleteGroupThreads = `DELETE t FROM ${joinThreads}`;
const upsertThreads =
  'INSERT INTO error_group_threads (error_group, thread_key, dead) VALUES ? ' +
  'ON DUPLICATE KEY UPDATE dead = VALUES(dead)';
const upsertHours =
  'INSERT INTO error_group_hours (error_group, hour_at, deaths) VALUES ? ' +
  'ON DUPLICATE KEY UPDATE deaths = deaths + VALUES(deaths)';
// A queue recreated under the same name gets the same group ids but a higher queue id, so keep the higher queue id.
const upsertGroups =
  'INSERT INTO error_groups (error_group, queue_id, error_type, message, dead, threads, first_seen_at, last_seen_at, ' +
  'sample_task_id) VALUES ? ON DUPLICATE KEY UPDATE ' +
  'queue_id = GREATEST(queue_id, VALUES(queue_id)), error_type = VALUES(error_type), message = VALUES(message), ' +
  'dead = dead + VALUES(dead), threads = threads + VALUES(threads), ' +
  'first_seen_at = LEAST(first_seen_at, VALUES(first_seen_at)), ' +
  'last_seen_at = GREATEST(last_seen_at, VALUES(last_seen_at)), sample_task_id = VALUES(sample_task_id)';

/** Returns a map from error group to the id of the group's newest dead task. */
export const readNewestDead = async (sql: Sql, groups: readonly string[]): Promise<Map<string, string>> => {
  const newest = new Map<string, string>();
  for (let from = 0; from < groups.length; from += groupsAStatement) {
    const some = groups.slice(from, from + groupsAStatement);
    const parameters = some.flatMap((group) => [group, bytes(group)]);
    const rows = await sql.rows<{ hex: string; id: string | null }>(
      selectNewestDead(some.length),
      parameters,
    );
    for (const { hex, id } of rows) if (id !== null) newest.set(hex, id);
  }
  return newest;
};

/** Returns a map from {@link groupThreadKey} to the thread's dead task count in that group. Omits counts of 0. */
export const readGroupThreads = async (
  sql: Sql,
  threads: readonly Omit<GroupThread, 'dead'>[],
): Promise<Map<string, number>> => {
  const found = new Map<string, number>();
  for (const list of rowLists(threads.map(({ group, threadKey }) => ({ grp: group, thread: threadKey }))))
    for (const { dead, ...thread } of await sql.rows<GroupThreadRow>(selectGroupThreads, [list]))
      found.set(groupThreadKey(thread), Number(dead));
  return found;
};

/** Builds a map key from an error group and a thread key. */
export const groupThreadKey = ({ group, threadKey }: Omit<GroupThread, 'dead'>): string =>
  `${group}:${threadKey}`;

/** Stores the number of dead tasks of each thread in each group. A count of 0 deletes the row. */
export const writeGroupThreads = async (sql: Sql, threads: readonly GroupThread[]): Promise<void> => {
  const kept = threads.filter(({ dead }) => dead !== 0);
  const empty = threads.filter(({ dead }) => dead === 0);
  if (kept.length > 0)
    await sql.change(upsertThreads, [
      kept.map(({ group, threadKey, dead }) => [bytes(group), bytes(threadKey), dead]),
    ]);
  for (const list of rowLists(empty.map(({ group, threadKey }) => ({ grp: group, thread: threadKey }))))
    await sql.change(deleteGroupThreads, [list]);
};

/** Adds deaths to the hours in which they happened. */
export const addGroupHours = async (sql: Sql, hours: readonly GroupHour[]): Promise<void> => {
  if (hours.length === 0) return;
  await sql.change(upsertHours, [
    hours.map(({ group, hourAtMs, deaths }) => [bytes(group), new Date(hourAtMs), deaths]),
  ]);
};

/** Applies updates to error groups, creating any group that does not exist yet. */
export const addToGroups = async (sql: Sql, updates: readonly GroupUpdate[]): Promise<void> => {
  if (updates.length === 0) return;
  await sql.change(upsertGroups, [
    updates.map((update) => [
      bytes(update.group),
      update.queueId,
      update.errorType,
      update.message,
      update.dead,
      update.threads,
      new Date(update.firstSeenAtMs),
      new Date(update.lastSeenAtMs),
      update.sampleTaskId,
    ]),
  ]);
};

/** Dead tasks with the same error, as stored. */
@Entity('error_groups')
export class ErrorGroup {
  @PrimaryColumn('binary', { name: 'error_group', transformer: hexadecimal }) declare readonly group: string;
  @Column('int', { name: 'queue_id' }) declare readonly queueId: number;
  @Column('varchar', { name: 'error_type' }) declare readonly errorType: string | null;
  @Column('varchar') declare readonly message: string;
  @SafeBigintColumn('dead') declare readonly count: number;
  @SafeBigintColumn('threads') declare readonly threads: number;
  @TimeColumn('first_seen_at') declare readonly firstSeenAtMs: number;
  @TimeColumn('last_seen_at') declare readonly lastSeenAtMs: number;
  @Column('bigint', { name: 'sample_task_id' }) declare readonly sampleTaskId: string;
  /** When an operator resolved the group. Null while the group is open. */
  @TimeColumn('resolved_at') declare readonly resolvedAtMs: number | null;
  @TimeColumn('changed_at') declare readonly changedAtMs: number | null;
  @Column('varchar') declare readonly note: string | null;
}

/** A group and the name of its queue. */
export type ErrorGroupRecord = ErrorGroup & { readonly queue: string };

const groupRows = new EntityRows(ErrorGroup);
export const selectGroups = (index: string): string => `
  SELECT ${groupRows.select('g')}, q.name AS queue FROM error_groups g FORCE INDEX (${index})
  STRAIGHT_JOIN queues q FORCE INDEX (PRIMARY) ON q.id = g.queue_id`;
const selectGroup = `${selectGroups('PRIMARY')} WHERE g.error_group = ?`;
const selectHours = `
  SELECT error_group, hour_at, deaths FROM error_group_hours FORCE INDEX (PRIMARY)
  WHERE error_group IN (?) AND hour_at >= ?`;
/**
 * Selects the groups with recent deaths. It reads the newest hours first, so the limit drops the groups that have been
 * quiet longest.
 */
const selectActiveGroups = `
  SELECT DISTINCT error_group FROM (
    SELECT error_group FROM error_group_hours FORCE INDEX (error_group_hours_by_age)
    WHERE hour_at >= ? ORDER BY hour_at DESC LIMIT ?) h`;
const selectGroupsById = `${selectGroups('PRIMARY')} WHERE g.error_group IN (?) AND g.dead > 0`;

export const groupRecordOf = ({ queue, ...row }: { readonly queue: string }): ErrorGroupRecord =>
  Object.assign(groupRows.entityOf(row), { queue });

const selectEmptyQuoting = `
  SELECT ${groupRows.select('g')} FROM error_groups g FORCE INDEX (error_groups_by_sample)
  WHERE g.dead = 0 AND g.sample_task_id IN (?)`;

/** Finds the empty error groups that still use one of these tasks as their sample. */
export const findEmptyGroupsQuoting = async (
  sql: Sql,
  tasks: readonly Pick<GroupChange, 'taskId'>[],
): Promise<ErrorGroup[]> => {
  if (tasks.length === 0) return [];
  const values = [tasks.map(({ taskId }) => BigInt(taskId))];
  return (await sql.rows<Record<string, unknown>>(selectEmptyQuoting, values)).map(groupRows.entityOf);
};

/**
 * Selects the errors of dead or restarted tasks. A restart moves a task from `dead_tasks` to `finished_tasks`, so
 * separate reads of the two tables could miss it.
 */
const selectQuotable = `
  SELECT j.id, COALESCE(d.error_type, f.error_type) AS type, COALESCE(d.error_message, f.error_message, '') AS message
  FROM ${idTable} j
  LEFT JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id
  LEFT JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id`;

/** The errors of dead or restarted tasks. A task that is gone gets an empty error. */
export const readQuotableErrors = async (
  sql: Sql,
  ids: readonly string[],
): Promise<Map<string, ListedError>> => {
  if (ids.length === 0) return new Map();
  const rows = await sql.rows<ListedError & { id: string }>(selectQuotable, [idList(ids)]);
  return new Map(rows.map(({ id, ...error }) => [id, error]));
};

/** Reads an error group with its queue's name. Returns null if the group or its queue does not exist. */
export const readErrorGroup = async (sql: Sql, group: string): Promise<ErrorGroupRecord | null> => {
  const [row] = await sql.rows<{ queue: string }>(selectGroup, [bytes(group)]);
  return row === undefined ? null : groupRecordOf(row);
};

/** The groups that have dead tasks and a death since `sinceMs`. It reads at most `hours` hourly rows, newest first. */
export const readActiveErrorGroups = async (
  sql: Sql,
  sinceMs: number,
  hours: number,
): Promise<ErrorGroupRecord[]> => {
  const active = await sql.rows<{ error_group: Buffer }>(selectActiveGroups, [new Date(sinceMs), hours]);
  if (active.length === 0) return [];
  const groups = active.map(({ error_group: group }) => group);
  return (await sql.rows<{ queue: string }>(selectGroupsById, [groups])).map(groupRecordOf);
};

const selectLargestUnresolved = `(${selectGroups('error_groups_by_queue')}
  WHERE g.queue_id = ? AND g.dead > 0 AND (g.resolved_at IS NULL OR g.resolved_at < g.last_seen_at)
  ORDER BY g.dead DESC, g.last_seen_at DESC LIMIT 1)`;

/** For each queue, the largest group that nobody has resolved. */
export const readLargestUnresolved = async (
  sql: Sql,
  queueIds: readonly number[],
): Promise<ErrorGroupRecord[]> =>
  (
    await selectEach<{ queue: string }>(
      sql,
      selectLargestUnresolved,
      queueIds.map((id) => [id]),
    )
  ).map(groupRecordOf);

/** Returns each group's deaths since `sinceMs`, as a map from the start of an hour (in milliseconds) to a count. */
export const readGroupHours = async (
  sql: Sql,
  groups: readonly string[],
  sinceMs: number,
): Promise<Map<string, Map<number, number>>> => {
  const hours = new Map<string, Map<number, number>>(groups.map((group) => [group, new Map()]));
  if (groups.length === 0) return hours;
  const rows = await sql.rows<{ error_group: Buffer; hour_at: Date; deaths: number | string }>(selectHours, [
    groups.map(bytes),
    new Date(sinceMs),
  ]);
  for (const row of rows)
    hours.get(row.error_group.toString('hex'))?.set(row.hour_at.getTime(), Number(row.deaths));
  return hours;
};

/** Marks an error group as resolved or open. Also replaces the group's note, unless `note` is undefined. */
export const storeGroupStatus = async (
  { manager }: Sql,
  group: string,
  { isResolved, note }: { readonly isResolved: boolean; readonly note: string | null | undefined },
): Promise<void> => {
  const status = { resolvedAtMs: isResolved ? databaseTime : null, changedAtMs: databaseTime };
  await manager.update(ErrorGroup, { group }, note === undefined ? status : { ...status, note });
};

/** The hourly rows feed the sparklines, which show one day. */
export const fromOldGroupHours = `
  FROM error_group_hours WHERE hour_at < NOW(3) - INTERVAL 25 HOUR ORDER BY hour_at`;
const deleteOldHours = `DELETE ${fromOldGroupHours} LIMIT ?`;
/** An empty group is kept for 30 days after its last death, so that a recurring error can show as a regression. */
export const fromOldEmptyGroups = `
  FROM error_groups WHERE dead = 0 AND last_seen_at < NOW(3) - INTERVAL 30 DAY
  ORDER BY last_seen_at`;
const deleteEmptyGroups = `DELETE ${fromOldEmptyGroups} LIMIT ?`;

/** Deletes up to `limit` hourly counts that are too old for the sparklines, and returns the number deleted. */
export const pruneGroupHours = async (sql: Sql, limit: number): Promise<number> =>
  (await sql.change(deleteOldHours, [limit])).affectedRows;

/** Deletes groups without dead tasks and without a death in 30 days; returns how many. */
export const pruneGroups = async (sql: Sql, limit: number): Promise<number> =>
  (await sql.change(deleteEmptyGroups, [limit])).affectedRows;

/** A dead task without a group. */
export interface UngroupedTask extends ErrorTraits {
  readonly id: string;
}

export const fromUngrouped = `
  FROM dead_tasks FORCE INDEX (dead_tasks_by_group)
  WHERE error_group IS NULL ORDER BY died_at DESC, id DESC`;
const selectUngrouped = `SELECT id ${fromUngrouped} LIMIT ?`;
const lockUngroupedById = `
  SELECT d.id, d.error_type AS type, d.error_message AS message,
    COALESCE((SELECT q.name FROM queues q WHERE q.id = d.queue_id), '') AS queue,
    (SELECT a.error_stack FROM failed_attempts a WHERE a.task_id = d.id AND a.attempt = d.attempt) AS stack
  FROM ${idTable} j STRAIGHT_JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id
  WHERE d.error_group IS NULL FOR UPDATE`;
const updateGroupById = `
  UPDATE ${rowTable({ id: 'BIGINT', grp: 'CHAR(16) CHARACTER SET ascii' })} j
  STRAIGHT_JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id SET d.error_group = UNHEX(j.grp)`;

/** Dead tasks without a group, latest death first. */
export const findUngrouped = async (sql: Sql, limit: number): Promise<string[]> =>
  (await sql.rows<{ id: string }>(selectUngrouped, [limit])).map(({ id }) => id);

/** Locks and reads the given tasks that are still dead and have no error group. */
export const lockUngrouped = (sql: Sql, ids: readonly string[]): Promise<UngroupedTask[]> =>
  sql.rows<UngroupedTask>(lockUngroupedById, [idList(ids)]);

/** Stores the groups of locked dead tasks, and records their deaths in the journal. */
export const groupDead = async (
  sql: Sql,
  grouped: readonly { readonly id: string; readonly group: string }[],
): Promise<void> => {
  if (grouped.length === 0) return;
  for (const list of rowLists(grouped.map(({ id, group }) => ({ id, grp: group }))))
    await sql.change(updateGroupById, [list]);
  noteDeaths(
    sql,
    grouped.map(({ id }) => id),
  );
};
