package dev.spool.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ValuesTest {
  record Price(long id, BigDecimal amount) {}

  static List<Codec> codecs() {
    return List.of(new Jackson2Codec(), new Jackson3Codec());
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void keepsValuesExact(Codec codec) {
    for (String json :
        List.of(
            "{\"id\":9223372036854775807,\"amount\":19.90}",
            "0.1000000000000000055",
            "[\"}\",{\"payload\":[]}]",
            "\"\\ud800 \\u0000 😀\"",
            "true",
            "null",
            "[\"" + "x".repeat(100_000) + "\"]")) {
      String task = new FakeSpool(codec).toJson("q", NewTask.of(codec.decode(json, Object.class)));
      Json response = Json.parse("{\"tasks\": [" + task + ", " + task + "]}");
      assertThat(response.list("tasks", Json.class))
          .extracting(item -> item.raw("payload"))
          .containsExactly(json, json);
    }
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void acceptsAddedAndMissingFieldsButCutsNoFraction(Codec codec) {
    assertThat(codec.decode("{\"id\":1,\"more\":2}", Price.class)).isEqualTo(new Price(1, null));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> codec.decode("{\"id\":1.5}", Price.class))
        .withMessageContaining("\"id\"");
  }

  @Test
  void takesForeverAsTheLongestWindowAndBackoff() {
    Duration forever = ChronoUnit.FOREVER.getDuration();
    NewTask task =
        NewTask.of(1)
            .withDedupWindow(forever)
            .withBackoff(Backoff.exponential(Duration.ofSeconds(1), 2).withMax(forever));
    assertThat(new FakeSpool().toJson("q", task))
        .contains("\"dedupWindowMs\":2592000000", "\"maxMs\":2592000000");
    assertThat(new Json().put("ttlMs", forever).toString()).contains("" + Long.MAX_VALUE);
    assertThatIllegalArgumentException().isThrownBy(() -> task.withDelay(forever));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> task.withDedupWindow(Duration.ofDays(31)));
  }

  @Test
  void refusesWhatIsNotOneJsonValue() {
    for (String json :
        List.of("", "secret", "1 2", "[1", "1,\"priority\":0", "{\"a\":1,\"a\":2}")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Json.checked("payload", json, 100))
          .withMessageContaining("payload");
    }
  }

  @Test
  void namesAnInvalidOption() {
    var task = NewTask.of(1);
    var spool = new FakeSpool();
    Map.<String, Runnable>of(
            "threadId",
            () -> task.withThreadId("é".repeat(128)),
            "type",
            () -> NewTask.of("a\n", 1),
            "priority",
            () -> task.withPriority(10),
            "delay",
            () -> task.withDelay(Duration.ofMillis(-1)),
            "queue name",
            () -> spool.enqueue("..", task),
            "dedupKey",
            () -> spool.enqueue("q", task.withDedupMode(NewTask.DedupMode.REPLACE)),
            "number of tasks",
            () -> spool.enqueueBatch("q", Collections.nCopies(1001, task)),
            "number of handlers",
            () -> spool.worker("q").start(),
            "http://",
            () -> SpoolClient.builder().url("spool:3000").build(),
            "SPOOL_API_KEY",
            () -> SpoolClient.builder().url("http://spool.invalid").apiKey("").build())
        .forEach((name, call) ->
            assertThatIllegalArgumentException().isThrownBy(call::run).withMessageContaining(name));
  }

  @Test
  void comparesTasksByValue() {
    var task = NewTask.of("a", 1);
    assertThat(task.withPriority(1).withThreadId("t"))
        .isEqualTo(task.withThreadId("t").withPriority(1))
        .isNotEqualTo(task);
  }
}
