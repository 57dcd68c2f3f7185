/**
 * The claim: how a ready task gets its lease. `claimTasks` serves dequeues, exchanges and pushes, and also enqueues
 * that hand tasks to waiting workers. It runs once per transaction, for all of that transaction's queues. A group is
 * the callers that want the same task types from one queue. Numbers such as R1 name the rules in
 * docs/reference/guarantees.md.
 *
 * If a queue has no ready task except those that the transaction itself makes ready, there is nothing to lock.
 * `early-claim.ts` then runs only steps 3 and 4, with `chooseUnwritten` and `leaseChosen`.
 *
 * A store function that is called without `await` only queues its statement. Statements still run in order.
 *
 * A claim locks no thread. Only a thread's head is in the ready index, and a head leaves the index when it is claimed,
 * so the index never has two tasks of one thread. Even if it did, the database would refuse the second lease, because a
 * lease's primary key is its thread (R1).
 */
import { dealAll, isExpiredAt, type SuspectRoom } from '@spool/thread-engine';
import { idsOf } from '../../shared/collections.js';
import { isLimited, type QueueNow, type QueueRecord } from '../../store/queues/queues.js';
import { markClaimed, type ReadyTask } from '../../store/claim/ready-index.js';
import { ReadyReader } from '../../store/claim/ready-reader.js';
import type { InsertedIds } from '../../store/tasks/task-inserts.js';
import { QueueSeparated } from '../batching/batch-errors.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { digestOf } from './type-filter.js';
import { conflictOverLimits, findClaimedQueues, hasSameLimits } from './claimed-queues.js';
import { askedOf, type Availability, type ClaimGroup } from './claim-request.js';
import { lockInAllLanes } from './key-lanes.js';
import { type Chosen, type ClaimShares, insertLeasesOf } from './lease-tasks.js';
import { lockRooms } from './lock-rooms.js';
import { fittingResponse, type LockedReady, type Selection } from './main-lane.js';
import { roomWithPauses, usesCachedPauses } from './paused-keys.js';
import { lockProbe } from './probes.js';
import { reserveMembers } from './reserve.js';
import { admit, loadNotedKeys, storeRooms, unlimitedRoom } from './rooms.js';
import { Suspects } from './suspects.js';

/**
 * What is left in the queue for a group of callers after their claim. A skipped claim leaves `blocked`.
 * - `suspects`: only suspects are left, and none of these workers may take them (R33).
 * - `yielded`: there are tasks, but the last slot or token is kept for waiting workers of other task types (L9).
 * - `locked`: unknown, because another transaction has locked the queue's limits.
 * - `expired`: unknown, because every locked task expired before it could get its lease (E1).
 */
export type Remainder = Availability | 'suspects' | 'yielded' | 'locked' | 'expired';

/**
 * The result of a claim for one group. `shares` returns each request's tasks with their lease tokens. Call it after the
 * commit, because the database generates the tokens when it inserts the leases.
 */
export interface Claim {
  /** Null if there is no such queue. */
  readonly queue: QueueRecord | null;
  readonly shares: () => ClaimShares;
  readonly remainder: Remainder;
  /** The time until a rate, an open breaker or the end of a yield allows the next task (L6). */
  readonly retryInMs?: number | undefined;
  /** Set if a full limit has stopped the callers while other types compete for it. `noted` if they have a note (L9). */
  readonly refusal?: 'refused' | 'noted' | undefined;
}

interface GroupClaim extends Selection {
  readonly group: ClaimGroup;
  readonly suspects: Suspects;
  /** The queue and the time, if the transaction has already read them after its last lock. */
  readonly queueNow?: QueueNow;
}

export type Decision = Omit<Claim, 'shares'> & { readonly chosen?: Chosen };

/**
 * Leases the first ready tasks of each group's queue to the group's requests (R2, R20). Returns one result per group.
 *
 * `isShared` means that the transaction serves several queues or sets of types. In that case this throws {@link
 * QueueSeparated} for a queue that would delay the others, and the caller retries that queue in its own transaction. If
 * `mayWait` is false, queues whose limits are locked by another transaction are skipped.
 */
