package dev.spool.client.internal;

import java.util.HashSet;
import java.util.Set;

/**
 * Decides which failures of a repeated call are logged: the start of an outage, a new cause, a
 * reminder each minute, and the end. It is not thread-safe.
 */
public final class Outages {
  private static final long MINUTE_MS = 60_000;

  /** What to log for a failure. */
  public enum Line {
    START,
    REMINDER,
    NONE
  }

  private final Set<String> loggedCauses = new HashSet<>();
  private long lastLineMs = Long.MIN_VALUE;
  private long previousLineMs = Long.MIN_VALUE;

  /** Creates the state of a caller that has not failed yet. */
  public Outages() {}

  /** Allows two lines a minute, so that a problem that comes and goes does not flood the log. */
  public Line fail(String cause, long nowMs) {
    long waitsForMs = loggedCauses.contains(cause) ? lastLineMs : previousLineMs;
    if (nowMs < waitsForMs + MINUTE_MS) {
      return Line.NONE;
    }
    Line line = loggedCauses.isEmpty() ? Line.START : Line.REMINDER;
    loggedCauses.add(cause);
    previousLineMs = lastLineMs;
    lastLineMs = nowMs;
    return line;
  }

  /** Returns whether to log the end, which is so if the start was logged. */
  public boolean end() {
    boolean wasLogged = !loggedCauses.isEmpty();
    loggedCauses.clear();
    return wasLogged;
  }
}
