package dev.spool.spring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.spool.client.FakeSpool;
import dev.spool.client.Handler;
import dev.spool.client.NewTask;
import dev.spool.client.Task;
import dev.spool.client.TaskDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class HandlerScannerTest {
  static class Audit {
    @Async
    public void record(Task<?> task) {}
  }

  @EnableAsync
  @Import(Audit.class)
  static class Audited {
    @Bean
    TaskHandler<Integer> handler(Audit audit) {
      return TaskHandler.of(
          TaskDefinition.of("q", "t", Integer.class),
          task -> {
            audit.record(task);
            return "sent";
          });
    }
  }

  interface Mailer {
    String send();
  }

  static class SmtpMailer implements Mailer {
    @Override
    @SpoolHandler(queue = "q")
    public String send() {
      return "sent";
    }
  }

  static class Proxied {
    @Bean
    Mailer mailer() {
      return (Mailer) new ProxyFactory(new SmtpMailer()).getProxy();
    }
  }

  @Import(SmtpMailer.class)
  static class ProxiedBean {
    @Bean
    Mailer mailer(SmtpMailer target) {
      return (Mailer) new ProxyFactory(target).getProxy();
    }
  }

  static class Unreachable implements Runnable {
    @Override
    public void run() {}

    @SpoolHandler(queue = "q")
    public void send() {}
  }

  static class ProxiedWithoutTheMethod {
    @Bean
    Runnable mailer() {
      return (Runnable) new ProxyFactory(new Unreachable()).getProxy();
    }
  }

  static class Reactive {
    final List<String> sent = new ArrayList<>();

    Mono<Void> send(Task<?> task) {
      return Mono.fromRunnable(() -> sent.add("mail"));
    }

    Flux<String> sendAll() {
      return Flux.just("mail").doOnNext(sent::add);
    }
  }

  @Import(Reactive.class)
  static class ByReference {
    @Bean
    TaskHandler<Integer> handler(Reactive mails) {
      return TaskHandler.of(MAIL, mails::send);
    }

    @Bean
    TaskHandler<Integer> other() {
      return TaskHandler.of(TaskDefinition.of("q", "other", Integer.class), task -> null);
    }
  }

  @Import(Reactive.class)
  static class ByLambda {
    @Bean
    TaskHandler<Integer> handler(Reactive mails) {
      return TaskHandler.of(MAIL, task -> mails.sendAll());
    }
  }

  @Import(Reactive.class)
  static class ByClass {
    record Sender(Mono<Void> mail) implements Handler<Integer> {
      @Override
      public Mono<Void> handle(Task<Integer> task) {
        return mail;
      }
    }

    @Bean
    TaskHandler<Integer> handler(Reactive mails) {
      return TaskHandler.of(MAIL, new Sender(mails.sendAll().then()));
    }
  }

  @Import(Reactive.class)
  @SuppressWarnings("FutureReturnValueIgnored") // The worker waits for it.
  static class Waiting {
    @Bean
    TaskHandler<Integer> blocking(Reactive mails) {
      return TaskHandler.of(
          MAIL,
          task -> {
            Mono<Void> mail = mails.send(task);
            mail.block();
            return "sent";
          });
    }

    @Bean
    TaskHandler<Integer> withFuture(Reactive mails) {
      return TaskHandler.of(
          TaskDefinition.of("q", "other", Integer.class), task -> mails.send(task).toFuture());
    }
  }

  static class EmptyQueue {
    @SpoolHandler(queue = "${shop.queue:}")
    public void send() {}
  }

  static class NullQueue {
    @SpoolHandler(queue = "#{null}")
    public void send() {}
  }

  private static final TaskDefinition<Integer> MAIL = TaskDefinition.of("q", "t", Integer.class);

  private static List<String> warningsOf(Class<?> application, Consumer<FakeSpool> test) {
    var runner = Applications.withFake("Jackson").withUserConfiguration(application);
    var logger = (Logger) LoggerFactory.getLogger(HandlerScanner.class);
    var lines = new ListAppender<ILoggingEvent>();
    lines.start();
    logger.addAppender(lines);
    logger.setLevel(Level.WARN);
    try {
      runner.run(context -> test.accept(context.getBean(FakeSpool.class)));
    } finally {
      logger.detachAppender(lines);
      logger.setLevel(null);
    }
    return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  private static void expectSent(FakeSpool spool) {
    assertThat(spool.run("q", NewTask.of("t", 1)).result(String.class)).isEqualTo("sent");
  }

  @Test
  void refusesAQueueThatResolvesToNothing() {
    Map.of(EmptyQueue.class, "is not a queue name", NullQueue.class, "is null")
        .forEach((handler, reason) ->
            Applications.withFake("Jackson")
                .withUserConfiguration(handler)
                .run(context ->
                    assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining(handler.getName())
                        .hasStackTraceContaining(reason)));
  }

  @Test
  void onlyWarnsOfAnAsyncMethodThatTakesTheTask() {
    assertThat(warningsOf(Audited.class, HandlerScannerTest::expectSent))
        .singleElement()
        .asString()
        .contains("calls the @Async method", "Audit.record");
  }

  @Test
  void warnsAtTheStartOfAHandlerThatReturnsAPublisher() {
    Map.of(
            ByReference.class, "the Mono of Reactive.send",
            ByLambda.class, "the Flux of Reactive.sendAll",
            ByClass.class, "the Mono of Sender.handle")
        .forEach((application, publisher) ->
            assertThat(
                    warningsOf(
                        application,
                        spool -> assertThat(spool.run(MAIL.task(1)).error()).isEmpty()))
                .singleElement()
                .asString()
                .contains(application.getName(), publisher, "block()"));
  }

  @Test
  void doesNotWarnOfAHandlerThatWaitsForItsPublisher() {
    assertThat(warningsOf(Waiting.class, HandlerScannerTest::expectSent)).isEmpty();
  }

  @Test
  void findsAHandlerBehindAProxyOfTheApplicationOnce() {
    assertThat(warningsOf(Proxied.class, HandlerScannerTest::expectSent)).isEmpty();
    assertThat(warningsOf(ProxiedBean.class, HandlerScannerTest::expectSent)).isEmpty();
  }

  @Test
  void warnsOfAHandlerThatSuchAProxyLacks() {
    assertThat(warningsOf(ProxiedWithoutTheMethod.class, spool -> {}))
        .singleElement()
        .asString()
        .contains("Unreachable.send");
  }
}