export const claimTasks = async (
  transaction: TaskTransaction,
  groups: readonly ClaimGroup[],
  { isShared = groups.length > 1, mayWait = true } = {},
): Promise<Claim[]> => {
  const { sql, cache, ready } = transaction;
  const queues = await findClaimedQueues(transaction, groups);
  const wanting = groups.flatMap((group) => {
    const queue = queues.get(group.queueName);
    if (queue === undefined || queue.isPaused || group.requests.length === 0) return [];
    const findsNothing = group.requests.every((one) => one.wantsOnlySuccessors) && !ready.has(queue.id);
    return findsNothing ? [] : [{ group, queue, types: group.requests[0]?.types }];
  });

  // 1. Find the room of each queue: how many tasks its limits and its breaker let start.
  const rooms = await lockRooms(transaction, wanting, mayWait);
  for (const { queue } of wanting)
    if (usesCachedPauses(queue)) rooms.set(queue.id, await roomWithPauses(transaction, queue));
  const reader = new ReadyReader(sql, cache.bookmarks, ready);
  const suspectHolders = new Map<string, SuspectRoom>();
  const decisions = new Map<ClaimGroup, Decision>();
  const claims = wanting.flatMap(({ group, queue, types }): GroupClaim[] => {
    const room = rooms.get(queue.id) ?? (isLimited(queue) ? undefined : unlimitedRoom(queue));
    if (room === undefined) {
      decisions.set(group, { queue, remainder: 'locked' });
      return [];
    }
    const suspects = new Suspects(queue.id, group.requests, suspectHolders);
    const wanted = askedOf(group);
    const misses = group.requests.reduce((most, { expiredClaims = 0 }) => Math.max(most, expiredClaims), 0);
    return [{ transaction, reader, group, queue, room, wanted, types, suspects, misses, isShared }];
  });

  for (const round of roundsOf(claims)) {
    // 2. Lock the first ready tasks. The reader merges the statements of all queues of the round.
    const found = await Promise.all(round.map(async (claim) => ({ claim, locked: await lockFirst(claim) })));
    // 3. Choose among the locked tasks, one group at a time. A worker may be in several groups, and a suspect that it
    // gets in one group restricts what it may get in the next (R33).
    for (const { claim, locked } of found) {
      decisions.set(claim.group, await choose(claim, locked));
      claim.room.leftFree.clear();
    }
    // The chosen tasks leave the ready index and count an attempt, so the next round does not find them.
    markClaimed(sql, idsOf(round.flatMap(({ group }) => decisions.get(group)?.chosen?.shares.flat() ?? [])));
  }

  // 4. Store the rate tokens and probes that were used, and insert all leases. The commit releases every lock.
  storeRooms(sql, rooms);
  return await leaseChosen(
    transaction,
    new Map(
      groups.map((group) => [
        group,
        decisions.get(group) ?? { queue: queues.get(group.queueName) ?? null, remainder: 'blocked' },
      ]),
    ),
  );
};

/** Chooses a group's tasks in a queue without limits. `tasks` are all its ready tasks, and include no suspect. */
export const chooseUnwritten = (
  transaction: TaskTransaction,
  group: ClaimGroup,
  queueNow: QueueNow,
  tasks: readonly ReadyTask[],
): Promise<Decision> => {
  const { queue } = queueNow;
  const [wanted, types] = [askedOf(group), group.requests[0]?.types];
  const ofTypes = inOrderOfStarts(tasks.filter(({ type }) => types?.has(type) ?? true));
  const first = fittingResponse(ofTypes.slice(0, wanted));
  const [reader, room] = [new ReadyReader(transaction.sql), unlimitedRoom(queue)];
  const suspects = new Suspects(queue.id, group.requests, new Map());
  return choose(
    { transaction, reader, group, queue, queueNow, room, wanted, types, suspects, isShared: false },
    { tasks: first, end: first.length < ofTypes.length ? 'ready' : 'empty' },
  );
};

