package dev.spool.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.spool.client.FakeSpool;
import dev.spool.client.InvalidPayloadException;
import dev.spool.client.NewTask;
import dev.spool.client.SpoolClient;
import dev.spool.client.SpoolWorker;
import dev.spool.client.Task;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

class SpoolHandlerTest {
  record Order(long orderId, BigDecimal total) {}

  private static final Order ORDER = new Order(9007199254740993L, new BigDecimal("19.90"));

  private final ApplicationContextRunner application = Applications.withFake("Jackson");
  private final ApplicationContextRunner transactional =
      Applications.withFake("DataSource", "DataSourceTransactionManager", "Transaction");

  private static String run(BeanFactory beans, String type, Object payload) {
    return beans.getBean(FakeSpool.class).run("q", NewTask.of(type, payload)).result(String.class);
  }

  static class Generic<T> {
    @SpoolHandler(queue = "q", type = "nested")
    String nested(Task<Map<String, List<T>>> task) {
      return task.payload().toString();
    }
  }

  static class Signatures extends Generic<Order> {
    @SpoolHandler(queue = "${shop.queue:q}", type = "${shop.type:both}")
    String both(Task<?> task, Order order) {
      return task.queue() + order;
    }

    @SpoolHandler(queue = "q", type = "primitive")
    String primitive(long id, Task<Long> task) {
      return id + " " + task.payload();
    }

    @SpoolHandler(queue = "q", type = "fail")
    void fail() throws IOException {
      throw new IOException("declined");
    }

    @SpoolHandler(queue = "q")
    String others() {
      return "others";
    }
  }

