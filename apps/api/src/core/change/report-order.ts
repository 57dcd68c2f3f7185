/**
 * With lookahead, a lease also reserves the next tasks (members) of its thread. This file checks that a worker reports
 * those tasks in order, and finds the task that takes over each lease (A3).
 */
import type { ItemRefusal, RunningItem } from '@spool/contracts';
import { decideReport, type LeaseLine, type ReportDecision } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { type AuditContext, type Caller, coversQueue } from '../../shared/caller.js';
import { idsOf, indexBy } from '../../shared/collections.js';
import { type Lease, leaseKeyOf } from '../../store/leases/leases.js';
import { locateTasks, type TaskLocation } from '../../store/tasks/tasks.js';
import type { LockedTasks } from './locked-tasks.js';
import type { SettleItem } from './settle.js';

/** A report item in which a worker says which task it is running, with the call's audit context. */
export type NamedMember = RunningItem & { readonly kind: 'running'; readonly audit: AuditContext };

type Item = SettleItem | NamedMember;

/** The state of a lease after its worker's accepted reports have been applied. */
export interface ReportedLease {
  readonly lease: Lease;
  /** The member in progress and the reserved members behind it; empty if the lease ends. */
  ids: readonly string[];
  readonly settledIds: string[];
  /** The accepted `running` items for this lease. */
  readonly named: NamedMember[];
}

export interface OrderedReports {
  readonly leases: readonly ReportedLease[];
  /** The items that were refused, because their report was invalid or follow-ups could not be enqueued. */
  readonly refusals: ReadonlyMap<Item, ItemRefusal>;
}

/** Checks the follow-ups in one call's settle items, and returns the items that must be refused (F3). */
export type Admission = (items: readonly SettleItem[]) => ReadonlyMap<SettleItem, ItemRefusal>;

/** What one call reports about the tasks of one lease, and whether that report is accepted. */
interface Report {
  readonly reported: ReportedLease;
  readonly items: readonly Item[];
  readonly line: LeaseLine;
  readonly decision: ReportDecision;
}

/**
 * Checks the reports one call at a time, so each call sees the effects of earlier calls. Items are grouped into calls
 * by their audit context, which is a separate object for each call.
 */
export const orderReports = async (
  sql: Sql,
  locked: LockedTasks,
  items: readonly Item[],
  admit?: Admission,
): Promise<OrderedReports> => {
  const leasesByToken = indexBy(locked.leases.values(), ({ token }) => token);
  const ofLeases = [...Map.groupBy(items, ({ leaseToken }) => leasesByToken.get(leaseToken))].flatMap(
    ([lease, own]) => (lease === undefined ? [] : [{ lease, own, ids: lineOf(lease) }]),
  );
  const goneIds = await findGone(sql, locked, ofLeases);
  const leases = ofLeases.map(({ lease, ids }): ReportedLease => ({ lease, ids, settledIds: [], named: [] }));
  const byToken = indexBy(leases, ({ lease }) => lease.token);
  const refusals = new Map<Item, ItemRefusal>();
  for (const [{ caller }, ofCall] of Map.groupBy(items, ({ audit }) => audit)) {
    const reports = [...Map.groupBy(ofCall, ({ leaseToken }) => byToken.get(leaseToken))].flatMap(
      ([reported, own]): Report | [] => {
        if (reported === undefined || !covers(locked, caller, reported.lease.queueId)) return [];
        const line = lineFor(locked, reported, caller, goneIds);
        return { reported, items: own, line, decision: decideReport(line, own) };
      },
    );
    for (const [item, refusal] of admit?.(settlingItemsOf(ofCall, reports)) ?? [])
      refusals.set(item, refusal);
    for (const report of reports) apply(endAtRefusal(report, refusals), refusals);
  }
  return { leases, refusals };
};

/**
 * Returns the items that settle a task, in call order. If a task is listed twice, only its first item is returned. The
 * duplicate is refused later, when its lease token is checked.
 */
const settlingItemsOf = (ofCall: readonly Item[], reports: readonly Report[]): SettleItem[] => {
  const settling = new Set(
    reports.flatMap(({ items, decision }) => {
      const unsettledIds = new Set(decision.kind === 'accepted' ? decision.settledIds : []);
      return items.filter(({ id }) => unsettledIds.delete(id));
    }),
  );
  return ofCall.filter((item): item is SettleItem => item.kind !== 'running' && settling.has(item));
};

/**
 * If an item's follow-ups were refused, keeps only the items before it, and refuses the items after it too. The refused
 * item's task is then treated as running, so the worker keeps its lease. Otherwise settling the earlier items would end
 * the lease, and the task would run again (F3).
 */
