package dev.spool.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Tells one handler to stop, without ever reaching the next handler on the same Java thread. */
final class Cancellation {
  private final List<AutoCloseable> actions = new ArrayList<>();
  private final List<CompletableFuture<Void>> startedActions = new ArrayList<>();
  private volatile @Nullable String reason;
  private @Nullable Thread thread;
  private boolean delivered;

  @Nullable String reason() {
    return reason;
  }

  /**
   * Whoever learns of the cancellation has the interrupt too, so a flag that is cleared stays so.
   */
  boolean isNoticed() {
    if (reason == null) {
      return false;
    }
    deliver();
    return true;
  }

  /** Whether the handler, on whose thread this runs, was interrupted and has kept the flag. */
  synchronized boolean isStillInterrupted() {
    return delivered && Thread.currentThread().isInterrupted();
  }

  synchronized void enter() {
    thread = Thread.currentThread();
  }

  /** Waits for actions that are under way, so that they cannot hit the work of the next task. */
  void leave() {
    List<CompletableFuture<Void>> started;
    synchronized (this) {
      // A handler can return before the delivery.
      if (reason != null) {
        deliver();
      }
      thread = null;
      started = List.copyOf(startedActions);
    }
    started.forEach(CompletableFuture::join);
    Thread.interrupted();
  }

  void add(AutoCloseable action) {
    synchronized (this) {
      if (reason == null) {
        actions.add(action);
        return;
      }
    }
    run(action);
  }

  /** Never blocks, although an interrupt can while it closes a channel. */
  void cancel(String why) {
    if (reason == null) {
      reason = why;
      Loop.BACKGROUND.execute(this::deliver);
    }
  }

  synchronized void deliver() {
    if (thread == null || delivered) {
      return;
    }
    delivered = true;
    for (var action : actions) {
      startedActions.add(CompletableFuture.runAsync(() -> run(action), Loop.BACKGROUND));
    }
    thread.interrupt();
  }

  private static void run(AutoCloseable action) {
    try {
      action.close();
    } catch (Throwable e) {
      Log.warn("An onCancel action failed.", e);
    }
  }
}