  @Test
  void passesTypedPayloadsAlsoToLazyBeans() {
    application
        .withInitializer(context ->
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
        .withPropertyValues("shop.type=named")
        .withBean(Signatures.class)
        .run(context -> {
          assertThat(run(context, "named", ORDER)).isEqualTo("q" + ORDER);
          assertThat(run(context, "nested", Map.of("a", List.of(ORDER))))
              .isEqualTo("{a=[" + ORDER + "]}");
          assertThat(run(context, "primitive", 7)).isEqualTo("7 7");
          assertThat(run(context, "unknown", 7)).isEqualTo("others");
          assertThat(context.getBean(FakeSpool.class).run("q", NewTask.of("fail", 1)).error())
              .containsInstanceOf(IOException.class);
        });
  }

  @Transactional
  static class Proxied implements Function<Order, String> {
    @Override
    @SpoolHandler(queue = "q")
    public String apply(Order order) {
      return order + " " + TransactionSynchronizationManager.isActualTransactionActive();
    }
  }

  @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class Scoped extends Proxied {}

  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "true, true"})
  void callsThroughTheProxy(boolean isSubclass, boolean isScoped) {
    transactional
        .withPropertyValues("spring.aop.proxy-target-class=" + isSubclass)
        .withUserConfiguration(isScoped ? Scoped.class : Proxied.class)
        .run(context -> {
          assertThat(AopUtils.isCglibProxy(context.getBean(Function.class))).isEqualTo(isSubclass);
          assertThat(run(context, "any", ORDER)).isEqualTo(ORDER + " true");
        });
  }

  @Test
  void startsAgainAfterAStop() {
    application
        .withBean(Signatures.class)
        .run(context -> {
          context.stop();
          assertThat(context.getBean(WorkerLifecycle.class).workers()).isEmpty();
          context.start();
          assertThat(run(context, "any", 1)).isEqualTo("others");
        });
  }

  @Test
  void takesNoMoreTasksWhenAListenerOfTheApplicationClosesItsResources() {
    var states = new ArrayList<SpoolWorker.State>();
    application
        .withBean(Signatures.class)
        .withInitializer(context ->
            context.addApplicationListener(
                (ApplicationListener<ContextClosedEvent>)
                    event ->
                        states.add(
                            context.getBean(WorkerLifecycle.class).workers().get("q").state())))
        .run(context -> assertThat(context).hasNotFailed());
    assertThat(states).containsExactly(SpoolWorker.State.STOPPED);
  }

  @Test
  void refusesAPayloadThatLacksAPrimitiveWithTheMapperOfTheApplication() {
    application
        .withBean(Signatures.class)
        .withPropertyValues("shop.type=named")
        .run(context ->
            assertThat(
                    context
                        .getBean(FakeSpool.class)
                        .run("q", NewTask.of("named", Map.of("id", 7)))
                        .error())
                .containsInstanceOf(InvalidPayloadException.class));
  }

  @Test
  void runsNoWorkerIfDisabled() {
    application
        .withBean(Signatures.class)
        .withPropertyValues("spool.worker.enabled=false")
        .run(context -> assertThat(context.getBean(WorkerLifecycle.class).workers()).isEmpty());
  }

  @Test
  void usesTheMapperOfTheApplication() {
    application
        .withPropertyValues("spring.jackson.property-naming-strategy=SNAKE_CASE")
        .run(context ->
            assertThat(context.getBean(SpoolClient.class).codec().encode(ORDER))
                .isEqualTo("{\"order_id\":9007199254740993,\"total\":19.90}"));
  }

  @Test
  void refusesToCutADecimalToAnInteger() {
    application.run(context -> {
      var codec = context.getBean(SpoolClient.class).codec();
      assertThatIllegalArgumentException()
          .isThrownBy(() -> codec.decode("{\"orderId\":19.90}", Order.class))
          .withMessageContaining("orderId");
    });
  }

  @Test
  void setsTheConcurrencyOfOneQueue() {
    application
        .withBean(Signatures.class)
        .withBean(SimpleMeterRegistry.class)
        .withPropertyValues(
            "shop.queue=Eu.big_orders",
            "spool.worker.concurrency=3",
            "spool.worker.queue-concurrency[Eu.big_orders]=5")
        .run(context ->
            assertThat(context.getBean(MeterRegistry.class).get("spool.worker.slots").gauges())
                .map(gauge -> gauge.getId().getTag("queue") + " " + gauge.value())
                .containsExactlyInAnyOrder("q 3.0", "Eu.big_orders 5.0"));
  }

  @Test
  void namesAMissingProperty() {
    Applications.with()
        .run(context -> assertThat(context).getFailure().hasMessageContaining("spool.url"));
    Applications.with()
        .withPropertyValues("spool.url=http://spool.invalid", "spool.api-key=${ABSENT}")
        .run(context -> assertThat(context).getFailure().hasMessageContaining("spool.api-key"));
  }

  static class Twice extends Signatures {
    @SpoolHandler(queue = "q")
    void again() {}
  }

  static class TwoPayloads {
    @SpoolHandler(queue = "q")
    void handle(Order order, String other) {}
  }

  static class Disagreeing {
    @SpoolHandler(queue = "q")
    void handle(Order order, Task<String> task) {}
  }

  static class Unresolved {
    @SpoolHandler(queue = "${absent}")
    void handle() {}
  }

  static class BadQueue {
    @SpoolHandler(queue = "a b")
    void handle() {}
  }

  static class Later {
    @SpoolHandler(queue = "q")
    CompletableFuture<String> handle() {
      return new CompletableFuture<>();
    }
  }

  static class Final extends Proxied {
    @SpoolHandler(queue = "other")
    final void handle() {}
  }

  static class Private extends Proxied {
    @SpoolHandler(queue = "other")
    @SuppressWarnings("unused")
    private void handle() {}
  }

  @ParameterizedTest
  @CsvSource({
    "Twice, same queue and type",
    "TwoPayloads, only one payload",
    "Disagreeing, disagree",
    "Unresolved, absent",
    "BadQueue, queue name",
    "Later, asynchronous",
    "Final, must not be final",
    "Private, visibility",
    "Generic, unknown at run time"
  })
  void namesAnInvalidHandlerAtTheStart(String bean, String cause) throws ClassNotFoundException {
    transactional
        .withBean(Class.forName(getClass().getName() + "$" + bean))
        .run(context ->
            assertThat(context)
                .getFailure()
                .cause()
                .hasMessageContainingAll("@SpoolHandler", bean + ".", cause));
  }
}
