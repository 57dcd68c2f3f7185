package dev.spool.client;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks Spool for tasks, and gives back those that the worker will not run or never received. */
final class Claims {
  static final int MAX_TASKS = 500;
  // Short enough that a dequeue whose response hangs is cancelled before a default lease ends.
  private static final long WAIT_MS = 15_000;
  private static final long CALL_MS = 10_000;
  private static final long USUAL_TIMEOUT_MS = 30_000;
  private static final int MAX_PATIENT_CANCELS = 8;

  private record Answer<T>(T value, List<Lease> leases) {}

  final String workerId;
  private final Transport transport;
  private final String queue;
  private final Supplier<WorkerSettings> currentSettings;
  private final OutageLog outage;
  private final Consumer<Lease> onLease;
  private final Runnable onChange;
  private final @Nullable Long ownTimeoutMs;
  private volatile @Nullable SpoolException problem;
  private @Nullable Runnable abortPoll;
  private boolean pausing;
  private int failures;
  private int asked;
  private int givingBack;
  private long requests;
  private long latestTimeoutMs;

  Claims(
      Transport transport,
      Supplier<WorkerSettings> currentSettings,
      OutageLog outage,
      Consumer<Lease> onLease,
      Runnable onChange) {
    WorkerSettings settings = currentSettings.get();
    this.transport = transport;
    this.queue = settings.queue();
    this.currentSettings = currentSettings;
    this.outage = outage;
    this.onLease = onLease;
    this.onChange = onChange;
    workerId = Optional.ofNullable(settings.workerId()).orElseGet(() -> WorkerIds.take(queue));
    ownTimeoutMs =
        settings.keepaliveTimeout() == null ? null : settings.keepaliveTimeout().toMillis();
  }

  /** How many tasks the open requests can bring. */
  int asked() {
    return asked;
  }

  /** How many dequeues and exchanges have been sent. */
  long requests() {
    return requests;
  }

  boolean isIdle() {
    return asked == 0 && givingBack == 0;
  }

  Optional<SpoolException> problem() {
    return Optional.ofNullable(problem);
  }

  /** Waits for tasks, unless a dequeue is already open. */
  void poll(int max) {
    if (abortPoll != null || pausing) {
      return;
    }
    // After a failure, a call that does not wait shows at once that Spool is back.
    long waitMs = problem == null ? WAIT_MS : 0;
    abortPoll =
        send(
            "dequeue",
            dequeue(max).put("waitMs", waitMs),
            max,
            waitMs + CALL_MS,
            response -> response.list("tasks", Json.class).isEmpty(),
            empty -> {
              abortPoll = null;
              // A stopping replica responds without waiting.
              if (empty) {
                pause(100);
              }
            },
            failure -> {
              abortPoll = null;
              outage.failed(this, "get tasks, and keeps trying", failure);
              problem = failure;
              pause(Time.pause(++failures, failure));
            });
  }

  void abortPoll() {
    if (abortPoll != null) {
      abortPoll.run();
      abortPoll = null;
    }
  }

  <T> void exchange(
      Json body,
      int max,
      long timeoutMs,
      Function<Json, T> reader,
      Consumer<T> onSuccess,
      Consumer<SpoolException> onFailure) {
    send(
        "exchange",
        body.put("dequeue", max > 0 ? dequeue(max) : null),
        max,
        timeoutMs,
        reader,
        onSuccess,
        onFailure);
  }

  void release(Lease lease) {
    giveBack(
        "tasks/release",
        new Json().put("items", List.of(lease.identify(new Json()))),
        response -> response.results("results", 1),
        lease.timeoutMs + Repeats.MAX_OUTAGE_MS);
  }

  private Json dequeue(int max) {
    WorkerSettings settings = currentSettings.get();
    return new Json()
        .put("workerId", workerId)
        .put("max", max)
        .put("keepaliveTimeoutMs", ownTimeoutMs)
        .put("types", settings.others() == null ? settings.routes().keySet() : null);
  }

  private void pause(long millis) {
    pausing = true;
    Loop.after(
        millis,
        () -> {
          pausing = false;
          onChange.run();
        });
  }

  private <T> Runnable send(
      String action,
      Json body,
      int max,
      long timeoutMs,
      Function<Json, T> reader,
      Consumer<T> onSuccess,
      Consumer<SpoolException> onFailure) {
    String id = UUID.randomUUID().toString();
    // An aborted call can still respond or fail, and only its first end counts.
    var open = new AtomicBoolean(true);
    Consumer<Runnable> end =
        step -> {
          if (open.getAndSet(false)) {
            asked -= max;
            onChange.run();
            step.run();
          }
        };
    asked += max;
    long request = ++requests;
    Runnable abort =
        Loop.call(
            () -> post(action, body, id, timeoutMs, reader),
            answer ->
                end.accept(() -> {
                  onSuccess.accept(answer.value());
                  if (max > 0) {
                    accept(answer.leases(), request);
                  }
                }),
            failure ->
                end.accept(() -> {
                  if (max > 0 && failure.mayHaveTakenEffect()) {
                    cancel(id);
                  }
                  onFailure.accept(failure);
                }));
    return () ->
        end.accept(() -> {
          abort.run();
          cancel(id);
        });
  }

  private <T> Answer<T> post(
      String action, Json body, String id, long timeoutMs, Function<Json, T> reader) {
    var request =
        transport.post("queues/" + queue + "/" + action, body).header("Spool-Dequeue-Id", id);
    long sentAt = Time.now();
    return transport.send(
        request,
        timeoutMs,
        response ->
            new Answer<>(
                reader.apply(response),
                response.list("tasks", Json.class).stream()
                    .map(task -> new Lease(task, response, sentAt))
                    .toList()));
  }

  private void accept(List<Lease> leases, long request) {
    outage.clear(this);
    outage.succeeded();
    problem = null;
    failures = 0;
    for (Lease lease : leases) {
      latestTimeoutMs = lease.timeoutMs;
      lease.request = request;
      onLease.accept(lease);
    }
  }

  private void cancel(String id) {
    long leaseMs =
        Math.max(ownTimeoutMs == null ? USUAL_TIMEOUT_MS : ownTimeoutMs, latestTimeoutMs);
    // Only the first calls of an outage can have leased tasks, and the others must not pile up.
    boolean isPatient = givingBack < MAX_PATIENT_CANCELS;
    giveBack(
        "queues/" + queue + "/cancel-dequeues",
        new Json().put("dequeueIds", List.of(id)),
        response -> response.list("releasedIds", String.class),
        isPatient ? leaseMs + Repeats.MAX_OUTAGE_MS : Math.min(leaseMs, 120_000));
  }

  /** Repeats a release or a cancel until the response is Spool's, and not a gateway's. */
  private void giveBack(String path, Json body, Function<Json, ?> reader, long withinMs) {
    givingBack++;
    repeat(path, body, reader, Time.now() + withinMs, 1);
  }

  private void repeat(String path, Json body, Function<Json, ?> reader, long deadline, int tries) {
    Runnable done =
        () -> {
          givingBack--;
          onChange.run();
        };
    Loop.call(
        () -> transport.send(transport.post(path, body), CALL_MS, reader),
        response -> done.run(),
        failure -> {
          if (failure.isTransient() && Time.now() < deadline) {
            Loop.after(
                Time.pause(tries, failure), () -> repeat(path, body, reader, deadline, tries + 1));
          } else {
            done.run();
          }
        });
  }
}
