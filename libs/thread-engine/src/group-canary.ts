/**
 * Decides which dead tasks a bulk restart takes next, if it has a canary for each error group (R29). A canary is a few
 * tasks that are restarted first, as a trial. The rest of their group follows only if they complete.
 */
import {
  type CanaryCandidate,
  delays,
  rankCanaries,
  type RankedCanary,
  type TaskKeys,
} from './canary-choice.js';

/** A dead task that was restarted first, as a trial for its error group. */
export interface CanaryTask extends TaskKeys {
  readonly outcome: 'restarted' | 'passed' | 'failed_again' | 'removed' | 'undone';
  /**
   * Whether the task died again in the trial, and is in the DLQ. If it was restarted since, its latest restart counts.
   */
  readonly isDead: boolean;
  /** Set if the task died in its trial, somebody restarted it once more, and that restart is live or has completed. */
  readonly restart?: 'running' | 'completed' | undefined;
  /**
   * True if this task of an earlier trial also takes part in the current trial. Its latest restart gives its outcome.
   */
  readonly isRetried?: boolean;
}

/** An error group in a bulk restart, with all canary tasks that have been tried for it. */
export interface CanaryGroup<Task extends CanaryTask = CanaryTask> {
  readonly group: string;
  readonly canaries: readonly Task[];
  /** The number of entries at the start of `canaries` that are from earlier trials. They count only if `isRetried`. */
  readonly superseded: number;
  readonly isForced: boolean;
}

/** A dead task that waits for its restart. */
export interface PendingRestart extends CanaryCandidate {
  readonly group: string;
  /** Whether the task's thread is held: `own` if this task's death caused the hold, `other` for any other hold. */
  readonly hold: 'own' | 'other' | null;
}

export type GroupState = 'waiting' | 'canary' | 'passed' | 'stopped' | 'forced' | 'untested';

const isLatest = (group: CanaryGroup, task: CanaryTask, index: number): boolean =>
  index >= group.superseded || task.isRetried === true;

const outcomeOfRestart = { running: 'restarted', completed: 'passed' } as const;

/**
 * The canary tasks of a group's current trial. A task carried over from an earlier trial (`isRetried`) gets the outcome
 * of its latest restart.
 */
export const latestCanaries = <Task extends CanaryTask>(group: CanaryGroup<Task>): readonly Task[] =>
  group.canaries
    .filter((task, index) => isLatest(group, task, index))
    .map((task) =>
      task.isRetried === true && task.restart !== undefined
        ? { ...task, outcome: outcomeOfRestart[task.restart] }
        : task,
    );

const countLatest = (group: CanaryGroup, outcome: CanaryTask['outcome']): number =>
  latestCanaries(group).filter((task) => task.outcome === outcome).length;

/**
 * The state of an error group's trial. The group passes when `size` canary tasks have completed. If it has no dead
 * tasks left to restart (`hasPending` is false), one completion is enough.
 */
export const groupStateOf = (group: CanaryGroup, size: number, hasPending: boolean): GroupState => {
  if (group.isForced) return 'forced';
  if (countLatest(group, 'failed_again') > 0) return 'stopped';
  if (countLatest(group, 'restarted') > 0) return 'canary';
  const passed = countLatest(group, 'passed');
  if (hasPending) return passed >= size ? 'passed' : 'waiting';
  return passed > 0 ? 'passed' : 'untested';
};

const isRunning = ({ outcome, restart }: CanaryTask): boolean =>
  outcome === 'restarted' || restart === 'running';

/** How many canary tasks have died and now run again. */
export const countRunningAgain = (groups: readonly CanaryGroup[]): number =>
  groups.flatMap(({ canaries }) => canaries).filter(({ restart }) => restart === 'running').length;

/** Whether any canary task is unfinished. If so, the bulk restart may still continue without an operator. */
export const awaitsCanary = (groups: readonly CanaryGroup[]): boolean =>
  groups.some(({ canaries }) => canaries.some(isRunning));

/**
 * Returns the canary tasks that died again, and so block further restarts in their threads. If such a task is not in
 * the DLQ, for example because it was forwarded or discarded, it blocks its thread only until its group begins a new
 * trial.
 */
