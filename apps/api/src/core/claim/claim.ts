import { isExpiredAt, type SuspectRoom } from '@spool/thread-engine';
import { TransactionConflict } from '../../database/database-error.js';
import { idsOf } from '../../shared/collections.js';
import { findQueue, type QueueRecord, readQueues } from '../../store/queues.js';
import { markClaimed } from '../../store/ready-index.js';
import { QueueSeparated } from '../transaction/batch-errors.js';

import type { TaskTransaction } from '../transaction/task-transactions.js';
import type { ClaimGroup } from './claim-request.js';
import { type Chosen, type ClaimShares, type Leased, leaseTasks } from './lease-tasks.js';
import { lockWithinLimits } from './limited-claim.js';
import { type LockedReady, lockInMainLanes, type ReadySelection, replaceSuspects } from './ready-tasks.js';
import { noReservations, reserveMembers } from './reserve.js';
import { Suspects } from './suspects.js';

/** A committed claim: the queue, null when there is no such queue, and the tasks of each request. */
export interface ClaimResult extends Pick<LockedReady, 'isUnfinished' | 'isDrained' | 'retryInMs'> {
  readonly queue: QueueRecord | null;
  readonly shares: ClaimShares;
  /** Set where it got nothing, although suspects are ready that another worker could get (R33). */
  readonly hasLeftSuspects?: boolean | undefined;
}

/** The claim of a group within its transaction. Its lease tokens come with the commit. */
export interface Claim extends Omit<ClaimResult, 'shares'> {
  /** Must not be awaited within the transaction. */
  readonly shares: () => Promise<ClaimShares>;
}

/** Whether the claims of a queue may share a transaction with those of other queues. */
export const mayShareClaims = ({ hasHadLimits, configuration }: QueueRecord): boolean =>
  !hasHadLimits && configuration.lookahead === 0;

/**
 * Claims ready tasks in order for the requests of each group (R2, R20). It locks no thread: only eligible tasks are in the
 * ready index, each thread has at most one, and the lease's primary key refuses a second holder (R1). It reads the
 * pause after the rows are locked, so that a pause holds from its response on (R14). `hasCompany`: the transaction
 * also serves queues without a group. Throws {@link QueueSeparated}.
 */
export const claimTasks = async (
  transaction: TaskTransaction,
  groups: readonly ClaimGroup[],
  { hasCompany = false } = {},
): Promise<Claim[]> => {
  const claiming = new Claiming(transaction, groups, await seeQueues(transaction, groups), hasCompany);
  for (const selections of claiming.turns) {
    const [first] = selections;
    if (first?.queue.hasHadLimits === true)
      await claiming.choose([first], [await lockWithinLimits(transaction, first)]);
    else await claiming.chooseInMainLanes(selections, await lockInMainLanes(transaction, selections));
  }
  return await claiming.lease();
};

/** Each turn takes a packet, for which the other queues of the transaction wait. */
const maxTurns = 3;

interface GroupSelection extends ReadySelection {
  readonly group: ClaimGroup;
}

interface Found extends Omit<ClaimResult, 'shares'> {
  readonly chosen?: Chosen;
}

/** The claims of one transaction, from the locks of their tasks to their leases. */
export class Claiming {
  /** The groups that want tasks. Those that could take the same task are in different turns. */
  readonly turns: GroupSelection[][] = [];
  private readonly found = new Map<ClaimGroup, Found>();
  private readonly suspectRooms = new Map<string, SuspectRoom>();

  /** `queues` has the queues by name, as they were seen last. */
  constructor(
    private readonly transaction: TaskTransaction,
    private readonly groups: readonly ClaimGroup[],
    private readonly queues: ReadonlyMap<string, QueueRecord>,
    hasCompany = false,
  ) {
    const isShared = hasCompany || groups.length > 1;
    for (const group of groups) {
      const { queueName, requests } = group;
      const queue = queues.get(queueName);
      if (queue === undefined || queue.isPaused || requests.length === 0) continue;
      if (isShared && !mayShareClaims(queue)) throw new QueueSeparated(queueName);
      if (
        isShared &&
        requests.every(({ isBehindWaiting }) => isBehindWaiting) &&
        !transaction.ready.has(queue.id)
      )
        continue;
      const wanted = requests.reduce((sum, { max }) => sum + max, 0);
      const suspects = new Suspects(queue.id, requests, this.suspectRooms);
      const selection = { group, queue, wanted, types: requests[0]?.types, suspects, isShared };
      const turn = this.turns.find((others) => !others.some((other) => compete(selection, other)));
      if (turn === undefined) this.turns.push([selection]);
      else turn.push(selection);
      if (this.turns.length > maxTurns) throw new QueueSeparated(queueName);
    }
  }

  /** Chooses among the first tasks of main lanes, which may be suspects. */
  chooseInMainLanes(selections: readonly GroupSelection[], locked: readonly LockedReady[]): Promise<void> {
    return this.choose(selections, locked, (selection, ready) =>
      replaceSuspects(this.transaction, selection, ready),
    );
  }

