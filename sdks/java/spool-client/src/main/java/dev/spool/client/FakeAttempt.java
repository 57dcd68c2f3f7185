package dev.spool.client;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An attempt that a test sets up and then runs. Create one with {@link FakeSpool#prepare}. */
public final class FakeAttempt {
  final List<String> logs = new CopyOnWriteArrayList<>();
  final List<Json.Raw> progress = new CopyOnWriteArrayList<>();
  final Json task;
  private final FakeSpool spool;
  private @Nullable Attempt attempt;
  private boolean cancelled;

  FakeAttempt(FakeSpool spool, Json task) {
    this.spool = spool;
    this.task =
        task.copy()
            .put("attempt", task.number("attempt", 0) + 1)
            .put("leaseExpiresAt", Instant.now().plusSeconds(30).toString());
  }

  /** Sets what {@link Task#attempt} returns. */
  public FakeAttempt attempt(int number) {
    task.put("attempt", Checks.range("attempt", number, 1, 1000));
    return this;
  }

  /** Sets what {@link Task#schedule} returns. */
  public FakeAttempt schedule(String name, Instant dueAt) {
    task.put(
        "schedule",
        new Json().put("name", Checks.name("schedule", name)).put("dueAt", dueAt.toString()));
    return this;
  }

  /**
   * Cancels the handler as the stop of a worker does. Call it before the run, or during the run
   * from any thread, such as from a mock that the handler uses. After the run, {@link
   * FakeSpool.Run#error} is empty only if a real worker would have completed the task.
   */
  public synchronized FakeAttempt cancel() {
    cancelled = true;
    if (attempt != null) {
      attempt.cancellation.cancel("The test has cancelled the handler.");
      attempt.cancellation.deliver();
    }
    return this;
  }

  /** Runs the handler that a worker of the fake has for the task, with its middleware. */
  public FakeSpool.Run run() {
    WorkerSettings worker = spool.workerOf(task);
    return execute(worker.routeOf(task).orElseThrow(), worker.hooks());
  }

  /** Runs this handler, without any middleware. */
  public <P> FakeSpool.Run run(Class<P> payloadType, Handler<P> handler) {
    return execute(
        new WorkerSettings.Route<>(payloadType, handler),
        new WorkerSettings.Hooks(
            spool.codec(), spool.observer(), List.of(), List.of(), new Results()));
  }

  private FakeSpool.Run execute(WorkerSettings.Route<?> route, WorkerSettings.Hooks hooks) {
    Attempt started = begin(hooks);
    var view = new TaskSummary(task, spool.codec());
    change(stored -> stored.put("state", "IN_PROGRESS").put("attempt", view.attempt()));
    Ending ending = started.run(task, route, pause -> task.has("limitKey"));
    Map<String, Object> outcome = ending.item().members();
    change(stored -> stored.put("lease", null));
    if (!ending.isFailure()) {
      change(stored ->
          stored
              .put("state", "COMPLETED")
              .put("error", null)
              .put("result", outcome.get("result"))
              .put("resultError", outcome.get("resultError")));
    } else if (started.hasPaused() || started.cancellation.reason() != null) {
      change(stored -> stored.put("state", "ENQUEUED").put("attempt", view.attempt() - 1));
    } else {
      boolean dies =
          Objects.equals(outcome.get("retryable"), false) || view.attempt() >= view.maxAttempts();
      change(stored ->
          stored.put("state", dies ? "DEAD" : "ENQUEUED").put("error", outcome.get("error")));
      if (dies) {
        FailureLog.died(task, ending);
      }
    }
    return spool.new Run(this, ending);
  }

  private synchronized Attempt begin(WorkerSettings.Hooks hooks) {
    if (attempt != null) {
      throw new IllegalStateException("This attempt has run. Prepare another.");
    }
    attempt =
        new Attempt(
            hooks,
            line -> logs.add(line.string("message")),
            value -> {
              progress.add(value);
              change(stored -> stored.put("lease", new Json().put("progress", value)));
            },
            Thread.interrupted() || cancelled);
    return attempt;
  }

  synchronized boolean hasPaused() {
    return attempt != null && attempt.hasPaused();
  }

  private void change(UnaryOperator<Json> change) {
    spool.tasks.change(task.string("id"), change);
  }
}
