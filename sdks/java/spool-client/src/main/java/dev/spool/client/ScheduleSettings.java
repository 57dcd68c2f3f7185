package dev.spool.client;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a schedule enqueues, and when. Each {@code with} method returns a copy. Each setting of a
 * schedule has a method, whose name follows the setting without the suffix {@code Ms}.
 */
public final class ScheduleSettings {
  /** What Spool does if the previous task has not finished. */
  public enum Overlap {
    SKIP,
    BUFFER_ONE,
    QUEUE,
    ALLOW
  }

  /** Which missed times Spool makes up for. */
  public enum CatchUp {
    ALL,
    LATEST,
    NONE
  }

  static final Set<String> TASK_OPTIONS =
      Set.of(
          "payload",
          "type",
          "threadId",
          "priority",
          "limitKey",
          "tags",
          "maxAttempts",
          "backoff",
          "ttlMs");

  private final NewTask task;
  private final Json options;

  private ScheduleSettings(NewTask task, Json options) {
    this.task = task;
    this.options = options;
  }

  /** For a task of a {@link TaskDefinition}. */
  public static ScheduleSettings of(NewTask task) {
    return of(task.queue(), task);
  }

  /** Add the times with {@link #withCron} or {@link #withEvery}. */
  public static ScheduleSettings of(String queue, NewTask task) {
    return new ScheduleSettings(
        requireNonNull(task, "task"),
        new Json().put("queue", Checks.queue(queue)).put("specs", List.of()));
  }

  /**
   * Adds the times of a cron expression. The zone must be UTC or have an IANA name. Spool refuses
   * an offset such as {@code +02:00}.
   */
  public ScheduleSettings withCron(String cron, ZoneId zone) {
    // Java calls that zone "Z".
    String name = zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
    return withSpec(new Json().put("cron", requireNonNull(cron, "cron")).put("timeZone", name));
  }

  /** Adds times at a fixed interval, counted from the start of 1970 in UTC. */
  public ScheduleSettings withEvery(Duration interval) {
    return withEvery(interval, Instant.EPOCH);
  }

  /** Adds times at a fixed interval, counted from the anchor. */
  public ScheduleSettings withEvery(Duration interval, Instant anchor) {
    return withSpec(
        new Json()
            .put("everyMs", requireNonNull(interval, "interval"))
            .put("anchor", wholeMillis("anchor", anchor)));
  }

  public ScheduleSettings withStartAt(Instant time) {
    return with("startAt", wholeMillis("startAt", time));
  }

  public ScheduleSettings withEndAt(Instant time) {
    return with("endAt", wholeMillis("endAt", time));
  }

  public ScheduleSettings withJitter(Duration jitter) {
    return with("jitterMs", jitter);
  }

  public ScheduleSettings withOverlap(Overlap overlap) {
    return with(
        "overlap",
        overlap == Overlap.BUFFER_ONE ? "bufferOne" : overlap.name().toLowerCase(Locale.ROOT));
  }

  public ScheduleSettings withCatchUp(CatchUp catchUp) {
    return with("catchUp", catchUp.name().toLowerCase(Locale.ROOT));
  }

  public ScheduleSettings withCatchUpWindow(Duration window) {
    return with("catchUpWindowMs", window);
  }

  /**
   * Runs the latest missed time however late. That is the default, unless a catch-up or its window
   * is set.
   */
  public ScheduleSettings withCatchUpBeyondWindow(boolean beyondWindow) {
    return with("catchUpBeyondWindow", beyondWindow);
  }

  Json encode(String name, Codec codec) {
    Checks.require(
        !options.list("specs", Json.class).isEmpty(),
        "The schedule %s has no times. Call withCron or withEvery.",
        name);
    Json encoded = task.encode(options.string("queue"), codec).put("traceparent", null);
    for (String option : encoded.members().keySet()) {
      Checks.require(
          TASK_OPTIONS.contains(option),
          "The task of the schedule %s cannot have %s.",
          name,
          option);
    }
    return options.copy().put("task", encoded);
  }

  private static Instant wholeMillis(String name, Instant time) {
    return Checks.time(name, time).truncatedTo(ChronoUnit.MILLIS);
  }

  private ScheduleSettings withSpec(Json spec) {
    return with(
        "specs",
        Stream.concat(options.list("specs", Json.class).stream(), Stream.of(spec)).toList());
  }

  private ScheduleSettings with(String name, Object value) {
    return new ScheduleSettings(task, options.copy().put(name, requireNonNull(value, name)));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ScheduleSettings settings
        && task.equals(settings.task)
        && options.equals(settings.options);
  }

  @Override
  public int hashCode() {
    return Objects.hash(task, options);
  }

  @Override
  public String toString() {
    return "ScheduleSettings" + options + " of " + task;
  }
}
