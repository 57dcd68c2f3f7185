package shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.spool.client.*;
import dev.spool.spring.SpoolFixtureConfiguration;
import java.time.*;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.support.TransactionTemplate;

/** Needs a real Spool. Run it with `mvn test -Dtest=RemindersIT`. */
@SpringBootTest
@Import(SpoolFixtureConfiguration.class)
@DirtiesContext // Stops the workers, which would otherwise take the tasks of later test classes.
class RemindersIT {
  final long order = System.currentTimeMillis();
  final TaskQuery reminder = TaskQuery.byTag("reminder:" + order);
  @Autowired Reminders reminders;
  @Autowired SpoolClient spool;
  @Autowired SpoolFixture fixture;

  @Test
  void deletesAWaitingReminder() {
    reminders.set(order, Instant.now().plusSeconds(3_600));
    fixture.awaitDrained(Duration.ofSeconds(30), "orders");
    assertThat(spool.findTasks(reminder)).hasSize(1);

    reminders.cancel(order);
    assertThat(spool.findTasks(reminder)).isEmpty();
  }

  @Test
  void sendsNothingIfTheCancelOvertakesTheRelay(@Autowired TransactionTemplate transaction) {
    transaction.executeWithoutResult(status -> {
      reminders.set(order, Instant.now());
      reminders.cancel(order);
    });
    fixture.awaitDrained(Duration.ofSeconds(30), "orders");

    String id = spool.findTasks(reminder).findFirst().orElseThrow().id();
    assertThat(spool.getTask(id).orElseThrow().result(String.class)).contains("cancelled");
  }
}
