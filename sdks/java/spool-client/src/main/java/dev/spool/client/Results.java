package dev.spool.client;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns what the outermost middleware returns into the result of a task. A value that cannot be
 * read or encoded is dropped, because the work is done and a failure would repeat it.
 */
final class Results {
  /** A limit, because producers choose types freely. */
  private static final int MAX_WARNED_TYPES = 1_000;

  /** A value that is ready for the codec. If it is suspect, the log has a warning about it. */
  record Finished(@Nullable Object value, boolean isSuspect) {}

  private final Set<String> warnedTypes = ConcurrentHashMap.newKeySet();

  /** Reads a stream, and waits for the futures in a collection. */
  Finished finish(Task<?> task, @Nullable Object result) throws Exception {
    Object value;
    var items = new ArrayList<@Nullable Object>();
    try {
      value = Sequences.read(result, items);
    } catch (Exception e) {
      if (task.isCancelled() || !ClosedSources.explain(e, items.isEmpty())) {
        throw e;
      }
      drop(task, e, false);
      return new Finished(null, false);
    }
    var work = DeferredWork.inspect(value);
    work.sideFailure()
        .ifPresent(e -> Log.warn("A future in the result of " + task + " has failed.", e));
    work.lazyType().ifPresent(type -> warnOnce(task, type));
    return new Finished(value, work.lazyType().isPresent());
  }

  static Json.@Nullable Raw encode(Task<?> task, Finished result) {
    try {
      return result.value() == null
          ? null
          : Json.checked("result", task.codec.encode(result.value()), Checks.RESULT_BYTES);
    } catch (RuntimeException | StackOverflowError e) {
      drop(task, e, result.isSuspect());
      return null;
    }
  }

  private static void drop(Task<?> task, Throwable cause, boolean hasWarned) {
    if (!hasWarned) {
      Log.warn("The result of " + task + " is dropped.", cause);
    }
    task.log(Level.WARNING, "The result is dropped. " + cause.getMessage());
  }

  private void warnOnce(Task<?> task, Class<?> lazyType) {
    String type = task.type().orElse("(none)");
    if (warnedTypes.size() < MAX_WARNED_TYPES && warnedTypes.add(type)) {
      Log.warn(
          "The handler of type %s in queue %s has returned a %s, which may be unfinished work. The task completes, and the worker does not run that work. Do it before you return, as with block(), or return a CompletableFuture. If the work is done, return null."
              .formatted(type, task.queue(), lazyType.getName()));
    }
  }
}
