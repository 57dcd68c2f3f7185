package dev.spool.client;

import java.util.stream.Stream;

/** Where a task is in its life. */
public enum TaskState {
  ENQUEUED,
  IN_PROGRESS,
  COMPLETED,
  DEAD,
  RESTARTED,
  FORWARDED,
  CANCELLED,
  /** A state that a later release of Spool has added. */
  UNKNOWN;

  static TaskState of(Json task) {
    String name = task.string("state");
    return Stream.of(values()).filter(state -> state.name().equals(name)).findAny().orElse(UNKNOWN);
  }
}
