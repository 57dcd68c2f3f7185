package dev.spool.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client for tests without a server. It records enqueues, and runs a handler on your thread when
 * you ask for it. Tasks pass the same checks and codec as with a real client.
 *
 * <p>It does not order, delay, retry or deduplicate tasks. Its workers only register their
 * handlers, and waiting for a task runs the registered handler once.
 *
 * <p>After a {@link PauseLimitKeyException}, a task with a {@code limitKey} is enqueued again and
 * has used no attempt. The fake holds back no other task. Waiting for that task throws with the
 * code {@code wait_timeout}.
 *
 * <p>If you interrupt your thread before a run, the handler is cancelled as by a worker's stop.
 *
 * <p>The calls that read and change tasks work on the recorded tasks, but {@link #request} throws.
 */
public final class FakeSpool extends SpoolClient {
  final FakeTasks tasks = new FakeTasks();
  private final EnqueueObserver observer;
  private final List<SpoolWorker> workers = new CopyOnWriteArrayList<>();
  private final Map<String, ScheduleSettings> schedules = new ConcurrentHashMap<>();

  /** Uses the default codec. */
  public FakeSpool() {
    this(Codec.detect());
  }

  /** Uses your codec. */
  public FakeSpool(Codec codec) {
    this(codec, EnqueueObserver.NONE);
  }

  /** Uses your codec and observer. */
  public FakeSpool(Codec codec, EnqueueObserver observer) {
    super(codec);
    this.observer = observer;
  }

  /**
   * The tasks that were enqueued into a queue and not deleted, in order. The final task of a join
   * follows its batch.
   */
  public <P> List<TaskView<P>> enqueued(String queue, Class<P> payloadType) {
    return viewsOf(inQueue(tasks.all(), queue), payloadType);
  }

  /** The enqueued tasks of one definition. */
  public <P> List<TaskView<P>> enqueued(TaskDefinition<P> definition) {
    return viewsOf(tasks.all(), definition);
  }

  /**
   * The tasks that Spring's outbox has written, in transactions that are open or have committed.
   */
  public <P> List<TaskView<P>> outboxRows(String queue, Class<P> payloadType) {
    return viewsOf(inQueue(tasks.outboxRows, queue), payloadType);
  }

  /** The outbox rows of one definition. */
  public <P> List<TaskView<P>> outboxRows(TaskDefinition<P> definition) {
    return viewsOf(tasks.outboxRows, definition);
  }

  /** The schedules that were put or declared, by name. They never become due. */
  public Map<String, ScheduleSettings> schedules() {
    return Map.copyOf(schedules);
  }

  /** Forgets the tasks and outbox rows. The handlers and schedules stay. */
  public void clear() {
    tasks.clear();
  }

  /** Runs a task of a {@link TaskDefinition} with the handler that a worker of this fake has. */
  public Run run(NewTask task) {
    return prepare(task.queue(), task).run();
  }

  /** Runs a task with the handler that a worker of this fake has for it. */
  public Run run(String queue, NewTask task) {
    return prepare(queue, task).run();
  }

  /**
   * Runs a task with this handler. A task without a definition is in a queue named {@code test}.
   */
  public <P> Run run(NewTask task, Class<P> payloadType, Handler<P> handler) {
    return prepare(task).run(payloadType, handler);
  }

  /** Sets up an attempt. A task without a definition is in a queue named {@code test}. */
  public FakeAttempt prepare(NewTask task) {
    return prepare(task.queueOr("test"), task);
  }

  /** Sets up an attempt of a task that the fake does not store. */
  public FakeAttempt prepare(String queue, NewTask task) {
    return new FakeAttempt(this, tasks.create(Checks.queue(queue), task.encode(queue, codec())));
  }

  /**
   * Sets up the next attempt of an enqueued task. {@link #getTask} shows its progress and outcome.
   */
  public FakeAttempt prepare(String taskId) {
    return new FakeAttempt(this, tasks.getEnqueued(taskId));
  }

  /**
   * Of the settings of a queue, only {@code maxAttempts} has an effect. The fake does not check the
   * values of the settings.
   */
  @Override
  public void declare(Declarations declarations) {
    declarations.queues.forEach(
        (queue, settings) -> tasks.declaredQueues.merge(queue, settings, QueueSettings::and));
    declarations.schedules.forEach(this::putSchedule);
  }

  @Override
  public void putSchedule(String name, ScheduleSettings settings) {
    settings.encode(Checks.name("schedule", name), codec());
    schedules.put(name, settings);
  }

  @Override
  public boolean deleteSchedule(String name) {
    return schedules.remove(Checks.name("schedule", name)) != null;
  }

  @Override
  public Optional<StoredTask> getTask(String id) {
    return tasks.find(id).map(task -> new StoredTask(task, codec()));
  }

  @Override
  public Stream<TaskSummary> findTasks(TaskQuery query) {
    return tasks.matching(query).map(task -> new TaskSummary(task, codec()));
  }

  @Override
  public boolean deleteTask(String id) {
    return tasks.delete(id);
  }

  @Override
  public void rescheduleTask(String id, Instant scheduledAt) {
    tasks.reschedule(id, scheduledAt);
  }

  @Override
  public String restartDeadTask(String id) {
    return tasks.restart(id);
  }

  /** Throws {@link UnsupportedOperationException}. */
  @Override
  public <R> @Nullable R request(
      String method,
      String path,
      @Nullable Object body,
      Class<R> responseType,
      Object... variables) {
    throw new UnsupportedOperationException(
        "The fake cannot answer " + method + " " + path + ". Use a mock or a real Spool.");
  }

  @Override
  public boolean hasServer() {
    return false;
  }

  @Override
  public Optional<MemoryOutbox> memoryOutbox() {
    return Optional.of(tasks);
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
  EnqueueObserver observer() {
    return observer;
  }

  @Override
  Enqueued store(String queue, Json task) {
    return new Enqueued(tasks.add(tasks.create(queue, task)));
  }

  @Override
  <T> T storeBatch(String queue, Json batch, Function<Json, T> reader) {
    var stored =
        batch.list("tasks", Json.class).stream().map(task -> tasks.create(queue, task)).toList();
    stored.forEach(tasks::add);
    var response = new Json().put("tasks", stored);
    batch
        .find("join", Json.class)
        .ifPresent(join ->
            response.put(
                "join", new Json().put("id", store(queue, join.get("task", Json.class)).id())));
    return reader.apply(response);
  }

  @Override
  Json awaitEnd(String taskId, long timeoutMs) {
    Json task = tasks.get(taskId);
    if (TaskState.of(task) == TaskState.ENQUEUED || TaskState.of(task) == TaskState.IN_PROGRESS) {
      var attempt = new FakeAttempt(this, task);
      Ending ending = attempt.run().ending;
      if (attempt.hasPaused()) {
        throw new SpoolException(
            "wait_timeout",
            0,
            "Task " + taskId + " has paused its limitKey, and the fake runs it only once.",
            ending.thrown());
      }
      if (ending.isFailure()) {
        tasks.change(
            taskId,
            failed ->
                failed.put("state", "DEAD").put("error", ending.item().get("error", Json.class)));
      }
      return ending.item().copy().put("state", ending.isFailure() ? "DEAD" : "COMPLETED");
    }
    return task;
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

  WorkerSettings workerOf(Json task) {
    for (SpoolWorker worker : workers) {
      var route = worker.settings.routeOf(task);
      if (worker.queue().equals(task.string("queue")) && route.isPresent()) {
        return worker.settings;
      }
    }
    throw new IllegalStateException(
        "No worker of queue "
            + task.string("queue")
            + " has a handler for "
            + task.findString("type").map(type -> "the type " + type).orElse("tasks without a type")
            + ".");
  }

  private static List<Json> inQueue(List<Json> stored, String queue) {
    return stored.stream().filter(task -> task.string("queue").equals(queue)).toList();
  }

  private <P> List<TaskView<P>> viewsOf(List<Json> stored, TaskDefinition<P> definition) {
    return viewsOf(inQueue(stored, definition.queue()), definition.payloadType()).stream()
        .filter(task -> task.type().equals(Optional.of(definition.type())))
        .toList();
  }

  private <P> List<TaskView<P>> viewsOf(List<Json> stored, Class<P> payloadType) {
    return stored.stream().map(task -> new TaskView<P>(task, codec(), payloadType)).toList();
  }

  /** What one call of a handler did. */
  public final class Run {
    private final FakeAttempt attempt;
    private final Ending ending;
    private final List<Json> followUps;

    Run(FakeAttempt attempt, Ending ending) {
      this.attempt = attempt;
      this.ending = ending;
      followUps =
          ending.item().has("followUps")
              ? ending.item().list("followUps", Json.class).stream()
                  .map(next -> tasks.createFollowUp(attempt.task, next))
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

    /** Every value that the handler reported as its progress, in order. */
    @SuppressWarnings("unchecked") // Class.cast would refuse long.class.
    public <V> List<V> progress(Class<V> type) {
      return attempt.progress.stream()
          .map(value -> (V) codec().decode(value.text(), type))
          .toList();
    }

    /** The lines that the handler added to the log of the task. */
    public List<String> logs() {
      return List.copyOf(attempt.logs);
    }
  }
}
