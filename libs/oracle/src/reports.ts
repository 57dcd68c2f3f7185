import { applyItems } from './changes.js';
import type { Accepted, Completion, ItemResult, ReportItem } from './commands.js';
import { failAttempt } from './failures.js';
import { admitFollowUps, refusalsOfFollowUps } from './follow-ups.js';
import { blocksThread } from './holds.js';
import { type Installation, type Lease, queueNamed, type Task } from './installation.js';
import { expiry, proveLease } from './leases.js';
import { type HeldTask, holderOf, isInOrder, lineOf, passLease, standingMembers } from './reservation.js';
import { cancelSuperseded } from './superseding.js';

/** Applies the reports of a call (A3) item by item, so that the second of two equal items is refused. */
export function report(
  installation: Installation,
  items: readonly ReportItem[],
  nowMs: number,
): ItemResult[] {
  const refusals = refusalsOfFollowUps(installation, items, nowMs);
  const turns = new Map<ReportItem, { lease: Lease; member: Task } | 'conflict'>();
  for (const token of new Set(items.map((item) => item.token))) {
    const holder = holderOf(installation, token);
    if (holder === undefined) continue;
    const line = lineOf(installation, holder);
    const own = items.filter((item) => item.token === token);
    // F3: a report ends at an item whose follow-ups are refused.
    const refusedAt = own.findIndex((item) => refusals.has(item));
    const counted = refusedAt === -1 ? own : own.slice(0, refusedAt + 1);
    const isAccepted = isInOrder(line, own);
    for (const item of own) {
      const member = line.find(({ id }) => id === item.id);
      if (!counted.includes(item) && (member !== undefined || item.verb === 'running'))
        turns.set(item, 'conflict');
      else if (member === undefined) continue;
      else if (!isAccepted) turns.set(item, 'conflict');
      else if (member !== holder.task && own.find(({ id }) => id === item.id) === item)
        turns.set(item, { lease: holder.lease, member });
    }
  }
  return applyItems(installation, items, nowMs, (item) => {
    const turn = turns.get(item);
    if (turn !== undefined && turn !== 'conflict') {
      passLease(turn.lease, turn.member, nowMs);
      const { member: task } = turn;
      if (refusals.has(item) && task.lease !== null) extend(installation, { task, lease: task.lease }, nowMs);
    }
    const code = refusals.get(item) ?? (turn === 'conflict' ? turn : undefined);
    if (code !== undefined) return { id: item.id, status: 'error', code };
    const held = proveLease(installation, item);
    if ('status' in held) return held;
    if (item.verb !== 'running') held.task.lease = null;
    return { id: item.id, status: 'ok', ...applyItem(installation, held, item, nowMs) };
  });
}

function applyItem(
  installation: Installation,
  held: HeldTask,
  item: ReportItem,
  nowMs: number,
): Partial<Accepted> {
  const { task, lease } = held;
  switch (item.verb) {
    case 'complete': {
      const followUpIds = admitFollowUps(installation, task, item.followUps ?? [], nowMs);
      complete(installation, held, item, nowMs);
      return followUpIds.length === 0 ? {} : { followUpIds };
    }
    case 'fail': {
      const result = failAttempt(installation, task, item, nowMs);
      task.settlements = [...task.settlements, { token: lease.token, outcome: result.outcome }];
      return result;
    }
    case 'release':
      return release(
        installation,
        task,
        item.delayMs === undefined ? task.scheduledAtMs : nowMs + item.delayMs,
        nowMs,
      );
    case 'running':
      if (item.handBack === true) delete lease.reservation;
      extend(installation, held, nowMs);
      return { leaseExpiresAtMs: lease.expiresAtMs, reservedIds: standingMembers(installation, held, nowMs) };
  }
}

/** A3, F3: a report that leaves a member running extends the lease as a keepalive does. */
function extend(installation: Installation, { task, lease }: HeldTask, nowMs: number): void {
  lease.expiresAtMs = expiry(
    queueNamed(installation, task.queue),
    lease.startedAtMs,
    nowMs + lease.timeoutMs,
  );
}

/** Makes a task ENQUEUED again. Its dequeue is not counted (R11). A superseded task is cancelled (D2). */
function release(
  installation: Installation,
  task: Task,
  scheduledAtMs: number,
  nowMs: number,
): Partial<Accepted> {
  if (task.supersededBy !== undefined) {
    cancelSuperseded(installation, task, nowMs);
    return { outcome: 'cancelled', scheduledAtMs: task.scheduledAtMs };
  }
  task.state = 'ENQUEUED';
  task.attempt -= 1;
  if (blocksThread(installation, task)) task.isPinned = true;
  task.scheduledAtMs = scheduledAtMs;
  return { scheduledAtMs };
}

function complete(
  installation: Installation,
  { task, lease }: HeldTask,
  { result }: Completion,
  nowMs: number,
): void {
  const { completedMs } = queueNamed(installation, task.queue).retention;
  task.state = completedMs === 0 ? 'DISCARDED' : 'COMPLETED';
  task.countsAs = 'completed';
  delete task.supersededBy;
  task.endedAtMs = nowMs;
  task.retainedFromMs = nowMs;
  if (result !== undefined) task.result = result;
  task.settlements = [...task.settlements, { token: lease.token, outcome: 'completed' }];
}

/** R7, A6: ends every lease whose time has passed, in the order of expiry. One without a reservation has failed. */
export function lapse(installation: Installation, nowMs: number): ItemResult[] {
  const lapsed = installation.tasks
    .flatMap((task) => {
      const { id, lease } = task;
      return lease !== null && lease.expiresAtMs <= nowMs ? [{ id, task, lease }] : [];
    })
    .sort((left, right) => left.lease.expiresAtMs - right.lease.expiresAtMs || left.id - right.id);
  return applyItems(installation, lapsed, nowMs, ({ id, task, lease }) => {
    task.lease = null;
    if (lease.reservation === undefined) {
      const { lapsesInRow = 0 } = task;
      const failure = { id, token: lease.token, errorType: 'KEEPALIVE_LAPSED' };
      const failed = failAttempt(installation, task, failure, nowMs);
      task.lapsesInRow = lapsesInRow + 1;
      return { id, status: 'ok', ...failed };
    }
    for (const member of lineOf(installation, { task, lease })) {
      member.isPossiblyRun = true;
      member.lapsesInRow = (member.lapsesInRow ?? 0) + 1;
    }
    return { id, status: 'ok', ...release(installation, task, task.scheduledAtMs, nowMs) };
  });
}
