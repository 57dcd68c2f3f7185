/** A healthy replica commits at least every two seconds. A gap longer than this counts as an outage. */
export const longestCommitGapMs = 5_000;
/** Renewals are limited, so that a database which keeps failing cannot keep the lease of a dead worker for ever. */
export const mostGraceRenewals = 2;
/**
 * Workers keep a result for five minutes after the end of its lease, so no grace needs to cover an older lease. Without
 * this bound, a replica that keeps restarting would never end a lease.
 */
export const longestGraceAfterExpiryMs = 360_000;
/** A lease that still exists this long after its expiry is reported as a problem. */
export const overdueAfterExpiryMs = 90_000;

/**
 * The grace is the time after a replica's start or outage in which the replica ends no expired lease, so that workers
 * can still report (R7). All times are by the replica's own clock.
 */
export interface Grace {
  /** The length of the grace; 0 for no grace. */
  readonly lengthMs: number;
  readonly startedAtMs: number;
  /** How many consecutive outages have restarted the grace. */
  readonly renewals: number;
  readonly committedAtMs: number;
  /** When the last outage ended, even if that did not renew the grace. */
  readonly recoveredAtMs: number;
  /** The total length of the latest consecutive outages. */
  readonly outagesMs: number;
}

/** A replica starts with a grace, because it cannot know how long workers have been without Spool. */
export const graceAtStart = (lengthMs: number, nowMs: number): Grace => ({
  lengthMs,
  startedAtMs: nowMs,
  renewals: 0,
  committedAtMs: nowMs,
  recoveredAtMs: nowMs,
  outagesMs: 0,
});

const isInOutage = ({ committedAtMs }: Grace, nowMs: number): boolean =>
  nowMs - committedAtMs > longestCommitGapMs;

/**
 * Restarts the grace period after an outage. Outages count as consecutive until the replica has run normally for a
 * while after a grace period, because only then has it had a chance to end expired leases.
 */
const graceAfterOutage = (grace: Grace, nowMs: number): Grace => {
  const freeFromMs = Math.max(grace.startedAtMs + grace.lengthMs, grace.recoveredAtMs);
  const gapMs = nowMs - grace.committedAtMs;
  if (grace.committedAtMs - freeFromMs >= longestCommitGapMs)
    return { ...graceAtStart(grace.lengthMs, nowMs), outagesMs: gapMs };
  const recovered = {
    ...grace,
    committedAtMs: nowMs,
    recoveredAtMs: nowMs,
    outagesMs: grace.outagesMs + gapMs,
  };
  return grace.renewals < mostGraceRenewals
    ? { ...recovered, startedAtMs: nowMs, renewals: grace.renewals + 1 }
    : recovered;
};

/** Only a commit ends an outage, because a database that is read-only or cannot commit still answers reads. */
export const graceAfterCommit = (grace: Grace, nowMs: number): Grace =>
  isInOutage(grace, nowMs) ? graceAfterOutage(grace, nowMs) : { ...grace, committedAtMs: nowMs };

/**
 * Renews the grace after a failover. If the failover also leaves a gap between commits, the two count as one outage,
 * whichever the replica notices first.
 */
export const graceAfterFailover = (grace: Grace, nowMs: number): Grace =>
  isInOutage(grace, nowMs) || nowMs - grace.startedAtMs <= longestCommitGapMs
    ? grace
    : graceAfterOutage(grace, nowMs);

/**
 * How long ago a lease expired, not counting the outages that this replica has seen. `expiredForMs` includes those
 * outages, because the database's clock keeps running while workers cannot report.
 */
const expiredWithoutOutagesMs = (grace: Grace, expiredForMs: number, nowMs: number): number => {
  if (grace.lengthMs === 0) return expiredForMs;
  const { committedAtMs, recoveredAtMs, outagesMs } = grace;
  const isOut = isInOutage(grace, nowMs);
  const untilLastCommitMs = isOut ? expiredForMs - (nowMs - committedAtMs) : expiredForMs;
  const sinceRecoveryMs = (isOut ? committedAtMs : nowMs) - recoveredAtMs;
  return Math.max(untilLastCommitMs - outagesMs, Math.min(untilLastCommitMs, sinceRecoveryMs));
};

/** Whether an expired lease should have been ended so long ago that operators must be told. */
export const isOverdueLease = (grace: Grace, expiredForMs: number, nowMs: number): boolean =>
  expiredWithoutOutagesMs(grace, expiredForMs, nowMs) > overdueAfterExpiryMs;

/**
 * Whether the grace protects an expired lease. A lease that began during the grace saw no outage, and is not protected.
 */
export const isInGrace = (grace: Grace, leaseAgeMs: number, nowMs: number, expiredForMs = 0): boolean => {
  if (grace.lengthMs === 0) return false;
  if (isInOutage(grace, nowMs)) return true;
  if (expiredWithoutOutagesMs(grace, expiredForMs, nowMs) > longestGraceAfterExpiryMs) return false;
  const passedMs = nowMs - grace.startedAtMs;
  return passedMs < grace.lengthMs && leaseAgeMs >= passedMs;
};
