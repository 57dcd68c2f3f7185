import type { ItemRefusal, RunningResult } from '@spool/contracts';
import { checkToken, leaseExpiryMs, type TokenState, tokenStateAfter } from '@spool/thread-engine';
import { idsOf } from '../../shared/collections.js';
import { isoTime } from '../../shared/time.js';
import { waitStartMsOf } from '../../shared/wait-start.js';
import { type Lease, passLeases } from '../../store/leases/leases.js';
import { markClaimed } from '../../store/claim/ready-index.js';
import { readStandingIds } from '../../store/claim/reservations.js';
import { findSuperseded } from '../../store/tasks/superseded-tasks.js';
import { changeTasks } from './change-tasks.js';
import {
  loadLockedTasks,
  locateLeased,
  type LockedTask,
  type LockedTasks,
  lockLocated,
} from './locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import type { EarlyChoice } from './early-choice.js';
import { admissionOf, followUpsOf, lockFollowUpTargets } from './follow-up-targets.js';
import { enqueueFollowUps } from './follow-ups.js';
import { type Admission, type NamedMember, orderReports, type ReportedLease } from './report-order.js';
import { endedLeaseOf, type SettleItem, settleLocked, type SettleResult } from './settle.js';
import { cancellationOf } from './changes.js';
import { refusalOf, withTokenStates } from './token-states.js';

/** What workers report: the tasks that they settle and, with lookahead, the tasks that they are now running (A3). */
export interface Reports {
  readonly items: readonly SettleItem[];
  readonly running: readonly NamedMember[];
}

/**
 * The response to a worker that reports a task as running. `confirmedAtMs` is when the lease's remaining reservations
 * were checked, by `performance.now()`.
 */
export type Confirmation = RunningResult & { readonly confirmedAtMs: number };

/** The results of the reported items, in the same order as the items. */
export interface ReportResults {
  readonly settled: readonly SettleResult[];
  readonly running: readonly (Confirmation | ItemRefusal)[];
}

const idsOfReports = ({ items, running }: Reports): string[] => [...idsOf(items), ...idsOf(running)];

const hasFollowUps = ({ items }: Reports): boolean => items.some((item) => followUpsOf(item).length > 0);

/** How much these items count towards a batch's size limit: one for each item, and one for each follow-up. */
export const sizeOfItems = (items: readonly SettleItem[]): number =>
  items.reduce((size, item) => size + 1 + followUpsOf(item).length, 0);

/** Roughly how many bytes the items store. */
export const bytesOfItems = (items: readonly SettleItem[]): number =>
  items.reduce((bytes, item) => bytes + bytesOfItem(item), 0);

const bytesOfItem = (item: SettleItem): number => {
  if (item.kind === 'release') return 0;
  if (item.kind === 'fail') return item.error.message.length + (item.error.stack?.length ?? 0);
  return followUpsOf(item).reduce((bytes, { payload }) => bytes + payload.length, item.result?.length ?? 0);
};

/** Locks and settles the reported tasks. If a worker has moved on to a reserved task, its lease passes to that task. */
export const applyReports = async (
  transaction: TaskTransaction,
  reports: Reports,
  early?: EarlyChoice,
): Promise<ReportResults> => {
  if (hasFollowUps(reports)) return await applyWithFollowUps(transaction, reports);
  const locked = await loadLockedTasks(transaction, idsOfReports(reports), { areLeased: true, early });
  return await applyInOrder(transaction, locked, reports, { early });
};

const applyWithFollowUps = async (transaction: TaskTransaction, reports: Reports): Promise<ReportResults> => {
  const located = await locateLeased(transaction, idsOfReports(reports));
  const targets = await lockFollowUpTargets(transaction, reports.items, located.locations);
  const locked = await lockLocated(transaction, located);
  return await applyInOrder(transaction, locked, reports, {
    admit: admissionOf(targets),
    follow: (items, settled) => {
      const paired = items.map((item, place) => ({ item, result: required(settled[place]) }));
      return enqueueFollowUps(transaction, locked, targets, paired);
    },
  });
};

