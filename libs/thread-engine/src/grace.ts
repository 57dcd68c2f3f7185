/** A healthy replica commits at least every two seconds. A gap longer than this counts as an outage. */
export const longestCommitGapMs = 5_000;
/**
 * How many times consecutive outages may restart the grace period for expired leases. Without a limit, a database that
 * keeps failing would keep the lease of a dead worker for ever.
 */
export const mostGraceRenewals = 2;
/**
 * A lease that expired longer ago than this gets no grace period, because workers stop trying to report five minutes
 * after the expiry. Each start of a replica begins a grace period, so without this bound a replica that keeps
 * restarting would never end a lease.
 */
export const longestGraceAfterExpiryMs = 360_000;
/** A lease that still exists this long after its expiry is reported as a problem. */
export const overdueAfterExpiryMs = 90_000;

/**
 * A replica's grace period. For a while after its start or an outage, the replica ends no expired lease, so that
 * workers can still report (R7). All times are by the replica's own clock.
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
 * Restarts the grace period after an outage, at most `mostGraceRenewals` times for consecutive outages. That count
 * resets once the replica has run normally for a while after a grace period, and so has had a chance to end expired
 * leases.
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

/**
 * Records a successful commit, which ends any outage. A successful read would not be enough, because a database that is
 * read-only or cannot commit still answers reads.
 */
export const graceAfterCommit = (grace: Grace, nowMs: number): Grace =>
  isInOutage(grace, nowMs) ? graceAfterOutage(grace, nowMs) : { ...grace, committedAtMs: nowMs };

/**
 * Restarts the grace period after a failover. A failover often also shows as a long gap between commits. The period
 * then restarts only once, whether the replica notices the failover or the gap first.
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
