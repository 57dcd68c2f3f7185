import { limits } from '@spool/contracts';
import { comparePositions, isSuspect, rankOf } from '@spool/thread-engine';
import { idsOf } from '../../shared/collections.js';
import { lockSuccessors, type Successor } from '../../store/earliest-members.js';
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
import { type Claim, claimLocked, type ClaimRequest, claimTasks, readySelectionOf } from './claim.js';
import {
  fittingResponse,
  type LockedReady,
  lockInMainLane,
  type ReadySelection,
  replaceSuspects,
} from './ready-tasks.js';

/**
 * Settles items, then claims tasks of a queue. Where the items only complete, the claim reads what it needs with the
 * locks of the settling, and gets the same tasks with one packet less (ADR 43). Throws what {@link claimTasks} throws.
 */
export const exchangeTasks = async (
  transaction: TaskTransaction,
  queueName: string,
  reports: Reports,
  requests: readonly ClaimRequest[],
): Promise<{ readonly results: ReportResults; readonly claim: Claim }> => {
  const seen = transaction.cache.queueNamed(queueName);
  const onlyCompletes = reports.items.every(({ kind }) => kind === 'complete') && !hasFollowUps(reports);
  if (seen === undefined || !claimsByPosition(seen) || !onlyCompletes || requests.length === 0) {
    const results = await applyReports(transaction, reports);
    return { results, claim: await claimTasks(transaction, queueName, requests) };
  }
  const located = await locateLeased(transaction, idsOfReports(reports));
  const complete = located.locations.some(({ threadKey }) => threadKey !== null)
    ? completeMembers
    : completeFree;
  const selection = readySelectionOf(seen, requests);
  const { results, ready } = await complete(transaction, located, reports, selection);
  // Only now has a worker that completes a suspect given it up.
  const admitted = await replaceSuspects(transaction, selection, ready);
  return { results, claim: await claimLocked(transaction, selection, admitted, requests) };
};

/** Whether a claim takes the first ready tasks, and each has the position that its promotion gives it. */
const claimsByPosition = ({ isPaused, hasHadLimits, configuration }: QueueRecord): boolean =>
  !isPaused && !hasHadLimits && !configuration.inheritPriority;

/** Completes tasks, and locks those that are to be claimed after that. */
type Completion = (
  transaction: TaskTransaction,
  located: LocatedTasks,
  reports: Reports,
  selection: ReadySelection,
) => Promise<{ readonly results: ReportResults; readonly ready: LockedReady }>;

/** The end of a free task makes no other ready, so the claim need not wait for it. */
const completeFree: Completion = async (transaction, located, reports, selection) => {
  const [locked, ready] = await Promise.all([
    lockLocated(transaction, located),
    lockInMainLane(transaction, selection),
  ]);
  // A corrupt task can be both leased and ready, and a claim does not skip the locks of its own transaction.
  const tasks = ready.tasks.filter(({ id }) => (locked.tasks.get(id)?.lease ?? null) === null);
  return { results: await applyLockedReports(transaction, locked, reports), ready: { ...ready, tasks } };
};

/** It reads the first ready tasks without a lock: those that successors go ahead of stay free for other workers. */
const completeMembers: Completion = async (transaction, located, reports, selection) => {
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
    return { results, ready: await lockInMainLane(transaction, selection) };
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
    return { results, ready: await lockInMainLane(transaction, { taken: successors, ...selection }) };
  return {
    results,
    ready: { tasks: successors, queueNow: { queue, nowMs: locked.nowMs }, isUnfinished: false },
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
