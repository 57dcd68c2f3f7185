package dev.spool.spring;

import dev.spool.client.Codec;
import dev.spool.client.EnqueueObserver;
import dev.spool.client.FakeSpool;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/**
 * Import this class in a test to replace the client with a {@link FakeSpool}. The fake runs the
 * application's handlers on request, and records the tasks of the outbox at their commit. It also
 * works in a test slice.
 */
// Without @Configuration, so that no component scan can bring the fake into production.
@ImportAutoConfiguration
public final class FakeSpoolConfiguration {
  FakeSpoolConfiguration() {}

  @Bean
  @Primary
  FakeSpool fakeSpool(Codec codec, EnqueueObserver observer) {
    return new FakeSpool(codec, observer);
  }
}
