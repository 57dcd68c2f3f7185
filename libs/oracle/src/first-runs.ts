import { type Installation, type Task, visibleTask } from './installation.js';

/** R29: the token with which a task first ran. A restart counts as the task that it restarts, while that record is kept. */
export function firstTokenOf(installation: Installation, task: Task): number | null {
  const restarted = task.restartedFrom === null ? undefined : visibleTask(installation, task.restartedFrom);
  return restarted?.firstToken ?? task.firstToken;
}

/** R29: the same for a dead task. One that never ran goes before the dead tasks of its thread that have larger ids. */
export function firstTokenOfDead(installation: Installation, task: Task): number | null {
  const own = firstTokenOf(installation, task);
  if (own !== null || task.thread === null) return own;
  const later = installation.tasks
    .filter(
      ({ id, thread, state, failures }) =>
        thread === task.thread && state === 'DEAD' && id > task.id && failures.length > 0,
    )
    .flatMap((other) => firstTokenOf(installation, other) ?? []);
  return later.length === 0 ? null : Math.min(...later);
}

interface Run {
  id: number;
  token: number | null;
}

/** R29: by token, then by id. A task without a token comes last. */
export function byFirstRun(left: Run, right: Run): number {
  return left.token === right.token
    ? left.id - right.id
    : (left.token ?? Infinity) - (right.token ?? Infinity);
}

/** R29: changes dead tasks in the order of their first runs, and returns the results in the order of the ids. */
export function inOrderOfFirstRuns<Result>(
  installation: Installation,
  ids: readonly number[],
  change: (id: number) => Result,
): Result[] {
  return ids
    .map((id, place) => {
      const task = visibleTask(installation, id);
      return { id, place, token: task === undefined ? null : firstTokenOfDead(installation, task) };
    })
    .sort(byFirstRun)
    .map(({ id, place }) => ({ place, result: change(id) }))
    .sort((left, right) => left.place - right.place)
    .map(({ result }) => result);
}
