package dev.spool.client;

import java.util.Optional;

/** A task at the moment when you read it, without its payload and result. */
public class TaskSummary extends TaskFields {
  private final TaskState state;

  TaskSummary(Json fields, Codec codec) {
    super(fields, codec);
    state = TaskState.of(fields);
  }

  public TaskState state() {
    return state;
  }

  /** How many attempts have started. */
  public int attempt() {
    return (int) fields.number("attempt", 0);
  }

  /** The latest value that the handler has reported. Spool keeps it only while the task runs. */
  public <V> Optional<V> progress(Class<V> type) {
    return fields.find("lease", Json.class).flatMap(lease -> decode(lease.raw("progress"), type));
  }

  /** Of the error that the task died of, or of the latest failure of an unfinished task. */
  public Optional<String> errorType() {
    return fields.find("error", Json.class).flatMap(error -> error.findString("type"));
  }

  /** Of the same error as {@link #errorType}. */
  public Optional<String> errorMessage() {
    return fields.find("error", Json.class).flatMap(error -> error.findString("message"));
  }

  /** Why a task that has completed lacks its result, such as that the result was too large. */
  public Optional<String> resultError() {
    return fields.findString("resultError");
  }

  /** The id of the newer task with the same dedup key, which has taken this one's place. */
  public Optional<String> supersededBy() {
    return fields.findString("supersededBy");
  }

  @SuppressWarnings("unchecked") // Class.cast would refuse long.class.
  <V> Optional<V> decode(String json, Class<V> type) {
    return json.equals("null")
        ? Optional.empty()
        : Optional.ofNullable((V) codec.decode(json, type));
  }
}
