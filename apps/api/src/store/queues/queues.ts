import { queueConfiguration, type QueueConfiguration } from '@spool/contracts';
import { isLimiting, type Overridden } from '@spool/thread-engine';
import { AfterLoad, Column, Entity, MoreThan, PrimaryColumn } from 'typeorm';
import type { Sql } from '../../database/pipelined-session.js';
import { type Caller, coversEveryQueue, coversQueue } from '../../shared/caller.js';
import { queueNotFound } from '../../shared/spool-error.js';
import {
  databaseTime,
  EntityRows,
  FlagColumn,
  JsonColumn,
  NumberedColumn,
  SafeBigintColumn,
  TimeColumn,
} from '../tasks/columns.js';
import { readClock } from '../sql/clock.js';
import type { ThreadScope } from '../threads/threads.js';

const defaults = queueConfiguration.parse({});

/** A stored configuration can lack a setting that has its default. */
const withDefaults = (stored: unknown): QueueConfiguration => Object.assign({}, defaults, stored);

/** `keepDead` is stored in a column of its own. */
const toStored = (configuration: QueueConfiguration): unknown => ({
  ...configuration,
  retention: { ...configuration.retention, keepDead: undefined },
});

/** Whether a configuration has a limit that can hold a task back. A breaker counts as a limit (ADR 37). */
export const hasLimits = ({ limits, breaker }: QueueConfiguration): boolean =>
  isLimiting(limits) || isLimiting(limits.perKey) || breaker !== null;

/**
 * Whether a queue has limits, in its settings or in an override. Claims on such a queue take a lock and run one at a
 * time. An override that only pauses a key does not count as a limit.
 */
export const isLimited = ({ configuration, overridden }: QueueRecord): boolean =>
  overridden === 'limits' || hasLimits(configuration);

export const overriddenNumbers = { none: 0, pauses: 1, limits: 2 } as const;

/** A number that grows with each change of a queue's settings or overrides. `revisionOf` computes it from a record. */
export const revisionColumn = 'q.version + q.overrides_version AS revision';
export const revisionOf = ({ version, overridesVersion }: QueueRecord): number => version + overridesVersion;

/** A queue as stored. */
@Entity('queues')
export class QueueRecord {
  @PrimaryColumn('int') declare readonly id: number;
  @Column('varchar') declare readonly name: string;
  /** The queue's settings. They were validated before they were stored, so reads do not check them again. */
  @JsonColumn('configuration', withDefaults, toStored)
  declare readonly configuration: QueueConfiguration;
  /** The `deadMs` beyond which `keepDead` keeps dead tasks. Null without `keepDead`. */
  @SafeBigintColumn('keeps_dead_beyond_ms') declare readonly keepsDeadBeyondMs: number | null;
  /**
   * Whether the queue has ever had a task with a limit key, limits or overrides. Only then can it have parked tasks.
   */
  @FlagColumn('had_limits') declare readonly mayHaveLanes: boolean;
  @NumberedColumn('overridden', overriddenNumbers) declare readonly overridden: Overridden;
  @Column('int', { name: 'overrides_version' }) declare readonly overridesVersion: number;
  @FlagColumn('paused') declare readonly isPaused: boolean;
  @Column('varchar', { name: 'pause_reason' }) declare readonly pauseReason: string | null;
  /** When the queue was paused. Null if it is not paused, or if the time is unknown. */
  @TimeColumn('paused_at') declare readonly pausedAtMs: number | null;
  @Column('int') declare readonly version: number;
  @TimeColumn('created_at') declare readonly createdAtMs: number;
  @TimeColumn('updated_at') declare readonly updatedAtMs: number;

  /**
   * Adds the setting that has a column of its own, so that `configuration` is whole. The last release changes `deadMs`
   * without that column, and the new limit must then apply.
   */
  @AfterLoad()
  completeConfiguration(): void {
    const { retention } = this.configuration;
    if (this.keepsDeadBeyondMs === retention.deadMs) retention.keepDead = true;
  }
}

const queueRows = new EntityRows(QueueRecord);
const selectByName = `SELECT ${queueRows.select('q')} FROM queues q WHERE q.name = ?`;
const lockByNameShared = `${selectByName} LOCK IN SHARE MODE`;
const selectByIds = `SELECT ${queueRows.select('q')} FROM queues q WHERE q.id IN (?)`;
const selectByIdsWithClock = `SELECT ${queueRows.select('q')}, NOW(3) AS now FROM queues q WHERE q.id IN (?)`;
const lockByIdsShared = `
  SELECT /* any order */ ${queueRows.select('q')} FROM queues q FORCE INDEX (PRIMARY) WHERE q.id IN (?) LOCK IN SHARE MODE`;
