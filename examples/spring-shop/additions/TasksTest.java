package shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.spool.client.FakeSpool;
import dev.spool.spring.FakeSpoolConfiguration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.annotation.Transactional;

/** Reads a row of the outbox, and prepares an attempt. */
@SpringBootTest(properties = "spring.datasource.url=jdbc:h2:mem:shop")
@Import(FakeSpoolConfiguration.class)
class TasksTest {
  final Instant night = Instant.parse("2027-03-01T01:30:00Z");
  @Autowired FakeSpool spool;

  @Test
  @Transactional
  void setsAReminder(@Autowired Reminders reminders) {
    reminders.set(7, night);
    assertThat(spool.outboxRows(Tasks.REMIND).getFirst().scheduledAt()).isEqualTo(night);
  }

  @Test
  void reportsOnTheDayBefore() {
    var run = spool.prepare(Tasks.REPORT.task(null)).schedule("nightly-report", night).run();
    assertThat(run.result(String.class)).isEqualTo("Report for 2027-02-28");
    assertThat(run.progress(Integer.class)).containsExactly(50);
  }
}
