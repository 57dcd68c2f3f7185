package shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.spool.client.FakeSpool;
import dev.spool.spring.FakeSpoolConfiguration;
import java.time.Instant;
import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.context.annotation.Import;

@DataJpaTest(properties = "spring.datasource.url=jdbc:h2:mem:slice")
@Import({FakeSpoolConfiguration.class, Reminders.class})
class SliceTest {
  @RepeatedTest(2)
  void seesOnlyItsOwnRow(@Autowired Reminders reminders, @Autowired FakeSpool spool) {
    reminders.set(1, Instant.EPOCH);
    assertThat(spool.outboxRows(Tasks.REMIND)).hasSize(1);
    assertThat(spool.enqueued(Tasks.REMIND)).isEmpty();
  }
}
