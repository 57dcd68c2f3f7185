package dev.spool.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client for tests without a server. It records enqueues, and runs a handler on your thread when
 * you ask for it. Tasks pass the same checks and codec as with a real client.
 *
 * <p>It does not order, delay, retry or deduplicate tasks. Its workers only register their
 * handlers, and waiting for a task runs the registered handler once.
 *
 * <p>If you interrupt your thread before a run, the handler is cancelled as by a worker's stop.
 */
public final class FakeSpool extends SpoolClient {
  private final List<Json> tasks = new CopyOnWriteArrayList<>();
  private final List<SpoolWorker> workers = new CopyOnWriteArrayList<>();
  private final Map<String, Run> awaited = new ConcurrentHashMap<>();
  private final AtomicLong ids = new AtomicLong();

  /** Uses the default codec. */
  public FakeSpool() {
    this(Codec.detect());
  }

  /** Uses your codec. */
  public FakeSpool(Codec codec) {
    super(codec);
  }

  /**
   * The tasks that were enqueued into a queue, in order. The final task of a join follows its
   * batch.
   */
  public <P> List<TaskView<P>> enqueued(String queue, Class<P> payloadType) {
    return viewsOf(
        tasks.stream().filter(task -> task.string("queue").equals(queue)).toList(), payloadType);
  }

  /** Forgets the enqueued tasks. The handlers stay. */
  public void clear() {
    tasks.clear();
    awaited.clear();
  }

  /** Runs a task with the handler that a worker of this fake has for it. */
  public Run run(String queue, NewTask task) {
    return dispatch(stored(Checks.queue(queue), task.encode(codec())));
  }

  /** Runs a task with this handler, in a queue named {@code test}. */
  public <P> Run run(NewTask task, Class<P> payloadType, Handler<P> handler) {
    return new Run(
        stored("test", task.encode(codec())),
        new WorkerSettings.Route<>(payloadType, handler),
        List.of());
  }

  @Override
  public void putQueue(String queue, Map<String, ?> settings) {
    Checks.queue(queue);
  }

  @Override
  public List<Enqueued> enqueueJson(String queue, List<String> batch) {
    return batch.stream().map(task -> store(queue, Json.parse(task))).toList();
  }

  @Override
  Enqueued store(String queue, Json task) {
    Json stored = stored(queue, task);
    tasks.add(stored);
    return new Enqueued(stored);
  }

  @Override
  <T> T storeBatch(String queue, Json batch, Function<Json, T> reader) {
    var stored = batch.list("tasks", Json.class).stream().map(task -> stored(queue, task)).toList();
    tasks.addAll(stored);
    var response = new Json().put("tasks", stored);
    batch
        .find("join", Json.class)
        .ifPresent(
            join ->
                response.put(
                    "join", new Json().put("id", store(queue, join.get("task", Json.class)).id())));
    return reader.apply(response);
  }

  @Override
  Json awaitEnd(String taskId, long timeoutMs) {
    Run run = awaited.get(taskId);
    if (run == null) {
      run =
          dispatch(
              tasks.stream()
                  .filter(task -> task.string("id").equals(taskId))
                  .findAny()
                  .orElseThrow(
                      () ->
                          new SpoolException(
                              "task_not_found",
                              404,
                              "The fake has no task " + taskId + ".",
                              null)));
      awaited.put(taskId, run);
    }
    return run.ending.item().copy().put("state", run.ending.isFailure() ? "DEAD" : "COMPLETED");
  }

  @Override
  SpoolWorker start(WorkerSettings settings) {
    var worker =
        new SpoolWorker(settings) {
          @Override
          public int running() {
            return 0;
          }

          @Override
          public State state() {
            return workers.contains(this) ? State.RUNNING : State.STOPPED;
          }

          @Override
          public Optional<SpoolException> problem() {
            return Optional.empty();
          }

          @Override
          public CompletableFuture<Boolean> stopAsync(Duration timeout) {
            workers.remove(this);
            return CompletableFuture.completedFuture(true);
          }
        };
    workers.add(worker);
    return worker;
  }

  private Run dispatch(Json task) {
    for (SpoolWorker worker : workers) {
      var route = worker.settings.routeOf(task);
      if (worker.queue().equals(task.string("queue")) && route.isPresent()) {
        return new Run(task, route.get(), worker.settings.listeners());
      }
    }
    throw new IllegalStateException(
        "No worker of queue "
            + task.string("queue")
            + " has a handler for "
            + task.findString("type").map(type -> "the type " + type).orElse("tasks without a type")
            + ".");
  }

  /** Adds the fields that Spool would add. */
  private Json stored(String queue, Json given) {
    Json task = Json.parse(given.toString());
    String id = Long.toString(ids.incrementAndGet());
    Instant now = Instant.now();
    Instant due =
        task.findString("scheduledAt")
            .map(Instant::parse)
            .orElse(now.plusMillis(task.number("delayMs", 0)));
    if (task.has("ttlMs")) {
      task.put("expiresAt", due.plusMillis(task.number("ttlMs", 0)).toString());
    }
    return task.put("id", id)
        .put("leaseToken", id)
        .put("queue", task.findString("queue").orElse(queue))
        .put("enqueuedAt", now.toString())
        .put("scheduledAt", due.toString());
  }

  private <P> List<TaskView<P>> viewsOf(List<Json> stored, Class<P> payloadType) {
    return stored.stream().map(task -> new TaskView<P>(task, codec(), payloadType)).toList();
  }

  /** What one call of a handler did. */
  public final class Run {
    private final List<String> logs = new CopyOnWriteArrayList<>();
    private final Ending ending;
    private final List<Json> followUps;

    private Run(Json task, WorkerSettings.Route<?> route, List<WorkerListener> listeners) {
      ending =
          new Attempt(line -> logs.add(line.string("message")), Thread.interrupted())
              .run(task, route, codec(), listeners);
      followUps =
          ending.item().has("followUps")
              ? ending.item().list("followUps", Json.class).stream()
                  .map(next -> stored(task.string("queue"), next))
                  .toList()
              : List.of();
    }

    /**
     * The result as a producer would read it, or null if there is none.
     *
     * @throws AssertionError if the handler threw
     */
    public <R> @Nullable R result(Class<R> type) {
      if (ending.isFailure()) {
        throw new AssertionError("The handler threw " + ending.thrown(), ending.thrown());
      }
      return resultOf(ending.item(), type);
    }

    /** What the handler threw, or why a cancelled handler has not completed. */
    public Optional<Throwable> error() {
      return Optional.ofNullable(ending.thrown());
    }

    /** The follow-ups that Spool would enqueue, which are none after a failure. */
    public <P> List<TaskView<P>> followUps(Class<P> payloadType) {
      return viewsOf(followUps, payloadType);
    }

    /** The lines that the handler added to the log of the task. */
    public List<String> logs() {
      return List.copyOf(logs);
    }
  }
}
