package dev.spool.client;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The tasks and outbox rows of a fake. A change replaces a task, so a reader keeps what it has
 * read.
 */
final class FakeTasks implements MemoryOutbox {
  final List<Json> outboxRows = new CopyOnWriteArrayList<>();
  final Map<String, QueueSettings> declaredQueues = new ConcurrentHashMap<>();
  private final Map<String, Json> tasks = new LinkedHashMap<>();
  private final AtomicLong ids = new AtomicLong();

  /** Adds the fields that Spool would add, without storing the task. */
  Json create(String defaultQueue, Json given) {
    Json task = Json.parse(given.toString());
    String id = Long.toString(ids.incrementAndGet());
    String queue = task.findString("queue").orElse(defaultQueue);
    Instant now = Instant.now();
    Instant due =
        task.findString("scheduledAt")
            .map(Instant::parse)
            .orElse(now.plusMillis(task.number("delayMs", 0)));
    if (task.has("maxDelayMs")) {
      due = Collections.min(List.of(due, now.plusMillis(task.number("maxDelayMs", 0))));
    }
    if (task.has("ttlMs")) {
      task.put("expiresAt", due.plusMillis(task.number("ttlMs", 0)).toString());
    }
    if (!task.has("maxAttempts")) {
      task.put(
          "maxAttempts",
          declaredQueues.getOrDefault(queue, new QueueSettings()).get("maxAttempts"));
    }
    return task.put("id", id)
        .put("idempotencyKey", "task_" + id + "_" + now.toEpochMilli())
        .put("leaseToken", id)
        .put("queue", queue)
        .put("state", "ENQUEUED")
        .put("enqueuedAt", now.toString())
        .put("scheduledAt", due.toString());
  }

  /** In the queue of its origin, a follow-up inherits the limit key. */
  Json createFollowUp(Json origin, Json given) {
    Json task = create(origin.string("queue"), given).put("followsFrom", origin.string("id"));
    return task.has("limitKey") || !task.string("queue").equals(origin.string("queue"))
        ? task
        : task.put("limitKey", origin.findString("limitKey").orElse(null));
  }

  synchronized Json add(Json task) {
    tasks.put(task.string("id"), task);
    return task;
  }

  synchronized List<Json> all() {
    return List.copyOf(tasks.values());
  }

  synchronized Optional<Json> find(String id) {
    return Optional.ofNullable(tasks.get(Checks.taskId(id)));
  }

  Json get(String id) {
    return find(id)
        .orElseThrow(() ->
            new SpoolException("task_not_found", 404, "The fake has no task " + id + ".", null));
  }

  Stream<Json> matching(TaskQuery query) {
    var newestFirst = new ArrayList<>(all());
    Collections.reverse(newestFirst);
    return newestFirst.stream()
        .filter(task ->
            query.filters.members().keySet().stream()
                .allMatch(name -> matches(task, name, query.filters.string(name))));
  }

  private static boolean matches(Json task, String filter, String value) {
    return switch (filter) {
      case "tag" -> task.has("tags") && task.list("tags", String.class).contains(value);
      case "state" -> List.of(value.split(",")).contains(task.string("state"));
      default -> task.findString(filter).equals(Optional.of(value));
    };
  }

  /** Does nothing for a task that is not stored. */
  synchronized void change(String id, UnaryOperator<Json> change) {
    tasks.computeIfPresent(id, (key, task) -> change.apply(task.copy()));
  }

  synchronized boolean delete(String id) {
    return tasks.remove(Checks.taskId(id)) != null;
  }

  Json getEnqueued(String id) {
    Json task = get(id);
    if (TaskState.of(task) != TaskState.ENQUEUED) {
      throw new SpoolException(
          "task_not_enqueued", 409, "Task " + id + " is " + TaskState.of(task) + ".", null);
    }
    return task;
  }

  synchronized void reschedule(String id, Instant time) {
    add(getEnqueued(id).copy().put("scheduledAt", Checks.time("scheduledAt", time).toString()));
  }

  synchronized String restart(String id) {
    Json dead = get(id);
    if (dead.has("restartedAs")) {
      return dead.string("restartedAs");
    }
    if (TaskState.of(dead) != TaskState.DEAD) {
      throw new SpoolException("task_not_found", 0, "Task " + id + " is not dead.", null);
    }
    Json again = dead.copy();
    List.of("attempt", "error", "scheduledAt", "delayMs").forEach(name -> again.put(name, null));
    Json restarted =
        create(dead.string("queue"), again).put("idempotencyKey", dead.string("idempotencyKey"));
    String newId = add(restarted).string("id");
    add(dead.copy().put("state", "RESTARTED").put("restartedAs", newId));
    return newId;
  }

  synchronized void clear() {
    tasks.clear();
    outboxRows.clear();
  }

  @Override
  public Row write(String queue, String task) {
    Json row = create(queue, Json.parse(task));
    outboxRows.add(row);
    return new Row() {
      @Override
      public void commit() {
        add(row);
      }

      @Override
      public void rollBack() {
        outboxRows.remove(row);
      }
    };
  }
}