const markLanes =
  'UPDATE queues SET had_limits = 1, overrides_version = overrides_version + 1 WHERE id = ? AND had_limits = 0';
const selectAnyLiveTask = 'SELECT 1 FROM tasks WHERE queue_id = ? LIMIT 1';
const selectAnyDeadTask = 'SELECT 1 FROM dead_tasks WHERE queue_id = ? LIMIT 1';

const first = async (sql: Sql, statement: string, name: string): Promise<QueueRecord | null> => {
  const [row] = await sql.rows<Record<string, unknown>>(statement, [name]);
  return row === undefined ? null : queueRows.entityOf(row);
};

/** A queue by its name, or null. */
export const findQueue = (sql: Sql, name: string): Promise<QueueRecord | null> =>
  first(sql, selectByName, name);

/** A queue, with the database's time when it was read. */
export interface QueueNow {
  readonly queue: QueueRecord;
  readonly nowMs: number;
}

/** Locks a queue against deletion until the transaction ends. Take this lock before inserting tasks into the queue. */
export const lockQueueShared = (sql: Sql, name: string): Promise<QueueRecord | null> =>
  first(sql, lockByNameShared, name);

/** Reads queues by id, and locks them against deletion until the transaction ends. Deleted queues are left out. */
export const lockQueuesShared = async (
  sql: Sql,
  ids: Iterable<number>,
): Promise<Map<number, QueueRecord>> => {
  const wanted = [...new Set(ids)].sort((left, right) => left - right);
  if (wanted.length === 0) return new Map();
  const rows = await sql.rows<Record<string, unknown>>(lockByIdsShared, [wanted]);
  return new Map(rows.map(queueRows.entityOf).map((queue) => [queue.id, queue]));
};

/** Locks a queue exclusively, in order to change the queue itself. */
export const lockQueue = ({ manager }: Sql, name: string): Promise<QueueRecord | null> =>
  manager.findOne(QueueRecord, { where: { name }, lock: { mode: 'pessimistic_write' } });

/** Returns a map from id to queue, without locking. Deleted queues are left out. */
export const readQueues = async (sql: Sql, ids: Iterable<number>): Promise<Map<number, QueueRecord>> => {
  const wanted = [...new Set(ids)];
  if (wanted.length === 0) return new Map();
  const rows = await sql.rows<Record<string, unknown>>(selectByIds, [wanted]);
  return new Map(rows.map(queueRows.entityOf).map((queue) => [queue.id, queue]));
};

/** Sets `mayHaveLanes`, and returns the queue. The new revision tells every replica to read the queue again. */
export const allowLanes = async (sql: Sql, id: number): Promise<QueueRecord[]> => {
  sql.defer(markLanes, [id]);
  return [...(await readQueues(sql, [id])).values()];
};

/** Reads queues and the database's time in one statement. Call this after the transaction has taken its locks. */
export const readQueuesNow = async (
  sql: Sql,
  ids: Iterable<number>,
): Promise<{ readonly queues: Map<number, QueueRecord>; readonly nowMs: number }> => {
  const wanted = [...new Set(ids)];
  const rows = wanted.length === 0 ? [] : await sql.rows<{ now: Date }>(selectByIdsWithClock, [wanted]);
  return {
    queues: new Map(rows.map(queueRows.entityOf).map((queue) => [queue.id, queue])),
    nowMs: rows[0]?.now.getTime() ?? (await readClock(sql)),
  };
};

/** The given queues that the caller may read, by id. */
export const readVisibleQueues = async (
  sql: Sql,
  ids: Iterable<number>,
  caller: Caller,
): Promise<Map<number, QueueRecord>> => {
  const queues = await readQueues(sql, ids);
  return new Map([...queues].filter(([, { name }]) => coversQueue(caller, name)));
};

/** Locks and reads every queue. Use this before changing where a queue forwards its dead tasks. */
export const lockAllQueues = ({ manager }: Sql): Promise<QueueRecord[]> =>
  manager.find(QueueRecord, {
    order: { id: 'ASC' },
    lock: { mode: 'pessimistic_write' },
    comment: 'scan: every queue',
  });

/** Lists all queues, sorted by name. */
export const listQueues = ({ manager }: Sql): Promise<QueueRecord[]> =>
  manager.find(QueueRecord, { order: { name: 'ASC' } });

/** The queues that a caller may access, by name. */
export const listOwnQueues = async (sql: Sql, caller: Caller): Promise<QueueRecord[]> =>
  (await listQueues(sql)).filter(({ name }) => coversQueue(caller, name));

