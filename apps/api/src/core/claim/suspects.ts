import { isIsolated, isSuspect, shareOut, type SuspectRoom } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import type { ReadyTask } from '../../store/claim/ready-index.js';
import { lockHolders, pushHolderOf, storeHolders } from '../../store/claim/suspects.js';
import type { ClaimRequest } from './claim-request.js';

/** Keeps the isolated suspects of one claim apart (R33). It sends no statement until the claim has locked a suspect. */
export class Suspects {
  /** Whether a ready suspect stays in the queue, because no worker of the claim may get it. */
  areLeft = false;
  private readonly requests: readonly { readonly max: number; readonly holder: string }[];
  private readonly rooms = new Map<string, SuspectRoom>();

  /** `given` has the rooms of the holders to whom the transaction has given suspects. Their leases are not inserted yet. */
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
   * Returns null if the workers can take all of these tasks. Otherwise the claim has to lock again and skip suspects, and
   * this returns the suspects that it keeps.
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
   * The tasks of each request, whose suspects it notes with their holders. It leaves out a task that has become a suspect
   * between a read that skipped suspects and its lock, unless there is room for it.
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
