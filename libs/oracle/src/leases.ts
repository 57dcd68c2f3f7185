import { applyChange } from './changes.js';
import type { Accepted, Dequeue, Extension, ItemResult, LeaseProof, Refused } from './commands.js';
import {
  hasSlot,
  type Installation,
  priorityOf,
  type Queue,
  queueNamed,
  readyTasks,
  type Task,
  visibleTask,
} from './installation.js';
import { type HeldTask, holderOf, lineOf, reserve } from './reservation.js';
import { afterStart, type Candidate, nextStart, noRounds } from './rounds.js';

export function expiry(queue: Queue, startedAtMs: number, wantedMs: number): number {
  return queue.maxRunMs === 0 ? wantedMs : Math.min(wantedMs, startedAtMs + queue.maxRunMs);
}

/** Gives a task to a worker with the next token and counts the attempt (R11). */
function claim(
  installation: Installation,
  task: Task,
  worker: { workerId: string; keepaliveTimeoutMs?: number },
  nowMs: number,
): HeldTask {
  const queue = queueNamed(installation, task.queue);
  const token = installation.nextToken;
  installation.nextToken += 1;
  const timeoutMs = worker.keepaliveTimeoutMs ?? queue.keepaliveTimeoutMs;
  const expiresAtMs = expiry(queue, nowMs, nowMs + timeoutMs);
  const lease = { token, workerId: worker.workerId, startedAtMs: nowMs, expiresAtMs, timeoutMs };
  applyChange(installation, nowMs, () => {
    task.state = 'IN_PROGRESS';
    task.attempt += 1;
    task.lease = lease;
  });
  return { task, lease };
}

const isSuspect = ({ lapsesInRow = 0 }: Task): boolean => lapsesInRow >= 2;

/** R33: whether a suspect runs the attempt with this number apart from all other suspects. */
const isIsolatedIn = ({ lapsesInRow = 0, maxAttempts }: Task, attempt: number): boolean =>
  lapsesInRow >= 4 || attempt >= maxAttempts;

/** R33: no worker holds an isolated suspect together with another suspect, of any queue. */
function hasRoom(installation: Installation, workerId: string, suspect: Task): boolean {
  return installation.tasks
    .filter(
      (other) => other.state === 'IN_PROGRESS' && other.lease?.workerId === workerId && isSuspect(other),
    )
    .every((other) => !isIsolatedIn(other, other.attempt) && !isIsolatedIn(suspect, suspect.attempt + 1));
}

type ReadyTask = Candidate & { readonly task: Task };

/**
 * R33: a dequeue skips all suspects from the first for which its worker has no room. Between the keys of one priority,
 * only the service's choice shows which suspect came first.
 */
function withoutSkipped(ready: ReadyTask[], refused: ReadyTask[], chosenId?: number): ReadyTask[] {
  const isSkippedFor = (one: ReadyTask, other: ReadyTask): boolean =>
    one.priority === other.priority && one.limitKey !== other.limitKey
      ? one.id !== chosenId
      : ready.indexOf(other) <= ready.indexOf(one);
  return ready.filter((one) => !isSuspect(one.task) || !refused.some((other) => isSkippedFor(one, other)));
}

/** Chooses the next task of a dequeue among those that have a slot, and counts it in the rounds (R20). */
function takeTurn(
  installation: Installation,
  { queue, types, workerId, replica }: Dequeue,
  tasks: readonly Task[],
  chosenId?: number,
): Task | undefined {
  const ready = tasks.map((task) => {
    return { task, id: task.id, limitKey: task.limitKey, priority: priorityOf(installation, task) };
  });
  const refused = ready.filter(({ task }) => isSuspect(task) && !hasRoom(installation, workerId, task));
  const candidates = withoutSkipped(ready, refused, chosenId);
  if (installation.tasks.every(({ limitKey }) => limitKey === null)) return candidates[0]?.task;
  const name = JSON.stringify([replica, queue, types?.toSorted()]);
  // A skipped suspect may have used the turn of its key.
  const rounds = refused.length > 0 ? noRounds : (installation.rounds.get(name) ?? noRounds);
  const next = nextStart(rounds, candidates, chosenId);
  if (next === undefined) return undefined;
  const after = refused.length > 0 ? noRounds : afterStart(rounds, candidates, next);
  installation.rounds = new Map(installation.rounds).set(name, after);
  return next.task;
}

/** Claims up to `max` ready tasks of a queue (R2, R14, R20). It passes other types and saturated keys. */
export function dequeue(installation: Installation, request: Dequeue, nowMs: number): ItemResult[] {
  const { queue, max, types, chosenIds } = request;
  const wanted = readyTasks(installation, queue, nowMs).filter(({ type }) => types?.includes(type) !== false);
  const claimed: HeldTask[] = [];
  while (claimed.length < max) {
    const withSlot = wanted.filter((task) => task.state === 'ENQUEUED' && hasSlot(installation, task));
    const task = takeTurn(installation, request, withSlot, chosenIds?.[claimed.length]);
    if (task === undefined) break;
    claimed.push(claim(installation, task, request, nowMs));
  }
  const threads = claimed.filter(({ task }) => task.thread !== null).length;
  return claimed.map(({ task, lease }): ItemResult => {
    const { token, expiresAtMs: leaseExpiresAtMs } = lease;
    const result: Accepted = { id: task.id, status: 'ok', token, attempt: task.attempt, leaseExpiresAtMs };
    const reservedIds = reserve(installation, { task, lease }, request, threads);
    return reservedIds.length === 0 ? result : { ...result, reservedIds };
  });
}

/** R12: the held task if the token is current, else the refusal. */
export function proveLease(installation: Installation, proof: LeaseProof): HeldTask | Refused {
  const task = visibleTask(installation, proof.id);
  if (task === undefined) return { id: proof.id, status: 'error', code: 'task_not_found' };
  if (task.lease?.token === proof.token) return { task, lease: task.lease };
  const settlement = task.settlements.find(({ token }) => token === proof.token);
  if (settlement !== undefined) {
    return { id: proof.id, status: 'error', code: 'already_settled', outcome: settlement.outcome };
  }
  const holder = holderOf(installation, proof.token);
  const isReserved = holder !== undefined && lineOf(installation, holder).includes(task);
  return { id: proof.id, status: 'error', code: isReserved ? 'conflict' : 'lease_lost' };
}

/** Extends leases to now + `extendMs` (default: the timeout of their dequeue), at most to `maxRunMs` after their start. */
export function keepalive(
  installation: Installation,
  items: readonly Extension[],
  nowMs: number,
): ItemResult[] {
  return items.map((item): ItemResult => {
    const held = proveLease(installation, item);
    if ('status' in held) return held;
    const queue = queueNamed(installation, held.task.queue);
    const wantedMs = nowMs + (item.extendMs ?? held.lease.timeoutMs);
    held.lease.expiresAtMs = expiry(queue, held.lease.startedAtMs, wantedMs);
    if (item.progress !== undefined) held.lease.progress = item.progress;
    return { id: item.id, status: 'ok', leaseExpiresAtMs: held.lease.expiresAtMs };
  });
}