export const deathsOf = <Task extends CanaryTask>(group: CanaryGroup<Task>): Task[] =>
  group.isForced
    ? []
    : group.canaries.filter(
        (task, index) =>
          task.outcome === 'failed_again' &&
          (task.isDead || (isLatest(group, task, index) && task.restart === undefined)),
      );

/** How many more tasks a group may restart now. */
const allowanceOf = (group: CanaryGroup, size: number): number => {
  const state = groupStateOf(group, size, true);
  if (state === 'passed' || state === 'forced') return Infinity;
  const awaitsRetry = group.canaries.some(
    ({ isRetried, restart }) => isRetried === true && restart === 'running',
  );
  return state === 'stopped' || awaitsRetry
    ? 0
    : size - countLatest(group, 'passed') - countLatest(group, 'restarted');
};

/** A canary task also has its rank. */
export interface PickedRestart<Task> extends Partial<RankedCanary<Task>> {
  readonly task: Task;
  readonly isCanary: boolean;
}

export interface PickOptions {
  /** How many canary tasks must complete for a group to pass. */
  readonly size: number;
  readonly limit: number;
  /**
   * Whether to pick any canary task that would be delayed, or whose thread is on hold. Such a task may not end soon, so the
   * caller sets this only when nothing else is left to do.
   */
  readonly triesHeld: boolean;
  /** Whether `pending` has all pending tasks. If so, a group that has only delayed tasks left tries those. */
  readonly isWhole?: boolean;
}

/** Returns the least delay among the tasks of each group. */
const leastDelaysOf = (pending: readonly PendingRestart[]): Map<string, number> => {
  const least = new Map<string, number>();
  for (const { group, delay = delays.none } of pending)
    least.set(group, Math.min(delay, least.get(group) ?? delay));
  return least;
};

/**
 * Picks the next tasks to restart. `pending` is in the order of the tasks' first runs, and so is the result. A task that
 * is not picked blocks the later tasks of its thread, and so does a canary task until it has completed.
 */
export const pickRestarts = <Task extends PendingRestart>(
  pending: readonly Task[],
  groups: readonly CanaryGroup[],
  { size, limit, triesHeld, isWhole = false }: PickOptions,
): PickedRestart<Task>[] => {
  const allowances = new Map(groups.map((group) => [group.group, allowanceOf(group, size)]));
  const running = groups.flatMap(({ canaries, isForced }) => (isForced ? [] : canaries)).filter(isRunning);
  const closed = new Set([...running, ...groups.flatMap(deathsOf)].map(({ threadKey }) => threadKey));
  const leastDelays = leastDelaysOf(isWhole ? pending : []);
  const threadDelays = new Map<string | null, number>();
  const picked = new Map<Task, PickedRestart<Task>>();
  const candidates: Task[] = [];
  for (const task of pending) {
    const { group, threadKey, hold } = task;
    const allowance = allowances.get(group) ?? 0;
    // Earlier tasks never block a task whose death has put its thread on hold. Its restart goes to the front of the
    // thread (R23), and no task of the thread can run before that.
    const isEligible = threadKey === null || hold === 'own' || !closed.has(threadKey);
    const delay = Math.max(
      task.delay ?? delays.none,
      hold === 'own' ? 0 : (threadDelays.get(threadKey) ?? 0),
    );
    if (threadKey !== null) threadDelays.set(threadKey, delay);
    const isAvoided = hold === 'other' || delay > (leastDelays.get(group) ?? delays.none);
    if (isEligible && allowance === Infinity) picked.set(task, { task, isCanary: false });
    else {
      if (isEligible && allowance > 0 && (!isAvoided || triesHeld)) candidates.push(task);
      closed.add(threadKey);
    }
  }
  const byGroup = Map.groupBy(candidates, ({ group }) => group);
  for (const { group, canaries } of groups)
    for (const ranked of rankCanaries(byGroup.get(group) ?? [], canaries).slice(0, allowances.get(group)))
      picked.set(ranked.task, { isCanary: true, ...ranked });
  return pending.flatMap((task) => picked.get(task) ?? []).slice(0, limit);
};

