package dev.spool.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;

import dev.spool.client.Declarations;
import dev.spool.client.QueueSettings;
import dev.spool.client.SpoolClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.ArgumentCaptor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class DeclarationsTest {
  private final SpoolClient client = mock(SpoolClient.class);
  private final ApplicationContextRunner application =
      Applications.with().withBean(SpoolClient.class, () -> client);

  @Test
  void mergesBeansPropertiesAndVariables() {
    application
        .withBean(
            Declarations.class,
            () ->
                new Declarations()
                    .withQueue(
                        "big-orders", new QueueSettings().withMaxAttempts(2).withLookahead(1)))
        .withInitializer(context ->
            context
                .getEnvironment()
                .getPropertySources()
                .addFirst(
                    new SystemEnvironmentPropertySource(
                        "test-systemEnvironment",
                        Map.of("SPOOL_QUEUES_BIGORDERS_MAXATTEMPTS", "9"))))
        .withPropertyValues(
            "spool.declare=true",
            "spool.worker.queue-concurrency[a.b]=2",
            "spool.queues.big-orders.max-attempts=8",
            "spool.queues.big-orders.limits.per-key.rate.per=${per:5s}",
            "spool.queues[Eu.mails].on-death=hold",
            "spool.queues[Eu.mails].breaker.error-types[0]=A",
            "spool.queues[Eu.mails].breaker.error-types[1]=B",
            "spool.queues.web_hooks.push.headers.X-Key=1")
        .run(context -> {
          assertThat(context).hasNotFailed();
          var declared = ArgumentCaptor.forClass(Declarations.class);
          verify(client).declare(declared.capture());
          assertThat(declared.getValue())
              .extracting("queues")
              .isEqualTo(
                  Map.of(
                      "big-orders",
                          new QueueSettings()
                              .withMaxAttempts(9)
                              .withLookahead(1)
                              .withLimitsPerKeyRatePer(Duration.ofSeconds(5)),
                      "Eu.mails",
                          new QueueSettings()
                              .withOnDeath(QueueSettings.OnDeath.HOLD)
                              .withBreakerErrorTypes(List.of("A", "B")),
                      "web_hooks", new QueueSettings().withPushHeaders(Map.of("X-Key", "1"))));
        });
  }

  @ParameterizedTest
  @CsvSource({
    "spool.queues.q.max-atempts, 3",
    "spool.queues.q.max-attempts, many",
    "spool.queues.q.on-death, stop",
    "spool.queues.q.ttl, ''",
    "spool.queues.q.description, ${absent}",
    "spool.queues.q, 3",
    "spool.queue.q.max-attempts, 3",
    "spool.worker.concurency, 3"
  })
  void namesAWrongProperty(String name, String value) {
    application
        .withPropertyValues("spool.declare=true", name + "=" + value)
        .run(context -> assertThat(context).getFailure().hasMessageContaining(name));
  }

  @Test
  void appliesAndRefusesNothingUnlessAsked() {
    application
        .withBean(Declarations.class)
        .withPropertyValues("spool.queues.orders=own", "spool.own=1")
        .run(context -> assertThat(context).hasNotFailed());
    verifyNoInteractions(client);
  }
}
