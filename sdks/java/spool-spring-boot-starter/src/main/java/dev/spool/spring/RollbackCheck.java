package dev.spool.spring;

import java.io.InterruptedIOException;
import java.lang.reflect.Method;
import java.nio.channels.ClosedByInterruptException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;

/** Refuses a handler whose transaction would commit when the worker interrupts it. */
final class RollbackCheck {
  private static final Set<Integer> BEGINS_NO_TRANSACTION =
      Set.of(
          TransactionDefinition.PROPAGATION_SUPPORTS,
          TransactionDefinition.PROPAGATION_NOT_SUPPORTED,
          TransactionDefinition.PROPAGATION_NEVER);

  static final class CommitsOnInterruptException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    CommitsOnInterruptException(String name, Exception thrown) {
      super(
          "The handler %s commits half its work if the worker interrupts it, because its transaction does not roll back on %s. Add rollbackFor = Exception.class to its @Transactional, or rollbackOn to Jakarta's."
              .formatted(name, thrown.getClass().getSimpleName()));
    }
  }

  private RollbackCheck() {}

  /** Asks Spring's own rules, which know every kind of annotation and the global rollbackOn. */
  static void require(BeanFactory beans, String name, Class<?> owner, Method method) {
    List<Exception> interruptions =
        List.<Exception>of(
                new InterruptedException(),
                new InterruptedIOException(),
                new ClosedByInterruptException())
            .stream()
            .filter(thrown ->
                Arrays.stream(method.getExceptionTypes()).anyMatch(type -> type.isInstance(thrown)))
            .toList();
    if (interruptions.isEmpty()) {
      return;
    }
    beans.getBeanProvider(TransactionAspectSupport.class).stream()
        .map(TransactionAspectSupport::getTransactionAttributeSource)
        // Other sources belong to pointcuts that may not include this bean.
        .filter(AnnotationTransactionAttributeSource.class::isInstance)
        .map(source -> source.getTransactionAttribute(method, owner))
        .filter(rules -> rules != null && writes(rules))
        .flatMap(rules -> interruptions.stream().filter(thrown -> commitsUnasked(rules, thrown)))
        .findFirst()
        .ifPresent(thrown -> {
          throw new CommitsOnInterruptException(name, thrown);
        });
  }

  /** A handler that saves its progress can ask for the commit, with noRollbackFor. */
  private static boolean commitsUnasked(TransactionAttribute rules, Exception thrown) {
    return !rules.rollbackOn(thrown)
        && !(rules instanceof RuleBasedTransactionAttribute named
            && named.getRollbackRules().stream().anyMatch(rule -> rule.getDepth(thrown) >= 0));
  }

  private static boolean writes(TransactionAttribute rules) {
    return !rules.isReadOnly() && !BEGINS_NO_TRANSACTION.contains(rules.getPropagationBehavior());
  }
}