/** Picks the next tasks for the canary of a whole restart. A task of a held thread waits as a paused one does. */
export const pickCanaries = <Task extends PendingRestart>(
  pending: readonly Task[],
  tried: readonly TaskKeys[],
  limit: number,
): RankedCanary<Task>[] =>
  rankCanaries(
    pending.map((task) => (task.hold === 'other' ? { ...task, delay: delays.paused } : task)),
    tried,
  ).slice(0, limit);

/**
 * Finds the pending tasks that are blocked by an earlier task in their thread: a dead canary task, or a task whose
 * error group has failed its trial (`stopped`). For each blocked task, returns its own group and the blocking group
 * (`behind`).
 */
export const findBlocked = (
  pending: readonly PendingRestart[],
  groups: readonly CanaryGroup[],
  size: number,
): { readonly group: string; readonly behind: string }[] => {
  const stopped = new Set(
    groups.filter((group) => groupStateOf(group, size, true) === 'stopped').map(({ group }) => group),
  );
  const blockers = new Map(
    groups.flatMap((group) => deathsOf(group).map(({ threadKey }) => [threadKey, group.group] as const)),
  );
  return pending.flatMap(({ group, threadKey, hold }) => {
    if (threadKey === null) return [];
    const behind = blockers.get(threadKey);
    if (!stopped.has(group)) return behind === undefined || hold === 'own' ? [] : { group, behind };
    if (behind === undefined) blockers.set(threadKey, group);
    return [];
  });
};

/**
 * Whether any canary task has died and still matters. If not, {@link findBlocked} and {@link findTriable} find nothing.
 */
export const hasDeaths = (groups: readonly CanaryGroup[]): boolean =>
  groups.some((group) => deathsOf(group).length > 0 || countLatest(group, 'failed_again') > 0);

const supersede = <Group extends CanaryGroup>(
  group: Group,
  isRetried: (task: CanaryTask) => boolean,
): Group => ({
  ...group,
  superseded: group.canaries.length,
  canaries: group.canaries.map((task) => ({ ...task, isRetried: isRetried(task) })),
});

/**
 * Returns a group's state after its dead canary tasks are restarted. The new trial consists of those tasks and the
 * canary tasks that are still running. A group that has passed or was forced is returned unchanged.
 */
export const retryGroup = <Group extends CanaryGroup>(group: Group, size: number): Group => {
  const state = groupStateOf(group, size, true);
  if (state === 'passed' || state === 'forced') return group;
  if (state !== 'stopped' && !group.canaries.some(({ isDead }) => isDead)) return group;
  return supersede(group, (task) => task.isDead || isRunning(task));
};

/**
 * Resumes an error group on an operator's command. `rest` restarts its remaining tasks without a trial, and `canary`
 * gives a stopped group a new trial. Returns null if the command is refused. Repeating a command is not an error.
 */
export const resumeGroup = <Group extends CanaryGroup>(
  group: Group,
  size: number,
  restart: 'canary' | 'rest',
): Group | null => {
  if (restart === 'rest') return { ...group, isForced: true };
  const state = groupStateOf(group, size, true);
  if (state === 'stopped') return supersede(group, () => false);
  return state === 'passed' || state === 'forced' ? null : group;
};

/**
 * Returns the tasks that would be restarted if every stopped group began a new trial now. All groups can be simulated
 * together, because they cannot affect each other: a task of a stopped group blocks the rest of its thread whether or
 * not it is picked.
 */
export const findTriable = (
  pending: readonly PendingRestart[],
  groups: readonly CanaryGroup[],
  size: number,
): PendingRestart[] => {
  const stopped = new Set(
    groups.filter((group) => groupStateOf(group, size, true) === 'stopped').map(({ group }) => group),
  );
  const resumed = groups.map((group) => resumeGroup(group, size, 'canary') ?? group);
  return pickRestarts(pending, resumed, { size, limit: Infinity, triesHeld: true }).flatMap(({ task }) =>
    stopped.has(task.group) ? task : [],
  );
};
