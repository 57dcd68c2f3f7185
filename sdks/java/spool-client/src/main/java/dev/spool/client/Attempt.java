package dev.spool.client;

import static java.util.Objects.requireNonNullElse;

import dev.spool.client.internal.Choices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One call of a handler, in a real worker or in the fake. */
final class Attempt {
  final Cancellation cancellation = new Cancellation();
  final AtomicReference<Json.@Nullable Raw> progress = new AtomicReference<>();
  final Consumer<Json> log;
  final WorkerSettings.Hooks hooks;
  private final List<Json> followUps = new ArrayList<>();
  private final boolean stopsAtOnce;
  private final Consumer<Json.Raw> onProgress;
  private final AtomicBoolean hasDroppedProgress = new AtomicBoolean();
  private boolean ended;
  private volatile boolean hasPaused;
  private volatile boolean hasFinished;
  private volatile @Nullable ThreadContext atFailure;

  Attempt(WorkerSettings.Hooks hooks, Consumer<Json> log) {
    this(hooks, log, value -> {}, false);
  }

  /** With {@code stopsAtOnce}, the handler is called although it is cancelled from the start. */
  Attempt(
      WorkerSettings.Hooks hooks,
      Consumer<Json> log,
      Consumer<Json.Raw> onProgress,
      boolean stopsAtOnce) {
    this.hooks = hooks;
    this.onProgress = onProgress;
    this.log = log;
    this.stopsAtOnce = stopsAtOnce;
  }

  void report(Json.Raw value) {
    progress.set(value);
    onProgress.accept(value);
  }

  /** A handler can report progress in a loop, so only the first drop gets a warning. */
  void dropProgress(String task, Exception reason) {
    if (!hasDroppedProgress.getAndSet(true)) {
      Log.warn("A progress value of " + task + " is dropped. " + reason.getMessage());
    }
  }

  synchronized void addFollowUp(Json task) {
    if (ended) {
      throw new IllegalStateException(
          "The handler has returned, so it is too late for a follow-up.");
    }
    followUps.add(task);
  }

  /** Whether the handler has paused its limitKey, so that its task goes back to the queue. */
  boolean hasPaused() {
    return hasPaused;
  }

  /**
   * If the handler asks for a pause, {@code pause} waits for Spool's answer and says whether the
   * task goes back to the queue. Only then is it known whether the attempt has failed.
   */
  <P> Ending run(
      Json fields, WorkerSettings.Route<P> route, Predicate<PauseLimitKeyException> pause) {
    // The next task gets the same Java thread.
    try (var ignored = ThreadContext.capture().enter()) {
      return runWithListeners(
          new Task<P>(fields, hooks.codec(), route.payloadType(), this), route.handler(), pause);
    }
  }

  private <P> Ending runWithListeners(
      Task<P> task, Handler<P> handler, Predicate<PauseLimitKeyException> pause) {
    List<WorkerListener> listeners = hooks.listeners();
    tell(listeners, listener -> listener.onStart(task));
    long start = System.nanoTime();
    Ending ending = call(task, handler);
    var duration = Duration.ofNanos(System.nanoTime() - start);
    hasPaused =
        ending.thrown() != null
            && Choices.in(ending.thrown()) instanceof PauseLimitKeyException asked
            && pause.test(asked);
    var outcome =
        cancellation.reason() != null || hasPaused
            ? WorkerListener.Outcome.CANCELLED
            : ending.isFailure() ? WorkerListener.Outcome.FAILED : WorkerListener.Outcome.COMPLETED;
    if (outcome == WorkerListener.Outcome.FAILED) {
      FailureLog.attemptFailed(task, ending);
    } else if (hasPaused) {
      FailureLog.wrappedPause(task, ending);
    }
    tell(listeners, listener -> listener.onEnd(task, outcome, duration));
    return ending;
  }

  private <P> Ending call(Task<P> task, Handler<P> handler) {
    Results.Finished result;
    cancellation.enter();
    try {
      result =
          Traces.within(
              task.traceparent().orElse(null),
              () -> hooks.results().finish(task, proceed(task, handler, 0)));
      // A stream can end early, and a middleware can catch the exception of a cancelled handler.
      if (!hasFinished && cancellation.reason() != null) {
        throw new CancellationException(cancellation.reason());
      }
      cancellation.throwIfHeeded();
    } catch (Throwable e) {
      return Ending.failure(e, requireNonNullElse(atFailure, ThreadContext.EMPTY));
    } finally {
      synchronized (this) {
        ended = true;
      }
      cancellation.leave();
    }
    return new Ending(
        Results.completionOf(task, result)
            .put("followUps", followUps.isEmpty() ? null : followUps));
  }

  private <P> @Nullable Object proceed(Task<P> task, Handler<P> handler, int index)
      throws Exception {
    List<Middleware> middleware = hooks.middleware();
    try {
      return index == middleware.size()
          ? handle(task, handler)
          : DeferredWork.awaited(
              middleware.get(index).around(task, () -> proceed(task, handler, index + 1)));
    } catch (Throwable e) {
      // The outer middleware is about to remove the tenant or trace id that the log should have.
      if (atFailure == null) {
        atFailure = ThreadContext.capture();
      }
      throw e;
    }
  }

  private <P> @Nullable Object handle(Task<P> task, Handler<P> handler) throws Exception {
    task.payload();
    task.throwIfCancelled();
    if (stopsAtOnce) {
      cancellation.cancel("The test has cancelled the handler.");
      cancellation.deliver();
    }
    boolean hasMiddleware = !hooks.middleware().isEmpty();
    cancellation.setHandlerOpen(true);
    try {
      Object result = handler.handle(task);
      // An interrupt during the wait below does not reach the work behind a future.
      cancellation.noteReturn();
      result = DeferredWork.awaited(result);
      if (hasMiddleware) {
        // A transaction or a lock of the middleware must outlast the work, and see its failure.
        result = Sequences.readAhead(result);
        DeferredWork.inspect(result);
        cancellation.throwIfHeeded();
        ReturnedFailures.throwIfAny(result);
      }
      hasFinished = true;
      return result;
    } finally {
      // Without middleware, all code that still runs is the handler's, such as that of its stream.
      cancellation.setHandlerOpen(!hasMiddleware);
    }
  }

  private static void tell(List<WorkerListener> listeners, Consumer<WorkerListener> event) {
    for (var listener : listeners) {
      try {
        event.accept(listener);
      } catch (Throwable e) {
        Log.warn("A worker's listener failed.", e);
      }
    }
  }
}
