package dev.spool.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.spool.client.FakeSpool;
import dev.spool.client.NewTask;
import dev.spool.client.TaskView;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.IsolationLevelDataSourceRouter;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.event.TransactionalApplicationListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The rules of transactions. The tests in sdks/test run the outbox on real servers. */
class SpoolOutboxTest {
  private static final NewTask TASK = NewTask.of("charge", 1);

  @AutoConfigurationPackage
  static class Shop {}

  private static ApplicationContextRunner application(String manager) {
    return Applications.with("DataSource", "Transaction", manager)
        .withUserConfiguration(Shop.class)
        .withPropertyValues(
            "spool.url=http://spool.invalid",
            "spool.api-key=key",
            "spool.outbox.enabled=true",
            "spool.outbox.relay.enabled=false",
            // With this pool, a write outside the transaction would be lost silently.
            "spring.datasource.hikari.auto-commit=false");
  }

  private static void assertRefused(SpoolOutbox outbox, String cause) {
    assertThatThrownBy(() -> outbox.enqueue("refused", TASK))
        .isInstanceOf(IllegalTransactionStateException.class)
        .hasMessageContaining(cause);
  }

  @ParameterizedTest
  @CsvSource({
    "DataSourceTransactionManager, JdbcTransactionManager",
    "HibernateJpa, JpaTransactionManager"
  })
  void writesOnlyInItsOwnTransaction(String feature, String managerClass) {
    application(feature)
        .run(context -> {
          var outbox = context.getBean(SpoolOutbox.class);
          var manager = context.getBean(PlatformTransactionManager.class);
          assertThat(manager.getClass().getSimpleName()).isEqualTo(managerClass);
          var jdbc = new JdbcTemplate(context.getBean(DataSource.class));
          jdbc.execute(
              "CREATE TABLE spool_outbox (queue TEXT, thread_id TEXT, task TEXT, created_at_ms BIGINT)");
          var transaction = new TransactionTemplate(manager);
          transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);

          transaction.executeWithoutResult(outer -> {
            outbox.enqueue("undone", TASK);
            transaction.executeWithoutResult(inner -> outbox.enqueue("kept", TASK));
            outbox.enqueueBatch("undone", List.of(TASK, TASK));
            transaction.executeWithoutResult(
                inner -> outbox.enqueueBatch("batch", List.of(TASK, TASK)));
            outer.setRollbackOnly();
          });
          assertRefused(outbox, "@Transactional");
          assertRefusedAfterTheEnd(outbox, transaction);
          assertNeedsAnotherAfterTheCommit(outbox, transaction);
          var foreign =
              new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:other"));
          new TransactionTemplate(foreign)
              .executeWithoutResult(status -> {
                jdbc.execute("SELECT 1");
                assertRefused(outbox, "spool.outbox.data-source");
              });
          transaction.setReadOnly(true);
          transaction.executeWithoutResult(status -> assertRefused(outbox, "read-only"));

          assertThat(jdbc.queryForList("SELECT queue FROM spool_outbox", String.class))
              .containsExactly("kept", "batch", "batch", "before", "another");
        });
  }

  private static void assertNeedsAnotherAfterTheCommit(
      SpoolOutbox outbox, TransactionTemplate requiresNew) {
    var callback =
        new TransactionSynchronization() {
          @Override
          public int getOrder() {
            return HIGHEST_PRECEDENCE;
          }

          @Override
          public void beforeCommit(boolean readOnly) {
            outbox.enqueue("before", TASK);
          }

          @Override
          public void afterCommit() {
            assertRefused(outbox, "REQUIRES_NEW");
            requiresNew.executeWithoutResult(status -> outbox.enqueue("another", TASK));
            assertRefused(outbox, "REQUIRES_NEW");
          }
        };
    requiresNew.executeWithoutResult(
        status -> TransactionSynchronizationManager.registerSynchronization(callback));
  }

  private static void assertRefusedAfterTheEnd(
      SpoolOutbox outbox, TransactionTemplate transaction) {
    var error = new AtomicReference<Throwable>();
    var listener =
        TransactionalApplicationListener.<String>forPayload(
            queue -> error.set(catchThrowable(() -> outbox.enqueue(queue, TASK))));
    transaction.executeWithoutResult(
        status -> listener.onApplicationEvent(new PayloadApplicationEvent<>(outbox, "late")));
    assertThat(error.get()).hasMessageContaining("BEFORE_COMMIT");
  }

  @Test
  void givesTheFakeOnlyValidTasksThatCommit() {
    application("DataSourceTransactionManager")
        .withUserConfiguration(FakeSpoolConfiguration.class)
        .withPropertyValues("spool.outbox.relay.enabled=true")
        .run(context -> {
          var outbox = context.getBean(SpoolOutbox.class);
          var transaction = context.getBean(TransactionTemplate.class);
          transaction.executeWithoutResult(status -> {
            outbox.enqueue("q", NewTask.of(2));
            status.setRollbackOnly();
          });
          transaction.executeWithoutResult(status -> {
            outbox.enqueue("q", TASK);
            outbox.enqueueBatch("q", List.of(NewTask.of(3), NewTask.of(4)));
            var invalid = List.of(TASK, TASK.withDedupMode(NewTask.DedupMode.REPLACE));
            assertThatIllegalArgumentException()
                .isThrownBy(() -> outbox.enqueueBatch("q", invalid))
                .withMessageStartingWith("tasks[1]: ");
            assertThatIllegalArgumentException().isThrownBy(() -> outbox.enqueue("a b", TASK));
            assertThatIllegalArgumentException()
                .isThrownBy(() -> outbox.enqueue("q", NewTask.of("x".repeat(262_144))));
            assertThatIllegalArgumentException()
                .isThrownBy(() ->
                    outbox.enqueue(
                        "q", TASK.withDedupKey("k").withDedupMode(NewTask.DedupMode.REPLACE)));
          });

          assertRefused(outbox, "@Transactional");
          assertThat(context.getBeanProvider(RelayLifecycle.class).getIfAvailable()).isNull();
          assertThat(context.getBean(FakeSpool.class).enqueued("q", Integer.class))
              .map(TaskView::payload)
              .containsExactly(1, 3, 4);
        });
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void reportsARoutingDataSourceBehindAProxy(boolean isRouting) {
    var plain = new DriverManagerDataSource("jdbc:h2:mem:routed");
    var routing = new IsolationLevelDataSourceRouter();
    routing.setTargetDataSources(Map.of());
    routing.setDefaultTargetDataSource(plain);
    routing.afterPropertiesSet();
    application("DataSourceTransactionManager")
        .withBean(
            DataSource.class, () -> new LazyConnectionDataSourceProxy(isRouting ? routing : plain))
        .withPropertyValues("spool.outbox.relay.enabled=true")
        .run(context ->
            assertThat(
                    context
                        .getBean(RelayLifecycle.class)
                        .healthDetails()
                        .containsKey("relay:routing"))
                .isEqualTo(isRouting));
  }

  @ParameterizedTest
  @CsvSource({
    "table=a;b, 1 to 50 characters",
    "dedup-window=59s, 1 minute to 30 days",
    "data-source=absent, absent",
    "create-table=true, not H2"
  })
  void refusesAnInvalidSetting(String setting, String cause) {
    application("DataSourceTransactionManager")
        .withPropertyValues("spool.outbox." + setting)
        .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining(cause));
  }
}
