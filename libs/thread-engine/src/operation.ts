/** The state of a bulk operation. */
export type OperationState = 'running' | 'paused' | 'canary' | 'completed' | 'cancelled' | 'failed';

/**
 * A limit on tasks per second. Each processed task moves the timestamp `usedUntilUs` (in microseconds) forward by `1 /
 * perSecond` seconds. The time from then until now determines how many more tasks are allowed.
 */
export interface RateLimit {
  readonly perSecond: number;
  readonly usedUntilUs: number;
}

/** The values that an operation's next step depends on. */
export interface OperationSnapshot {
  /** Whether the operation restarts dead tasks and counts how they end. */
  readonly awaitsEnds: boolean;
  /** Whether the operation cannot be undone. */
  readonly isFinal: boolean;
  readonly state: OperationState;
  readonly undo: 'running' | 'completed' | null;
  readonly total: number;
  /** How many tasks were processed and have not been undone. */
  readonly done: number;
  readonly failed: number;
  readonly undone: number;
  readonly canary: number | null;
  readonly isPastCanary: boolean;
  /**
   * Lets a waiting operation notice that a restarted task has ended. When the operation finds nothing to restart, it
   * stores the number of ended tasks minus `runningAgain` here, and waits until that number changes. Set only if each
   * error group has its own canary (trial) tasks.
   */
  readonly endsSeen?: number | undefined;
  /** How many canary tasks have died and are running again. The operation also waits for these tasks to end. */
  readonly runningAgain?: number;
  /** How many restarted tasks ended, and how. */
  readonly ended: { readonly passed: number; readonly failedAgain: number; readonly deleted: number };
  readonly isVerified: boolean;
  readonly rateLimit: RateLimit | null;
}

/** The next step of an operation. */
export type OperationStep =
  | { readonly kind: 'work' | 'undo'; readonly limit: number }
  | { readonly kind: 'await-canary' | 'continue-canary' | 'pass-canary' | 'fail-canary' | 'verify' | 'wait' }
  | { readonly kind: 'finish'; readonly state: 'completed' | 'failed' };

/** The commands of an operator. */
export const operationCommands = ['pause', 'resume', 'cancel', 'undo'] as const;
export type OperationCommand = (typeof operationCommands)[number];

/** The changes that a command makes to an operation, or the reason why it is refused. */
export type CommandResult =
  | Pick<OperationSnapshot, 'state' | 'isPastCanary' | 'undo'>
  | { readonly refusal: 'has-ended' | 'cannot-undo' };

const secondUs = 1_000_000;

/** How many tasks a rate limit allows now. At most one second's worth builds up, so no burst follows a pause. */
export const availableAt = ({ perSecond, usedUntilUs }: RateLimit, nowUs: number): number => {
  const fromUs = Math.max(usedUntilUs, nowUs - secondUs);
  // `usedUntilUs` is normally ahead of now by at most one task's interval. More means that the clock has stepped back.
  if (fromUs - nowUs > Math.ceil(secondUs / perSecond)) return 1;
  return Math.max(0, Math.floor(((nowUs - fromUs) * perSecond) / secondUs));
};

/** Charges `tasks` tasks to a rate limit. If the clock has stepped back, that causes no extra delay. */
export const consumeRate = (rateLimit: RateLimit, nowUs: number, tasks: number): RateLimit => {
  const fromUs = Math.min(Math.max(rateLimit.usedUntilUs, nowUs - secondUs), nowUs);
  return { ...rateLimit, usedUntilUs: fromUs + Math.ceil((tasks * secondUs) / rateLimit.perSecond) };
};

/** A new rate limit, which allows its first task immediately. */
export const newRateLimit = (perSecond: number, nowUs: number): RateLimit => ({
  perSecond,
  usedUntilUs: nowUs - Math.ceil(secondUs / perSecond),
});

/** How many restarted tasks have ended. */
export const countEnded = ({ ended }: OperationSnapshot): number =>
  ended.passed + ended.failedAgain + ended.deleted;

