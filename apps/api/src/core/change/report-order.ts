/** Checks the order of the reports in a transaction, and finds where they leave each lease (A3). */
import type { ItemRefusal, RunningItem } from '@spool/contracts';
import { decideReport, type LeaseLine, type ReportDecision } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { type AuditContext, type Caller, coversQueue } from '../../shared/caller.js';
import { groupBy, idsOf, indexBy } from '../../shared/collections.js';
import type { Lease } from '../../store/leases.js';
import { locateTasks } from '../../store/tasks.js';
import type { LockedTasks } from '../transaction/locked-tasks.js';
import type { SettleItem } from './settle.js';

/** An item that names a running member, with its call's audit context. */
export type NamedMember = RunningItem & { readonly kind: 'running'; readonly audit: AuditContext };

type Item = SettleItem | NamedMember;

/** A lease after the accepted reports. */
export interface ReportedLease {
  readonly lease: Lease;
  /** The member in progress and those behind it; empty where the lease ends. */
  ids: readonly string[];
  readonly settledIds: string[];
  /** The accepted items that named a member. */
  readonly named: NamedMember[];
}

export interface OrderedReports {
  readonly leases: readonly ReportedLease[];
  /** The items of the reports that change nothing. */
  readonly conflicts: ReadonlyMap<Item, ItemRefusal>;
}

/** Decides the reports call by call. Each call has an audit context of its own. */
export const orderReports = async (
  sql: Sql,
  locked: LockedTasks,
  items: readonly Item[],
): Promise<OrderedReports> => {
  const leasesByToken = indexBy(locked.leases.values(), ({ token }) => token);
  const ofLeases = [...groupBy(items, ({ leaseToken }) => leasesByToken.get(leaseToken))].flatMap(
    ([lease, own]) => (lease === undefined ? [] : [{ lease, own, ids: lineOf(lease) }]),
  );
  const goneIds = await findGone(sql, locked, ofLeases);
  const conflicts = new Map<Item, ItemRefusal>();
  const leases = ofLeases.map(({ lease, own, ids }) => {
    const reported: ReportedLease = { lease, ids, settledIds: [], named: [] };
    for (const [{ caller }, report] of groupBy(own, ({ audit }) => audit)) {
      if (!covers(locked, caller, lease.queueId)) continue;
      const line = lineFor(locked, reported, caller, goneIds);
      const decision = decideReport(line, report);
      if (decision.kind === 'accepted') accept(reported, decision, report);
      else
        for (const item of report.filter(({ id }) => isRefusedWith(decision, line, id)))
          conflicts.set(item, conflictOf(item.id, decision));
    }
    return reported;
  });
  return { leases, conflicts };
};

const lineOf = ({ taskId, reservation }: Lease): string[] => [taskId, ...(reservation?.ids ?? [])];

const covers = ({ queues }: LockedTasks, caller: Caller, queueId: number): boolean => {
  const queue = queues.get(queueId);
  return queue !== undefined && coversQueue(caller, queue.name);
};

/** The members up to the last that is named which have left their threads. Only those that were skipped need a read. */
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
  const doubtful = leases.flatMap(({ lease: { key }, ids }) =>
    ids
      .slice(0, ids.findLastIndex((id) => namedIds.has(id)) + 1)
      .filter((id) => tasks.get(id)?.threadKey !== key)
      .map((id) => ({ id, key })),
  );
  const skipped = await locateTasks(sql, idsOf(doubtful.filter(({ id }) => !namedIds.has(id))));
  const locations = indexBy(skipped, ({ id }) => id);
  return new Set(idsOf(doubtful.filter(({ id, key }) => locations.get(id)?.threadKey !== key)));
};

/** A member that was moved to a queue which the caller does not cover is gone for it. */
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

/** An item whose member is no longer the lease's gets the usual code of its token instead. */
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
