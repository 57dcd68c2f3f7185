/**
 * Detects a worker that fails far more often than the other workers of its queue.
 *
 * A worker is reported only once the other workers have completed 10 tasks.
 */
import { formatCount, type HealthProblem } from '@spool/contracts';
import { minuteMs } from '../../shared/time.js';
import { type AttemptCounts, otherWorkers, type WorkerFacts } from '../../store/leases/worker-attempts.js';
import type { QueueFacts } from '../../store/monitoring/problem-facts.js';
import { type Check, hasRecovered, lastFailureMsOf, sinceOf, sumOf } from './check-parts.js';

const leastAttempts = 10;
const leastShare = 0.2;
const factor = 3;
/**
 * By how many standard errors a worker's failure rate must exceed that of the other workers. Every worker is tested
 * every few seconds, so the customary threshold of two would cause many false alarms.
 */
const leastStandardErrors = 4;
const stoppedMs = 5 * minuteMs;
const missedFailures = 3;
/** At most this many failing workers are examined per queue, because each is compared with all other workers. */
const mostSuspects = 20;

type Period = 'whole' | 'recent';

const attemptsOf = ({ completed, failed }: AttemptCounts): number => completed + failed;
const shareOf = (counts: AttemptCounts): number => counts.failed / Math.max(1, attemptsOf(counts));
const totalOf = (all: readonly AttemptCounts[]): AttemptCounts => ({
  completed: sumOf(all, ({ completed }) => completed),
  failed: sumOf(all, ({ failed }) => failed),
});

const failsOften = (counts: AttemptCounts): boolean =>
  counts.failed >= leastAttempts && shareOf(counts) >= leastShare;

const isBeyondChance = (own: AttemptCounts, others: AttemptCounts): boolean => {
  const share = shareOf(totalOf([own, others]));
  const error = Math.sqrt(share * (1 - share) * (1 / attemptsOf(own) + 1 / attemptsOf(others)));
  return shareOf(own) - shareOf(others) >= leastStandardErrors * error;
};

/**
 * Sums the attempts of the healthy workers among `others`: those whose failure rate is far below that of `own`. Only
 * they serve as the baseline, because two broken workers would otherwise hide each other. Workers with few attempts are
 * pooled as one worker.
 *
 * Returns null if the healthy workers account for less than half of the completions in `others`, or if the difference
 * in failure rates could be chance.
 */
const betterThan = (own: AttemptCounts, others: readonly AttemptCounts[]): AttemptCounts | null => {
  const peers = [
    ...others.filter((one) => attemptsOf(one) >= leastAttempts),
    totalOf(others.filter((one) => attemptsOf(one) < leastAttempts)),
  ];
  const better = totalOf(peers.filter((one) => shareOf(one) * factor <= shareOf(own)));
  const isMost = better.completed >= Math.max(leastAttempts, totalOf(others).completed / 2);
  return isMost && isBeyondChance(own, better) ? better : null;
};

const compare = (worker: WorkerFacts, all: readonly WorkerFacts[], period: Period) => {
  const own = worker[period];
  if (!failsOften(own)) return null;
  // Ignore workers that stopped before this worker began to fail. Had they kept running, they might have failed too.
  const others = all.filter((one) => one !== worker && one.lastAtMs >= (worker.firstFailureAtMs ?? 0));
  const lately = totalOf(others.map(({ recent }) => recent));
  if (lately.failed > 0 && lately.completed === 0) return null;
  const better = betterThan(
    own,
    others.map((one) => one[period]),
  );
  return better && { own, better };
};

const isSuspect = ({ workerId, whole, recent, lastAtMs }: WorkerFacts, nowMs: number): boolean =>
  workerId !== otherWorkers &&
  nowMs - lastAtMs < stoppedMs &&
  (attemptsOf(recent) === 0 || shareOf(recent) >= leastShare) &&
  [whole, recent].some(failsOften);

/**
 * Whether a worker has stopped failing. Its attempts are counted by the minute, so the queue's last failure can be the
 * closer bound. A worker with slow attempts must also have left out `missedFailures` at its usual interval.
 */
const hasStoppedFailing = (worker: WorkerFacts, queue: QueueFacts, nowMs: number): boolean => {
  const lastAtMs = Math.min(worker.lastAtMs + minuteMs, lastFailureMsOf(queue) ?? Infinity);
  const intervalMs = (lastAtMs - (worker.firstFailureAtMs ?? lastAtMs)) / worker.whole.failed;
  return hasRecovered(queue, lastAtMs, nowMs) && nowMs - lastAtMs > intervalMs * missedFailures;
};

export const findFailingWorkers: Check = ({ queues, nowMs }) =>
  queues.flatMap((queue) => {
    const { workerAttempts: workers = [] } = queue;
    const suspects = workers
      .filter((worker) => isSuspect(worker, nowMs) && !hasStoppedFailing(worker, queue, nowMs))
      .sort((left, right) => shareOf(right.whole) - shareOf(left.whole));
    return suspects.slice(0, mostSuspects).flatMap((worker): HealthProblem | [] => {
      const found = compare(worker, workers, 'whole') ?? compare(worker, workers, 'recent');
      if (found === null) return [];
      const { own, better } = found;
      const [attempts, otherAttempts] = [attemptsOf(own), attemptsOf(better)];
      return {
        kind: 'failing-worker',
        severity: 'warning',
        since: sinceOf(queue, nowMs, nowMs - (worker.firstFailureAtMs ?? nowMs)),
        queue: queue.name,
        subject: { type: 'worker', id: worker.workerId, scope: null },
        taskId: null,
        message:
          `Worker ${worker.workerId} failed ${formatCount(own.failed)} of its last ${formatCount(attempts)} attempts in ` +
          `${queue.name}, while the healthy workers failed ${formatCount(better.failed)} of ${formatCount(otherAttempts)}.`,
        numbers: { failedAttempts: own.failed, attempts, otherFailedAttempts: better.failed, otherAttempts },
      };
    });
  });
