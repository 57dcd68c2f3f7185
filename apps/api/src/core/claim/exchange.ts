import { limits } from '@spool/contracts';
import { comparePositions, isSuspect, rankOf } from '@spool/thread-engine';
import { idsOf, indexBy } from '../../shared/collections.js';
import { lockEarliestOthers, lockSuccessors, type Successor } from '../../store/earliest-members.js';
import type { QueueRecord } from '../../store/queues.js';
import { findReady, firstPosition, type ReadyEntry, type ReadyTask } from '../../store/ready-index.js';
import type { Promotions } from '../change/changes.js';
import {
  applyLockedReports,
  applyReports,
  hasFollowUps,
  idsOfReports,
  type ReportResults,
  type Reports,
} from '../change/report.js';
import {
  type LocatedTasks,
  locateLeased,
  type LockedTasks,
  lockLocated,
} from '../transaction/locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import type { ClaimGroup } from './claim-request.js';
import { type Claim, Claiming, claimTasks } from './claim.js';
import { fittingResponse, type LockedReady, lockInMainLanes, type ReadySelection } from './ready-tasks.js';

/**
 * Settles items, then claims tasks for groups. Where the items only complete, the claim reads what it needs with the
 * locks of the settling, and gets the same tasks with one packet less (ADR 43). Throws what {@link claimTasks} throws.
 */
export const exchangeTasks = async (
  transaction: TaskTransaction,
  reports: Reports,
  groups: readonly ClaimGroup[],
): Promise<{ readonly results: ReportResults; readonly claims: Claim[] }> => {
  const ids = idsOfReports(reports);
  if (ids.length === 0)
    return { results: { settled: [], running: [] }, claims: await claimTasks(transaction, groups) };
  const seen = queuesOfShortWay(transaction, reports, groups);
  if (seen === null) {
    const results = await applyReports(transaction, reports);
    return { results, claims: await claimTasks(transaction, groups) };
  }
  const located = await locateLeased(transaction, ids);
  const hasMembers = located.locations.some(({ threadKey }) => threadKey !== null);
  // For several queues, the read that finds the rivals of successors would cost more than the packet that it may save.
  const claiming = hasMembers && groups.length > 1 ? null : new Claiming(transaction, groups, seen);
  const [selections, ...later] = claiming?.turns ?? [];
  if (claiming === null || selections === undefined || later.length > 0) {
    const locked = await lockLocated(transaction, located, lockEarliestOthers);
    const results = await applyLockedReports(transaction, locked, reports);
    return { results, claims: await claimTasks(transaction, groups) };
  }
  const { results, ready } = await (hasMembers ? completeMembers : completeFree)(
    transaction,
    located,
    reports,
    selections,
  );
  // Only now has a worker that completes a suspect given it up.
  await claiming.chooseInMainLanes(selections, ready);
  return { results, claims: await claiming.lease() };
};

/** The queues of the groups by name; null where the claims have to wait until the items are settled. */
const queuesOfShortWay = (
  { cache }: TaskTransaction,
  reports: Reports,
  groups: readonly ClaimGroup[],
): Map<string, QueueRecord> | null => {
  if (reports.items.some(({ kind }) => kind !== 'complete') || hasFollowUps(reports)) return null;
  const seen = groups.flatMap(({ queueName }) => cache.queueNamed(queueName) ?? []);
  return seen.length < groups.length || !seen.every(claimsByPosition)
    ? null
    : indexBy(seen, ({ name }) => name);
};

/** Whether a claim takes the first ready tasks, and each has the position that its promotion gives it. */
const claimsByPosition = ({ isPaused, hasHadLimits, configuration }: QueueRecord): boolean =>
  !isPaused && !hasHadLimits && !configuration.inheritPriority;

/** Completes tasks, and locks those that are to be claimed after that. */
type Completion = (
  transaction: TaskTransaction,
  located: LocatedTasks,
  reports: Reports,
  selections: readonly ReadySelection[],
) => Promise<{ readonly results: ReportResults; readonly ready: readonly LockedReady[] }>;

