/**
 * The table `primary_server`. Its single row records which database server Spool writes to, and when commits were last
 * lost (ADR 54).
 */
import type { Primary, SeenServer } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { markersKeptMs } from '../../database/server/commit-markers.js';
import { traitsOf } from '../../database/server/kinds.js';

/** A commit that this replica has confirmed, with its time by the database's clock. */
export interface ConfirmedCommit {
  readonly marker: Buffer;
  readonly atMs: number;
}

export interface ServerIdentity extends Pick<SeenServer, 'server' | 'isWritable'> {
  /** The server's host and port, for display. */
  readonly name: string;
  readonly nowMs: number;
}

export interface ServerFacts extends SeenServer, ServerIdentity {
  readonly storedName: string | null;
  /**
   * The highest value to which a change of server has raised the id counters, as stored on this server (see
   * `raise-ids.ts`).
   */
  readonly firstId: bigint;
  /** Whether `missing_commits` has a row. */
  readonly hasMissingCommits: boolean;
}

type Reader = Pick<Sql, 'rows' | 'serverKind'>;

/** SQL that converts a time to epoch milliseconds. It avoids the session's time zone, which may not be set yet. */
export const msOf = (time: string): string => `TIMESTAMPDIFF(MICROSECOND, '1970-01-01', ${time}) DIV 1000`;

const selectIdentity = ({ serverKind }: Reader): string => `
  SELECT ${traitsOf[serverKind].identity} AS server, CONCAT(@@hostname, ':', @@port) AS name,
    CONCAT(@@read_only, ' ', @@innodb_read_only) AS read_only, ${msOf('UTC_TIMESTAMP(3)')} AS now_ms`;
const markerColumns = `(SELECT COUNT(*) FROM transaction_marks WHERE mark = ?) AS markers,
    (SELECT ${msOf('MAX(made_at)')} FROM transaction_marks) AS newest_marker_ms`;
const missingColumn = '(SELECT MIN(mark) FROM missing_commits) AS missing_mark';
const selectStored =
  'SELECT server, name, term, CONCAT(first_id) AS first_id FROM primary_server WHERE id = 1';
/**
 * Reads the name of the server's replication group. It uses SHOW, because the variable exists only if the Group
 * Replication plugin is loaded. The underscores in the LIKE pattern are not escaped, because escaping depends on the
 * server's `sql_mode`.
 */
const showGroup = "SHOW GLOBAL VARIABLES LIKE 'group_replication_group_name'";

type Amount = number | string;

interface IdentityRow {
  readonly server: string;
  readonly name: string;
  readonly read_only: string;
  readonly now_ms: Amount;
}

interface MarkerRow {
  readonly markers: Amount;
  readonly newest_marker_ms: Amount | null;
}

interface FactsRow extends IdentityRow, MarkerRow {
  readonly missing_mark: Buffer | null;
}

interface StoredRow {
  readonly server: string | null;
  readonly name: string | null;
  readonly term: number;
  readonly first_id: string;
}

/** A safety margin, because the time of a confirmed commit is only an estimate. */
const clockMarginMs = 60_000;

/**
 * Whether the server has lost a commit. Every commit leaves a marker row, so a missing marker was either lost or pruned
 * for its age. Pruning is a transaction too, and would have left its own marker at least `markersKeptMs` later. If the
 * server's newest marker is older than that, the commit was lost.
 */
const isLost = (commit: ConfirmedCommit, row: MarkerRow): boolean =>
  Number(row.markers) === 0 && Number(row.newest_marker_ms) < commit.atMs + markersKeptMs - clockMarginMs;

/** Returns the server's identity and the raw row. `reading` must be a query that starts with {@link selectIdentity}. */
const describe = async <Row extends IdentityRow>(
  sql: Reader,
  reading: Promise<Row[]>,
): Promise<[ServerIdentity, Row]> => {
  const [[row], [group]] = await Promise.all([
    reading,
    sql.serverKind === 'mysql' ? sql.rows<{ Value: string }>(showGroup) : [],
  ]);
  if (row === undefined) throw new Error('The database server did not describe itself.');
  const identity = {
    // The members of a replication group agree on every commit, so they count as one server.
    server: group === undefined || group.Value === '' ? row.server : group.Value,
    name: row.name,
    isWritable: row.read_only.split(' ').every((value) => value === '0' || value === 'OFF'),
    nowMs: Number(row.now_ms),
  };
  return [identity, row];
};

/** Identifies the database server from its variables, without reading any table. */
export const readServerIdentity = async (sql: Reader): Promise<ServerIdentity> =>
  (await describe(sql, sql.rows<IdentityRow>(selectIdentity(sql))))[0];

