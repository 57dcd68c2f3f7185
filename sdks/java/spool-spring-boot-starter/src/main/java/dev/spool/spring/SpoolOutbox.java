package dev.spool.spring;

import dev.spool.client.NewTask;
import java.util.List;

/**
 * Enqueues tasks in the current transaction. The bean needs {@code spool.outbox.enabled=true}.
 *
 * <p>The outbox warns when it writes to a database that its relay does not read, as with a routing
 * data source. It cannot detect routing between PostgreSQL schemas.
 *
 * <p>In a test without Spring, pass the {@code enqueue} method of a {@link
 * dev.spool.client.FakeSpool} wherever an outbox is needed, as {@code spool::enqueue}.
 */
@FunctionalInterface
public interface SpoolOutbox {
  /**
   * Writes a task, which reaches Spool exactly if the transaction commits.
   *
   * <p>The call needs a writable JDBC or JPA transaction on the outbox's data source. JTA and R2DBC
   * are not supported.
   *
   * <p>If a {@code @TransactionalEventListener} enqueues a task, set the listener's phase to {@code
   * BEFORE_COMMIT}. In the default phase the outbox refuses the call, and Spring only logs the
   * exception.
   *
   * <p>To enqueue in {@code TransactionSynchronization.afterCommit}, begin a new transaction with
   * {@code REQUIRES_NEW}. The old transaction has committed, so the outbox refuses to write in it.
   * The outbox can tell that the transaction has committed only if your transaction manager is a
   * bean.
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

  /**
   * Writes any number of tasks in their order, by the rules of {@link #enqueue(String, NewTask)}.
   * The starter's bean checks all tasks before it writes any, and uses one statement for up to
   * 1,000 of them.
   *
   * <p>A statement also ends at about 4 MiB. The exception for an invalid task names the task's
   * index.
   */
  default void enqueueBatch(String queue, List<NewTask> tasks) {
    tasks.forEach(task -> enqueue(queue, task));
  }
}
