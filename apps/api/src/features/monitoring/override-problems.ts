/**
 * Reports the limit keys that are paused or limited. Their waiting tasks are reported here instead of as
 * `long-wait` problems.
 *
 * If the queue has no worker, the tasks of a limited key count like any others. If a task that waits on purpose blocks
 * tasks of another queue in its thread, the `blocked-thread` of that queue is only a note. A retry of a paused key is
 * not reported as a blocked thread. The queue's counts and its `oldestReadyAt` include the tasks that wait on purpose,
 * whereas the metrics of the oldest ready task and of unhandled tasks leave them out.
 */
import { counted, type HealthProblem } from '@spool/contracts';
import { longPauseMs, longWaitMs } from '@spool/thread-engine';
import { isoTime } from '../../shared/time.js';
import type { KeyRestriction } from '../../store/monitoring/overrides/overridden-tasks.js';
import type { QueueFacts } from '../../store/monitoring/problem-facts.js';
import { type Check, ofQueue } from './check-parts.js';
import { inWords } from './problem-words.js';

const reasonText = ({ terms: { reason } }: KeyRestriction): string => (reason === null ? '' : ` (${reason})`);

/** Why an override was set, and by whom. The reason is first, because a list cuts a long message short. */
export const termsText = (key: KeyRestriction): string => `${reasonText(key)} by ${key.terms.setBy}`;

/**
 * Leads with the wait of the key's tasks. A handler may pause a key again and again, so the age of a pause is given
 * only if the tasks have not waited for longer.
 */
const keyText = (key: KeyRestriction, queue: string, waitMs: number, pausedMs: number): string => {
  const { limitKey, isPause, terms } = key;
  const [done, ago] = [isPause ? 'paused' : 'limited', `${inWords(pausedMs)} ago`];
  if (waitMs < 0) return `Key ${limitKey} of ${queue} was ${done} ${ago}${termsText(key)}.`;
  return (
    `Tasks of key ${limitKey} have waited for up to ${inWords(waitMs)}${reasonText(key)}. ` +
    `The key ${waitMs > pausedMs ? `is ${done}` : `was ${done} ${ago}`} in ${queue} by ${terms.setBy}.`
  );
};

const noteOf = (queue: QueueFacts, nowMs: number): HealthProblem[] => {
  const { restrictions = [], overridden } = queue;
  const waitStartMsOf = ({ limitKey }: KeyRestriction): number =>
    overridden?.sinceMsByKey.get(limitKey) ?? Infinity;
  const waitMsOf = (key: KeyRestriction): number => nowMs - waitStartMsOf(key);
  const sinceMsOf = (key: KeyRestriction): number => Math.min(key.terms.sinceMs, waitStartMsOf(key));
  const mayBeForgotten = (key: KeyRestriction): boolean =>
    key.terms.untilMs === Infinity && nowMs - key.terms.sinceMs > longPauseMs && waitMsOf(key) >= 0;
  // A key that a handler pauses again and again has only short pauses, and none of its tasks fails.
  const wasLateAlready = (key: KeyRestriction): boolean =>
    key.terms.sinceMs - waitStartMsOf(key) >= longPauseMs;
  const isWarning = (key: KeyRestriction): boolean =>
    key.isPause && (mayBeForgotten(key) || wasLateAlready(key));
  const rankOf = (key: KeyRestriction): number => Number(isWarning(key)) * 2 + Number(waitMsOf(key) >= 0);
  const backlog = overridden?.count ?? 0;
  // Without workers, the tasks of a limited key would wait anyway.
  const isHeldBack = (key: KeyRestriction): boolean =>
    queue.workers + queue.tasks.in_progress > 0 &&
    waitMsOf(key) > longWaitMs &&
    (backlog > 0 || overridden?.keysWithRoom.has(key.limitKey) !== true);
  const keys = restrictions
    .filter((key) => key.isPause || isHeldBack(key))
    .sort((left, right) => rankOf(right) - rankOf(left) || sinceMsOf(left) - sinceMsOf(right));
  const [first] = keys;
  if (first === undefined) return [];
  const pausedMs = Math.max(0, nowMs - first.terms.sinceMs);
  const waitMs = waitMsOf(first);
  const pausedKeys = keys.filter(({ isPause }) => isPause).length;
  const more =
    keys.length === 1
      ? ''
      : ` ${counted(keys.length - 1, 'more key is', 'more keys are')} paused or limited.`;
  const isEstimate = overridden?.isEstimate === true;
  const waiting =
    backlog === 0
      ? ''
      : ` ${isEstimate ? 'An estimated ' : ''}${counted(backlog, 'ready task waits', 'ready tasks wait')} because of this.`;
  return [
    ofQueue(queue, {
      kind: 'paused-queue',
      severity: isWarning(first) ? 'warning' : 'info',
      since: isoTime(first.terms.sinceMs),
      message: `${keyText(first, queue.name, waitMs, pausedMs)}${more}${waiting}`,
      numbers: {
        pausedMs,
        backlog,
        pausedKeys,
        limitedKeys: keys.length - pausedKeys,
        ...(waitMs >= 0 && { waitMs }),
      },
      ...(isEstimate && { isEstimate }),
    }),
  ];
};

/**
 * Reports a queue's paused and limited keys together, as one problem. Its kind is `paused-queue`, because an
 * operator ends it in the same way.
 */
export const findRestrictedKeys: Check = ({ queues, nowMs }) =>
  queues.flatMap((queue) => noteOf(queue, nowMs));
