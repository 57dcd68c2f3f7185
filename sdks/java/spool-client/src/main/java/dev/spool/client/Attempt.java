package dev.spool.client;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One call of a handler, in a real worker or in the fake. */
final class Attempt {
  final Cancellation cancellation = new Cancellation();
  final AtomicReference<Json.@Nullable Raw> progress = new AtomicReference<>();
  final Consumer<Json> log;
  private final List<Json> followUps = new ArrayList<>();
  private final boolean stopsAtOnce;
  private boolean ended;

  Attempt(Consumer<Json> log) {
    this(log, false);
  }

  /** With {@code stopsAtOnce}, the handler is called although it is cancelled from the start. */
  Attempt(Consumer<Json> log, boolean stopsAtOnce) {
    this.log = log;
    this.stopsAtOnce = stopsAtOnce;
  }

  synchronized void addFollowUp(Json task) {
    if (ended) {
      throw new IllegalStateException(
          "The handler has returned, so it is too late for a follow-up.");
    }
    followUps.add(task);
  }

  <P> Ending run(
      Json fields, WorkerSettings.Route<P> route, Codec codec, List<WorkerListener> listeners) {
    var task = new Task<P>(fields, codec, route.payloadType(), this);
    tell(listeners, listener -> listener.onStart(task));
    long start = System.nanoTime();
    Ending ending = call(task, route.handler());
    var duration = Duration.ofNanos(System.nanoTime() - start);
    var outcome =
        task.isCancelled()
            ? WorkerListener.Outcome.CANCELLED
            : ending.isFailure() ? WorkerListener.Outcome.FAILED : WorkerListener.Outcome.COMPLETED;
    if (outcome == WorkerListener.Outcome.FAILED) {
      Log.write(
          Level.WARNING, "Attempt " + task.attempt() + " of " + task + " failed.", ending.thrown());
    }
    tell(listeners, listener -> listener.onEnd(task, outcome, duration));
    return ending;
  }

  private <P> Ending call(Task<P> task, Handler<P> handler) {
    Object result;
    cancellation.enter();
    try {
      task.payload();
      task.throwIfCancelled();
      if (stopsAtOnce) {
        cancellation.cancel("The test has interrupted the thread.");
        cancellation.deliver();
      }
      result = Traces.within(task.traceparent().orElse(null), () -> handler.handle(task));
      // An interrupt during the wait below does not reach the work behind a future.
      boolean unfinished = cancellation.isStillInterrupted();
      // Completing now would start the next task of the thread beside the unfinished work.
      if (result instanceof CompletionStage<?> stage) {
        result = stage.toCompletableFuture().join();
      } else if (result instanceof Future<?> future) {
        result = outlast(future);
      }
      if (unfinished) {
        throw new CancellationException("The handler has returned with its interrupt flag set.");
      }
    } catch (Throwable e) {
      return Ending.failure(e);
    } finally {
      synchronized (this) {
        ended = true;
      }
      cancellation.leave();
    }
    var item = new Json().put("followUps", followUps.isEmpty() ? null : followUps);
    try {
      item.put(
          "result",
          result == null
              ? null
              : Json.checked("result", task.codec.encode(result), Checks.RESULT_BYTES));
    } catch (RuntimeException | StackOverflowError e) {
      // The work is done, and a failure would repeat it.
      Log.warn("The result of " + task + " is dropped.", e);
      task.log(Level.WARNING, "The result is dropped. " + e.getMessage());
    }
    return new Ending(item, null);
  }

  /** Ignores interrupts, because the work behind the future would go on. */
  private static @Nullable Object outlast(Future<?> future) throws ExecutionException {
    while (true) {
      try {
        return future.get();
      } catch (InterruptedException expected) {
        // The cancellation is still visible on the task.
      }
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
