package dev.spool.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The delays between the attempts of a task. Immutable. */
public final class Backoff {
  final Json json;

  Backoff(Json json) {
    this.json = json;
  }

  /** Every retry waits equally long, up to a day. */
  public static Backoff fixed(Duration delay) {
    return new Backoff(startingAt(delay).put("type", "fixed"));
  }

  /** Each delay is 1 to 10 times as long as the previous one. */
  public static Backoff exponential(Duration first, double factor) {
    return new Backoff(startingAt(first).put("factor", Checks.range("factor", factor, 1.0, 10.0)));
  }

  /** The longest delay. The default is an hour, or the first delay if that is longer. */
  public Backoff withMax(Duration max) {
    Duration first = json.get("initialMs", Duration.class);
    return new Backoff(json.copy().put("maxMs", Checks.upTo30Days("max", max, first)));
  }

  /** The share of each delay that is random, from 0 to 1. */
  public Backoff withJitter(double jitter) {
    return new Backoff(json.copy().put("jitter", Checks.range("jitter", jitter, 0.0, 1.0)));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Backoff backoff && json.equals(backoff.json);
  }

  @Override
  public int hashCode() {
    return json.hashCode();
  }

  private static Json startingAt(Duration delay) {
    return new Json()
        .put("initialMs", Checks.range("delay", delay, Duration.ZERO, Duration.ofDays(1)));
  }
}
