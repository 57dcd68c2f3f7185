package dev.spool.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.standardwebhooks.Webhook;
import dev.spool.client.PushVerifier;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class PushVerifierTest {
  record Parcel(long orderId, String shelfCode) {}

  private static final String SECRET = "whsec_" + "A".repeat(32);

  private final ApplicationContextRunner application = Applications.withFake("Jackson");

  @Test
  void readsWithTheMapperOfTheApplication() throws Exception {
    String body = "{\"id\":\"1\",\"payload\":{\"order_id\":7,\"shelf_code\":\"A1\"}}";
    long now = Instant.now().getEpochSecond();
    var headers =
        Map.of(
            "webhook-id",
            "1",
            "webhook-timestamp",
            Long.toString(now),
            "webhook-signature",
            new Webhook(SECRET).sign("1", now, body));
    application
        .withPropertyValues(
            "spool.push.secret=" + SECRET, "spring.jackson.property-naming-strategy=SNAKE_CASE")
        .run(context ->
            assertThat(
                    context
                        .getBean(PushVerifier.class)
                        .verify(body.getBytes(UTF_8), headers::get, Parcel.class)
                        .payload())
                .isEqualTo(new Parcel(7, "A1")));
  }

  @Test
  void yieldsToTheVerifierOfTheApplication() {
    var own = new PushVerifier(SECRET);
    application
        .withPropertyValues("spool.push.secret=" + SECRET)
        .withBean(PushVerifier.class, () -> own)
        .run(context -> assertThat(context.getBean(PushVerifier.class)).isSameAs(own));
  }

  @ParameterizedTest
  @ValueSource(strings = {"other=1", "spool.push.secret=", "spool.push.secret=${ABSENT}"})
  void doesNotExistWithoutASecret(String property) {
    application
        .withPropertyValues(property)
        .run(context -> assertThat(context).doesNotHaveBean(PushVerifier.class));
  }

  @Test
  void refusesAWrongSecretOnlyIfTheVerifierIsUsed() {
    application
        .withPropertyValues("spool.push.secret=whsec_?")
        .run(context -> {
          assertThat(context).hasNotFailed();
          assertThatThrownBy(() -> context.getBean(PushVerifier.class))
              .hasMessageContaining("A push secret is");
        });
  }
}
