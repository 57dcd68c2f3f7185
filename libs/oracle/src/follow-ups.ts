import type { FollowUp, Refused, ReportItem } from './commands.js';
import { admit, differsFromFirst } from './enqueue.js';
import { copyInstallation, type Installation, type Task } from './installation.js';
import { holderOf, isInOrder, lineOf } from './reservation.js';

/** F3: why the follow-ups of a completion cannot be enqueued; null if they can. It enqueues them on the way. */
function tryFollowUps(
  trial: Installation,
  origin: Task,
  followUps: readonly FollowUp[],
  nowMs: number,
): Refused['code'] | null {
  const tasks = followUps.map((followUp) => ({ queue: origin.queue, ...followUp }));
  if (tasks.some(({ queue }) => trial.queues.every(({ name }) => name !== queue))) return 'queue_not_found';
  for (const task of tasks) {
    if (task.isCompared === true && differsFromFirst(trial, task, nowMs)) return 'dedup_conflict';
    admit(trial, task, nowMs);
  }
  return null;
}

/** F3: the completions of a call that are refused. A follow-up can conflict with an earlier one of the same call. */
export function refusalsOfFollowUps(
  installation: Installation,
  items: readonly ReportItem[],
  nowMs: number,
): Map<ReportItem, Refused['code']> {
  const refusals = new Map<ReportItem, Refused['code']>();
  let accepted = installation;
  for (const item of items) {
    if (item.verb !== 'complete' || item.followUps === undefined) continue;
    const holder = holderOf(installation, item.token);
    const line = holder === undefined ? [] : lineOf(installation, holder);
    const own = items.filter(({ token }) => token === item.token);
    const origin = line.find(({ id }) => id === item.id);
    // An item that is refused for another reason takes no key.
    if (origin === undefined || !isInOrder(line, own) || own.find(({ id }) => id === item.id) !== item)
      continue;
    if ([...refusals.keys()].some(({ token }) => token === item.token)) continue;
    const trial = copyInstallation(accepted);
    const code = tryFollowUps(trial, origin, item.followUps, nowMs);
    if (code === null) accepted = trial;
    else refusals.set(item, code);
  }
  return refusals;
}

/** F2: adds follow-ups in their order, and returns their ids. */
export function admitFollowUps(
  installation: Installation,
  origin: Task,
  followUps: readonly FollowUp[],
  nowMs: number,
): number[] {
  const links = { followsFrom: origin.id, joinId: origin.joinId };
  return followUps.map(({ queue = origin.queue, arrivedAtMs = nowMs, ...followUp }) => {
    const inherited = queue === origin.queue && origin.limitKey !== null && { limitKey: origin.limitKey };
    return admit(installation, { queue, ...inherited, ...followUp }, arrivedAtMs, links).id;
  });
}