  /** Divides the locked tasks of each selection among its requests, and takes them out of the ready index. */
  async choose(
    selections: readonly GroupSelection[],
    locked: readonly LockedReady[],
    admit?: (selection: ReadySelection, ready: LockedReady) => Promise<LockedReady>,
  ): Promise<void> {
    const ids: string[] = [];
    for (const [index, selection] of selections.entries()) {
      const ready = locked[index];
      if (ready === undefined) throw new Error('A selection has locked nothing.');
      const found = await this.chooseOf(selection, (await admit?.(selection, ready)) ?? ready);
      this.found.set(selection.group, found);
      this.noteRest(selection, found);
      // The successors of an exchange were never eligible: their promotion has counted the attempt.
      ids.push(
        ...idsOf(found.chosen?.shares.flat().filter(({ eligibleAtMs }) => eligibleAtMs !== null) ?? []),
      );
    }
    markClaimed(this.transaction.sql, ids);
  }

  /** The claim of each group, by position. */
  async lease(): Promise<Claim[]> {
    const all = [...this.found.values()].flatMap(({ chosen }) => chosen ?? []);
    const leased: Leased | null = all.length === 0 ? null : await leaseTasks(this.transaction, all);
    return this.groups.map((group) => {
      const unclaimed: Found = { queue: this.queues.get(group.queueName) ?? null, isUnfinished: false };
      const { chosen, ...found } = this.found.get(group) ?? unclaimed;
      const shares = async (): Promise<ClaimShares> =>
        chosen === undefined || leased === null
          ? group.requests.map(() => [])
          : await leased.sharesOf(chosen);
      return { shares, ...found };
    });
  }

  private noteRest({ queue: { id }, types }: ReadySelection, { isDrained }: Found): void {
    const { cache, ready } = this.transaction;
    if (isDrained === true) {
      cache.noteDrained(id);
      ready.addDrained(id, types);
    } else cache.noteReady(id);
  }

  /** If the queue was deleted, limited or paused since it was seen, the transaction starts over, and then sees it as it is. */
  private async chooseOf(
    { group: { requests }, queue: seen, suspects, isShared }: GroupSelection,
    { tasks: locked, queueNow, allowances, isDrained, ...next }: LockedReady,
  ): Promise<Found> {
    const { cache } = this.transaction;
    if (queueNow?.queue.id !== seen.id || queueNow.queue.name !== seen.name) {
      cache.forgetQueue(seen.name);
      throw new TransactionConflict(`Queue ${seen.name} was deleted.`);
    }
    const { queue } = queueNow;
    cache.noteQueue(queue);
    if (queue.hasHadLimits && queue.version !== seen.version)
      throw new TransactionConflict(`The limits of queue ${seen.name} may have changed.`);
    if (isShared && queue.configuration.lookahead > 0) throw new QueueSeparated(seen.name);
    // The leases start at a time that was read after the locks (E1).
    const unexpired = locked.filter((task) => !isExpiredAt(task, queueNow.nowMs));
    const shares = suspects.share(this.transaction.sql, unexpired);
    if (shares.every(({ length }) => length === 0))
      return {
        queue,
        ...next,
        isDrained: isDrained === true && !suspects.areLeft,
        hasLeftSuspects: suspects.areLeft,
      };
    if (queueNow.queue.isPaused) throw new TransactionConflict(`Queue ${seen.name} was paused.`);
    const reservations =
      queue.configuration.lookahead === 0
        ? noReservations
        : await reserveMembers(
            this.transaction,
            queueNow,
            requests.map(({ lookahead, types }, index) => ({ tasks: shares[index] ?? [], lookahead, types })),
            allowances,
          );
    const chosen = { queueNow, requests, shares, reservations };
    const tookAll = !suspects.areLeft && shares.flat().length === locked.length;
    return { queue, chosen, isUnfinished: false, isDrained: isDrained === true && tookAll };
  }
}

const compete = (left: ReadySelection, right: ReadySelection): boolean =>
  left.queue.id === right.queue.id &&
  (left.types?.list.some((type) => right.types?.has(type) ?? true) ?? true);

/** The queues of groups by name, as they were seen last. Paused ones are read again. */
const seeQueues = async (
  { sql, cache }: TaskTransaction,
  groups: readonly ClaimGroup[],
): Promise<Map<string, QueueRecord>> => {
  const names = [...new Set(groups.map(({ queueName }) => queueName))];
  const known = names.flatMap((name) => cache.queueNamed(name) ?? []);
  const pausedIds = known.filter(({ isPaused }) => isPaused).map(({ id }) => id);
  const current = [
    ...known.filter(({ isPaused }) => !isPaused),
    ...(await readQueues(sql, pausedIds)).values(),
  ];
  const seen = new Map(current.map((queue) => [queue.name, queue]));
  const unread = names.filter((name) => !seen.has(name));
  for (const name of unread) cache.forgetQueue(name);
  for (const queue of await Promise.all(unread.map((name) => findQueue(sql, name))))
    if (queue !== null) seen.set(queue.name, queue);
  for (const queue of seen.values()) if (!known.includes(queue)) cache.noteQueue(queue);
  return seen;
};
