package dev.spool.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.temporal.ChronoUnit.FOREVER;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;

/** Spool's rules for values, checked early so that a mistake fails in the line that made it. */
final class Checks {
  static final int PAYLOAD_BYTES = 262_144;
  static final int RESULT_BYTES = 65_535;
  static final int PROGRESS_BYTES = 8_192;
  static final int BATCH_ITEMS = 1_000;
  static final Duration MAX_DELAY = Duration.ofDays(400);

  private static final Pattern NAME = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._-]{1,100}");
  private static final Pattern TASK_ID = Pattern.compile("[1-9][0-9]{0,18}");
  private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999Z");

  private Checks() {}

  @SuppressWarnings("AnnotateFormatMethod") // The annotation would be one more dependency.
  static void require(boolean condition, String message, Object... values) {
    if (!condition) {
      throw new IllegalArgumentException(message.formatted(values));
    }
  }

  static <T extends Comparable<T>> T range(String name, T value, T min, T max) {
    requireNonNull(value, name);
    require(
        value.compareTo(min) >= 0 && value.compareTo(max) <= 0,
        "%s must be from %s to %s, but is %s.",
        name,
        min,
        max,
        value);
    return value;
  }

  static String queue(String name) {
    return name("queue", name);
  }

  static String name(String kind, String name) {
    require(
        NAME.matcher(requireNonNull(name, kind)).matches(),
        "\"%s\" is not a %s name. Use 1 to 100 of A-Z, a-z, 0-9, dot, underscore and hyphen.",
        name,
        kind);
    return name;
  }

  static String taskId(String id) {
    require(TASK_ID.matcher(id).matches(), "\"%s\" is not a task id.", id);
    return id;
  }

  static Instant time(String name, Instant time) {
    return range(name, time, Instant.EPOCH, LATEST);
  }

  static String label(String name, String text) {
    plain(name, text);
    range("The length of " + name, text.codePointCount(0, text.length()), 1, 100);
    return text;
  }

  static String key(String name, String text, int maxBytes) {
    plain(name, text);
    range("The number of bytes in " + name, text.getBytes(UTF_8).length, 1, maxBytes);
    return text;
  }

  /** From the least duration to 30 days, for which {@code ChronoUnit.FOREVER} can stand. */
  static Duration upTo30Days(String name, Duration duration, Duration least) {
    Duration longest = Duration.ofDays(30);
    return FOREVER.getDuration().equals(duration) ? longest : range(name, duration, least, longest);
  }

  /** Saturates, so that a timeout of "for ever" can be added to a time. */
  static long millis(String name, Duration duration) {
    require(!duration.isNegative(), "%s must not be negative.", name);
    return Math.min(MILLISECONDS.convert(duration), Time.NEVER);
  }

  private static void plain(String name, String text) {
    require(
        requireNonNull(text, name)
            .codePoints()
            .noneMatch(
                c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE),
        "%s must be well-formed text without control characters.",
        name);
  }
}
