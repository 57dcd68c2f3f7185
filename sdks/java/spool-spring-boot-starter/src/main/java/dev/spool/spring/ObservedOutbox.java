package dev.spool.spring;

import dev.spool.client.EnqueueObserver;
import dev.spool.client.NewTask;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records each call as one observation, and gives its trace to the tasks. The class is not final,
 * so that Spring can make a proxy or a spy of the bean.
 */
class ObservedOutbox implements SpoolOutbox {
  private final SpoolOutbox rows;
  private final EnqueueObserver observer;

  ObservedOutbox(SpoolOutbox rows, EnqueueObserver observer) {
    this.rows = rows;
    this.observer = observer;
  }

  @Override
  public void enqueue(String queue, NewTask task) {
    observer.around(
        queue,
        trace -> {
          rows.enqueue(queue, traced(task, trace));
          return task;
        });
  }

  @Override
  public void enqueueBatch(String queue, List<NewTask> tasks) {
    observer.around(
        queue,
        trace -> {
          rows.enqueueBatch(queue, tasks.stream().map(task -> traced(task, trace)).toList());
          return tasks;
        });
  }

  private static NewTask traced(NewTask task, @Nullable String trace) {
    return trace == null || task.traceparent().isPresent() ? task : task.withTraceparent(trace);
  }
}
