package dev.spool.spring;

import dev.spool.client.NewTask;

/** Enqueues tasks in the current transaction. The bean needs {@code spool.outbox.enabled=true}. */
@FunctionalInterface
public interface SpoolOutbox {
  /**
   * Writes a task, which reaches Spool exactly if the transaction commits.
   *
   * @throws IllegalArgumentException if the task is invalid
   * @throws org.springframework.transaction.IllegalTransactionStateException outside a writable
   *     transaction on the outbox's data source
   * @throws org.springframework.dao.DataAccessException if the insert fails
   */
  void enqueue(String queue, NewTask task);

  /** Writes a task of a {@link dev.spool.client.TaskDefinition}. */
  default void enqueue(NewTask task) {
    enqueue(task.queue(), task);
  }
}
