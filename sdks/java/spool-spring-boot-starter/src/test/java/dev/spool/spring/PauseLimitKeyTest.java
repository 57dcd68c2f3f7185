package dev.spool.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.spool.client.FakeSpool;
import dev.spool.client.NewTask;
import dev.spool.client.PauseLimitKeyException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PauseLimitKeyTest {
  static class Webhooks {
    @SpoolHandler(queue = "q")
    public void deliver() {
      throw new IllegalStateException(new PauseLimitKeyException(Duration.ofSeconds(4), "429"));
    }
  }

  @ParameterizedTest
  @CsvSource({"globex, cancelled, false", ", failed, true"})
  void countsAsAFailureOnlyWithoutALimitKey(String limitKey, String outcome, boolean hasError) {
    var meters = new SimpleMeterRegistry();
    var observations = ObservationRegistry.create();
    var observed = new ArrayList<Observation.Context>();
    observations.observationConfig().observationHandler(observed::add);
    NewTask task = limitKey == null ? NewTask.of(1) : NewTask.of(1).withLimitKey(limitKey);
    Applications.withFake("Jackson")
        .withUserConfiguration(Webhooks.class)
        .withBean(MeterRegistry.class, () -> meters)
        .withBean(ObservationRegistry.class, () -> observations)
        .run(context -> {
          assertThat(context.getBean(FakeSpool.class).run("q", task).error()).isPresent();
          assertThat(meters.get("spool.worker.attempts").timer().getId().getTag("outcome"))
              .isEqualTo(outcome);
          assertThat(observed)
              .singleElement()
              .matches(attempt -> (attempt.getError() != null) == hasError);
        });
  }
}