const endAtRefusal = (report: Report, refusals: Map<Item, ItemRefusal>): Report => {
  const { items, line } = report;
  const place = items.findIndex((item) => refusals.has(item));
  const refused = items[place];
  if (refused === undefined) return report;
  const isLive = ({ id }: Item): boolean => line.ids.includes(id) && !line.goneIds.has(id);
  for (const later of items.slice(place + 1).filter(isLive))
    refusals.set(later, conflictAfter(later, refused));
  const { id, leaseToken, audit } = refused;
  const before = items.slice(0, place).filter(isLive);
  const rest: Item[] =
    before.length === 0 ? [] : [...before, { kind: 'running', id, leaseToken, audit, handBack: false }];
  return { ...report, items: rest, decision: decideReport(line, rest) };
};

const apply = ({ reported, items, line, decision }: Report, refusals: Map<Item, ItemRefusal>): void => {
  if (decision.kind === 'accepted') return accept(reported, decision, items);
  for (const item of items)
    if (isRefusedWith(decision, line, item.id)) refusals.set(item, conflictOf(item.id, decision));
};

const lineOf = ({ taskId, reservation }: Lease): string[] => [taskId, ...(reservation?.ids ?? [])];

const covers = ({ queues }: LockedTasks, caller: Caller, queueId: number): boolean => {
  const queue = queues.get(queueId);
  return queue !== undefined && coversQueue(caller, queue.name);
};

/**
 * Returns the ids of leased or reserved tasks that are no longer in their thread. Each lease is checked only up to the
 * last task that its worker reported. Reported tasks are already loaded, so only skipped tasks need a query.
 */
const findGone = async (
  sql: Sql,
  { tasks }: LockedTasks,
  leases: readonly {
    readonly lease: Lease;
    readonly own: readonly Item[];
    readonly ids: readonly string[];
  }[],
): Promise<Set<string>> => {
  const namedIds = new Set(leases.flatMap(({ own }) => idsOf(own)));
  const hasKey = (task: Pick<TaskLocation, 'id' | 'threadKey'> | undefined, key: string): boolean =>
    task !== undefined && leaseKeyOf(task.id, task.threadKey) === key;
  const doubtful = leases.flatMap(({ lease: { key }, ids }) =>
    ids
      .slice(0, ids.findLastIndex((id) => namedIds.has(id)) + 1)
      .filter((id) => !hasKey(tasks.get(id), key))
      .map((id) => ({ id, key })),
  );
  const skipped = await locateTasks(sql, idsOf(doubtful.filter(({ id }) => !namedIds.has(id))));
  const locations = indexBy(skipped, ({ id }) => id);
  return new Set(idsOf(doubtful.filter(({ id, key }) => !hasKey(locations.get(id), key))));
};

/**
 * Returns a lease's running and reserved tasks as the caller sees them. A task counts as gone if it was moved to a
 * queue that the caller may not access.
 */
const lineFor = (
  locked: LockedTasks,
  { lease, ids }: ReportedLease,
  caller: Caller,
  goneIds: ReadonlySet<string>,
): LeaseLine => {
  const queueIdOf = (id: string): number => locked.tasks.get(id)?.queueId ?? lease.queueId;
  const moved = ids.filter((id) => queueIdOf(id) !== lease.queueId);
  const hidden = moved.filter((id) => !covers(locked, caller, queueIdOf(id)));
  return {
    ids,
    movedIds: new Set(moved),
    goneIds: hidden.length === 0 ? goneIds : new Set([...goneIds, ...hidden]),
  };
};

const accept = (
  reported: ReportedLease,
  { ids, settledIds }: Extract<ReportDecision, { kind: 'accepted' }>,
  report: readonly Item[],
): void => {
  const named = report.find((item) => item.kind === 'running');
  reported.ids = named?.handBack === true ? ids.slice(0, 1) : ids;
  reported.settledIds.push(...settledIds);
  if (named !== undefined) reported.named.push(named);
};

type Refused = Exclude<ReportDecision, { kind: 'accepted' }>;

/**
 * When a whole report is refused, decides whether the item for task `id` gets the report's error. It does not if the
 * task no longer belongs to the lease. That item gets its own error later, when its lease token is checked.
 */
const isRefusedWith = (decision: Refused, { ids, goneIds }: LeaseLine, id: string): boolean =>
  ids.includes(id) && !goneIds.has(id) && (decision.kind === 'out_of_order' || decision.id !== id);

const reasonOf = (decision: Refused): string => {
  if (decision.kind === 'running_is_gone')
    return `The running task ${decision.id} no longer belongs to this lease: when its handler has returned, send the report again without that task.`;
  return decision.expectedId === null
    ? `Task ${decision.id} is out of order: a report cannot list a task after a failed, released or running task.`
    : `Task ${decision.id} is out of order: report task ${decision.expectedId} first.`;
};

const conflictOf = (id: string, decision: Refused): ItemRefusal => ({
  id,
  status: 'error',
  code: 'conflict',
  detail: `${reasonOf(decision)} Nothing was changed (A3).`,
});

const conflictAfter = ({ id }: Item, refused: Item): ItemRefusal => ({
  id,
  status: 'error',
  code: 'conflict',
  detail: `The follow-ups of task ${refused.id}, which runs before this task, were refused. Nothing was changed for this task (F3).`,
});
