/** Lists the limit keys that an override restricts: it pauses them, or gives them limits no higher than `perKey`. */
import type { Sql } from '../../../database/pipelined-session.js';
import type { QueueRecord } from '../../queues/queues.js';

/** The condition for an override `o` that keeps tasks waiting. Its parameters are {@link Restricted.values}. */
export const restricts = `(o.paused_until > NOW(3) OR o.limited_until > NOW(3)
  AND (o.max_in_progress > ? OR o.rate_tasks * ? > o.rate_per_ms * ?) IS NOT TRUE) IS TRUE`;
/** The time comes from the lane's first task, because the row in `lanes` can be far behind that task. */
const selectRestricted = `
  SELECT /* scan: a queue has a limited number of overrides */ o.limit_key, o.paused_until > NOW(3) AS is_pause,
    (SELECT t.ready_at FROM tasks t FORCE INDEX (tasks_ready) WHERE t.queue_id = o.queue_id AND t.lane = o.limit_key
      ORDER BY t.queue_id, t.lane, t.ready_priority, t.ready_at, t.id LIMIT 1) AS ready_at,
    o.max_in_progress, o.rate_tasks + COALESCE(o.rate_burst, 0) AS most_tokens
  FROM overrides o FORCE INDEX (PRIMARY) WHERE o.queue_id = ? AND ${restricts}`;

interface RestrictedRow {
  readonly limit_key: Buffer;
  readonly is_pause: number | string | null;
  readonly ready_at: Date | null;
  readonly max_in_progress: number | null;
  readonly most_tokens: number | string | null;
}

export interface RestrictedKey {
  readonly isPause: boolean;
  /** When the first task in the key's lane became due, if the lane has a task. */
  readonly laneSinceMs: number | undefined;
  /** The most tasks that the key's own limits can let start at once. */
  readonly largestRoom: number;
}

/** The restricted keys of a queue. */
export interface Restricted {
  readonly keys: ReadonlyMap<string, RestrictedKey>;
  /** The parameters of {@link restricts}. */
  readonly values: readonly unknown[];
}

export const readRestrictedKeys = async (
  sql: Sql,
  { id, configuration }: QueueRecord,
): Promise<Restricted> => {
  const { maxInProgress = null, rate } = configuration.limits.perKey ?? {};
  const values = [maxInProgress, rate?.perMs ?? null, rate?.tasks ?? null];
  const rows = await sql.rows<RestrictedRow>(selectRestricted, [id, ...values]);
  const keys = new Map(
    rows.map((row) => [
      row.limit_key.toString('utf8'),
      {
        isPause: Number(row.is_pause) === 1,
        laneSinceMs: row.ready_at?.getTime(),
        largestRoom: Math.min(row.max_in_progress ?? Infinity, Number(row.most_tokens ?? Infinity)),
      },
    ]),
  );
  return { keys, values };
};
