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
 *
 * <p>The outbox then needs no table. A rollback to a savepoint does not remove a row from the fake.
 * In a slice such as {@code @DataJpaTest}, you also get the outbox and the application's mapper.
 *
 * <p>If you use {@code @MockitoBean SpoolClient} instead of the fake, no worker or relay starts.
 * The outbox then calls {@code enqueue(queue, task)} on the mock for each task when the transaction
 * commits.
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
