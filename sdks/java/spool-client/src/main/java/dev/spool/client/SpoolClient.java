package dev.spool.client;

import static java.util.Objects.requireNonNull;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Enqueues, reads and changes tasks, and creates workers. A client is thread-safe and needs no
 * closing, so share one in your application. In tests, use a {@link FakeSpool}.
 *
 * <p>A call is repeated during an outage until its timeout, and a repeated enqueue never creates a
 * second task. A failed call throws {@link SpoolException}. An invalid argument throws {@link
 * IllegalArgumentException} before anything is sent.
 */
public abstract class SpoolClient {
  private final Codec codec;

  SpoolClient(Codec codec) {
    this.codec = requireNonNull(codec, "codec");
  }

  /** Starts with the environment variables {@code SPOOL_URL} and {@code SPOOL_API_KEY}. */
  public static Builder builder() {
    return new Builder();
  }

  /**
   * Creates a queue, or replaces all its settings. Pass {@link QueueSettings}, or a map with the
   * names of the REST API. Use a map for a nested setting, and a {@link Duration} or a number for
   * milliseconds. Without settings, an existing queue stays as it is. The key needs the scope
   * {@code admin}.
   */
  public abstract void putQueue(String queue, Map<String, ?> settings);

  /**
   * Creates the queues and schedules that are missing. In the others, it changes only the settings
   * that are named. The key needs the scopes {@code admin} and {@code read}.
   *
   * <p>If the key lacks a scope or a setting is wrong, the call throws a {@link SpoolException}
   * that names the mistake. The declarations that were applied before the error stay in effect. If
   * Spool is down, the call throws after the timeout of the client.
   */
  public abstract void declare(Declarations declarations);

  /**
   * Creates a schedule, or replaces all its settings. A paused schedule stays paused. The key needs
   * the scope {@code admin}.
   */
  public abstract void putSchedule(String name, ScheduleSettings settings);

  /**
   * Returns false if there is no such schedule. The tasks that it has enqueued stay. The key needs
   * the scope {@code admin}.
   */
  public abstract boolean deleteSchedule(String name);

  /** Enqueues a task of a {@link TaskDefinition}. */
  public Enqueued enqueue(NewTask task) {
    return enqueue(task.queue(), task);
  }

  /** Enqueues a task. */
  public Enqueued enqueue(String queue, NewTask task) {
    return observer()
        .around(
            Checks.queue(queue), trace -> store(queue, task.tracedBy(trace).encode(queue, codec)));
  }

  /** Enqueues up to 1,000 tasks. Spool stores either all of them or none. */
  public List<Enqueued> enqueueBatch(String queue, List<NewTask> tasks) {
    Checks.queue(queue);
    return tasks.isEmpty()
        ? List.of()
        : observer()
            .around(
                queue,
                trace ->
                    storeBatch(
                        queue,
                        batchOf(queue, tasks, trace),
                        response -> Enqueued.allOf(response, tasks.size())));
  }

  /** Enqueues 1 to 1,000 tasks, with a final task that follows when they have all completed. */
  public EnqueuedJoin enqueueJoin(String queue, List<NewTask> tasks, NewJoin join) {
    return observer()
        .around(
            Checks.queue(queue),
            trace ->
                storeBatch(
                    queue,
                    batchOf(queue, tasks, trace).put("join", join.encode(queue, codec, trace)),
                    response -> new EnqueuedJoin(response, tasks.size())));
  }

  /**
   * Enqueues a task and then {@linkplain #waitFor waits for it}. If an exception has a {@link
   * SpoolException#taskId()}, the task exists, so do not enqueue it again.
   */
  public <R> @Nullable R enqueueAndWait(
      String queue, NewTask task, Class<R> resultType, Duration timeout) {
    Checks.millis("timeout", timeout);
    return waitFor(enqueue(queue, task.withAwaited(true)).id(), resultType, timeout);
  }

