/** Finds problems that are caused by another problem, so that a list can show one outage as one entry. */
import {
  countLines,
  groupByQueue,
  harmOf,
  type HealthProblem,
  type HealthProblemKind,
  type HealthProblemQuery,
  type HealthProblems,
  type ProblemFold,
} from '@spool/contracts';
import { indexBy } from '../../shared/collections.js';
import { errorKeyOf } from '../../shared/error-fingerprint.js';
import type { ProblemFacts } from '../../store/monitoring/problem-facts.js';
import { hasOutage } from './failing-attempts.js';

type Cause = HealthProblem | undefined;

/**
 * The problems of one queue that can be the cause of others. A problem of severity `info` is only a note, and is never
 * a cause.
 */
const suspectsOf = (problems: readonly HealthProblem[], isOutage: boolean) => {
  const first = (kind: HealthProblemKind, number?: string): Cause =>
    problems.find(
      (one) =>
        one.kind === kind && one.severity !== 'info' && (number === undefined || number in one.numbers),
    );
  const [breaker, failing] = [first('open-breaker'), first('failing-attempts')];
  const outage = breaker ?? (isOutage ? failing : undefined);
  return {
    outage,
    failures: breaker ?? (isOutage ? first('failing-worker') : undefined),
    standstill: first('refused-push') ?? first('no-workers', 'ready') ?? outage,
    retries: breaker ?? failing ?? first('blocked-thread', 'dueInMs'),
    longRuns: first('blocked-thread', 'heldMs'),
    backlog: first('falling-behind') ?? first('long-wait'),
    deaths: first('dead-tasks'),
    holds: first('held-threads'),
    expiries: first('expired-tasks'),
  };
};

type Suspects = ReturnType<typeof suspectsOf>;

interface Scene {
  readonly facts: ProblemFacts;
  readonly byQueue: ReadonlyMap<string, Suspects>;
  /** A loss of commits is reported for every queue. The first of those problems counts as the cause of the others. */
  readonly firstLoss: Cause;
}

type Rule = (problem: HealthProblem, own: Suspects, scene: Scene) => Cause;

const ofBlockedThread: Rule = ({ numbers, subject, queue }, own, { facts, byQueue }) => {
  if ('dueInMs' in numbers) return own.retries;
  if ('heldMs' in numbers) return own.longRuns;
  const id = facts.queues.find(({ name }) => name === queue)?.id;
  const blocker = facts.stalls.find(
    ({ queueId, thread }) => queueId === id && thread.id === subject.id,
  )?.blocker;
  const there = byQueue.get(blocker?.named?.queue ?? '');
  if (blocker === undefined || there === undefined || blocker.state === 'overridden') return undefined;
  if (blocker.state === 'held') return there.holds;
  if (blocker.state === 'not-due') return there.retries;
  return blocker.state === 'running-long' ? there.longRuns : (there.standstill ?? there.backlog);
};

/** Equal for problems that quote the same error. A headline may begin with a status, as in "503 · Closed". */
const quotedKeyOf = ({ errorType, headline = '', sharedText }: HealthProblem): string =>
  [/^\S+ · /.exec(headline), errorKeyOf({ type: errorType ?? null, message: sharedText ?? headline })].join();

/** The queue's outage, if it has the error that `problem` quotes. */
const outageWithErrorOf = (problem: HealthProblem, { outage }: Suspects): Cause =>
  outage !== undefined && quotedKeyOf(outage) === quotedKeyOf(problem) ? outage : undefined;

/** Blames dead tasks on an outage with their error, unless the tasks began dying before the outage. */
const ofDeaths: Rule = (problem, own) => {
  // Held threads quote no error, so that of the queue's dead tasks stands for theirs.
  const outage = outageWithErrorOf(problem.kind === 'held-threads' ? (own.deaths ?? problem) : problem, own);
  return outage !== undefined && problem.since >= outage.since ? outage : undefined;
};

const ofError: Rule = (problem, own, scene) =>
  scene.facts.errors.some(({ group }) => group.group === problem.subject.id && group.errorType === 'EXPIRED')
    ? own.expiries
    : ofDeaths(problem, own, scene);

/**
 * The rule that finds the cause for each kind of problem. The rules must not form a cycle. A rule may return the
 * problem itself, which makes that problem the root cause.
 */
const rules: Partial<Record<HealthProblemKind, Rule>> = {
  'lost-commits': (_problem, _own, { firstLoss }) => firstLoss,
  'failing-attempts': (_, own) => own.failures,
  'blocked-thread': ofBlockedThread,
  'long-lease': ({ numbers }, own) => ('expiredForMs' in numbers ? undefined : own.longRuns),
  'falling-behind': (_, own) => own.standstill,
  'long-wait': (_, own) => own.standstill,
  'expired-tasks': (_, own) => own.standstill ?? own.backlog,
  'held-threads': (problem, ...rest) =>
    problem.numbers['deaths'] === 0 ? undefined : ofDeaths(problem, ...rest),
  'dead-tasks': (problem, own, scene) =>
    problem.severity === 'critical' ? outageWithErrorOf(problem, own) : ofDeaths(problem, own, scene),
  'rising-error': ofError,
  'regressed-error': ofError,
};

