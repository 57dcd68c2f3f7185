/**
 * Reports the limit keys that an operator has paused or limited. Their waiting tasks are reported here instead of as
 * `long-wait` problems.
 */
import type { HealthProblem } from '@spool/contracts';
import { longPauseMs, longWaitMs } from '@spool/thread-engine';
import { isoTime } from '../../shared/time.js';
import type { KeyRestriction } from '../../store/monitoring/overridden-tasks.js';
import type { QueueFacts } from '../../store/monitoring/problem-facts.js';
import { type Check, ofQueue } from './check-parts.js';
import { counted, inWords } from './problem-words.js';

/** Who has set an override, and why. */
export const authorText = ({ terms: { setBy, reason } }: KeyRestriction): string =>
  `by ${setBy}${reason === null ? '' : ` (${reason})`}`;

const noteOf = (queue: QueueFacts, nowMs: number): HealthProblem[] => {
  const { restrictions = [], overridden } = queue;
  const waitMsOf = ({ limitKey }: KeyRestriction): number =>
    nowMs - (overridden?.sinceMsByKey.get(limitKey) ?? Infinity);
  const mayBeForgotten = (key: KeyRestriction): boolean =>
    key.isPause &&
    key.terms.untilMs === Infinity &&
    nowMs - key.terms.sinceMs > longPauseMs &&
    waitMsOf(key) >= 0;
  const rankOf = (key: KeyRestriction): number =>
    Number(mayBeForgotten(key)) * 2 + Number(waitMsOf(key) >= 0);
  const backlog = overridden?.count ?? 0;
  // Without workers, the tasks of a limited key would wait anyway.
  const isHeldBack = (key: KeyRestriction): boolean =>
    queue.workers + queue.tasks.in_progress > 0 &&
    waitMsOf(key) > longWaitMs &&
    (backlog > 0 || overridden?.keysWithRoom.has(key.limitKey) !== true);
  const keys = restrictions
    .filter((key) => key.isPause || isHeldBack(key))
    .sort((left, right) => rankOf(right) - rankOf(left) || left.terms.sinceMs - right.terms.sinceMs);
  const [first] = keys;
  if (first === undefined) return [];
  const pausedMs = Math.max(0, nowMs - first.terms.sinceMs);
  const pausedKeys = keys.filter(({ isPause }) => isPause).length;
  const more =
    keys.length === 1
      ? ''
      : ` ${counted(keys.length - 1, 'more key is', 'more keys are')} paused or limited.`;
  const waiting =
    backlog === 0 ? '' : ` ${counted(backlog, 'ready task waits', 'ready tasks wait')} because of this.`;
  return [
    ofQueue(queue, {
      kind: 'paused-queue',
      severity: mayBeForgotten(first) ? 'warning' : 'info',
      since: isoTime(first.terms.sinceMs),
      message:
        `Key ${first.limitKey} of ${queue.name} was ${first.isPause ? 'paused' : 'limited'} ${inWords(pausedMs)} ago ` +
        `${authorText(first)}.${more}${waiting}`,
      numbers: { pausedMs, backlog, pausedKeys, limitedKeys: keys.length - pausedKeys },
    }),
  ];
};

/**
 * Reports a queue's paused and limited keys together, as one problem. It reuses the kind `paused-queue`, because
 * programs written for earlier releases would not know a new kind.
 */
export const findRestrictedKeys: Check = ({ queues, nowMs }) =>
  queues.flatMap((queue) => noteOf(queue, nowMs));