/** Lists a page of queues sorted by id, starting after `id`. */
export const listQueuesAfter = ({ manager }: Sql, id: number, limit: number): Promise<QueueRecord[]> =>
  manager.find(QueueRecord, { where: { id: MoreThan(id) }, order: { id: 'ASC' }, take: limit });

const keptBeyondMsOf = ({ retention }: QueueConfiguration): number | null =>
  retention.keepDead === true ? retention.deadMs : null;

/** Creates a queue; a name that is taken raises the database's duplicate-key error. */
export const createQueue = async (
  { manager }: Sql,
  name: string,
  configuration: QueueConfiguration,
): Promise<void> => {
  const times = { createdAtMs: databaseTime, updatedAtMs: databaseTime };
  await manager.insert(QueueRecord, {
    name,
    configuration,
    keepsDeadBeyondMs: keptBeyondMsOf(configuration),
    mayHaveLanes: hasLimits(configuration),
    ...times,
  });
};

/** Replaces a queue's configuration and increments its version. */
export const storeConfiguration = async (
  { manager }: Sql,
  queue: QueueRecord,
  configuration: QueueConfiguration,
): Promise<void> => {
  const version = () => 'version + 1';
  const mayHaveLanes = queue.mayHaveLanes || hasLimits(configuration);
  await manager.update(
    QueueRecord,
    { id: queue.id },
    {
      configuration,
      keepsDeadBeyondMs: keptBeyondMsOf(configuration),
      mayHaveLanes,
      version,
      updatedAtMs: databaseTime,
    },
  );
};

/** Pauses or resumes a queue (R14). Pausing a queue that is already paused keeps the original `pausedAtMs`. */
export const storePaused = async (
  { manager }: Sql,
  { id, pausedAtMs }: QueueRecord,
  { isPaused, pauseReason }: Pick<QueueRecord, 'isPaused' | 'pauseReason'>,
): Promise<void> => {
  const since = isPaused ? (pausedAtMs ?? databaseTime) : null;
  await manager.update(
    QueueRecord,
    { id },
    { isPaused, pauseReason, pausedAtMs: since, updatedAtMs: databaseTime },
  );
};

/** Returns when a queue was paused, or null if it is not paused. */
export const pausedSinceMs = ({ isPaused, pausedAtMs, updatedAtMs }: QueueRecord): number | null =>
  isPaused ? (pausedAtMs ?? updatedAtMs) : null;

export const hasLiveTasks = async (sql: Sql, id: number): Promise<boolean> =>
  (await sql.rows(selectAnyLiveTask, [id])).length > 0;

/** Whether a queue has live or dead tasks. */
export const hasTasks = async (sql: Sql, id: number): Promise<boolean> =>
  (await hasLiveTasks(sql, id)) || (await sql.rows(selectAnyDeadTask, [id])).length > 0;

/** Deletes a queue's row; its finished tasks are pruned later. */
export const removeQueue = async ({ manager }: Sql, id: number): Promise<void> => {
  await manager.delete(QueueRecord, { id });
};

/** Returns a queue's thread scope: the queue's id if it has its own threads, or 0 if it shares threads. */
export const threadScopeOf = (queue: QueueRecord): ThreadScope =>
  queue.configuration.threadScope === 'queue' ? queue.id : 0;

/** Finds a queue by name. Throws `queue_not_found` if the queue does not exist or the caller may not access it. */
export const findVisibleQueue = async (sql: Sql, caller: Caller, name: string): Promise<QueueRecord> => {
  const queue = coversQueue(caller, name) ? await findQueue(sql, name) : null;
  if (queue === null) throw queueNotFound(name);
  return queue;
};

/**
 * Returns the ids of the queues to list from: the named queue, or else all queues that the caller may access. Null
 * means every queue. Throws `queue_not_found` if the named queue is missing or inaccessible.
 */
export const visibleQueueIds = async (
  sql: Sql,
  caller: Caller,
  queueName: string | undefined,
): Promise<readonly number[] | null> => {
  if (queueName !== undefined) return [(await findVisibleQueue(sql, caller, queueName)).id];
  if (coversEveryQueue(caller)) return null;
  return (await listQueues(sql)).filter(({ name }) => coversQueue(caller, name)).map(({ id }) => id);
};

/** Returns the thread scope for a request: the named queue's scope, or the shared scope 0 if no queue is named. */
export const threadScopeNamed = async (
  sql: Sql,
  caller: Caller,
  queueName: string | undefined,
): Promise<number> =>
  queueName === undefined ? 0 : threadScopeOf(await findVisibleQueue(sql, caller, queueName));
