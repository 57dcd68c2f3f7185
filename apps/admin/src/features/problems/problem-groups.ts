import { foldProblems, harmOf, type HealthProblem, type ProblemFold } from '@spool/contracts';
import { compareHarm } from './problem-harm.js';

/** A line of a list of problems. */
export interface ProblemLine extends ProblemFold {
  /** That the error of the same deaths had been resolved. */
  readonly recurrences: readonly HealthProblem[];
}

/** The problems of one queue. */
export interface ProblemGroup {
  readonly queue: string;
  readonly lines: readonly ProblemLine[];
}

/** A queue that forwards its dead tasks or keeps none has the problem too, but nothing to list. */
export const hasDeadTasks = ({ kind, numbers }: HealthProblem): boolean =>
  kind === 'dead-tasks' && numbers['deadTasks'] !== 0;

/**
 * The problems of one queue, each with its recurrences. A death can hold a thread, belong to a rising or a
 * recurring error, and count as a dead task. It gets one line, that of its most urgent problem.
 */
const withDeathsOnce = (problems: readonly HealthProblem[]): [HealthProblem, HealthProblem[]][] => {
  const ofKind = (wanted: HealthProblem['kind']) => problems.filter(({ kind }) => kind === wanted);
  const dead = problems.find(hasDeadTasks);
  const deadCount = dead?.numbers['deadTasks'] ?? Infinity;
  const holding = ofKind('held-threads').find(({ numbers }) => (numbers['deaths'] ?? 0) >= deadCount);
  const [rising, recurring] = [ofKind('rising-error'), ofKind('regressed-error')];
  const hosts = new Map(
    recurring.map((one) => [one, rising.find(({ subject }) => subject.id === one.subject.id) ?? holding]),
  );
  const errorSizes = new Map(
    [...rising, ...recurring].map((one) => [one.subject.id, one.numbers['deadTasks'] ?? 0]),
  );
  // No other problem says that nearly every task dies.
  const isDeadTold =
    dead?.severity !== 'critical' &&
    (holding !== undefined || [...errorSizes.values()].reduce((sum, size) => sum + size, 0) >= deadCount);
  return problems
    .filter((problem) => hosts.get(problem) === undefined && !(problem === dead && isDeadTold))
    .map((problem) => [problem, recurring.filter((one) => hosts.get(one) === problem)]);
};

const queuesOf = (problems: readonly HealthProblem[]): string[] => [
  ...new Set(problems.map(({ queue }) => queue)),
];

/** One line for each cause, the most harmful first. */
export const linesOf = (problems: readonly HealthProblem[]): ProblemLine[] => {
  const told = new Map(
    queuesOf(problems).flatMap((queue) =>
      withDeathsOnce(problems.filter((problem) => problem.queue === queue)),
    ),
  );
  return foldProblems([...told.keys()])
    .toSorted((left, right) => compareHarm([left], [right]))
    .map((fold) => ({
      ...fold,
      related: fold.related.flatMap((one) => [one, ...(told.get(one) ?? [])]),
      recurrences: told.get(fold.problem) ?? [],
    }));
};

/** Problems by the queue of their cause. The queue with the most harm comes first. */
export const groupByQueue = (problems: readonly HealthProblem[]): ProblemGroup[] => {
  const lines = linesOf(problems);
  return queuesOf(lines.map(({ problem }) => problem))
    .map((queue) => {
      const caused = lines.filter(({ problem }) => problem.queue === queue);
      // A queue's worst problem may be folded into another queue. It must not look better here than on its own page.
      const own = linesOf(problems.filter((problem) => problem.queue === queue));
      const isWorse = compareHarm(own, caused) < 0 && own.map(harmOf)[0] !== caused.map(harmOf)[0];
      return { queue, lines: isWorse ? own : caused };
    })
    .toSorted((left, right) => compareHarm(left.lines, right.lines));
};
