package dev.spool.client;

/**
 * How far the queue's maxRunMs lets a lease go. The limit can change while a task runs, and only
 * the {@code leaseExpiresAt} of a keepalive shows that. That time counts only where it contradicts
 * the known limit, because its translation to {@link Time} is early by the time that the dequeue
 * has travelled.
 */
final class RunLimit {
  /** Covers the rounding of both clocks, and their drift between two keepalives. */
  private static final long CLOCK_SLACK_MS = 50;

  private final boolean hasClock;
  private final long offsetMs;
  private long end;
  private boolean raised;

  /** Unless the limit cuts it, a keepalive's expiry is at least this far ahead of its sending. */
  private long leadMs;

  RunLimit(Json task, Json response, long sentAt) {
    end = sentAt + response.number("maxLeaseMs", Time.NEVER);
    hasClock = response.has("receivedAt");
    offsetMs = hasClock ? sentAt - Lease.millis(response, "receivedAt") : 0;
    leadMs = hasClock ? Lease.millis(task, "leaseExpiresAt") - Time.now() : 0;
  }

  long end() {
    return end;
  }

  /** Whether {@link #end} is only as far as Spool has extended the lease since a raise. */
  boolean isRaised() {
    return raised;
  }

  /** Takes the result of the latest keepalive. */
  void follow(Json result, long sentAt) {
    if (!hasClock) {
      return;
    }
    long expiry = Lease.millis(result, "leaseExpiresAt");
    boolean cut = expiry - sentAt < leadMs - CLOCK_SLACK_MS;
    if (cut || expiry + offsetMs > end) {
      end = expiry + offsetMs;
      raised = !cut;
    }
    leadMs = expiry - Time.now();
  }
}
