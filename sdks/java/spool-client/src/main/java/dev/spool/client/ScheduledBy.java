package dev.spool.client;

import java.time.Instant;

/** The run of a schedule that enqueued a task. */
public final class ScheduledBy {
  private final Json schedule;

  ScheduledBy(Json schedule) {
    this.schedule = schedule;
  }

  public String name() {
    return schedule.string("name");
  }

  /** When the schedule was due. A late start, jitter or a retry does not change this time. */
  public Instant dueAt() {
    return Instant.parse(schedule.string("dueAt"));
  }
}