  /**
   * Waits until a task has ended, also through an outage. The key needs the scope {@code read}.
   *
   * <p>To wait again after a timeout, pass the {@link SpoolException#taskId()} of the exception to
   * this method.
   *
   * @return the result, or null if the task has none
   * @throws TaskFailedException if the task died or was cancelled
   * @throws SpoolException with the code {@code wait_timeout} if the time is up. The task goes on.
   *     With the code {@code invalid_result}, the task has completed, but its result is missing or
   *     does not fit. Pass {@code Void.class} if you need no result.
   */
  public <R> @Nullable R waitFor(String taskId, Class<R> resultType, Duration timeout) {
    Checks.taskId(taskId);
    try {
      Json task = awaitEnd(taskId, Checks.millis("timeout", timeout));
      if (!task.string("state").equals("COMPLETED")) {
        throw new TaskFailedException(
            taskId, task.string("state"), task.find("error", Json.class).orElseGet(Json::new));
      }
      return resultOf(task, resultType);
    } catch (SpoolException e) {
      throw e.withTaskId(taskId);
    }
  }

  /**
   * Reads a task in any state. Empty if the task is deleted, or has passed its retention. The key
   * needs the scope {@code read}.
   */
  public abstract Optional<StoredTask> getTask(String id);

  /**
   * Finds tasks, newest first. The stream reads further pages as you consume it. The tasks come
   * without their payloads and results. The key needs the scope {@code read}.
   */
  public abstract Stream<TaskSummary> findTasks(TaskQuery query);

  /**
   * Deletes a task in any state. Returns false if there is no such task. The key needs the scope
   * {@code enqueue}.
   */
  public abstract boolean deleteTask(String id);

  /**
   * Gives a waiting task another time. The key needs the scope {@code enqueue}.
   *
   * @throws SpoolException with the code {@code task_not_enqueued} if the task has started or ended
   */
  public abstract void rescheduleTask(String id, Instant scheduledAt);

  /**
   * Enqueues a dead task again, and returns the id of the new task. A second call returns the same
   * id. The key needs the scope {@code operate}.
   *
   * @throws SpoolException with the code {@code task_not_found} if the task is not dead
   */
  public abstract String restartDeadTask(String id);

  /**
   * Calls any other route, with the key, retries and errors of this client. Each call has its own
   * idempotency key, and is repeated if its response is lost. A POST to a route without such keys
   * is not repeated if it may have taken effect. The client throws instead.
   *
   * @param path such as <code>/v1/threads/{id}/hold</code>, also with a query
   * @param body a map, a record or null. In a map, a {@link Duration} becomes milliseconds, and a
   *     {@code payload} goes through your codec.
   * @param responseType a record with the fields that you need, {@code Map.class}, {@code
   *     String.class} for the text, or {@code Void.class}
   * @param variables the values for the braces in the path, in order. The client encodes them.
   * @return null if the response has no body
   */
  public abstract <R> @Nullable R request(
      String method,
      String path,
      @Nullable Object body,
      Class<R> responseType,
      Object... variables);

  /** Begins to configure a worker for a queue. */
  public SpoolWorker.Builder worker(String queue) {
    return new SpoolWorker.Builder(this, Checks.queue(queue));
  }

  /** The codec for payloads, results and progress values. */
  public Codec codec() {
    return codec;
  }

  /** Checks a task as Spool would, and returns the JSON that an outbox stores. */
  public String toJson(String queue, NewTask task) {
    Checks.queue(queue);
    return task.encode(queue, codec).toString();
  }

  /**
   * Sends tasks from {@link #toJson} as one batch, for a relay. It makes no checks and only one
   * try.
   */
  public abstract List<Enqueued> enqueueJson(String queue, List<String> tasks);

  /** For frameworks: false for a fake or a mock, whose outbox needs no table and no relay. */
  public abstract boolean hasServer();

  /** For frameworks: where a client without a server keeps the rows of an outbox. */
  public Optional<MemoryOutbox> memoryOutbox() {
    return Optional.empty();
  }

  abstract EnqueueObserver observer();

  abstract Enqueued store(String queue, Json task);

  abstract <T> T storeBatch(String queue, Json batch, Function<Json, T> reader);

  abstract Json awaitEnd(String taskId, long timeoutMs);

  abstract SpoolWorker start(WorkerSettings settings);

