package dev.spool.client;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A task that a worker holds. All times are those of {@link Time}. Only the loop changes a lease.
 */
final class Lease {
  final Json task;
  final String id;
  final String token;

  /** Tasks with the same key must not overlap. */
  final String key;

  final long timeoutMs;
  final long arrivedAt = Time.now();
  final long expiresAt;
  private final long maxEnd;
  private final long marginMs;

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

  /** The handler was stopped because of the lease, so its outcome does not count. */
  boolean abandoned;

  /** Set while the handler runs. */
  @Nullable Attempt attempt;

  Lease(Json task, Json response, long sentAt, long fallbackTimeoutMs) {
    this.task = task;
    id = task.string("id");
    token = task.string("leaseToken");
    key = task.findString("threadId").map(thread -> "thread " + thread).orElse(id);
    timeoutMs =
        response.number("keepaliveTimeoutMs", task.number("keepaliveTimeoutMs", fallbackTimeoutMs));
    end = sentAt + response.number("leaseMs", 0);
    maxEnd = sentAt + response.number("maxLeaseMs", Time.NEVER);
    marginMs = Math.max(0, Math.min(timeoutMs, maxEnd - arrivedAt)) / 5;
    keepaliveAt = isFinal() ? arrivedAt + timeoutMs / 3 : end - timeoutMs * 2 / 3;
    expiresAt =
        task.has("expiresAt")
            ? sentAt + millis(task, "expiresAt") - receivedAt(response)
            : Time.NEVER;
  }

  Json identify(Json item) {
    return item.put("id", id).put("leaseToken", token);
  }

  void renew(long sentAt) {
    renewals++;
    confirmedAt = Math.max(confirmedAt, sentAt);
    end = Math.min(confirmedAt + timeoutMs, maxEnd);
    keepaliveAt = confirmedAt + timeoutMs / 3;
  }

  /** Whether a keepalive from after that time has succeeded. Otherwise it asks for one. */
  boolean confirmSince(long time) {
    if (askedAt <= time) {
      keepaliveAt = 0;
    }
    return !lost && confirmedAt > time;
  }

  boolean isEnding(long now) {
    return now >= end - marginMs;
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

  private long receivedAt(Json response) {
    return response.has("receivedAt")
        ? millis(response, "receivedAt")
        : millis(task, "leaseExpiresAt") - timeoutMs;
  }

  private static long millis(Json object, String name) {
    return Instant.parse(object.string(name)).toEpochMilli();
  }
}
