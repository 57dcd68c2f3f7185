/**
 * Groups problems into alerts. There is one alert per queue and cause, however many threads, workers or errors are
 * affected.
 */
import type { HealthProblem, HealthProblemKind, HealthProblemSeverity } from '@spool/contracts';
import { dyingMs } from '../../shared/attempt-summary.js';

/** The problems of all queues at one time, the most urgent first. */
export interface Findings {
  readonly nowMs: number;
  readonly problems: readonly HealthProblem[];
  /** A map from queue name to the time of the queue's most recent task death. */
  readonly lastDeathsMs: ReadonlyMap<string, number | null>;
  readonly lastCompletionsMs: ReadonlyMap<string, number | null>;
}

export interface AlertIdentity {
  readonly kind: HealthProblemKind;
  readonly queue: string;
}

export interface Alert extends AlertIdentity {
  readonly severity: HealthProblemSeverity;
  /** False if the trouble has stopped and only its traces remain, such as dead tasks. */
  readonly isActive: boolean;
  /**
   * Set on a placeholder that only keeps an already announced alert from being reported as over. It never causes a new
   * announcement.
   */
  readonly isLingering?: true;
  readonly problems: readonly HealthProblem[];
}

/** Maps a kind of problem to the kind of alert that reports it. Kinds that begin and end together share one alert. */
const sharedKinds: Partial<Record<HealthProblemKind, HealthProblemKind>> = {
  'rising-error': 'dead-tasks',
  'regressed-error': 'dead-tasks',
  'falling-behind': 'long-wait',
};

export const alertKindOf = (kind: HealthProblemKind): HealthProblemKind => sharedKinds[kind] ?? kind;

export const keyOf = ({ kind, queue }: AlertIdentity): string => `${kind} ${queue}`;

const isHeldByDeath = ({ kind, numbers }: HealthProblem): boolean =>
  kind === 'held-threads' && (numbers['deaths'] ?? 0) > 0;

const identityOf = (problem: HealthProblem): AlertIdentity => ({
  kind: isHeldByDeath(problem) ? 'dead-tasks' : alertKindOf(problem.kind),
  queue: problem.queue,
});

const isOutageOfDeaths = ({ kind, severity }: HealthProblem): boolean =>
  kind === 'dead-tasks' && severity === 'critical';

/**
 * Sorts critical `dead-tasks` problems first. A message lists only the first few problems of an alert, so
 * `rising-error` problems could otherwise crowd them out.
 */
const outageFirst = (problems: readonly HealthProblem[]): HealthProblem[] =>
  problems.toSorted((left, right) => Number(isOutageOfDeaths(right)) - Number(isOutageOfDeaths(left)));

const ofProblems = ({ problems: all, nowMs, lastDeathsMs }: Findings): Alert[] =>
  [...Map.groupBy(all, (problem) => keyOf(identityOf(problem))).values()].flatMap((problems) => {
    const [first] = problems;
    if (first === undefined) return [];
    const alert = {
      ...identityOf(first),
      severity: first.severity,
      // Expiries that have stopped remain as a note.
      isActive: first.kind !== 'expired-tasks' || first.severity !== 'info',
      problems: outageFirst(problems),
    };
    if (alert.kind !== 'dead-tasks' || problems.some(isHeldByDeath)) return alert;
    const unresolved = problems.filter(({ kind }) => kind === 'dead-tasks');
    const isDying = unresolved.length > 0 && nowMs - (lastDeathsMs.get(alert.queue) ?? -Infinity) < dyingMs;
    return isDying ? alert : { ...alert, isActive: false, problems: unresolved };
  });

/**
 * Keeps a queue's `failing-attempts` alert open if a task has died recently and none has completed since. An outage is
 * not over just because the failing tasks have all died.
 */
const lingeringOutages = ({ nowMs, lastDeathsMs, lastCompletionsMs }: Findings): Alert[] =>
  [...lastDeathsMs].flatMap(([queue, diedAtMs]) =>
    diedAtMs !== null && nowMs - diedAtMs < dyingMs && diedAtMs > (lastCompletionsMs.get(queue) ?? -Infinity)
      ? {
          kind: 'failing-attempts',
          queue,
          severity: 'critical',
          isActive: false,
          isLingering: true,
          problems: [],
        }
      : [],
  );

/** The alerts, the most urgent first. */
export const alertsOf = (findings: Findings): Alert[] => {
  const alerts = ofProblems(findings);
  const keys = new Set(alerts.map(keyOf));
  return [...alerts, ...lingeringOutages(findings).filter((alert) => !keys.has(keyOf(alert)))];
};
