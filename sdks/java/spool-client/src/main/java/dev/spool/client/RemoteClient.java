package dev.spool.client;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The client of a real Spool. */
final class RemoteClient extends SpoolClient {
  private static final int PAGE_SIZE = 200;
  private static final long WAIT_MS = 20_000;
  private static final Set<String> LIVE = Set.of("ENQUEUED", "IN_PROGRESS");

  private final Transport transport;
  private final long timeoutMs;
  private final Retries retries;
  private final RawRequests raw;
  private final EnqueueObserver observer;

  RemoteClient(Transport transport, Codec codec, EnqueueObserver observer, long timeoutMs) {
    super(codec);
    this.observer = observer;
    this.transport = transport;
    this.timeoutMs = timeoutMs;
    retries = new Retries(transport, timeoutMs);
    raw = new RawRequests(transport, retries, codec);
  }

  @Override
  public void putQueue(String queue, Map<String, ?> settings) {
    String path = "queues/" + Checks.queue(queue);
    // Any other map may be a response that is sent back.
    if (settings instanceof QueueSettings && !settings.isEmpty()) {
      new MeantSettings(transport, retries).put(path, settings);
      return;
    }
    var request = transport.request("PUT", path, settings);
    if (settings.isEmpty()) {
      request.header("If-None-Match", "*");
    }
    try {
      retries.send(request, response -> response.string("name"));
    } catch (SpoolException e) {
      if (!e.code().equals("precondition_failed")) {
        throw e;
      }
    }
  }

  @Override
  public void declare(Declarations declarations) {
    new Declarer(transport, retries).apply(declarations, codec());
  }

  @Override
  public void putSchedule(String name, ScheduleSettings settings) {
    new MeantSettings(transport, retries)
        .put(
            "schedules/" + Checks.name("schedule", name), settings.encode(name, codec()).members());
  }

  @Override
  public boolean deleteSchedule(String name) {
    return delete("schedules/" + Checks.name("schedule", name));
  }

  @Override
  public Optional<StoredTask> getTask(String id) {
    try {
      return retries.send(
          transport.get("tasks/" + Checks.taskId(id)),
          task -> Optional.of(new StoredTask(task, codec())));
    } catch (SpoolException e) {
      if (e.isNotFound()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  @Override
  public Stream<TaskSummary> findTasks(TaskQuery query) {
    return Stream.iterate(
            page(query, null),
            Objects::nonNull,
            last -> last.nextCursor().map(cursor -> page(query, cursor)).orElse(null))
        .flatMap(page -> page.tasks().stream());
  }

  @Override
  public boolean deleteTask(String id) {
    return delete("tasks/" + Checks.taskId(id));
  }

  @Override
  public void rescheduleTask(String id, Instant scheduledAt) {
    var body = new Json().put("scheduledAt", Checks.time("scheduledAt", scheduledAt));
    retries.change(transport.request("PATCH", "tasks/" + Checks.taskId(id), body), task -> task);
  }

  @Override
  public String restartDeadTask(String id) {
    Json result =
        retries.send(
            transport.post("dead-tasks/restart", new Json().put("ids", List.of(Checks.taskId(id)))),
            response -> response.results("results", 1).getFirst());
    // The refusal already_restarted has the new id too.
    return result
        .findString("newId")
        .orElseThrow(() ->
            new SpoolException(
                result.string("code"),
                0,
                "Cannot restart task " + id + ". " + result.string("detail"),
                null));
  }

  @Override
  public <R> @Nullable R request(
      String method,
      String path,
      @Nullable Object body,
      Class<R> responseType,
      Object... variables) {
    return raw.send(
        method.toUpperCase(Locale.ROOT),
        RawRequests.expand(path, variables),
        body,
        requireNonNull(responseType, "responseType"));
  }

  @Override
  public boolean hasServer() {
    return true;
  }

  @Override
  public List<Enqueued> enqueueJson(String queue, List<String> tasks) {
    var batch = new Json().put("tasks", tasks.stream().map(Json.Raw::new).toList());
    return transport.send(
        transport.post("queues/" + Checks.queue(queue) + "/tasks/batch", batch),
        timeoutMs,
        response -> Enqueued.allOf(response, tasks.size()));
  }

  @Override
  EnqueueObserver observer() {
    return observer;
  }

  @Override
  Enqueued store(String queue, Json task) {
    return retries.change(transport.post("queues/" + queue + "/tasks", task), Enqueued::new);
  }

  @Override
  <T> T storeBatch(String queue, Json batch, Function<Json, T> reader) {
    return retries.change(transport.post("queues/" + queue + "/tasks/batch", batch), reader);
  }

  @Override
  SpoolWorker start(WorkerSettings settings) {
    return new RemoteWorker(transport, settings).start();
  }

  @Override
  Json awaitEnd(String taskId, long limitMs) {
    long deadline = Time.now() + limitMs;
    int failures = 0;
    SpoolException outage;
    do {
      long waitMs = Math.max(0, Math.min(WAIT_MS, deadline - Time.now()));
      try {
        Optional<Json> ended =
            transport.send(
                transport.get("tasks/" + taskId + "?waitMs=" + waitMs),
                waitMs + 2_000,
                task -> LIVE.contains(task.string("state")) ? Optional.empty() : Optional.of(task));
        if (ended.isPresent()) {
          return ended.get();
        }
        outage = null;
        failures = 0;
      } catch (SpoolException e) {
        if (!e.isTransient()) {
          throw e;
        }
        outage = e;
      }
      // A stopping replica responds without waiting.
      Time.sleep(
          Math.min(outage == null ? 50 : Time.pause(++failures, outage), deadline - Time.now()));
    } while (Time.now() < deadline);
    throw new SpoolException(
        "wait_timeout",
        0,
        "The wait for task "
            + taskId
            + " timed out after "
            + limitMs
            + " ms."
            + (outage == null ? "" : " " + outage.getMessage()),
        outage);
  }

  private boolean delete(String path) {
    try {
      return retries.change(transport.get(path).DELETE(), response -> true);
    } catch (SpoolException e) {
      if (e.isNotFound()) {
        return false;
      }
      throw e;
    }
  }

  private record Page(List<TaskSummary> tasks, Optional<String> nextCursor) {}

  private Page page(TaskQuery query, @Nullable String cursor) {
    var path = new StringBuilder("tasks?limit=" + PAGE_SIZE);
    query
        .filters
        .copy()
        .put("cursor", cursor)
        .members()
        .forEach((name, value) ->
            path.append('&').append(name).append('=').append(Transport.escape(value)));
    return retries.send(
        transport.get(path.toString()),
        page ->
            new Page(
                page.list("items", Json.class).stream()
                    .map(task -> new TaskSummary(task, codec()))
                    .toList(),
                page.findString("nextCursor")));
  }
}
