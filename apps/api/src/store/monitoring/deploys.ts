import { limits } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { latestMs } from '../schedules/schedules.js';
import { deletionById } from '../sql/deletions.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';

/** A recorded deploy. `queue` is null if the deploy applies to all queues. */
export interface DeployRecord {
  readonly id: string;
  readonly atMs: number;
  readonly note: string;
  readonly queue: string | null;
}

/** Selects deploys by time and queue. `toMs` is exclusive, and a null `queueIds` means all queues. */
export interface DeploySelection {
  readonly fromMs: number;
  readonly toMs: number;
  readonly queueIds: readonly number[] | null;
}

const insertOne = 'INSERT INTO deploys (at, queue_id, note) VALUES (?, ?, ?)';
const selectOld = `
  SELECT id FROM deploys FORCE INDEX (deploys_by_time) WHERE at < NOW(3) - INTERVAL 8 DAY ORDER BY at LIMIT 100`;
const deletion = deletionById('deploys');

/**
 * Stores a deploy and returns its id. Also deletes deploys older than eight days, which is how long statistics are
 * kept. The table therefore needs no cleanup job.
 */
export const insertDeploy = async (
  sql: Sql,
  { atMs, queueId, note }: Pick<DeployRecord, 'atMs' | 'note'> & { readonly queueId: number | null },
): Promise<string> => {
  const old = await sql.rows<{ id: string }>(selectOld);
  if (old.length > 0) sql.defer(...deletion(idsOf(old)));
  return (await sql.change(insertOne, [new Date(atMs), queueId, note])).insertId;
};

/**
 * Lists matching deploys, newest first. Includes deploys that apply to all queues, and leaves out deploys for deleted
 * queues.
 */
export const readDeploys = async (
  sql: Sql,
  { fromMs, toMs, queueIds }: DeploySelection,
): Promise<DeployRecord[]> => {
  if (queueIds?.length === 0) return [];
  const conditions: Condition[] = [
    ['d.at >= ? AND d.at <= ?', new Date(fromMs), new Date(Math.min(toMs - 1, latestMs))],
    queueIds === null
      ? ['(d.queue_id IS NULL OR q.id IS NOT NULL)']
      : ['(d.queue_id IS NULL OR d.queue_id IN (?))', queueIds],
  ];
  const rows = await sql.rows<{ id: string; at: Date; note: string; queue: string | null }>(
    `SELECT /* scan: deploys of other queues in the range are passed over */ d.id, d.at, d.note, q.name AS queue
     FROM deploys d FORCE INDEX (deploys_by_time) LEFT JOIN queues q ON q.id = d.queue_id
     WHERE ${whereOf(conditions)} ORDER BY d.at DESC, d.id DESC LIMIT ${limits.statisticsDeploys}`,
    valuesOf(conditions),
  );
  return rows.map(({ at, ...row }) => ({ ...row, atMs: at.getTime() }));
};
