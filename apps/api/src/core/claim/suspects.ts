import { isIsolated, isSuspect, shareOut, type SuspectRoom } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import type { ReadyTask } from '../../store/claim/ready-index.js';
import { lockHolders, pushHolderOf, storeHolders } from '../../store/claim/suspects.js';
import type { ClaimRequest } from './claim-request.js';

/**
 * A suspect is a task whose lease has lapsed twice in a row, so it may be crashing its workers. On its last attempt, or
 * after further lapses, it is isolated: its worker gets no other suspect (R33). This class applies that rule to one
 * claim. It sends no statement until the claim has locked a suspect.
 */
export class Suspects {
  /** Whether a ready suspect stays in the queue, because no worker of the claim may get it. */
  areLeft = false;
  private readonly requests: readonly { readonly max: number; readonly holder: string }[];
  private readonly rooms = new Map<string, SuspectRoom>();

  /**
   * `given` is shared by all claims in the transaction. It lists each holder (a worker, or a queue's push endpoint)
   * that has just got a suspect, with the kind of suspects that it may still take. The database cannot tell that yet,
   * because the new leases have not been inserted.
   */
  constructor(
    queueId: number,
    requests: readonly ClaimRequest[],
    private readonly given: Map<string, SuspectRoom>,
  ) {
    this.requests = requests.map(({ max, workerId, leaseMsOf }) => ({
      max,
      holder: leaseMsOf === undefined ? workerId : pushHolderOf(queueId),
    }));
  }

  /**
   * Returns null if the workers may take every suspect among these tasks. Otherwise returns the suspects that they may
   * take, and the claim must lock again while skipping all other suspects.
   */
  async keptOf(sql: Sql, tasks: readonly ReadyTask[]): Promise<ReadyTask[] | null> {
    if (!tasks.some(isSuspect)) return null;
    const holders = this.requests.map(({ holder }) => holder).filter((holder) => !this.given.has(holder));
    const stored = await lockHolders(sql, holders, tasks.some(isIsolated) ? 'any' : 'shared');
    for (const [holder, room] of [...stored, ...this.given]) this.rooms.set(holder, room);
    const shared = new Set(shareOut(tasks, this.requests, this.rooms).flat());
    this.areLeft = tasks.some((task) => isSuspect(task) && !shared.has(task));
    if (!this.areLeft) return null;
    return tasks.filter((task) => isSuspect(task) && shared.has(task));
  }

  /**
   * Divides the tasks among the requests, and records which worker or push endpoint gets a suspect. A task can become a
   * suspect between being read and being locked. It is then left out, unless one of the callers may take it.
   */
  share(sql: Sql, tasks: readonly ReadyTask[]): ReadyTask[][] {
    const shares = shareOut(tasks, this.requests, this.rooms);
    const lastOf = new Map<string, ReadyTask>();
    for (const [index, { holder }] of this.requests.entries())
      for (const task of shares[index] ?? []) if (isSuspect(task)) lastOf.set(holder, task);
    for (const [holder, task] of lastOf) this.given.set(holder, isIsolated(task) ? 'none' : 'shared');
    storeHolders(
      sql,
      [...lastOf].map(([holder, { id }]) => ({ holder, taskId: id })),
    );
    return shares;
  }
}