/**
 * Gives problems with the same root cause the same `group`, and keeps their order. The root cause also gets `folded`,
 * the number of other problems in its group.
 */
export const withCauses = (problems: readonly HealthProblem[], facts: ProblemFacts): HealthProblem[] => {
  const outages = indexBy(
    facts.queues.filter((queue) => hasOutage(queue, facts)),
    ({ name }) => name,
  );
  const byQueue = new Map(
    [...Map.groupBy(problems, ({ queue }) => queue)].map(([name, own]) => [
      name,
      suspectsOf(own, outages.has(name)),
    ]),
  );
  const firstLoss = problems.find(({ kind }) => kind === 'lost-commits');
  const rootOf = (problem: HealthProblem): HealthProblem => {
    const own = byQueue.get(problem.queue);
    const cause = own && rules[problem.kind]?.(problem, own, { facts, byQueue, firstLoss });
    return cause === undefined || cause === problem ? problem : rootOf(cause);
  };
  const rooted = problems.map((problem) => ({ problem, root: rootOf(problem) }));
  const groups = Map.groupBy(rooted, ({ root }) => root);
  return rooted.map(({ problem, root }) => {
    const folded = (groups.get(root)?.length ?? 1) - 1;
    if (folded === 0) return problem;
    const group = `${root.kind} ${root.queue} ${root.subject.id}`;
    return problem === root ? { ...problem, group, folded } : { ...problem, group };
  });
};

const isFolded = ({ group, folded }: HealthProblem): boolean => group !== undefined && folded === undefined;

const deathsOf = ({ numbers }: HealthProblem): number => numbers['recentDeaths'] ?? 0;

/**
 * Among problems of the same severity and kind, puts those with the highest `recentDeaths` count first. The order
 * between different severities and kinds is unchanged.
 */
const worstFirst = (problems: readonly HealthProblem[]): HealthProblem[] =>
  [...Map.groupBy(problems, ({ severity, kind }) => `${severity} ${kind}`).values()].flatMap((alike) =>
    alike.toSorted((left, right) => deathsOf(right) - deathsOf(left)),
  );

/** Interleaves the queues' problems: each queue's worst problem, then each queue's second worst, and so on. */
const inTurns = (problems: readonly HealthProblem[]): HealthProblem[] =>
  [...Map.groupBy(problems, ({ queue }) => queue).values()]
    .flatMap((own) => worstFirst(own).map((problem, turn) => ({ problem, turn })))
    .sort((left, right) => left.turn - right.turn)
    .map(({ problem }) => problem);

/** The cause of a fold, after the problem that makes the fold worse than its cause alone, if there is one. */
const showingHarm = (fold: ProblemFold): HealthProblem[] => {
  const { problem } = fold;
  const harm = harmOf(fold);
  const showsHarm = (one: HealthProblem): boolean =>
    harmOf({ problem, related: [one], severity: one.severity }) === harm;
  return [[problem, ...fold.related].find(showsHarm) ?? problem, problem];
};

/**
 * Chooses up to `limit` problems, and keeps their order. The worst problem of each queue is chosen first, beginning
 * with the worst queue. Queues then take turns, so that no queue crowds out another. Problems that follow from another
 * problem come last.
 */
export const mostTelling = (
  problems: readonly HealthProblem[],
  limit: number,
  queues = groupByQueue(problems),
): HealthProblem[] => {
  const worst = queues.flatMap(({ lines }) => lines.slice(0, 1).flatMap(showingHarm));
  const causesFirst = [problems.filter((one) => !isFolded(one)), problems.filter(isFolded)].flatMap(inTurns);
  const kept = new Set([...new Set([...worst, ...causesFirst])].slice(0, limit));
  return problems.filter((problem) => kept.has(problem));
};

/** Lists up to `limit` of the problems that match a query. If more match, it also sums them all up. */
export const listProblems = (
  found: readonly HealthProblem[],
  { queues: names, subjectType, subjectId }: HealthProblemQuery,
  limit: number,
): Pick<HealthProblems, 'items' | 'more' | 'overall'> => {
  const problems = found.filter(
    ({ queue, subject: { type, id } }) =>
      (names?.includes(queue) ?? true) && (subjectType ?? type) === type && (subjectId ?? id) === id,
  );
  if (problems.length <= limit) return { items: problems, more: 0 };
  const queues = groupByQueue(problems);
  const worstQueues = queues.slice(0, limit).map(({ queue }) => queue);
  return {
    items: mostTelling(problems, limit, queues),
    more: problems.length - limit,
    overall: { ...countLines(problems), queues: queues.length, worstQueues },
  };
};
