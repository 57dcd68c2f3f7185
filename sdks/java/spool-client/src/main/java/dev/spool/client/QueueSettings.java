package dev.spool.client;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Some or all settings of a queue. A method is named after the path of its setting, so {@link
 * #withBackoffInitial} sets {@code backoff.initialMs}. Each method returns a copy. Spool checks the
 * values.
 *
 * <p>The settings are also an immutable map in the form of the REST API, as {@link
 * SpoolClient#putQueue} and {@link SpoolClient#request} take it.
 */
public final class QueueSettings extends AbstractMap<String, Object> {
  public enum BackoffType {
    FIXED,
    EXPONENTIAL
  }

  public enum DeadLetterMode {
    RETAIN,
    FORWARD,
    DISCARD
  }

  public enum Ordering {
    SCHEDULED,
    FAIR
  }

  public enum RetryOrder {
    COMPETE,
    BLOCK
  }

  public enum OnDeath {
    ADVANCE,
    HOLD
  }

  public enum OnExpiry {
    DIE,
    CANCEL
  }

  public enum ThreadScope {
    INSTALLATION,
    QUEUE
  }

  private final Map<String, Object> values;

  /** Names no setting. */
  public QueueSettings() {
    this(Map.of());
  }

  private QueueSettings(Map<String, Object> values) {
    this.values = values;
  }

  public QueueSettings withMaxAttempts(int maxAttempts) {
    return with("maxAttempts", maxAttempts);
  }

  public QueueSettings withBackoffType(BackoffType type) {
    return with("backoff.type", type);
  }

  public QueueSettings withBackoffInitial(Duration initial) {
    return with("backoff.initialMs", initial);
  }

  public QueueSettings withBackoffFactor(double factor) {
    return with("backoff.factor", factor);
  }

  public QueueSettings withBackoffMax(Duration max) {
    return with("backoff.maxMs", max);
  }

  public QueueSettings withBackoffJitter(double jitter) {
    return with("backoff.jitter", jitter);
  }

  public QueueSettings withKeepaliveTimeout(Duration keepaliveTimeout) {
    return with("keepaliveTimeoutMs", keepaliveTimeout);
  }

  public QueueSettings withMaxRun(Duration maxRun) {
    return with("maxRunMs", maxRun);
  }

  public QueueSettings withDeadLetterMode(DeadLetterMode mode) {
    return with("deadLetter.mode", mode);
  }

  public QueueSettings withDeadLetterQueue(String queue) {
    return with("deadLetter.queue", queue);
  }

  public QueueSettings withRetentionCompleted(Duration completed) {
    return with("retention.completedMs", completed);
  }

  public QueueSettings withRetentionDead(Duration dead) {
    return with("retention.deadMs", dead);
  }

  /**
   * Keeps dead tasks until a restart or deletion. That is the default, unless {@link
   * #withRetentionDead} is set.
   */
  public QueueSettings withRetentionKeepDead(boolean keepDead) {
    return with("retention.keepDead", keepDead);
  }

  public QueueSettings withRetentionCancelled(Duration cancelled) {
    return with("retention.cancelledMs", cancelled);
  }

  public QueueSettings withDedupWindow(Duration dedupWindow) {
    return with("dedupWindowMs", dedupWindow);
  }

  public QueueSettings withOrdering(Ordering ordering) {
    return with("ordering", ordering);
  }

  public QueueSettings withRetryOrder(RetryOrder retryOrder) {
    return with("retryOrder", retryOrder);
  }

  public QueueSettings withOnDeath(OnDeath onDeath) {
    return with("onDeath", onDeath);
  }

  public QueueSettings withTtl(Duration ttl) {
    return with("ttlMs", ttl);
  }

  public QueueSettings withOnExpiry(OnExpiry onExpiry) {
    return with("onExpiry", onExpiry);
  }

  public QueueSettings withLimitsMaxInProgress(int maxInProgress) {
    return with("limits.maxInProgress", maxInProgress);
  }

  public QueueSettings withLimitsRateTasks(int tasks) {
    return with("limits.rate.tasks", tasks);
  }

  public QueueSettings withLimitsRatePer(Duration per) {
    return with("limits.rate.perMs", per);
  }

  public QueueSettings withLimitsRateBurst(int burst) {
    return with("limits.rate.burst", burst);
  }

  public QueueSettings withLimitsMaxLive(int maxLive) {
    return with("limits.maxLive", maxLive);
  }

  public QueueSettings withLimitsPerKeyMaxInProgress(int maxInProgress) {
    return with("limits.perKey.maxInProgress", maxInProgress);
  }

  public QueueSettings withLimitsPerKeyRateTasks(int tasks) {
    return with("limits.perKey.rate.tasks", tasks);
  }

  public QueueSettings withLimitsPerKeyRatePer(Duration per) {
    return with("limits.perKey.rate.perMs", per);
  }

  public QueueSettings withLimitsPerKeyRateBurst(int burst) {
    return with("limits.perKey.rate.burst", burst);
  }

  public QueueSettings withBreakerMinAttempts(int minAttempts) {
    return with("breaker.minAttempts", minAttempts);
  }

  public QueueSettings withBreakerFailureRatio(double failureRatio) {
    return with("breaker.failureRatio", failureRatio);
  }

  public QueueSettings withBreakerWindow(Duration window) {
    return with("breaker.windowMs", window);
  }

  public QueueSettings withBreakerProbeEvery(Duration probeEvery) {
    return with("breaker.probeEveryMs", probeEvery);
  }

  public QueueSettings withBreakerRamp(Duration ramp) {
    return with("breaker.rampMs", ramp);
  }

  public QueueSettings withBreakerRefundAttempts(boolean refundAttempts) {
    return with("breaker.refundAttempts", refundAttempts);
  }

  public QueueSettings withBreakerErrorTypes(List<String> errorTypes) {
    return with("breaker.errorTypes", List.copyOf(errorTypes));
  }

  public QueueSettings withInheritPriority(boolean inheritPriority) {
    return with("inheritPriority", inheritPriority);
  }

  public QueueSettings withLookahead(int lookahead) {
    return with("lookahead", lookahead);
  }

  public QueueSettings withPushUrl(String url) {
    return with("push.url", url);
  }

  public QueueSettings withPushTimeout(Duration timeout) {
    return with("push.timeoutMs", timeout);
  }

  public QueueSettings withPushGrace(Duration grace) {
    return with("push.graceMs", grace);
  }

  public QueueSettings withPushConcurrency(int concurrency) {
    return with("push.concurrency", concurrency);
  }

  public QueueSettings withPushHeaders(Map<String, String> headers) {
    return with("push.headers", Map.copyOf(headers));
  }

  public QueueSettings withPushSecret(String secret) {
    return with("push.secret", secret);
  }

  public QueueSettings withThreadScope(ThreadScope threadScope) {
    return with("threadScope", threadScope);
  }

  public QueueSettings withDescription(String description) {
    return with("description", description);
  }

  @Override
  public Set<Map.Entry<String, Object>> entrySet() {
    return values.entrySet();
  }

  /** Leaves out the values, because those of push are secret. */
  @Override
  public String toString() {
    return "QueueSettings" + keySet();
  }

  /** The other settings win where both name one. */
  QueueSettings and(QueueSettings other) {
    return new QueueSettings(merge(values, other));
  }

  private QueueSettings with(String path, Object value) {
    int dot = path.lastIndexOf('.');
    Map<String, Object> member =
        Map.of(
            path.substring(dot + 1),
            value instanceof Enum<?> choice
                ? choice.name().toLowerCase(Locale.ROOT)
                : requireNonNull(value, path));
    return dot < 0
        ? new QueueSettings(merge(values, member))
        : with(path.substring(0, dot), member);
  }

  private static Map<String, Object> merge(Map<?, ?> first, Map<?, ?> second) {
    var merged = new LinkedHashMap<String, Object>();
    first.forEach((name, value) -> merged.put(name.toString(), value));
    second.forEach((name, value) ->
        merged.put(
            name.toString(),
            first.get(name) instanceof Map<?, ?> old && value instanceof Map<?, ?> group
                ? merge(old, group)
                : value));
    return Collections.unmodifiableMap(merged);
  }
}
