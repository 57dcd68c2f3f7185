package dev.spool.client;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;

/** Logs failures in the context in which they were thrown, with the fields of their tasks. */
final class FailureLog {
  private static final List<String> FIELDS =
      List.of("id", "queue", "type", "threadId", "attempt", "maxAttempts");

  private FailureLog() {}

  /** Only a warning, because it is not known yet whether Spool will retry the task. */
  static void attemptFailed(Task<?> task, Ending ending) {
    write(
        Level.WARNING,
        "Attempt " + task.attempt() + " of " + task + " failed.",
        task.fields,
        ending);
  }

  static void died(Json task, Ending ending) {
    Json error = ending.item().get("error", Json.class);
    String detail = ending.thrown() == null ? " " + error.string("message") : "";
    write(
        Level.ERROR,
        "Task %s of queue %s died of %s.%s %s"
            .formatted(
                task.string("id"),
                task.string("queue"),
                error.string("type"),
                detail,
                fieldsOf(task)),
        task,
        ending);
  }

  private static Json fieldsOf(Json task) {
    var fields = new Json();
    FIELDS.forEach(name -> fields.put(name, task.members().get(name)));
    return fields;
  }

  private static void write(Level level, String message, Json task, Ending ending) {
    var fields = new HashMap<String, String>();
    fieldsOf(task)
        .members()
        .forEach((name, value) -> fields.put("spool.task." + name, value.toString()));
    try (var ignored = ending.context().with(fields).enter()) {
      Log.write(level, message, ending.thrown());
    } catch (RuntimeException e) {
      // The error of a log handler must not replace the task's error and its choice of a retry.
      System.err.println(message + " The log has failed too: " + e);
    }
  }
}
