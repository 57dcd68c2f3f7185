package dev.spool.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The task that you waited for died or was cancelled. */
public final class TaskFailedException extends SpoolException {
  private static final long serialVersionUID = 1;

  private final String state;
  private final @Nullable String errorType;

  TaskFailedException(String id, String state, Json error) {
    super(
        "task_failed",
        0,
        "Task "
            + id
            + " is "
            + state
            + error.findString("message").map(text -> ": " + text).orElse("."),
        null);
    this.state = state;
    this.errorType = error.findString("type").orElse(null);
  }

  /** The state of the task, such as {@code DEAD} or {@code CANCELLED}. */
  public String state() {
    return state;
  }

  /** The type of the last error. For a Java handler, this is the class of its exception. */
  public Optional<String> errorType() {
    return Optional.ofNullable(errorType);
  }
}
