import { decideEligibleAtMs, eligibleAtMsAfter, isExpiredAt, rankOf } from '@spool/thread-engine';
import { markClaimed } from '../../store/claim/ready-index.js';
import { checkAtExpiry } from '../../store/tasks/expiry-checks.js';
import { type QueueRecord, readQueues } from '../../store/queues/queues.js';
import { type TaskUpdate, updateTasks } from '../../store/tasks/tasks.js';
import { isWhole } from '../../store/threads/earliest-members.js';
import {
  type LineStart,
  promoteMembers,
  type ThreadUpdate,
  updateThreads,
} from '../../store/threads/threads.js';
import type { LockedTasks } from './locked-tasks.js';
import { demotedMembers, lineAfter, memberOf, writePins } from './thread-plans.js';
import { type Promotion, type Promotions, staysLive, type Work } from './changes.js';
import type { EarlyChoice } from './early-choice.js';
import { inheritPriorities } from './priorities.js';

type PromotedMember = Pick<Promotion, 'threadKey' | 'member'>;

/** Stores the thread plans: reschedules returning tasks, promotes and demotes members, and updates the thread rows. */
export const writeThreads = async (work: Work, early?: EarlyChoice): Promise<Promotions> => {
  const { transaction, locked, threadPlans } = work;
  const returned = returnedTasks(work);
  const demoted = demotedMembers(threadPlans).filter(({ id }) => !returned.has(id));
  const members = promotedMembers(work, returned);
  const otherQueueIds = members.map(({ member }) => member.queueId).filter((id) => !locked.queues.has(id));
  const promotions = promotionsOf(locked, members, await readQueues(transaction.sql, otherQueueIds));
  for (const { queueId } of demoted) transaction.counters.add(queueId, 'waiting', 1);
  updateTasks(transaction.sql, [
    ...returned.values(),
    ...demoted.map(({ id, scheduledAtMs, attempt }) => ({ id, scheduledAtMs, attempt, eligibleAtMs: null })),
  ]);
  const lines: Lines = transaction.cache.bookmarks.isPurgeBehind ? linesAfter(work, promotions) : new Map();
  countPromotions(work, promotions);
  const unclaimed = early === undefined ? promotions : await claimPromoted(work, promotions, early);
  writePromotions(work, unclaimed, lines);
  writeOtherThreads(work, unclaimed, lines);
  checkExpired(work, promotions);
  writePins(transaction.sql, threadPlans, locked.threads);
  await inheritPriorities(transaction, [
    ...work.changes.map(({ task: { threadKey }, queue }) => ({ threadKey, queue })),
    ...promotions.values(),
  ]);
  return withSuccessors(work, promotions, returned);
};

/** Adds the tasks that became heads by taking a cancelled task's place, because responses name them too (D2). */
const withSuccessors = (
  { changes }: Work,
  promotions: Promotions,
  returned: ReadonlyMap<string, TaskUpdate>,
): Promotions => {
  const heads = changes
    .filter((change) => change.kind === 'returned' && change.isSuccessor === true)
    .flatMap(({ id, queue, task: member, task: { threadKey } }) => {
      const eligibleAtMs = returned.get(id)?.eligibleAtMs ?? null;
      if (threadKey === null || eligibleAtMs === null) return [];
      return [[threadKey, { threadKey, member, queue, eligibleAtMs }] as const];
    });
  return heads.length === 0 ? promotions : new Map([...promotions, ...heads]);
};

/**
 * Schedules a new expiry check for returned or promoted tasks that are past their expiry time. The check at that time
 * may have skipped a task because it was running, or was not its thread's head (E2, E4).
 */
const checkExpired = ({ transaction, locked, changes }: Work, promotions: Promotions): void => {
  const tasks = [
    ...changes.filter(staysLive).map(({ task }) => task),
    ...[...promotions.values()].map(({ member }) => member),
  ];
  checkAtExpiry(
    transaction.sql,
    tasks.filter((task) => isExpiredAt(task, locked.nowMs)),
  );
};

/** The rows of the tasks that stay live, with their new times and attempts, by id. */
const returnedTasks = ({ transaction, locked, changes, threadPlans }: Work): Map<string, TaskUpdate> => {
  const updates = new Map<string, TaskUpdate>();
  for (const change of changes.filter(staysLive)) {
    const { id, scheduledAtMs, task, queue } = change;
    const plan = task.threadKey === null ? null : threadPlans.plans.get(task.threadKey);
    const member = { kind: 'member', id, scheduledAtMs, eligibleAtMs: task.eligibleAtMs } as const;
    const { ordering } = queue.configuration;
    // If the thread's row is missing, there is no plan, and the task waits until the thread is repaired.
    const eligibleAtMs =
      plan === undefined ? null : eligibleAtMsAfter(plan, member, { ordering, nowMs: locked.nowMs });
    const attempt = change.kind === 'returned' ? change.attempt : task.attempt;
    const isParked = transaction.parks(queue, task, eligibleAtMs, locked.nowMs);
    const isReleased = change.kind === 'returned' && task.lease !== null;
    updates.set(id, { id, scheduledAtMs, attempt, eligibleAtMs, isParked, isReleased });
    if (eligibleAtMs === null) transaction.counters.add(task.queueId, 'waiting', 1);
    else transaction.ready.add(task.queueId, task.type, rankOf(task.priority, eligibleAtMs));
  }
  return updates;
};

