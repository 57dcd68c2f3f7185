import {
  type Installation,
  isExpiredAt,
  isLive,
  type Lease,
  membersOf,
  overrideOf,
  queueNamed,
  type Task,
  visibleTask,
} from './installation.js';

const lastsMs = 1_000;
/** A worker can start a member this long after the end of its reservation (A4). */
const freshMs = 100;
const membersPerResponse = 1_000;

/** A task and its current lease. */
export interface HeldTask {
  task: Task;
  lease: Lease;
}

const behind = (installation: Installation, task: Task): Task[] =>
  task.thread === null ? [] : membersOf(installation, task.thread).filter((member) => member !== task);

/** A2, A6: reserves members behind one of the tasks of a response, and returns their ids. */
export function reserve(
  installation: Installation,
  { task, lease }: HeldTask,
  request: { lookahead?: number; types?: readonly (string | null)[] },
  threadsInResponse: number,
): readonly number[] {
  const { lookahead = 0, types } = request;
  const max = Math.min(lookahead, queueNamed(installation, task.queue).lookahead);
  if (max === 0 || task.isPossiblyRun) return [];
  const ids: number[] = [];
  for (const member of behind(installation, task)) {
    if (ids.length === max || (ids.length + 1) * threadsInResponse > membersPerResponse) break;
    if (member.scheduledAtMs > lease.startedAtMs || member.attempt > 0 || member.isPossiblyRun) break;
    if (member.queue !== task.queue || member.limitKey !== task.limitKey) break;
    if (types !== undefined && !types.includes(member.type)) break;
    if (isExpiredAt(member, lease.startedAtMs + lastsMs + freshMs)) break;
    ids.push(member.id);
  }
  if (ids.length > 0) lease.reservation = { ids, untilMs: lease.startedAtMs + lastsMs };
  return ids;
}

/** A5: the members that the worker of a lease may still start. */
export function standingMembers(
  installation: Installation,
  { task, lease }: HeldTask,
  nowMs: number,
): number[] {
  const { paused, lookahead } = queueNamed(installation, task.queue);
  const isHeld = installation.holds.some(({ thread }) => thread === task.thread);
  const { ids = [], untilMs = 0 } = lease.reservation ?? {};
  if (paused || lookahead === 0 || isHeld || nowMs >= untilMs) return [];
  if (overrideOf(installation, task)?.isPaused === true) return [];
  const standing: number[] = [];
  for (const member of behind(installation, task)) {
    if (member.id !== ids[standing.length] || member.scheduledAtMs > nowMs) break;
    standing.push(member.id);
  }
  return standing;
}

/** The task in progress that has this token. */
export function holderOf(installation: Installation, token: number): HeldTask | undefined {
  const task = installation.tasks.find(({ lease }) => lease?.token === token);
  return task === undefined || task.lease === null ? undefined : { task, lease: task.lease };
}

/** The task in progress, and the live members that its lease was given. */
export function lineOf(installation: Installation, { task, lease }: HeldTask): Task[] {
  const given = (lease.reservation?.ids ?? []).flatMap((id) => visibleTask(installation, id) ?? []);
  return [task, ...given.filter(isLive)];
}

/** A3: whether a report settles the front of a line in order, and names no other member than the next. */
export function isInOrder(line: readonly Task[], report: readonly { verb: string; id: number }[]): boolean {
  const isInLine = ({ id }: { id: number }): boolean => line.some((member) => member.id === id);
  const named = report.filter(({ verb }) => verb === 'running');
  const settled = report
    .filter((item) => item.verb !== 'running' && isInLine(item))
    .filter(({ id }, index, all) => all.findIndex((first) => first.id === id) === index);
  const steps = [...settled, ...named];
  return (
    steps.every(({ id }, place) => line[place]?.id === id) &&
    steps.slice(0, -1).every(({ verb }) => verb === 'complete')
  );
}

/** A3, A7: a reserved member takes over a lease, as if it were dequeued alone. */
export function passLease(lease: Lease, member: Task, nowMs: number): void {
  const { progress: _progress, reservation, ...kept } = lease;
  const { ids = [], untilMs = 0 } = reservation ?? {};
  const rest = ids.slice(ids.indexOf(member.id) + 1);
  member.state = 'IN_PROGRESS';
  member.attempt += 1;
  member.lease = { ...kept, startedAtMs: nowMs };
  if (rest.length > 0) member.lease.reservation = { ids: rest, untilMs };
}
