package dev.spool.spring;

import dev.spool.client.MemoryOutbox;
import dev.spool.client.NewTask;
import dev.spool.client.SpoolClient;
import dev.spool.client.outbox.Outbox;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The outbox of a client without a server, which is a fake or a mock. A test slice without a
 * database has no transaction, so its tasks are enqueued at once.
 */
record TablelessOutbox(SpoolClient client, Outbox checks, @Nullable CurrentTransaction transaction)
    implements SpoolOutbox {
  @Override
  public void enqueue(String queue, NewTask task) {
    Supplier<MemoryOutbox.Row> write =
        () ->
            client
                .memoryOutbox()
                .map(rows -> rows.write(queue, checks.toJson(queue, task)))
                .orElseGet(() -> rowForMock(queue, task));
    if (transaction == null) {
      write.get().commit();
    } else {
      transaction.enlist(write);
    }
  }

  @Override
  public void enqueueBatch(String queue, List<NewTask> tasks) {
    // A mock cannot check a task.
    if (client.memoryOutbox().isPresent()) {
      checks.batchToJson(queue, tasks);
    }
    tasks.forEach(task -> enqueue(queue, task));
  }

  private MemoryOutbox.Row rowForMock(String queue, NewTask task) {
    return new MemoryOutbox.Row() {
      @Override
      public void commit() {
        client.enqueue(queue, task);
      }

      @Override
      public void rollBack() {}
    };
  }
}