/** How many restarted tasks have not ended yet. */
export const countWaiting = (operation: OperationSnapshot): number =>
  operation.awaitsEnds ? Math.max(0, operation.done - countEnded(operation)) : 0;

/** Whether an operation takes no further steps of work. */
export const hasEnded = ({ state }: Pick<OperationSnapshot, 'state'>): boolean =>
  state === 'completed' || state === 'cancelled' || state === 'failed';

const decideRunning = (operation: OperationSnapshot, nowUs: number, limit: number): OperationStep => {
  const { total, done, failed, undone, canary, isPastCanary, ended, rateLimit } = operation;
  const restarted = done + undone;
  if (done + failed + undone >= total) {
    return { kind: 'finish', state: restarted > 0 || total === 0 ? 'completed' : 'failed' };
  }
  const canaryLeft = canary === null || isPastCanary ? limit : canary - restarted + ended.deleted;
  if (canaryLeft <= 0) return { kind: 'await-canary' };
  const allowed = rateLimit === null ? limit : availableAt(rateLimit, nowUs);
  return allowed === 0 ? { kind: 'wait' } : { kind: 'work', limit: Math.min(limit, canaryLeft, allowed) };
};

/**
 * Decides the next step of a restart that is waiting for its canary (trial) tasks. Once all have ended, any death
 * pauses the operation. A cancelled or deleted task proves nothing, so another task is tried. If each error group has
 * its own canary, the operation continues whenever a task ends, because that can unblock other tasks.
 */
const decideCanary = (operation: OperationSnapshot): OperationStep => {
  const { canary, ended, endsSeen, runningAgain = 0 } = operation;
  if (endsSeen !== undefined)
    return { kind: countEnded(operation) - runningAgain === endsSeen ? 'wait' : 'continue-canary' };
  if (countWaiting(operation) > 0) return { kind: 'wait' };
  if (ended.failedAgain > 0) return { kind: 'fail-canary' };
  return { kind: ended.passed < (canary ?? 0) ? 'continue-canary' : 'pass-canary' };
};

/** Decides an operation's next step, of at most `limit` tasks. An undo precedes all other work. */
export const decideOperation = (
  operation: OperationSnapshot,
  { nowUs, limit }: { readonly nowUs: number; readonly limit: number },
): OperationStep => {
  if (operation.undo === 'running') return { kind: 'undo', limit };
  const isWaiting = countWaiting(operation) > 0;
  switch (operation.state) {
    case 'running':
      return decideRunning(operation, nowUs, limit);
    case 'canary':
      return decideCanary(operation);
    case 'paused':
      return { kind: 'wait' };
    case 'completed':
    case 'cancelled':
    case 'failed':
      return { kind: isWaiting || operation.isVerified ? 'wait' : 'verify' };
  }
};

/** Applies an operator's command to an operation. Repeating a command is no error. `anyway` lets a resume skip the canary. */
export const decideCommand = (
  operation: OperationSnapshot,
  command: OperationCommand,
  anyway = false,
): CommandResult => {
  const { isFinal, state, isPastCanary, undo, canary, done } = operation;
  switch (command) {
    case 'pause':
      return hasEnded(operation) ? { refusal: 'has-ended' } : { state: 'paused', isPastCanary, undo };
    case 'resume': {
      if (hasEnded(operation)) return { refusal: 'has-ended' };
      const isCanaryDone = canary !== null && (anyway || (done >= canary && state !== 'running'));
      return { state: 'running', isPastCanary: isPastCanary || isCanaryDone, undo };
    }
    case 'cancel':
      if (state === 'completed' || state === 'failed') return { refusal: 'has-ended' };
      return { state: 'cancelled', isPastCanary, undo };
    case 'undo':
      if (isFinal) return { refusal: 'cannot-undo' };
      return { state: hasEnded(operation) ? state : 'cancelled', isPastCanary, undo: 'running' };
  }
};
