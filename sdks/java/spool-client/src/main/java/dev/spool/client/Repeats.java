package dev.spool.client;

/** Paces and limits the repeats of a call that ends an attempt, while its lease is kept alive. */
final class Repeats {
  /** After an outage, Spool still takes a call for an expired lease. */
  static final long MAX_OUTAGE_MS = 300_000;

  private final Lease lease;
  private int failures;
  private int renewalsAtFirstFailure;

  Repeats(Lease lease) {
    this.lease = lease;
  }

  static boolean isRefusal(SpoolException failure) {
    return !failure.isTransient() && failure.status() != 401;
  }

  /**
   * The first try ends in time to cancel its dequeue before a default lease expires. Less patience
   * would flood a slow Spool with repeats.
   */
  long timeoutMs() {
    return failures == 0 ? 10_000 : 30_000;
  }

  /** A key that Spool does not accept may be mended for as long as the lease lasts. */
  boolean canAwaitAccess() {
    return Time.now() < lease.end;
  }

  /** A call that never gets through must not hold its thread for ever, even if keepalives do. */
  boolean canOutlast(SpoolException failure) {
    int renewals = failures == 0 ? 0 : lease.renewals - renewalsAtFirstFailure;
    return renewals < (isRefusal(failure) ? 6 : 30) && Time.now() <= lease.end + MAX_OUTAGE_MS;
  }

  void plan(SpoolException failure, Runnable repeat) {
    if (failures++ == 0) {
      renewalsAtFirstFailure = lease.renewals;
    }
    Loop.after(Math.min(Time.pause(failures, failure), lease.timeoutMs / 3), repeat);
  }
}
