package dev.spool.spring;

import dev.spool.client.MemoryOutbox;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Joins the calling thread's transaction on one data source, and throws if there is none. */
final class CurrentTransaction {
  private final DataSource dataSource;
  private final JdbcTemplate jdbc;
  private final TransactionTemplate mandatory;

  CurrentTransaction(DataSource given) {
    var manager = new DataSourceTransactionManager(given);
    // The manager unwraps a TransactionAwareDataSourceProxy.
    dataSource = Objects.requireNonNull(manager.getDataSource());
    jdbc = new JdbcTemplate(dataSource);
    mandatory = new TransactionTemplate(manager);
    mandatory.setPropagationBehavior(TransactionDefinition.PROPAGATION_MANDATORY);
  }

  void execute(ConnectionCallback<?> action) {
    require();
    jdbc.execute(action);
  }

  /** Writes a row that is not in the database, and ends it with the transaction. */
  void enlist(Supplier<MemoryOutbox.Row> write) {
    require();
    MemoryOutbox.Row row = write.get();
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            row.commit();
          }

          @Override
          public void afterCompletion(int status) {
            if (status != STATUS_COMMITTED) {
              row.rollBack();
            }
          }
        });
  }

  private void require() {
    if (!TransactionSynchronizationManager.isActualTransactionActive()) {
      throw refusal("Call it within a @Transactional method, which is called from another bean.");
    }
    if (!TransactionSynchronizationManager.isSynchronizationActive()) {
      throw refusal(
          "This one has ended. Give a @TransactionalEventListener the phase BEFORE_COMMIT.");
    }
    if (CommitWatcher.hasCommitted()) {
      throw refusal(
          "This one has committed. Enqueue before the commit, or begin another with REQUIRES_NEW.");
    }
    if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
      throw refusal("This one is read-only.");
    }
    if (!isJpaTransaction() && !isJdbcTransaction()) {
      throw refusal(
          "This one is no JDBC or JPA transaction on its DataSource. See spool.outbox.data-source.");
    }
  }

  /** A query within a foreign transaction binds a connection too, but with the simple handle. */
  private boolean isJpaTransaction() {
    return TransactionSynchronizationManager.getResource(dataSource)
            instanceof ConnectionHolder holder
        && holder.getConnectionHandle() != null
        && !(holder.getConnectionHandle() instanceof SimpleConnectionHandle);
  }

  private boolean isJdbcTransaction() {
    try {
      mandatory.executeWithoutResult(status -> {});
      return true;
    } catch (IllegalTransactionStateException e) {
      return false;
    }
  }

  private static IllegalTransactionStateException refusal(String advice) {
    return new IllegalTransactionStateException("SpoolOutbox needs a transaction. " + advice);
  }
}
