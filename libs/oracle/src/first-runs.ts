import { type Installation, type Task, visibleTask } from './installation.js';

/** R29: the token with which a task first ran. A restart counts as the task that it restarts, while that record is kept. */
export function firstTokenOf(installation: Installation, task: Task): number | null {
  const restarted = task.restartedFrom === null ? undefined : visibleTask(installation, task.restartedFrom);
  return restarted?.firstToken ?? task.firstToken;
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
      return { id, place, token: task === undefined ? null : firstTokenOf(installation, task) };
    })
    .sort((left, right) => (left.token ?? 0) - (right.token ?? 0))
    .map(({ id, place }) => ({ place, result: change(id) }))
    .sort((left, right) => left.place - right.place)
    .map(({ result }) => result);
}
