import type { Sql } from '../database/pipelined-session.js';
import { HexBytes } from '../database/statement-text.js';
import { type Lease, leaseOf, type LeaseRow, lockLeases } from './leases.js';
import { liveColumns, type LiveTask, liveTaskOf, type LiveTaskRow, lockTasks } from './tasks.js';
import { lineColumns, type ThreadRecord, threadRecordOf, type ThreadRow } from './threads.js';

/** Locked rows by their keys. */
export interface MemberLocks {
  readonly threads: Map<string, ThreadRecord>;
  readonly tasks: Map<string, LiveTask>;
  readonly leases: Map<string, Lease>;
}

type MemberRow = ThreadRow &
  (LiveTaskRow | { id: null }) &
  Omit<LeaseRow, 'slot' | 'token' | 'queue_id'> & {
    own_thread_id: Buffer;
    token: string | null;
    lease_queue_id: number;
  };

/** Outer joins are read from left to right, which is the order of the locks. */
const lockMemberRows = `
  SELECT /* any order */ h.thread_id AS own_thread_id, h.front_task_id, h.size, h.last_arrival_at, h.scope_queue_id, h.pinned, o.held_at,
    o.dead_task_id, ${lineColumns('h')}, ${liveColumns}, l.token, l.task_id, l.queue_id AS lease_queue_id, l.worker_id, l.started_at,
    l.expires_at, l.timeout_ms, l.reserved_ids, l.reserved_at
  FROM threads h FORCE INDEX (PRIMARY)
  LEFT JOIN thread_holds o FORCE INDEX (PRIMARY) ON o.thread_key = h.thread_key
  LEFT JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = ?
  LEFT JOIN leases l FORCE INDEX (PRIMARY) ON l.slot = h.thread_key
  WHERE h.thread_key = ? FOR UPDATE`;

/** Locks one member with its thread and the thread's lease. One result instead of three shortens a hot thread's step. */
export const lockMember = async (sql: Sql, id: string, threadKey: string): Promise<MemberLocks> => {
  const [row] = await sql.rows<MemberRow>(lockMemberRows, [BigInt(id), new HexBytes(threadKey)]);
  if (row === undefined) {
    const [tasks, leases] = await Promise.all([lockTasks(sql, [id]), lockLeases(sql, [threadKey])]);
    return { threads: new Map(), tasks, leases };
  }
  const key = Buffer.from(threadKey, 'hex');
  const { token } = row;
  const lease = token === null ? null : leaseOf({ ...row, slot: key, token, queue_id: row.lease_queue_id });
  return {
    threads: new Map([
      [threadKey, threadRecordOf({ ...row, thread_key: key, thread_id: row.own_thread_id })],
    ]),
    tasks: new Map(row.id === null ? [] : [[id, liveTaskOf(row)]]),
    leases: new Map(lease === null ? [] : [[threadKey, lease]]),
  };
};
