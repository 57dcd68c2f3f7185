package dev.spool.client;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which tasks to find. A task must match every part. Immutable. */
public final class TaskQuery {
  static final TaskQuery ALL = new TaskQuery(new Json());

  final Json filters;

  private TaskQuery(Json filters) {
    this.filters = filters;
  }

  public static TaskQuery byTag(String tag) {
    return ALL.with("tag", Checks.key("a tag", tag, 100));
  }

  public static TaskQuery byThread(String threadId) {
    return ALL.with("threadId", Checks.key("threadId", threadId, 255));
  }

  public TaskQuery withQueue(String queue) {
    return with("queue", Checks.queue(queue));
  }

  public TaskQuery withType(String type) {
    return with("type", Checks.label("type", type));
  }

  /** Only tasks in one of these states. By default, a query also finds tasks that have ended. */
  public TaskQuery withStates(TaskState... states) {
    Checks.require(
        states.length > 0 && !List.of(states).contains(TaskState.UNKNOWN),
        "Name at least one state, and not UNKNOWN.");
    return with(
        "state",
        Stream.of(states)
            .distinct()
            .sorted()
            .map(TaskState::name)
            .collect(Collectors.joining(",")));
  }

  private TaskQuery with(String name, String value) {
    return new TaskQuery(filters.copy().put(name, value));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TaskQuery query && filters.equals(query.filters);
  }

  @Override
  public int hashCode() {
    return filters.hashCode();
  }

  @Override
  public String toString() {
    return "TaskQuery" + filters;
  }
}