/**
 * Reads the server's identity, the stored primary server, and whether `commit` was lost. All statements are sent in one
 * turn of the event loop, so that they can share a packet with the session's setup.
 */
export const readServerFacts = async (sql: Reader, commit: ConfirmedCommit | null): Promise<ServerFacts> => {
  const statement = `${selectIdentity(sql)}, ${markerColumns}, ${missingColumn}`;
  const [[identity, row], [stored]] = await Promise.all([
    describe(sql, sql.rows<FactsRow>(statement, [commit?.marker ?? null])),
    sql.rows<StoredRow>(selectStored),
  ]);
  return {
    stored:
      stored === undefined || stored.server === null ? null : { server: stored.server, term: stored.term },
    storedName: stored?.name ?? null,
    lacksCommit: commit !== null && isLost(commit, row),
    firstId: BigInt(stored?.first_id ?? 0),
    hasMissingCommits: row.missing_mark !== null,
    ...identity,
  };
};

/**
 * Runs `read` in a transaction, so that it reaches the primary. A proxy that splits reads from writes would send a lone
 * SELECT to a standby.
 */
export const onPathOfWrites = async <Result>(sql: Sql, read: () => Promise<Result>): Promise<Result> => {
  const [, result] = await Promise.all([sql.rows('START TRANSACTION'), read(), sql.rows('ROLLBACK')]);
  return result;
};

const readMarker = async (sql: Sql, { marker }: ConfirmedCommit): Promise<MarkerRow> => {
  const [row] = await sql.rows<MarkerRow>(`SELECT ${markerColumns}`, [marker]);
  if (row === undefined) throw new Error('The database server did not count a marker.');
  return row;
};

/** Whether the server has lost a commit: the commit's marker is missing, and is too recent to have been pruned. */
export const lacksCommit = async (sql: Sql, commit: ConfirmedCommit): Promise<boolean> =>
  isLost(commit, await readMarker(sql, commit));

export const hasMarkerOf = async (sql: Sql, commit: ConfirmedCommit): Promise<boolean> =>
  Number((await readMarker(sql, commit)).markers) > 0;

const lockRow = 'INSERT INTO primary_server (id) VALUES (1) ON DUPLICATE KEY UPDATE id = 1';
const updatePrimary = `
  UPDATE primary_server SET server = ?, name = ?, term = ?, first_id = ?,
    kept_until = (SELECT MAX(made_at) FROM transaction_marks)
  WHERE id = 1`;

export const lockPrimary = (sql: Sql): void => sql.defer(lockRow);

/** Records the new primary server, and the time of the last commit that reached it before the switch. */
export const storePrimary = (sql: Sql, { server, term }: Primary, name: string, firstId: bigint): void =>
  sql.defer(updatePrimary, [server, name, term, firstId]);

export interface LostCommits {
  /** The time of the last commit that survived the loss. */
  readonly sinceMs: number;
  readonly noticedAtMs: number;
}

/**
 * Each replica reports lost commits separately. Reports within this many seconds of each other are merged into one
 * loss, with the earliest of their start times.
 */
const sameLossSeconds = 3_600;

const updateLoss = `
  UPDATE primary_server SET
    lost_since = LEAST(COALESCE(kept_until, NOW(3)),
      COALESCE((SELECT made_at FROM transaction_marks WHERE made_at <= ? ORDER BY made_at DESC LIMIT 1), ?),
      IF(loss_noticed_at > NOW(3) - INTERVAL ${sameLossSeconds} SECOND, lost_since, NOW(3))),
    loss_noticed_at = GREATEST(COALESCE(loss_noticed_at, ?), ?)
  WHERE id = 1`;
const selectLoss = 'SELECT lost_since, loss_noticed_at FROM primary_server WHERE id = 1';

/** Reads the most recent loss of commits. Returns null if no loss has been recorded. */
export const readLostCommits = async (sql: Sql): Promise<LostCommits | null> => {
  const [row] = await sql.rows<Record<'lost_since' | 'loss_noticed_at', Date | null>>(selectLoss);
  if (row === undefined || row.lost_since === null || row.loss_noticed_at === null) return null;
  return { sinceMs: row.lost_since.getTime(), noticedAtMs: row.loss_noticed_at.getTime() };
};

/** Records that the commit `missing` was lost. `changedAtMs` is the end of the period whose commits were lost. */
export const storeLoss = (sql: Sql, missing: ConfirmedCommit, changedAtMs: number): void =>
  sql.defer(
    updateLoss,
    [missing.atMs, missing.atMs, changedAtMs, changedAtMs].map((ms) => new Date(ms)),
  );
