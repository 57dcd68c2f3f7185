import { healthProblemSeverity, type HealthProblem } from '@spool/contracts';

/** A line of a list of problems. */
export interface ProblemLine {
  readonly problem: HealthProblem;
  /** That the error of the same deaths had been resolved. */
  readonly recurrences: readonly HealthProblem[];
}

/** The problems of one queue. */
export interface ProblemGroup {
  readonly queue: string;
  readonly lines: readonly ProblemLine[];
}

const sizeNames = [
  'ready',
  'backlog',
  'unhandledTasks',
  'waiting',
  'deadTasks',
  'pending',
  'threads',
  'leases',
];

/** How many tasks or threads a problem concerns. */
const sizeOf = ({ numbers }: HealthProblem): number =>
  Math.max(0, ...sizeNames.map((name) => numbers[name] ?? 0));

/** A queue that forwards its dead tasks or keeps none has the problem too, but nothing to list. */
export const hasDeadTasks = ({ kind, numbers }: HealthProblem): boolean =>
  kind === 'dead-tasks' && numbers['deadTasks'] !== 0;

const rankOf = ({ severity }: HealthProblem): number => healthProblemSeverity.options.indexOf(severity);

const worstFirst = (left: HealthProblem, right: HealthProblem): number =>
  rankOf(left) - rankOf(right) || sizeOf(right) - sizeOf(left);

/**
 * The lines of one queue's problems, by severity and then by size. A death can hold a thread, belong to a rising or a
 * recurring error, and count as a dead task. It gets one line, that of its most urgent problem.
 */
export const linesOf = (problems: readonly HealthProblem[]): ProblemLine[] => {
  const ofKind = (wanted: HealthProblem['kind']) => problems.filter(({ kind }) => kind === wanted);
  const dead = problems.find(hasDeadTasks);
  const deadCount = dead?.numbers['deadTasks'] ?? Infinity;
  const holding = ofKind('held-threads').find(({ numbers }) => (numbers['deaths'] ?? 0) >= deadCount);
  const [rising, recurring] = [ofKind('rising-error'), ofKind('regressed-error')];
  const hosts = new Map(
    recurring.map((one) => [one, rising.find(({ subject }) => subject.id === one.subject.id) ?? holding]),
  );
  const errorSizes = new Map([...rising, ...recurring].map((one) => [one.subject.id, sizeOf(one)]));
  const isDeadTold =
    holding !== undefined || [...errorSizes.values()].reduce((sum, size) => sum + size, 0) >= deadCount;
  return problems
    .filter((problem) => hosts.get(problem) === undefined && !(problem === dead && isDeadTold))
    .toSorted(worstFirst)
    .map((problem) => ({ problem, recurrences: recurring.filter((one) => hosts.get(one) === problem) }));
};

/** Problems by queue. The queue with the worst problem comes first. */
export const groupByQueue = (problems: readonly HealthProblem[]): ProblemGroup[] =>
  [...new Set(problems.toSorted(worstFirst).map(({ queue }) => queue))].map((queue) => ({
    queue,
    lines: linesOf(problems.filter((problem) => problem.queue === queue)),
  }));