/** The waiting members that the plans promote. */
const promotedMembers = (
  { threadPlans }: Work,
  returned: ReadonlyMap<string, TaskUpdate>,
): PromotedMember[] => {
  const members: PromotedMember[] = [];
  for (const [threadKey, { promoted }] of threadPlans.plans)
    if (promoted?.kind === 'member' && !returned.has(promoted.id))
      members.push({ threadKey, member: memberOf(threadPlans, promoted.id) });
  return members;
};

const promotionsOf = (
  locked: LockedTasks,
  members: readonly PromotedMember[],
  otherQueues: ReadonlyMap<number, QueueRecord>,
): Promotions => {
  const promotions = new Map<string, Promotion>();
  for (const { threadKey, member } of members) {
    const queue = locked.queues.get(member.queueId) ?? otherQueues.get(member.queueId);
    if (queue === undefined) throw new Error(`Queue ${member.queueId} has live tasks but no row.`);
    const eligibleAtMs = decideEligibleAtMs(queue.configuration.ordering, member.scheduledAtMs, locked.nowMs);
    promotions.set(threadKey, { threadKey, member, queue, eligibleAtMs });
  }
  return promotions;
};

type Lines = ReadonlyMap<string, LineStart>;

/**
 * Computes each thread's new line start, the scheduled time at which searches for its tasks begin. A promoted task is
 * known to be the thread's earliest, unless it is pinned (kept at the front whatever its time).
 */
const linesAfter = ({ batches, threadPlans }: Work, promotions: Promotions): Lines =>
  new Map(
    batches.map((batch) => {
      const { key } = batch.thread;
      const isPinned = threadPlans.plans.get(key)?.isPinned !== false;
      return [key, lineAfter(batch, isPinned ? undefined : promotions.get(key)?.member)];
    }),
  );

const countPromotions = ({ transaction: { counters, ready } }: Work, promotions: Promotions): void => {
  for (const { member, eligibleAtMs } of promotions.values()) {
    counters.add(member.queueId, 'waiting', -1);
    ready.add(member.queueId, undefined, rankOf(member.priority, eligibleAtMs));
  }
};

/** Offers the promoted members to the early claim. Returns the promotions that the claim has left. */
const claimPromoted = async (
  { transaction: { sql }, locked: { queues, nowMs } }: Work,
  promotions: Promotions,
  early: EarlyChoice,
): Promise<Promotions> => {
  const tasks = [...promotions.values()].flatMap(({ member, eligibleAtMs }) =>
    isWhole(member) ? { ...member, eligibleAtMs, rank: rankOf(member.readyPriority, eligibleAtMs) } : [],
  );
  if (tasks.length < promotions.size) return promotions;
  const claimedIds = await early.choose({ tasks, queues: [...queues.values()], nowMs });
  markClaimed(sql, [...claimedIds]);
  return new Map([...promotions].filter(([, { member }]) => !claimedIds.has(member.id)));
};

const writePromotions = (
  { transaction, locked, threadPlans }: Work,
  promotions: Promotions,
  lines: Lines,
): void => {
  const rows = [...promotions.values()].map(({ threadKey, member, queue, eligibleAtMs }) => {
    const size = threadPlans.plans.get(threadKey)?.size ?? 0;
    const line = lines.get(threadKey);
    const isParked = transaction.parks(queue, member, eligibleAtMs, locked.nowMs);
    return { memberId: member.id, eligibleAtMs, isParked, size, line };
  });
  promoteMembers(transaction.sql, rows);
};

/** Updates the threads that still have members, except those that `writePromotions` has updated. */
const writeOtherThreads = (
  { transaction, locked, threadPlans }: Work,
  promotions: Promotions,
  lines: Lines,
): void => {
  const updates: ThreadUpdate[] = [];
  for (const [key, { current, size }] of threadPlans.plans) {
    const thread = locked.threads.get(key);
    if (thread === undefined || promotions.has(key) || current?.kind !== 'member') continue;
    updates.push({ thread, current, size, lastArrivalMs: thread.lastArrivalMs, line: lines.get(key) });
  }

  updateThreads(transaction.sql, updates);
};
