package dev.spool.client;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What happens when all tasks of a batch, and their follow-ups, have ended. Immutable. */
public final class NewJoin {
  private final NewTask finalTask;
  private final @Nullable String queue;
  private final Json options;

  private NewJoin(NewTask finalTask, @Nullable String queue, Json options) {
    this.finalTask = finalTask;
    this.queue = queue;
    this.options = options;
  }

  /** A join that enqueues this final task, which cannot have dedup options or be awaited. */
  public static NewJoin of(NewTask finalTask) {
    return new NewJoin(requireNonNull(finalTask), null, new Json());
  }

  /** The queue of the final task. The default is that of its definition, or else of the batch. */
  public NewJoin withQueue(String queue) {
    return new NewJoin(finalTask, Checks.queue(queue), options);
  }

  /** A name by which people can recognise the join. */
  public NewJoin withName(String name) {
    return new NewJoin(finalTask, queue, options.copy().put("name", Checks.label("name", name)));
  }

  /**
   * By default, the final task follows only if each task has completed, or was deleted while it was
   * dead. Otherwise the join is blocked until an operator acts. With false, it follows however the
   * tasks ended.
   */
  public NewJoin withWaitForDead(boolean wait) {
    return new NewJoin(finalTask, queue, options.copy().put("waitForDead", wait));
  }

  Json encode(String batchQueue, Codec codec, @Nullable String traceparent) {
    String target = queue != null ? queue : finalTask.queueOr(batchQueue);
    Json task = finalTask.tracedBy(traceparent).encode(target, codec);
    for (String option : List.of("dedupKey", "dedupMatch", "dedupWindowMs", "awaited")) {
      Checks.require(!task.has(option), "The final task of a join cannot have %s.", option);
    }
    return options.copy().put("task", task.put("queue", target));
  }
}
