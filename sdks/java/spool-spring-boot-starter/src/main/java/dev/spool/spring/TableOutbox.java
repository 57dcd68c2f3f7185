package dev.spool.spring;

import dev.spool.client.NewTask;
import dev.spool.client.outbox.Outbox;
import java.util.List;

/** Writes to the outbox table in the current transaction. */
record TableOutbox(Outbox outbox, CurrentTransaction transaction) implements SpoolOutbox {
  @Override
  public void enqueue(String queue, NewTask task) {
    transaction.execute(connection -> {
      outbox.enqueue(connection, queue, task);
      return null;
    });
  }

  @Override
  public void enqueueBatch(String queue, List<NewTask> tasks) {
    transaction.execute(connection -> {
      outbox.enqueueBatch(connection, queue, tasks);
      return null;
    });
  }
}