  @SuppressWarnings("unchecked") // Class.cast would refuse long.class.
  <R> @Nullable R resultOf(Json task, Class<R> type) {
    if (task.has("resultError") && type != Void.class && type != void.class) {
      throw new SpoolException(
          "invalid_result",
          0,
          "The task has completed, but its result is missing. " + task.string("resultError"),
          null);
    }
    String json = task.raw("result");
    try {
      return json.equals("null") ? null : (R) codec.decode(json, type);
    } catch (RuntimeException e) {
      throw new SpoolException(
          "invalid_result",
          0,
          "The task has completed, but its result does not fit "
              + type.getName()
              + ": "
              + e.getMessage(),
          e);
    }
  }

  private Json batchOf(String queue, List<NewTask> tasks, @Nullable String traceparent) {
    Checks.range("The number of tasks", tasks.size(), 1, Checks.BATCH_ITEMS);
    return new Json()
        .put(
            "tasks",
            tasks.stream().map(task -> task.tracedBy(traceparent).encode(queue, codec)).toList());
  }

  /** The options of a client. */
  public static final class Builder {
    private String url = System.getenv().getOrDefault("SPOOL_URL", "");
    private String apiKey = System.getenv().getOrDefault("SPOOL_API_KEY", "");
    private long timeoutMs = 30_000;
    private @Nullable Codec codec;
    private @Nullable HttpClient http;
    private EnqueueObserver observer = EnqueueObserver.NONE;

    private Builder() {}

    /** The address of Spool, such as {@code https://spool.example.com}. */
    public Builder url(String url) {
      this.url = requireNonNull(url, "url");
      return this;
    }

    /** The API key. */
    public Builder apiKey(String apiKey) {
      this.apiKey = requireNonNull(apiKey, "apiKey");
      return this;
    }

    /** How long a call may take with all its retries, up to an hour. The default is 30 seconds. */
    public Builder timeout(Duration timeout) {
      timeoutMs =
          Checks.range("timeout", timeout, Duration.ofMillis(1), Duration.ofHours(1)).toMillis();
      return this;
    }

    /** The default is {@link Codec#detect()}. */
    public Builder codec(Codec codec) {
      this.codec = requireNonNull(codec, "codec");
      return this;
    }

    /**
     * For a proxy or your own certificates. Set its version to HTTP/1.1 for an http address, and
     * give it no executor that handlers can block.
     */
    public Builder httpClient(HttpClient http) {
      this.http = requireNonNull(http, "httpClient");
      return this;
    }

    /** By default, a task carries the current span of OpenTelemetry, and no span is created. */
    public Builder enqueueObserver(EnqueueObserver observer) {
      this.observer = requireNonNull(observer, "observer");
      return this;
    }

    /** Checks the options. The client does not connect until its first call. */
    public SpoolClient build() {
      Checks.require(
          !url.isBlank(), "The address of Spool is missing. Set SPOOL_URL, or call url().");
      String base = url.strip().replaceAll("/+$", "");
      Checks.require(
          base.matches("(?i)https?://[^\\s@?#]+"),
          "The address of Spool must begin with http:// or https://, and have no spaces, credentials or query.");
      URI uri = URI.create(base);
      Checks.require(
          uri.getHost() != null && uri.getPort() <= 65_535,
          "The host or port of %s is invalid. Java allows no underscore in a host name.",
          base);
      Checks.require(
          !apiKey.isBlank(), "The API key is missing. Set SPOOL_API_KEY, or call apiKey().");
      // The JDK would print an invalid header, and with it the key.
      Checks.require(
          apiKey.strip().matches("[!-~]+"),
          "The API key has a space or another character that no key has.");
      // By default, the JDK asks for an upgrade to HTTP/2, which some gateways refuse.
      var client =
          http != null
              ? http
              : HttpClient.newBuilder()
                  .version(HttpClient.Version.HTTP_1_1)
                  .connectTimeout(Duration.ofSeconds(5))
                  .build();
      return new RemoteClient(
          new Transport(base, apiKey.strip(), client),
          codec != null ? codec : Codec.detect(),
          observer,
          timeoutMs);
    }
  }
}
