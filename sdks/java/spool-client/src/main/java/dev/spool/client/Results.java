package dev.spool.client;

import java.util.ArrayList;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns what the outermost middleware returns into the result of a task. A value that cannot be
 * read or encoded becomes a resultError, because the work is done and a failure would repeat it.
 */
final class Results {
  /** A limit, because producers choose types freely. */
  private static final int MAX_WARNED_TYPES = 1_000;

  /** A value that is ready for the codec, or the reason why there is none. */
  record Finished(@Nullable Object value, @Nullable Throwable loss) {}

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
      Log.warn("The stream of " + task + " has a closed source, so its work may not have run.", e);
      return new Finished(null, e);
    }
    var work = DeferredWork.inspect(value);
    ReturnedFailures.throwIfAny(value);
    work.sideFailure()
        .ifPresent(e -> Log.warn("A future in the result of " + task + " has failed.", e));
    work.lazyType().ifPresent(type -> warnOnce(task, type));
    return new Finished(value, null);
  }

  /** The item of an exchange, with the result or the reason why it is missing. */
  static Json completionOf(Task<?> task, Finished result) {
    Throwable loss = result.loss();
    try {
      if (result.value() != null) {
        String text = task.codec.encode(result.value());
        return new Json().put("result", Json.checked("result", text, Checks.RESULT_BYTES));
      }
    } catch (RuntimeException | StackOverflowError e) {
      loss = e;
    }
    if (loss == null) {
      return new Json();
    }
    String message = loss.getMessage();
    return new Json()
        .put(
            "resultError",
            reasonOf(message == null || message.isEmpty() ? loss.toString() : message));
  }

  static String reasonOf(String text) {
    return ErrorText.shorten(text, 1_000);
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
