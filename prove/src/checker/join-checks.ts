import type { JoinCounts } from '@spool/contracts';
import type { Finding } from '../history.js';

/** What is known about a join after all of its tasks have ended. */
export interface JoinRecord {
  readonly id: string;
  readonly waitsForDead: boolean;
  /** The number of its tasks with all follow-ups, and of those that the operator deletes. */
  readonly size: number;
  readonly removed: number;
  readonly wasClosedByOperator: boolean;
  /** The COMPLETED tasks that show its id. */
  readonly completed: number;
  /** When the last dequeue was sent that handed out a task with its id. */
  readonly lastAskedAtMs: number;
  /** Each time that a worker received a final task of it, in order. */
  readonly finals: readonly {
    readonly id: string;
    readonly counts: JoinCounts;
    readonly receivedAtMs: number;
  }[];
  /** The join as the service shows it. */
  readonly shown: { readonly taskId?: string | undefined; readonly counts: JoinCounts };
}

const textOf = ({ live, completed, dead, removed }: JoinCounts): string =>
  `${live} live, ${completed} completed, ${dead} dead, ${removed} removed`;

const violationOf = (join: JoinRecord): [rule: string, text: string] | null => {
  const { waitsForDead, size, removed, completed, finals, shown } = join;
  const [final] = finals;
  if (final === undefined) return ['J2', `never ended, with ${textOf(shown.counts)}`];
  const ids = new Set(finals.map(({ id }) => id));
  if (ids.size > 1) return ['J2', `ended more than once, with the tasks ${[...ids].join(', ')}`];
  const { counts } = final;
  if (join.lastAskedAtMs > final.receivedAtMs)
    return ['J1', 'ended early: one of its tasks ran after its final task'];
  if (counts.live > 0 || counts.completed + counts.dead + counts.removed < size)
    return ['J1', `ended early, with ${textOf(counts)} of ${size} tasks`];
  if (waitsForDead && counts.dead > 0) return ['J3', `did not wait for its dead tasks: ${textOf(counts)}`];
  if (waitsForDead && counts.removed > 0 && !join.wasClosedByOperator)
    return ['J3', `closed by itself without a deleted task: ${textOf(counts)}`];
  const wanted = textOf({ live: 0, completed, dead: size - completed - removed, removed });
  if (textOf(counts) !== wanted) return ['J3', `ended with ${textOf(counts)} instead of ${wanted}`];
  return shown.taskId === final.id && textOf(shown.counts) === wanted
    ? null
    : [
        'J2',
        `shows task ${shown.taskId} and ${textOf(shown.counts)} instead of task ${final.id} and ${wanted}`,
      ];
};

/** J1 to J3: a join ends once, after all of its tasks, and with the right counts. */
export const checkJoin = (join: JoinRecord): Finding[] => {
  const violation = violationOf(join);
  return violation === null ? [] : [{ rule: violation[0], text: `join ${join.id} ${violation[1]}` }];
};