interface Settling {
  readonly early?: EarlyChoice | undefined;
  readonly admit?: Admission;
  /**
   * Enqueues the follow-ups of the accepted items. Call it only after each lease has passed to the task that its worker
   * is now running. Until then that task looks like a head without a lease, so a follow-up could displace it (R3).
   */
  readonly follow?: (items: readonly SettleItem[], results: SettleResult[]) => Promise<SettleResult[]>;
}

const applyInOrder = async (
  transaction: TaskTransaction,
  locked: LockedTasks,
  { items, running }: Reports,
  { early, admit, follow }: Settling,
): Promise<ReportResults> => {
  if (running.length === 0 && admit === undefined && !hasReservation(locked))
    return { settled: await settleLocked(transaction, locked, items, { early }), running: [] };
  const ordered = await orderReports(transaction.sql, locked, [...items, ...running], admit);
  const named = new Set(ordered.leases.flatMap((lease) => lease.named));
  const stale = running.filter((item) => !named.has(item) && !ordered.refusals.has(item));
  const presented = await withTokenStates(transaction.sql, locked.tasks, locked.queues, stale);
  const accepted = items.filter((item) => !ordered.refusals.has(item));
  beginMembers(transaction, locked, ordered.leases, accepted);
  const advances = advancesOf(locked, ordered.leases);
  const settled = await settleLocked(transaction, locked, accepted, { early, advances });
  const confirmed = await passNamedLeases(transaction, locked, ordered.leases);
  await cancelHandedBack(transaction, ordered.leases);
  const results = follow === undefined ? settled : await follow(accepted, settled);
  const confirmations = await confirmLeases(transaction, locked, confirmed);
  const resultOf = new Map(accepted.map((item, place) => [item, results[place]]));
  const refusals = new Map(ordered.refusals);
  for (const [place, item] of stale.entries())
    refusals.set(item, refusalOfStale(locked, required(presented[place]), resultOf));
  return {
    settled: items.map((item) => resultOf.get(item) ?? { refusal: required(refusals.get(item)) }),
    running: running.map((item) => required(confirmations.get(item) ?? refusals.get(item))),
  };
};

const required = <Result>(result: Result | undefined): Result => {
  if (result === undefined) throw new Error('An item of a report has no result.');
  return result;
};

const hasReservation = ({ leases }: LockedTasks): boolean => {
  for (const { reservation } of leases.values()) if (reservation !== null) return true;
  return false;
};

/**
 * Builds the error for a task that is reported as running but no longer belongs to the lease. This same transaction may
 * have settled the task, so `results` is taken into account.
 */
const refusalOfStale = (
  locked: LockedTasks,
  { id, leaseToken, state }: NamedMember & { readonly state: TokenState },
  results: ReadonlyMap<SettleItem, SettleResult | undefined>,
): ItemRefusal => {
  let stateNow = state;
  for (const [item, result] of results)
    if (item.id === id && result?.refusal === null)
      stateNow = tokenStateAfter(state, endedLeaseOf(locked, { item, outcome: result.outcome }), leaseToken);
  const check = checkToken(stateNow, leaseToken);
  return refusalOf(id, check.kind === 'current' ? { kind: 'lease_lost' } : check);
};

/**
 * Counts an attempt for each reserved task that a worker reports as settled or running. The locked task is modified in
 * place to give it a `lease`, as if it had been claimed.
 */
const beginMembers = (
  { sql, counters, stats }: TaskTransaction,
  { tasks, nowMs }: LockedTasks,
  leases: readonly ReportedLease[],
  items: readonly SettleItem[],
): void => {
  // Completed tasks need no update of `attempt`: their rows are about to be deleted, and the attempt is counted in
  // `finished_tasks`.
  const unfinishedIds = new Set(idsOf(items.filter(({ kind }) => kind !== 'complete')));
  const countedIds: string[] = [];
  for (const { lease, ids, settledIds } of leases) {
    if (settledIds.length === 0) continue;
    const [runningId] = ids;
    const sharedRunMs = Math.round((nowMs - lease.startedAtMs) / settledIds.length);
    for (const id of runningId === undefined ? settledIds : [...settledIds, runningId]) {
      const task = Object.assign(required(tasks.get(id)), { sharedRunMs });
      if (id === lease.taskId) continue;
      Object.assign(task, { attempt: task.attempt + 1, lease: { ...lease, taskId: id, startedAtMs: nowMs } });
      if (id === runningId || unfinishedIds.has(id)) countedIds.push(id);
      counters.add(task.queueId, 'waiting', -1);
      counters.add(task.queueId, 'inProgress', 1);
      stats.addDuration(task.queueId, 'wait', nowMs - waitStartMsOf(task));
    }
  }
  markClaimed(sql, countedIds);
};