/** No other task is ready, so the ring is empty, and a new round begins. */
const inOrderOfStarts = (tasks: readonly ReadyTask[]): readonly ReadyTask[] =>
  tasks.length < 2 ? tasks : dealAll(tasks, new Map()).map(({ task }) => task);

/** Inserts the leases of the chosen tasks, and returns one result per group. */
export const leaseChosen = async (
  transaction: TaskTransaction,
  decisions: ReadonlyMap<ClaimGroup, Decision>,
  inserted?: InsertedIds,
): Promise<Claim[]> => {
  const all = [...decisions.values()].flatMap(({ chosen }) => chosen ?? []);
  const sharesOf = await insertLeasesOf(transaction, all, inserted);
  return Array.from(decisions, ([{ requests }, { chosen, ...decision }]) => ({
    shares: () => (chosen ? sharesOf(chosen) : requests.map(() => [])),
    ...decision,
  }));
};

/**
 * The maximum number of rounds in a claim (see `roundsOf`). Each costs at least one round trip, which delays every
 * queue in the transaction.
 */
const maxRounds = 3;

/**
 * Splits the groups into rounds. The groups in one round lock their tasks at the same time. Two groups in the same
 * queue need separate rounds if they share limits, or could take the same task. SKIP LOCKED does not
 * keep them apart, as it only skips other transactions' locks.
 */
const roundsOf = (claims: readonly GroupClaim[]): GroupClaim[][] => {
  const rounds: GroupClaim[][] = [];
  for (const claim of claims) {
    const { queue, types } = claim;
    const competes = (other: GroupClaim): boolean =>
      other.queue.id === queue.id && (isLimited(queue) || overlap(types, other.types));
    const round = rounds.find((others) => !others.some(competes));
    if (round === undefined) rounds.push([claim]);
    else round.push(claim);
    if (rounds.length > maxRounds) throw new QueueSeparated(queue.name);
  }
  return rounds;
};

/** Whether two type filters have a type in common. An undefined filter accepts all types. */
const overlap = (left: Selection['types'], right: Selection['types']): boolean =>
  left === undefined || right === undefined || left.list.some((type) => right.has(type));

const lockFirst = (claim: GroupClaim): Promise<LockedReady> => {
  if (usesCachedPauses(claim.queue)) return lockWithCachedPauses(claim);
  return claim.room.turns.notes.length === 0 ? lockTasks(claim) : lockInTurn(claim);
};

/** Locks a second time if the cached pauses are stale, because the first search may have skipped a resumed key (R20). */
const lockWithCachedPauses = async (claim: GroupClaim): Promise<LockedReady> => {
  const locked = await lockTasks(claim);
  const { queue } = await claim.reader.queueAfterLocks(claim.queue.id);
  if (queue?.overridesVersion === claim.queue.overridesVersion) return locked;
  claim.room.forgetOverrides();
  return await lockTasks(claim);
};

/** Locks a group's tasks, but leaves a limit's last slot or token to callers of other types that come first (L9). */
const lockInTurn = async (claim: GroupClaim): Promise<LockedReady> => {
  const { transaction, queue, room, types, group } = claim;
  const mayYield = room.probe === null && group.requests.every((request) => request.mayYield);
  await loadNotedKeys(claim);
  let locked = await lockTasks(claim);
  while (mayYield && room.turns.yieldTo(digestOf(types), locked.tasks)) locked = await lockTasks(claim);
  if (room.turns.hasOffered) transaction.offeredQueueIds.add(queue.id);
  return locked;
};

/**
 * Locks as many of the first ready tasks as the group wants and the room allows, with `FOR UPDATE SKIP LOCKED`. A task
 * that another transaction is claiming or changing is skipped, so no two claims get the same task, and none waits.
 * Limit keys take turns, and a key without room is skipped (R20, L3).
 */
const lockTasks = (selection: Selection): Promise<LockedReady> => {
  const { room } = selection;
  const wanted = Math.min(selection.wanted, room.ofQueue);
  if (wanted === 0) return Promise.resolve({ tasks: [], end: 'blocked' });
  return room.probe === null ? lockInAllLanes({ ...selection, wanted }) : lockProbe(selection, room.probe);
};

