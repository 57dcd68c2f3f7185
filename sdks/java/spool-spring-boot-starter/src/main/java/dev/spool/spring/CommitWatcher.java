package dev.spool.spring;

import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Knows whether the thread's transaction has committed. Spring still reports it as active in an
 * {@code afterCommit} callback, although no commit follows a write there.
 */
final class CommitWatcher implements BeanPostProcessor {
  private static final ThreadLocal<Boolean> COMMITTED = new ThreadLocal<>();

  static boolean hasCommitted() {
    return COMMITTED.get() != null;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof AbstractPlatformTransactionManager manager) {
      // The application may have set a list that cannot be changed.
      var listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
      listeners.add(new Listener());
      manager.setTransactionExecutionListeners(listeners);
    }
    return bean;
  }

  /** A listener's own afterCommit comes too late: it follows the application's callbacks. */
  private static final class Listener implements TransactionExecutionListener {
    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
      if (failure == null
          && transaction.isNewTransaction()
          && TransactionSynchronizationManager.isSynchronizationActive()) {
        TransactionSynchronizationManager.registerSynchronization(new FirstCallback());
      }
    }
  }

  private static final class FirstCallback implements TransactionSynchronization, PriorityOrdered {
    private boolean committed;

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
      committed = true;
      COMMITTED.set(true);
    }

    @Override
    public void suspend() {
      COMMITTED.remove();
    }

    @Override
    public void resume() {
      if (committed) {
        COMMITTED.set(true);
      }
    }

    @Override
    public void afterCompletion(int status) {
      COMMITTED.remove();
    }
  }
}
