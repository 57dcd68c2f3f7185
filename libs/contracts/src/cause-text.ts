/** Words what keeps a task waiting, as parts of sentences. */
import { describeCaller } from './caller-text.js';
import { describeTasksAhead, type Cause, type NextStep } from './explanation.js';
import type { OverrideTerms } from './override.js';
import { formatRelativeTime } from './time-text.js';

/** A relative time with a space before it; empty if there is none. */
export const timeLabel = (at: string | undefined, nowMs: number): string =>
  at === undefined ? '' : ` ${formatRelativeTime(at, nowMs)}`;

/** Who has limited a key, and why. */
export const describeAuthor = ({ setBy, setByName, reason }: OverrideTerms): string =>
  `by ${describeCaller(setBy, setByName)}${reason === null ? '' : ` (${reason})`}`;

/** The pause of a key, as the part of a sentence that follows "key". The reason is early, because rows cut it short. */
export const describeKeyPause = (
  limitKey: string | undefined,
  queue: string,
  { reason, setBy, setByName }: OverrideTerms,
): string =>
  `${limitKey ?? ''} is paused${reason === null ? '' : ` (${reason})`} in ${queue} by ${describeCaller(setBy, setByName)}`;

/** Describes the limit that holds a task back, and who has its slots. */
export const describeLimit = (
  { code, queue, limitKey, limit, holders = [], since, until, suspect, override }: Cause,
  nowMs: number,
): string => {
  const limited = limitKey === undefined ? `queue ${queue ?? ''}` : `key ${limitKey}`;
  const author = override === undefined ? '' : `, set ${describeAuthor(override)},`;
  if (code === 'rate_limit')
    return `the rate limit of ${limited}${author} allows the next task${timeLabel(until, nowMs)}`;
  if (code === 'breaker_open')
    return `the breaker of ${limited} opened${timeLabel(since, nowMs)} (next probe due${timeLabel(until, nowMs)})`;
  if (code === 'breaker_ramp')
    return `the breaker of ${limited} is ramping up and allows ${limit ?? ''} in progress`;
  const named = holders.map(({ taskId, workerId }) => `${taskId} on ${workerId}`).join(', ');
  if (suspect === true)
    return `this task is a suspect after repeated crashes, and waits for other suspects to end${named === '' ? '' : ` (${named})`}`;
  return `${limited} is at its limit of ${limit ?? ''} in progress${author.slice(0, -1)}${named === '' ? '' : ` (${named})`}`;
};

/** Describes the pause of a queue, or of one of its keys. */
export const describePause = ({ queue = '', limitKey, override }: Cause): string =>
  override === undefined ? `queue ${queue} is paused` : `key ${describeKeyPause(limitKey, queue, override)}`;

/** Whether the next step is only the end of a key's pause. The task need not run then: the key may be paused again. */
export const isEndOfKeyPause = ({ at }: NextStep, causes: readonly Cause[]): boolean =>
  at !== undefined && causes.some(({ code, override }) => code === 'queue_paused' && override?.until === at);

/** Describes when a ready task runs. Spool does not say what is ahead of a task that the caller may not read. */
export const describeStart = (
  { ahead, taskId }: NextStep,
  queue: string,
  causes: readonly Cause[],
): string => {
  if (causes.some(({ code }) => code === 'no_worker_for_type')) return 'when a worker asks for its type';
  if (ahead !== undefined) return describeTasksAhead(ahead);
  return taskId === undefined ? 'when a worker gets to it' : `as soon as a worker dequeues from ${queue}`;
};

/** Describes when a task runs that waits for a slot. */
export const describeFreeSlot = ({ ahead }: NextStep): string =>
  `when a slot is free${ahead === undefined ? '' : `, ${describeTasksAhead(ahead)}`}`;
