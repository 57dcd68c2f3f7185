import {
  compareMembers,
  compareTaskIds,
  scheduleRestart,
  scheduleRetryInFront,
  type Member,
} from './ordering.js';
import {
  changedIdOf,
  compareReferences,
  decideThread,
  referTo,
  referToChanged,
  type MemberReference,
  type ThreadChange,
} from './thread.js';

/**
 * A partial copy of a thread's live tasks (`members`): the running task or head, the tasks to be changed, and the
 * earliest of the rest.
 */
export interface ThreadCopy {
  readonly members: readonly Member[];
  readonly currentId: string | null;
  readonly isInProgress: boolean;
  readonly isPinned: boolean;
  readonly isHeld: boolean;
  /** The task whose death holds the thread (R23). */
  readonly deadTaskId: string | null;
}

/** A change to simulate on a copy of a thread. For a restart, list the tasks in the order of their first runs (R29). */
export type Proposal =
  | { readonly kind: 'hold' | 'release' | 'nothing' }
  | { readonly kind: 'delete'; readonly tasks: readonly Member[] }
  | { readonly kind: 'reschedule'; readonly tasks: readonly Member[]; readonly scheduledAtMs: number }
  | { readonly kind: 'restart'; readonly tasks: readonly Member[]; readonly requestedAtMs: number | null };

/**
 * The order in which a thread runs before and after a change, if no task fails. A restarted task keeps its old id here.
 */
export interface ThreadForecast {
  readonly before: string[];
  readonly after: string[];
  readonly isHeld: boolean;
  /**
   * Each task that overtakes others, with the tasks that it overtakes. A restarted task counts as overtaken by any task
   * that was enqueued after the dead original, but now runs first.
   */
  readonly overtakes: { readonly taskId: string; readonly passes: string[] }[];
}

/** Simulates a change on a copy of a thread. It calls `decideThread`, as the real change does. */
export const forecastThread = (copy: ThreadCopy, proposal: Proposal, nowMs: number): ThreadForecast => {
  const restarted = proposal.kind === 'restart' ? proposal.tasks : [];
  const endsHold = proposal.kind === 'release' || restarted.some(({ id }) => id === copy.deadTaskId);
  const isHeld = proposal.kind === 'hold' || (copy.isHeld && !endsHold);
  const before = orderAfter(copy, [], restarted);
  const after = orderAfter(copy, changesOf(copy, proposal, nowMs), restarted);
  return { before, after, isHeld, overtakes: overtakesOf(before, after) };
};

const changesOf = ({ deadTaskId }: ThreadCopy, proposal: Proposal, nowMs: number): ThreadChange[] => {
  switch (proposal.kind) {
    case 'delete':
      return proposal.tasks.map(({ id }) => ({ kind: 'leaves', id }));
    case 'reschedule':
      return proposal.tasks.map(({ id }) => ({ kind: 'returns', id, scheduledAtMs: proposal.scheduledAtMs }));
    case 'restart':
      return proposal.tasks.map((dead, arrival) => {
        const { requestedAtMs } = proposal;
        const isPinned = dead.id === deadTaskId;
        const scheduledAtMs = isPinned
          ? scheduleRetryInFront(requestedAtMs, dead, nowMs)
          : scheduleRestart(requestedAtMs, nowMs);
        return { kind: 'arrives', arrival, scheduledAtMs, isPinned };
      });
    case 'hold':
    case 'release':
    case 'nothing':
      return [];
  }
};

const orderAfter = (
  copy: ThreadCopy,
  changes: readonly ThreadChange[],
  restarted: readonly Member[],
): string[] => {
  const { members, currentId, isInProgress, isPinned } = copy;
  const named = new Set(changes.map(changedIdOf));
  const unchanged = members.filter(({ id }) => !named.has(id)).sort(compareMembers);
  const current = members.find(({ id }) => id === currentId) ?? null;
  const plan = decideThread(
    {
      inProgress: isInProgress ? current : null,
      head: isInProgress ? null : current,
      earliestOther: unchanged.find(({ id }) => id !== currentId) ?? null,
      size: members.length,
      isPinned,
    },
    changes,
  );
  if (plan.current === null) return [];
  const staying = changes.filter((change) => change.kind !== 'leaves');
  const byTime = [...unchanged.map(referTo), ...staying.map(referToChanged)].sort(compareReferences);
  const idOf = (one: MemberReference): string =>
    one.kind === 'member' ? one.id : (restarted[one.arrival]?.id ?? '');
  return [...new Set([plan.current, ...byTime].map(idOf))];
};

const overtakesOf = (before: readonly string[], after: readonly string[]): ThreadForecast['overtakes'] => {
  const places = new Map(before.map((id, place) => [id, place]));
  const wasAhead = (id: string, otherId: string): boolean => {
    const [place, otherPlace] = [places.get(id), places.get(otherId)];
    return place === undefined || otherPlace === undefined
      ? compareTaskIds(id, otherId) < 0
      : place < otherPlace;
  };
  return after
    .map((taskId, place) => ({ taskId, passes: after.slice(place + 1).filter((id) => wasAhead(id, taskId)) }))
    .filter(({ passes }) => passes.length > 0);
};
