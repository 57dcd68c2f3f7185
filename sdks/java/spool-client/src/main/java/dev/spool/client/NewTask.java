package dev.spool.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A task to enqueue. It is immutable: each {@code with} method returns a copy, or throws {@link
 * IllegalArgumentException} for a value that Spool would refuse. A getter such as {@link #delay()}
 * reads an option.
 */
public final class NewTask {
  /** What a repeated dedup key does to a task that has not started. */
  public enum DedupMode {
    /** Changes nothing. This is the default. */
    KEEP,
    /** Sets the new payload. */
    REPLACE,
    /** Sets the new payload and the new time. */
    DEBOUNCE
  }

  /** What Spool compares when a dedup key is repeated. */
  public enum DedupMatch {
    /** Refuses a different payload, type or thread. This is the default. */
    TASK,
    /** Compares only the key. */
    KEY
  }

  private final @Nullable Object payload;
  private final @Nullable Class<?> definedType;
  private final Json options;

  private NewTask(@Nullable Object payload, @Nullable Class<?> definedType, Json options) {
    this.payload = payload;
    this.definedType = definedType;
    this.options = options;
  }

  /** A task without a type. */
  public static NewTask of(@Nullable Object payload) {
    return new NewTask(payload, null, new Json());
  }

  /** A task with a type, by which a worker chooses the handler. */
  public static NewTask of(String type, @Nullable Object payload) {
    return of(payload).with("type", Checks.label("type", type));
  }

  static NewTask definedBy(TaskDefinition<?> definition, @Nullable Object payload) {
    return new NewTask(
        payload,
        definition.payloadType(),
        new Json().put("type", definition.type()).put("queue", definition.queue()));
  }

  /** Tasks with the same thread id run one at a time. */
  public NewTask withThreadId(String threadId) {
    return with("threadId", Checks.key("threadId", threadId, 255));
  }

  /** The earliest time at which the task may run. Replaces a delay. */
  public NewTask withScheduledAt(Instant time) {
    return with("scheduledAt", Checks.time("scheduledAt", time)).with("delayMs", null);
  }

  /** How long after the enqueue the task becomes due. Replaces a scheduled time. */
  public NewTask withDelay(Duration delay) {
    return with("delayMs", Checks.range("delay", delay, Duration.ZERO, Checks.MAX_DELAY))
        .with("scheduledAt", null);
  }

  /**
   * A debounced task is due at the latest this long after its first enqueue, however often you
   * repeat its key. There is no default.
   */
  public NewTask withMaxDelay(Duration maxDelay) {
    return with("maxDelayMs", Checks.range("maxDelay", maxDelay, Duration.ZERO, Checks.MAX_DELAY));
  }

  /** Spool starts no attempt at or after this time. Replaces a time to live. */
  public NewTask withExpiresAt(Instant time) {
    return with("expiresAt", Checks.time("expiresAt", time)).with("ttlMs", null);
  }

  /** The task expires this long after it is first due. Replaces a time of expiry. */
  public NewTask withTtl(Duration ttl) {
    return with("ttlMs", Checks.range("ttl", ttl, Duration.ofMillis(1), Checks.MAX_DELAY))
        .with("expiresAt", null);
  }

  /** From 0 (most urgent) to 9. The default is 5. */
  public NewTask withPriority(int priority) {
    return with("priority", Checks.range("priority", priority, 0, 9));
  }

  /**
   * The customer that the task belongs to. Different keys take turns, and tasks with the same key
   * share the per-key limits of their queue.
   */
  public NewTask withLimitKey(String key) {
    return with("limitKey", Checks.key("limitKey", key, 255));
  }

  /** Up to 8 labels by which you can find the task. */
  public NewTask withTags(String... tags) {
    Checks.range("The number of tags", tags.length, 0, 8);
    return with("tags", Stream.of(tags).map(tag -> Checks.key("a tag", tag, 100)).toList());
  }

  /** How many attempts the task gets, including the first. */
  public NewTask withMaxAttempts(int attempts) {
    return with("maxAttempts", Checks.range("maxAttempts", attempts, 1, 1000));
  }

  /** Replaces the backoff of the queue. */
  public NewTask withBackoff(Backoff backoff) {
    return with("backoff", backoff.json);
  }

  /** If you enqueue the same key again within the dedup window, Spool returns the first task. */
  public NewTask withDedupKey(String key) {
    return with("dedupKey", Checks.label("dedupKey", key));
  }

  /** What Spool compares when the dedup key is repeated. */
  public NewTask withDedupMatch(DedupMatch match) {
    return with("dedupMatch", match.name().toLowerCase(Locale.ROOT));
  }

  /** What a repeated dedup key does. */
  public NewTask withDedupMode(DedupMode mode) {
    return with("dedupMode", mode == DedupMode.KEEP ? null : mode.name().toLowerCase(Locale.ROOT));
  }

  /** How long Spool remembers the dedup key, up to 30 days. {@code FOREVER} means 30 days. */
  public NewTask withDedupWindow(Duration window) {
    return with("dedupWindowMs", Checks.upTo30Days("dedupWindow", window, Duration.ZERO));
  }

  /** A W3C trace context. The default is the current span of OpenTelemetry. */
  public NewTask withTraceparent(String traceparent) {
    Checks.require(
        Traces.TRACEPARENT.matcher(traceparent).matches(),
        "\"%s\" is not a W3C traceparent.",
        traceparent);
    return with("traceparent", traceparent);
  }

  /** Lets you wait for the outcome even in a queue that keeps no finished tasks. */
  public NewTask withAwaited(boolean awaited) {
    return with("awaited", awaited ? true : null);
  }

  /** The object that you gave, before any codec. */
  public @Nullable Object payload() {
    return payload;
  }

  /**
   * The queue of the task's {@link TaskDefinition}.
   *
   * @throws IllegalArgumentException if the task has no definition
   */
  public String queue() {
    Checks.require(
        options.has("queue"),
        "The task has no queue. Name the queue in the call, or create the task with a TaskDefinition.");
    return options.string("queue");
  }

  public Optional<String> type() {
    return options.find("type", String.class);
  }

  public Optional<String> threadId() {
    return options.find("threadId", String.class);
  }

  public Optional<String> limitKey() {
    return options.find("limitKey", String.class);
  }

  public Optional<String> traceparent() {
    return options.find("traceparent", String.class);
  }

  public Optional<Instant> scheduledAt() {
    return options.find("scheduledAt", Instant.class);
  }

  public Optional<Instant> expiresAt() {
    return options.find("expiresAt", Instant.class);
  }

  public Optional<Duration> delay() {
    return options.find("delayMs", Duration.class);
  }

  public Optional<Duration> maxDelay() {
    return options.find("maxDelayMs", Duration.class);
  }

  public Optional<Duration> ttl() {
    return options.find("ttlMs", Duration.class);
  }

  public Optional<Integer> priority() {
    return options.find("priority", Integer.class);
  }

  public Optional<Integer> maxAttempts() {
    return options.find("maxAttempts", Integer.class);
  }

  public List<String> tags() {
    return options.has("tags") ? options.list("tags", String.class) : List.of();
  }

  public Optional<Backoff> backoff() {
    return options.find("backoff", Json.class).map(Backoff::new);
  }

  public boolean isAwaited() {
    return options.has("awaited");
  }

  public DedupMatch dedupMatch() {
    return DedupMatch.valueOf(
        options.findString("dedupMatch").orElse("task").toUpperCase(Locale.ROOT));
  }

  /** The dedup key, if you set one. */
  public Optional<String> dedupKey() {
    return options.findString("dedupKey");
  }

  /** The dedup window, if you set one. */
  public Optional<Duration> dedupWindow() {
    return options.find("dedupWindowMs", Duration.class);
  }

  /** What a repeated dedup key does. */
  public DedupMode dedupMode() {
    return DedupMode.valueOf(
        options.findString("dedupMode").orElse("keep").toUpperCase(Locale.ROOT));
  }

  String queueOr(String fallback) {
    return options.findString("queue").orElse(fallback);
  }

  /** A traceparent that the producer has set comes first. */
  NewTask tracedBy(@Nullable String traceparent) {
    return traceparent == null || options.has("traceparent") ? this : withTraceparent(traceparent);
  }

  Json encode(String queue, Codec codec) {
    Checks.require(
        queueOr(queue).equals(queue),
        "The task is defined for the queue %s, so it cannot go into %s.",
        queueOr(queue),
        queue);
    Checks.require(
        !options.has("dedupMode") || options.has("dedupKey"), "A dedupMode needs a dedupKey.");
    Checks.require(
        dedupMode() != DedupMode.DEBOUNCE || options.has("delayMs") || options.has("scheduledAt"),
        "A debounce needs a delay.");
    Checks.require(
        dedupMode() == DedupMode.DEBOUNCE || !options.has("maxDelayMs"),
        "A maxDelay needs the dedupMode DEBOUNCE.");
    if (definedType != null && codec instanceof JacksonCodec jackson) {
      jackson.requireTypeInformation(definedType);
    }
    return options
        .copy()
        .put("queue", null)
        .put("traceparent", options.findString("traceparent").orElseGet(Traces::current))
        .put("payload", Json.checked("payload", codec.encode(payload), Checks.PAYLOAD_BYTES));
  }

  NewTask with(String name, @Nullable Object value) {
    return new NewTask(payload, definedType, options.copy().put(name, value));
  }

  /** Equal tasks have equal payloads and the same options, so that a mock can match them. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NewTask task
        && Objects.equals(payload, task.payload)
        && options.equals(task.options);
  }

  @Override
  public int hashCode() {
    return Objects.hash(payload, options);
  }

  /** Leaves out the payload, which may be confidential. */
  @Override
  public String toString() {
    return "NewTask" + options;
  }
}