/** Divides the locked tasks of a group among its requests. The engine decides, and no lease is written yet. */
const choose = async (claim: GroupClaim, first: LockedReady): Promise<Decision> => {
  const { transaction, reader, room, suspects, group } = claim;
  const { sql } = transaction;
  if (first.end === 'blocked')
    return {
      queue: claim.queue,
      remainder: remainderOf(claim, first, 0),
      retryInMs: room.retryInMs,
      refusal: refusalOf(claim),
    };
  // If the workers may not take all suspects among these tasks, keep the suspects that they may take. Then lock again,
  // skipping all other suspects (R33).
  const taken = await suspects.keptOf(sql, first.tasks);
  const locked = taken === null ? first : await lockTasks({ ...claim, taken, skipsSuspects: true });

  // Read the queue and the clock again after locking. This way a pause applies as soon as it is acknowledged (R14), a
  // new limit is not missed (L6), and no lease starts before the previous lease ended or after the task expired (E1).
  const { queue, nowMs } = claim.queueNow ?? (await reader.queueAfterLocks(claim.queue.id));
  if (!hasSameLimits(claim.queue, queue)) throw await conflictOverLimits(transaction, claim.queue);
  transaction.cache.noteQueue(queue);
  if (queue.isPaused) return { queue, remainder: 'blocked' };
  const isOverridden = queue.overridesVersion !== claim.queue.overridesVersion;
  const allowed = isOverridden ? await admitAgain(claim, locked.tasks) : locked.tasks;
  const unexpired = allowed.filter((task) => !isExpiredAt(task, nowMs));
  const hasLostAll = allowed.length > 0 && unexpired.length === 0;
  const shares = suspects.share(sql, unexpired);
  const tasks = shares.flat();

  // Deduct these tasks from the room now. Their leases are not inserted yet, so the queue's next group would otherwise
  // see their slots as free.
  takeRoom(claim, tasks, nowMs, locked);
  // With lookahead, a lease also reserves the next tasks of its thread (A2).
  const reservations = await reserveMembers(
    transaction,
    { queue, nowMs },
    { requests: group.requests, shares },
    room,
  );
  return {
    queue,
    remainder: isOverridden ? 'ready' : hasLostAll ? 'expired' : remainderOf(claim, locked, tasks.length),
    retryInMs: locked.retryInMs ?? room.retryInMs,
    refusal: tasks.length === 0 && locked.end !== 'empty' ? refusalOf(claim) : undefined,
    ...(tasks.length > 0 && {
      chosen: { queueNow: { queue, nowMs }, requests: group.requests, shares, reservations },
    }),
  };
};

const takeRoom = (
  { queue, room, types, wanted }: GroupClaim,
  tasks: readonly ReadyTask[],
  nowMs: number,
  { noteStarted }: LockedReady,
): void => {
  const digest = digestOf(types);
  if (isLimited(queue)) room.turns.noteTaken(digest, tasks);
  room.take(tasks, nowMs);
  noteStarted?.(tasks, nowMs);
  if (tasks.length < wanted) room.turns.withdrawUnused(digest);
};

/** Checks again which locked tasks their limit keys allow, after an override has changed during the claim (L10). */
const admitAgain = (claim: GroupClaim, tasks: readonly ReadyTask[]): Promise<readonly ReadyTask[]> => {
  claim.room.forgetOverrides();
  return admit(claim, tasks);
};

const refusalOf = ({ room: { turns }, types }: GroupClaim): Claim['refusal'] => {
  if (!turns.hasRival(digestOf(types))) return undefined;
  return turns.hasNote(digestOf(types)) ? 'noted' : 'refused';
};

const remainderOf = (
  { room, suspects }: GroupClaim,
  { tasks, end }: LockedReady,
  given: number,
): Remainder => {
  if (given === 0 && room.leftFree.size > 0) return 'yielded';
  if (end === 'empty' && !suspects.areLeft && given === tasks.length) return 'empty';
  if (given > 0) return room.ofQueue > 0 ? 'ready' : 'blocked';
  return suspects.areLeft ? 'suspects' : 'blocked';
};
