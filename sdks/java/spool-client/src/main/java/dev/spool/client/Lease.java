package dev.spool.client;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A task that a worker holds. All times are those of {@link Time}. Only the loop changes a lease.
 */
final class Lease {
  private static final long LIMIT_MARGIN_MS = 3_000;
  private static final long WAIT_MS = 5_000;
  private static final long STUCK_MS = 3_000;

  final Json task;
  final String id;
  final String token;

  /** Tasks with the same key must not overlap. */
  final String key;

  final @Nullable String limitKey;

  /** The number of the worker's request that has brought the task. */
  long request;

  final long timeoutMs;
  final long arrivedAt = Time.now();
  final long expiresAt;

  /** How far the queue's maxRunMs lets the lease go. The limit can change while the task runs. */
  private long maxEnd;

  long end;
  long keepaliveAt;
  long progressAt;

  /** When the latest keepalive was sent. */
  long askedAt = -1;

  /** When the latest successful keepalive was sent. */
  long confirmedAt = -1;

  int renewals;

  /** Spool has refused a keepalive. */
  boolean lost;

  volatile long abandonedAt = Time.NEVER;

  /** Until then, this process leaves the thread of its handler to other processes. */
  long yieldsUntil;

  /** Set while the handler runs. */
  @Nullable Attempt attempt;

  Lease(Json task, Json response, long sentAt) {
    this.task = task;
    id = task.string("id");
    token = task.string("leaseToken");
    key = task.findString("threadId").map(thread -> "thread " + thread).orElse(id);
    limitKey = task.findString("limitKey").orElse(null);
    timeoutMs = response.number("keepaliveTimeoutMs");
    task.put("keepaliveTimeoutMs", timeoutMs);
    end = sentAt + response.number("leaseMs");
    maxEnd = sentAt + response.number("maxLeaseMs", Time.NEVER);
    planKeepalive(isFinal() ? arrivedAt + timeoutMs / 3 : end - timeoutMs * 2 / 3);
    expiresAt =
        task.has("expiresAt")
            ? sentAt + millis(task, "expiresAt") - millis(response, "receivedAt")
            : Time.NEVER;
  }

  Json identify(Json item) {
    return item.put("id", id).put("leaseToken", token);
  }

  void renew(Json result, long sentAt) {
    renewals++;
    if (sentAt >= confirmedAt) {
      confirmedAt = sentAt;
      long leaseMs = result.number("leaseMs");
      maxEnd = sentAt + (leaseMs < timeoutMs ? leaseMs : Time.NEVER);
    }
    end = Math.min(confirmedAt + timeoutMs, maxEnd);
    planKeepalive(confirmedAt + timeoutMs / 3);
  }

  /** The handler was stopped because of the lease, so its outcome does not count. */
  boolean isAbandoned() {
    return abandonedAt < Time.NEVER;
  }

  /** Whether its handler should have returned by now. Any thread may ask. */
  boolean isStuck(long now) {
    return now >= abandonedAt + STUCK_MS;
  }

  /** Whether a keepalive from after that time has succeeded. Otherwise it asks for one. */
  boolean confirmSince(long time) {
    if (askedAt <= time) {
      keepaliveAt = 0;
    }
    return !lost && confirmedAt > time;
  }

  boolean isEnding(long now) {
    return now >= (isFinal() ? limitStop() : end - timeoutMs / 5);
  }

  /** The wait for a start counts towards maxRunMs, so it takes at most half of that. */
  boolean hasWaitedEnough(long now) {
    return now - arrivedAt >= Math.min(WAIT_MS, (limitStop() - arrivedAt) / 2);
  }

  /** Whether the queue's maxRunMs allows no extension. */
  boolean isFinal() {
    return end >= maxEnd;
  }

  boolean hasTimeToStart(long now) {
    return !isEnding(now) && (isFinal() || renewals > 0 || end - now >= timeoutMs * 2 / 3);
  }

  boolean canNeverStart(long now) {
    return now >= expiresAt
        || (isFinal() ? isEnding(now) : now >= Math.max(end, arrivedAt + timeoutMs));
  }

  private long limitStop() {
    long spanMs = Math.max(0, Math.min(timeoutMs, maxEnd - arrivedAt));
    return maxEnd - Math.min(LIMIT_MARGIN_MS, spanMs / 5);
  }

  /** Shortly before the limit, keepalives come more often, to find out that it was raised. */
  private void planKeepalive(long at) {
    long leftMs = limitStop() - Time.now();
    keepaliveAt = leftMs > 200 ? Math.min(at, limitStop() - Math.min(1_000, leftMs / 2)) : at;
  }

  private static long millis(Json object, String name) {
    return Instant.parse(object.string(name)).toEpochMilli();
  }
}
