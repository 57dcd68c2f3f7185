import { fingerprintOf } from '../../shared/error-fingerprint.js';
import { readDeathErrors } from '../../store/dead-tasks/death-errors.js';
import {
  type CountKind,
  readRestartedFrom,
  storeOutcomes,
  type SubjectOutcome,
} from '../../store/operations/operation-tasks.js';
import { type FinalChange, isCancellation, isFinal, type Work } from './changes.js';

interface RestartEnd {
  readonly outcome: 'passed' | 'failed_again' | 'removed';
  readonly kind: CountKind;
  readonly newGroup: string | null;
}

const restartEndOf = (change: FinalChange, groupBefore: string | null): RestartEnd => {
  switch (change.kind) {
    case 'completed':
      return { outcome: 'passed', kind: 'passed', newGroup: null };
    case 'deleted':
      return { outcome: 'removed', kind: 'removed', newGroup: null };
    case 'dead': {
      const { group } = change.failure;
      const kind = group === groupBefore ? 'failedAgainAlike' : 'failedAgainAnew';
      return { outcome: 'failed_again', kind, newGroup: group };
    }
  }
};

/** Records how restarted tasks ended, for the bulk operations that restarted them. Other tasks cause no query. */
export const recordRestartEnds = async ({ transaction, changes }: Work): Promise<void> => {
  const ended = changes.filter(isFinal).filter(({ task }) => task.restartedFrom !== null);
  if (ended.length === 0) return;
  const restarted = await readRestartedFrom(
    transaction.sql,
    ended.flatMap(({ task }) => task.restartedFrom ?? []),
  );
  // If a restarted task died in a different error group, recompute the group of its earlier death. The stored
  // group may come from other rules of grouping.
  const differing = ended.flatMap((change) => {
    const covered = restarted.get(change.id);
    return change.kind === 'dead' && covered !== undefined && covered.group !== change.failure.group
      ? covered.taskId
      : [];
  });
  const groupsToday = new Map<string, string>();
  for await (const error of readDeathErrors(transaction.sql, differing))
    groupsToday.set(error.id, fingerprintOf(error));
  const outcomes: SubjectOutcome[] = [];
  for (const change of ended) {
    const covered = restarted.get(change.id);
    if (covered === undefined) continue;
    const { operationId, place } = covered;
    const groupToday = groupsToday.get(covered.taskId);
    const { outcome, kind, newGroup } = restartEndOf(change, groupToday ?? covered.group);
    const regrouped = groupToday === newGroup ? { regroupedAs: groupToday } : {};
    const code = isCancellation(change) ? 'task_cancelled' : null;
    outcomes.push({ operationId, place, outcome, code, newId: change.id, newGroup, ...regrouped });
    transaction.operationCounts.add({ operationId, kind, group: newGroup, sampleId: change.id });
  }
  storeOutcomes(transaction.sql, outcomes);
};