const advancesOf = ({ tasks }: LockedTasks, leases: readonly ReportedLease[]): Map<string, LockedTask> =>
  new Map(
    leases.flatMap(({ lease, ids: [id] }) =>
      id === undefined || id === lease.taskId ? [] : [[lease.key, required(tasks.get(id))] as const],
    ),
  );

type ConfirmedLease = ReportedLease & { readonly after: Lease };

/** For each task that is reported as running, transfers the worker's lease to that task and extends the lease. */
const passNamedLeases = async (
  { sql }: TaskTransaction,
  locked: LockedTasks,
  leases: readonly ReportedLease[],
): Promise<ConfirmedLease[]> => {
  const confirmed = leases
    .filter(({ named }) => named.length > 0)
    .map((reported) => ({ ...reported, after: leaseAfter(locked, reported) }));
  const lasting = confirmed.filter(({ ids }) => ids.length > 0);
  await passLeases(
    sql,
    lasting.map(({ lease, after }) => ({ ...after, keepsProgress: after.taskId === lease.taskId })),
  );
  return confirmed;
};

/** Cancels the superseded tasks that workers hand back while their leases go on (D2). */
const cancelHandedBack = async (
  transaction: TaskTransaction,
  leases: readonly ReportedLease[],
): Promise<void> => {
  const handedBack = leases
    .filter(({ named }) => named.some(({ handBack }) => handBack))
    .flatMap(({ lease, ids, settledIds }) =>
      ids.length === 0
        ? []
        : (lease.reservation?.ids ?? []).filter((id) => id !== ids[0] && !settledIds.includes(id)),
    );
  const ids = await findSuperseded(transaction.sql, handedBack);
  if (ids.length === 0) return;
  const locked = await loadLockedTasks(transaction, ids, { areLeased: false });
  await changeTasks(transaction, locked, [...locked.tasks.keys()].map(cancellationOf));
};

/** Builds the responses to `running` items, which tell each worker which reserved members it may still start. */
const confirmLeases = async (
  { sql, cache }: TaskTransaction,
  locked: LockedTasks,
  confirmed: readonly ConfirmedLease[],
): Promise<Map<NamedMember, Confirmation>> => {
  const lasting = confirmed.filter(({ ids }) => ids.length > 0);
  const confirmedAtMs = performance.now();
  const standing = await readStandingIds(
    sql,
    lasting.map(({ after }) => after).filter(({ reservation }) => (reservation?.untilMs ?? 0) > locked.nowMs),
    cache.bookmarks.isPurgeBehind,
  );
  return new Map(
    confirmed.flatMap(({ named, after: { key, taskId, expiresAtMs } }) =>
      named.map((item) => {
        const reservedIds = (item.id === taskId ? standing.get(key) : undefined) ?? [];
        const leaseMs = Math.max(0, expiresAtMs - locked.nowMs);
        return [
          item,
          {
            id: item.id,
            status: 'ok',
            leaseExpiresAt: isoTime(expiresAtMs),
            leaseMs,
            reservedIds,
            confirmedAtMs,
          },
        ] as const;
      }),
    ),
  );
};

const leaseAfter = ({ queues, nowMs }: LockedTasks, { lease, ids }: ReportedLease): Lease => {
  const [taskId = lease.taskId, ...behind] = ids;
  const { maxRunMs } = required(queues.get(lease.queueId)).configuration;
  const startedAtMs = taskId === lease.taskId ? lease.startedAtMs : nowMs;
  const extendMs = lease.timeoutMs;
  return {
    ...lease,
    taskId,
    startedAtMs,
    expiresAtMs: leaseExpiryMs({ startedAtMs, nowMs, extendMs, maxRunMs }),
    reservation:
      lease.reservation === null || behind.length === 0 ? null : { ...lease.reservation, ids: behind },
  };
};
