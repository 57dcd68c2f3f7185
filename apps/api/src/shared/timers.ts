/**
 * The times that a test would otherwise have to race or to wait for. Only tests change them, with `setUpTimers` of the
 * test bed. So read a time where it is used, and keep no copy.
 */
export const times = {
  /** How long a packet may go unanswered before `StallWatch` checks on it, and the interval between further checks. */
  stallMs: 150,
  /** How long a queue keeps its separate transactions after it last needed them. */
  separatedMs: 5_000,
  /** After a claim has found few tasks, the next claims are expected to be small for this long. */
  fewTasksMs: 1_000,
  /** After an early claim has found a stored ready task, its queue tries no early claim for at most this long. */
  readyTasksMs: 1_000,
  /** A transaction is aborted after it has sent nothing for between 1 and 1.5 times this long. */
  maxIdleMs: 2_000,
  /**
   * How often `CommitWatch` checks for hanging writes. It measures waits in checks rather than by the clock, so that a
   * suspended process does not mistake its own pause for a stalled database.
   */
  commitCheckMs: 500,
  /** How long readiness and the problems report a write that the database could not store. */
  failedWritesMs: 60_000,
  /**
   * How long a pool waits after the server has refused it for too many connections. Both pools together must stay below
   * 50 refusals per second, including the attempts that were under way at the first refusal.
   */
  connectionBackoffMs: 100,
  /** How long a keepalive keeps retrying locked leases. */
  lockedLeaseMs: 6_000,
  /** A keepalive that has extended other leases gives up sooner, because the worker must learn of those extensions. */
  lockedBesideExtendedMs: 1_000,
  /** A queue's limits count as stuck once one transaction has locked them for this long. A claim takes milliseconds. */
  stuckLimitsMs: 2_000,
  /** How long a read of threads waits for fresh facts about problems, before it falls back to cached facts. */
  promptFactsMs: 300,
  /** The longest time for which `SharedRead` caches a result, such as the facts about problems. */
  maxSharedReadMs: 5_000,
  /**
   * A client that half-closes its connection within this time of its request, as `nc -N` does, is assumed to still want
   * the response. A later half-close means that the client has given up.
   */
  promptHangUpMs: 100,
  /** How often the poller reads some of the idle queues again, although no commit has named them. */
  recheckRoundMs: 1_000,
  /** If the shared check for work takes the database longer than this, each job looks for its work by itself for a while. */
  workCheckMs: 10,
  /** How often retention checks whether a join that keeps completed tasks has been deleted. */
  keptJoinsMs: 60_000,
};

export type CancelTimer = () => void;

const startTimer = (callback: () => void, delayMs: number): CancelTimer => {
  const timer = setTimeout(callback, delayMs);
  return () => clearTimeout(timer);
};

/** The timers that a test can hold, and fire at a moment of its choice. */
export const timers = { nextPoll: startTimer, longRead: startTimer };
