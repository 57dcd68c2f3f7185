package shop;

import static org.mockito.Mockito.*;

import dev.spool.client.SpoolClient;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

@SpringBootTest(properties = "spring.datasource.url=jdbc:h2:mem:mock")
class MockTest {
  @MockitoBean SpoolClient spool;

  @Test
  void getsTheTaskOfTheOutbox(@Autowired Reminders reminders) {
    reminders.set(1, Instant.EPOCH);
    verify(spool).enqueue(any(), argThat(task -> task.payload().equals(new Tasks.Reminder(1))));
  }
}
