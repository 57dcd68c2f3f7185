/** Decides which dead tasks a restart with a canary for each error group takes next (R29). */

/** A task that was restarted to try its group. */
export interface CanaryTask {
  readonly threadKey: string | null;
  readonly outcome: 'restarted' | 'passed' | 'failed_again' | 'removed' | 'undone';
  /** Whether it died again, and it or its latest restart is in the DLQ. */
  readonly isDead: boolean;
  /** Set if somebody has restarted it after that death, and the latest restart is live or has completed. */
  readonly restart?: 'running' | 'completed' | undefined;
  /** Whether it belongs to the latest canary although it is superseded. Its latest restart then decides. */
  readonly isRetried?: boolean;
}

/** An error group of a restart, with every task that was tried. */
export interface CanaryGroup<Task extends CanaryTask = CanaryTask> {
  readonly group: string;
  readonly canaries: readonly Task[];
  /** How many of the canary tasks came before an operator asked for more. They decide nothing, unless they are retried. */
  readonly superseded: number;
  readonly isForced: boolean;
}

/** A dead task that waits for its restart. */
export interface PendingRestart {
  readonly group: string;
  readonly threadKey: string | null;
  /** The hold of its thread: `own` if its death caused the hold. */
  readonly hold: 'own' | 'other' | null;
}

export type GroupState = 'waiting' | 'canary' | 'passed' | 'stopped' | 'forced' | 'untested';

const isLatest = (group: CanaryGroup, task: CanaryTask, index: number): boolean =>
  index >= group.superseded || task.isRetried === true;

const outcomeOfRestart = { running: 'restarted', completed: 'passed' } as const;

/** The tasks that decide about a group. A retried task has the outcome of its latest restart. */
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

/** Only completions pass a group: `size` of them, or all that there can be. */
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

/** Whether a canary task has not ended, so that the restart may go on without an operator. */
export const awaitsCanary = (groups: readonly CanaryGroup[]): boolean =>
  groups.some(({ canaries }) => canaries.some(isRunning));

/** The canary tasks whose deaths keep the rest of their threads back. One that was forwarded or discarded does so while its group is stopped. */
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

export interface PickedRestart<Task> {
  readonly task: Task;
  readonly isCanary: boolean;
}

export interface PickOptions {
  /** The completions that pass a group. */
  readonly size: number;
  readonly limit: number;
  /** A canary task in a held thread does not run, so it is taken only when the restart has nothing else to do. */
  readonly triesHeld: boolean;
}

/**
 * Picks the next restarts from the first pending tasks, which are in the order of their first runs. A task that stays
 * dead keeps the rest of its thread back, and so does a canary task until it has completed.
 */
export const pickRestarts = <Task extends PendingRestart>(
  pending: readonly Task[],
  groups: readonly CanaryGroup[],
  { size, limit, triesHeld }: PickOptions,
): PickedRestart<Task>[] => {
  const allowances = new Map(groups.map((group) => [group.group, allowanceOf(group, size)]));
  const running = groups.flatMap(({ canaries, isForced }) => (isForced ? [] : canaries)).filter(isRunning);
  const closed = new Set([...running, ...groups.flatMap(deathsOf)].map(({ threadKey }) => threadKey));
  const picked: PickedRestart<Task>[] = [];
  for (const task of pending) {
    if (picked.length >= limit) break;
    const { group, threadKey, hold } = task;
    const allowance = allowances.get(group) ?? 0;
    const isCanary = allowance !== Infinity;
    // A task that holds its thread returns to the front (R23), and the tasks before it cannot run without it.
    const isEligible = threadKey === null || hold === 'own' || !closed.has(threadKey);
    const isPicked = isEligible && allowance > 0 && (!isCanary || hold !== 'other' || triesHeld);
    if (isPicked) {
      picked.push({ task, isCanary });
      allowances.set(group, allowance - 1);
    }
    if (!isPicked || isCanary) closed.add(threadKey);
  }
  return picked;
};

/** For each pending task that waits behind a death or a stopped group: its own group, and the group that it waits for. */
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

/** Whether {@link findBlocked} or {@link findTriable} can find any task. */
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
 * The group once its dead canary tasks are restarted. They are its new canary, together with those that still run. A
 * group that is past its canary stays so.
 */
export const retryGroup = <Group extends CanaryGroup>(group: Group, size: number): Group => {
  const state = groupStateOf(group, size, true);
  if (state === 'passed' || state === 'forced') return group;
  if (state !== 'stopped' && !group.canaries.some(({ isDead }) => isDead)) return group;
  return supersede(group, (task) => task.isDead || isRunning(task));
};

/** The group after an operator's command, or null if it is refused. A command whose effect holds already succeeds again. */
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
 * The tasks that a new canary of each stopped group would restart now. A task of such a group keeps its thread back
 * whether it is tried or not, so one pass serves all groups.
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
