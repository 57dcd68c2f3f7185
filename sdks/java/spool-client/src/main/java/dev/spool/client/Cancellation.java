package dev.spool.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Tells one handler to stop, without ever reaching the next handler on the same Java thread. */
final class Cancellation {
  private final List<AutoCloseable> actions = new ArrayList<>();
  private final List<CompletableFuture<Void>> startedActions = new ArrayList<>();
  private volatile @Nullable String reason;
  private @Nullable Thread thread;
  private boolean delivered;
  private volatile boolean isHandlerOpen;
  private volatile boolean isHeeded;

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
    if (isHandlerOpen) {
      isHeeded = true;
    }
    deliver();
    return true;
  }

  /** While the handler is not open, a look at the cancellation is only that of a middleware. */
  void setHandlerOpen(boolean isOpen) {
    isHandlerOpen = isOpen;
  }

  /** Runs on the handler's thread, when the handler has returned. */
  synchronized void noteReturn() {
    if (delivered && !HandlerThread.hasMissedInterrupt()) {
      isHeeded = true;
    }
  }

  /** Throws if the handler knows of the cancellation, and so may have left its work. */
  void throwIfHeeded() {
    if (isHeeded) {
      throw new CancellationException(reason);
    }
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
    isHeeded = true;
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
    // An action can end the handler's work, even if a middleware has registered it.
    if (isHandlerOpen && !actions.isEmpty()) {
      isHeeded = true;
    }
    for (var action : actions) {
      startedActions.add(CompletableFuture.runAsync(() -> run(action), Loop.BACKGROUND));
    }
    HandlerThread.deliverTo(thread);
  }

  private static void run(AutoCloseable action) {
    try {
      action.close();
    } catch (Throwable e) {
      Log.warn("An onCancel action failed.", e);
    }
  }
}
