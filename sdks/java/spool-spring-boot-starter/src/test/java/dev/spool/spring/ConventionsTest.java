package dev.spool.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import dev.spool.client.FakeSpool;
import dev.spool.client.InvalidPayloadException;
import dev.spool.client.Middleware;
import dev.spool.client.NewTask;
import dev.spool.client.SpoolClient;
import dev.spool.client.Task;
import dev.spool.client.TaskDefinition;
import dev.spool.client.TaskView;
import dev.spool.client.WorkerListener;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Positive;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.support.TransactionTemplate;

class ConventionsTest {
  record Order(@Positive int id) {}

  static final TaskDefinition<Order> DEFINED = TaskDefinition.of("q", "defined", Order.class);

  static class Handlers {
    @SpoolHandler(queue = "#{'${name:Q}'.toLowerCase()}", type = "plain")
    String plain(Order order) {
      String before = MDC.get("user");
      MDC.put("user", "ann");
      return before;
    }

    @SpoolHandler(queue = "q", type = "valid")
    void valid(@Valid Order order) {}

    @SpoolHandler(queue = "q", type = "list")
    void list(Task<List<@Valid Order>> task) {}

    @Bean
    TaskHandler<Order> defined() {
      return TaskHandler.of(DEFINED, task -> task.payload().id());
    }
  }

  private final ApplicationContextRunner application =
      Applications.withFake().withUserConfiguration(Handlers.class);

  @Test
  void validatesPayloads() {
    application.run(context -> {
      var spool = context.getBean(FakeSpool.class);
      var wrong = new Order(-1);
      for (var task :
          List.of(
              NewTask.of("valid", wrong),
              NewTask.of("list", List.of(wrong)),
              DEFINED.task(wrong))) {
        assertThat(spool.run("q", task).error().orElseThrow())
            .isInstanceOf(InvalidPayloadException.class)
            .hasMessageContaining(": id ");
      }
      assertThat(spool.run("q", NewTask.of("plain", wrong)).error()).isEmpty();
      assertThat(spool.run(DEFINED.task(new Order(1))).result(Integer.class)).isEqualTo(1);
    });
  }

  @Test
  void usesListenersMiddlewareAndCustomizersAndForgetsTheMdc() {
    var started = new AtomicInteger();
    application
        .withBean(
            WorkerListener.class,
            () ->
                new WorkerListener() {
                  @Override
                  public void onStart(Task<?> task) {
                    started.incrementAndGet();
                  }
                })
        .withBean(Middleware.class, () -> (task, next) -> "user " + next.call())
        .withBean(SpoolWorkerCustomizer.class, () -> (queue, worker) -> worker.concurrency(3))
        .run(context -> {
          for (int id : List.of(1, 2)) {
            assertThat(
                    context
                        .getBean(FakeSpool.class)
                        .run("q", NewTask.of("plain", new Order(id)))
                        .result(String.class))
                .isEqualTo("user null");
          }
          assertThat(started).hasValue(2);
          assertThat(context.getBean(WorkerLifecycle.class).workers().get("q").concurrency())
              .isEqualTo(3);
        });
  }

  @Test
  void givesAMockTheTasksOfTheOutboxAtTheCommit() {
    var client = mock(SpoolClient.class);
    Applications.with("DataSource", "DataSourceTransactionManager", "Transaction")
        .withUserConfiguration(Handlers.class)
        .withBean(SpoolClient.class, () -> client)
        .withPropertyValues("spool.outbox.enabled=true", "spool.outbox.create-table=true")
        .run(context ->
            context
                .getBean(TransactionTemplate.class)
                .executeWithoutResult(status ->
                    context.getBean(SpoolOutbox.class).enqueue(DEFINED.task(new Order(1)))));
    verify(client).enqueue("q", DEFINED.task(new Order(1)));
  }

  @Test
  void theFakeNeedsNoAutoConfigurationAndNoDatabase() {
    new ApplicationContextRunner()
        .withUserConfiguration(FakeSpoolConfiguration.class)
        .withPropertyValues(
            "spool.outbox.enabled=true", "spring.jackson.property-naming-strategy=UPPER_CAMEL_CASE")
        .run(context -> {
          context.getBean(SpoolOutbox.class).enqueue(DEFINED.task(new Order(1)));
          assertThat(context.getBean(FakeSpool.class).outboxRows("q", Object.class))
              .map(TaskView::payload)
              .containsExactly(Map.of("Id", 1));
        });
  }

  @Test
  void namesAMissingSslBundle() {
    Applications.with("Ssl")
        .withPropertyValues(
            "spool.url=https://spool.invalid", "spool.api-key=key", "spool.ssl.bundle=absent")
        .run(context ->
            assertThat(context).getFailure().hasMessageContainingAll("spool.ssl.bundle", "absent"));
  }
}