/** The end of a free task makes no other ready, so the claim need not wait for it. */
const completeFree: Completion = async (transaction, located, reports, selections) => {
  const [locked, found] = await Promise.all([
    lockLocated(transaction, located),
    lockInMainLanes(transaction, selections),
  ]);
  // A corrupt task can be both leased and ready, and a claim does not skip the locks of its own transaction.
  const isUnleased = ({ id }: ReadyTask): boolean => (locked.tasks.get(id)?.lease ?? null) === null;
  const ready = found.map((one) => ({ ...one, tasks: one.tasks.filter(isUnleased) }));
  return { results: await applyLockedReports(transaction, locked, reports), ready };
};

/** It reads the first ready tasks without a lock: those that successors go ahead of stay free for other workers. */
const completeMembers: Completion = async (transaction, located, reports, selections) => {
  const [selection] = selections;
  if (selection === undefined || selection.isShared) throw new Error('The short way takes one selection.');
  const queueId = selection.queue.id;
  const bookmark = transaction.cache.bookmarks.of(queueId);
  const step = { queueId, after: firstPosition, entries: selection.wanted, bookmark };
  const [locked, firstReady] = await Promise.all([
    lockLocated(transaction, located, lockSuccessors),
    findReady(transaction.sql, step),
  ]);
  const queue = locked.queues.get(selection.queue.id);
  if (queue?.name !== selection.queue.name || !claimsByPosition(queue)) {
    const results = await applyLockedReports(transaction, locked, reports);
    return { results, ready: await lockInMainLanes(transaction, selections) };
  }
  let claimables: readonly Claimable[] = firstReady;
  let successors: readonly ReadyTask[] = [];
  const results = await applyLockedReports(transaction, locked, reports, {
    claimPromoted: (promotions) => {
      claimables = [...firstReady, ...claimablesOf(promotions, locked, selection)].sort(comparePositions);
      successors = fittingResponse(claimables.slice(0, selection.wanted)).filter(isWhole);
      return new Set(idsOf(successors));
    },
  });
  const needsOthers = successors.length < Math.min(selection.wanted, claimables.length);
  if (needsOthers)
    return { results, ready: await lockInMainLanes(transaction, [{ taken: successors, ...selection }]) };
  const isDrained = claimables.length < selection.wanted;
  return {
    results,
    ready: [{ tasks: successors, queueNow: { queue, nowMs: locked.nowMs }, isUnfinished: false, isDrained }],
  };
};

/** A task that competes for the claim. One that was not read whole is claimed from the ready index. */
type Claimable = ReadyEntry | ReadyTask;

const isWhole = (claimable: Claimable): claimable is ReadyTask => 'payload' in claimable;

/** The promoted members that the claim may take now, with the positions that they would get in the ready index. */
const claimablesOf = (
  promotions: Promotions,
  { earliestOthers, nowMs }: LockedTasks<Successor>,
  { queue, types }: ReadySelection,
): Claimable[] =>
  [...promotions.values()].flatMap(({ threadKey, member, eligibleAtMs }): Claimable | [] => {
    if (member.queueId !== queue.id || eligibleAtMs > nowMs) return [];
    const { id, priority } = member;
    const rank = rankOf(priority, eligibleAtMs);
    const successor = earliestOthers.get(threadKey);
    if (successor?.id !== id) return { id, rank, payloadBytes: limits.payloadBytes };
    const { type, payload, payloadBytes } = successor;
    if (types?.has(type) === false) return [];
    // The claim may come later than this promotion, so a task with an expiry goes through the index (E1).
    // So does a suspect, which the claim may have to leave (R33).
    return payload === null || successor.expiresAtMs !== null || isSuspect(successor)
      ? { id, rank, payloadBytes }
      : Object.assign(successor, { rank, payload, eligibleAtMs: null });
  });
