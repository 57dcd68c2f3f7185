package dev.spool.spring;

import dev.spool.client.SpoolClient;
import dev.spool.client.SpoolFixture;
import java.util.Optional;
import org.springframework.context.annotation.Bean;

/**
 * Import this class in a test against a real Spool, for a {@link SpoolFixture} that knows the
 * outbox.
 */
public final class SpoolFixtureConfiguration {
  SpoolFixtureConfiguration() {}

  @Bean
  SpoolFixture spoolFixture(SpoolClient client, Optional<OutboxConfiguration> outbox) {
    return outbox.isPresent()
        ? new SpoolFixture(client, outbox.get()::unsentRows)
        : new SpoolFixture(client);
  }
}
