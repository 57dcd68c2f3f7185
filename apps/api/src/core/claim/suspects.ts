import type { Cause } from '@spool/contracts';
import { admitSuspects, isSuspect } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import type { ReadyTask } from '../../store/ready-index.js';
import { findHoldersOfQueue, lockFreeWorkers, readLapses } from '../../store/suspects.js';

/** Keeps the suspects of one claim apart (R33). It sends no statement until the claim has locked a suspect. */
export class Suspects {
  /** The workers that may get a suspect. */
  freeWorkers: readonly string[] = [];
  /** Whether a ready suspect stays in the queue, because no worker of the claim may get it. */
  areLeft = false;

  /** `holders` are the workers to whom the transaction has given suspects. Their leases are not inserted yet. */
  constructor(
    private readonly requests: readonly { readonly workerId: string }[],
    private readonly holders: ReadonlySet<string>,
  ) {}

  /**
   * Returns null if the workers can take all of these tasks. Otherwise the claim has to lock again and skip suspects, and
   * this returns the tasks that it would not find that way: the admitted suspects, and the successors of an exchange.
   */
  async keptOf(sql: Sql, tasks: readonly ReadyTask[]): Promise<ReadyTask[] | null> {
    if (!tasks.some(isSuspect)) return null;
    this.freeWorkers = await lockFreeWorkers(
      sql,
      this.requests.map(({ workerId }) => workerId).filter((workerId) => !this.holders.has(workerId)),
    );
    const admitted = admitSuspects(tasks, this.freeWorkers.length);
    this.areLeft = admitted.length < tasks.length;
    return this.areLeft ? admitted.filter((task) => isSuspect(task) || task.eligibleAtMs === null) : null;
  }
}

const shownHolders = 10;

/**
 * The cause for a ready suspect while workers of its queue hold other suspects. It has the code of a limit, because
 * programs of earlier releases know every code. The suspects of other queues are not named: the caller may not see them.
 */
export const causesOfSuspect = async (
  sql: Sql,
  { id, queueId, queue }: { readonly id: string; readonly queueId: number; readonly queue: string },
): Promise<Cause[]> => {
  if (!isSuspect({ lapses: await readLapses(sql, id) })) return [];
  const found = await findHoldersOfQueue(sql, queueId, shownHolders);
  if (found.length === 0) return [];
  const holders = found
    .filter((one) => one.queueId === queueId)
    .map(({ taskId, workerId }) => ({ taskId, workerId }));
  return [{ code: 'in_progress_limit', suspect: true, taskId: id, queue, limit: 1, holders }];
};
