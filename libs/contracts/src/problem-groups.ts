/** Ranks problems by what they do to the work. The service cuts a long list in the order in which the console shows it. */
import { foldProblems, type HealthProblem, type ProblemFold } from './monitoring.js';
import { harmOf, harms } from './problem-harm.js';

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

const sizeNames = [
  'ready',
  'backlog',
  'unhandledTasks',
  'waiting',
  'deadTasks',
  'failedAttempts',
  'pending',
  'threads',
  'leases',
  'live',
  'expired',
];

/** How many tasks, attempts or threads a problem concerns. Old deaths do not make a rising error worse. */
const sizeOf = ({ numbers }: HealthProblem): number =>
  numbers['recentDeaths'] ?? Math.max(0, ...sizeNames.map((name) => numbers[name] ?? 0));

const weigh = (folds: readonly ProblemFold[]) => {
  const rank = Math.min(...folds.map((fold) => harms.indexOf(harmOf(fold))));
  const size = folds
    .filter((fold) => harmOf(fold) === harms[rank])
    .reduce((sum, { problem, related }) => sum + Math.max(...[problem, ...related].map(sizeOf)), 0);
  return { rank, size };
};

/** Sorts by the worst harm, and then by how much work suffers that harm. */
const worstFirst = <Item>(items: readonly Item[], foldsOf: (item: Item) => readonly ProblemFold[]): Item[] =>
  items
    .map((item) => ({ item, ...weigh(foldsOf(item)) }))
    .sort((left, right) => left.rank - right.rank || right.size - left.size)
    .map(({ item }) => item);

const byQueue = (problems: readonly HealthProblem[]) => Map.groupBy(problems, ({ queue }) => queue);

/** One line for each cause, the most harmful first. */
export const linesOf = (problems: readonly HealthProblem[]): ProblemLine[] => {
  const told = new Map([...byQueue(problems).values()].flatMap(withDeathsOnce));
  return worstFirst(foldProblems([...told.keys()]), (fold) => [fold]).map((fold) => ({
    ...fold,
    related: fold.related.flatMap((one) => [one, ...(told.get(one) ?? [])]),
    recurrences: told.get(fold.problem) ?? [],
  }));
};

/** Problems by the queue of their cause. The queue with the most harm comes first. */
export const groupByQueue = (problems: readonly HealthProblem[]): ProblemGroup[] => {
  const ofQueues = byQueue(problems);
  const groups = [...Map.groupBy(linesOf(problems), ({ problem }) => problem.queue)].map(
    ([queue, caused]) => {
      // A queue's worst problem may be folded into another queue. It must not look better here than on its own page.
      const own = linesOf(ofQueues.get(queue) ?? []);
      return { queue, lines: weigh(own).rank < weigh(caused).rank ? own : caused };
    },
  );
  return worstFirst(groups, ({ lines }) => lines);
};

/** Counts the lines of a list of problems, so that every page names the same number. A note is no problem. */
export const countLines = (problems: readonly HealthProblem[]): { problems: number; notes: number } => {
  const lines = linesOf(problems);
  const notes = lines.filter(({ severity }) => severity === 'info').length;
  return { problems: lines.length - notes, notes };
};
