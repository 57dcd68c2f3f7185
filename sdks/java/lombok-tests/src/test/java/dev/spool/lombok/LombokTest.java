package dev.spool.lombok;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.spool.client.Codec;
import dev.spool.client.FakeSpool;
import dev.spool.client.Jackson2Codec;
import dev.spool.client.Jackson3Codec;
import dev.spool.client.TaskDefinition;
import java.beans.ConstructorProperties;
import java.util.List;
import lombok.AllArgsConstructor;
import lombok.Builder;
import lombok.Data;
import lombok.EqualsAndHashCode;
import lombok.NoArgsConstructor;
import lombok.Value;
import lombok.experimental.SuperBuilder;
import lombok.extern.jackson.Jacksonized;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** For {@code boolean isUrgent}, the JSON has "urgent", but the constructor takes "isUrgent". */
@ParameterizedClass
@MethodSource("codecs")
record LombokTest(Codec codec) {
  @Data
  @NoArgsConstructor
  @AllArgsConstructor
  public static class Ticket {
    private long id;
    private boolean isUrgent;
  }

  @Data
  @NoArgsConstructor
  @AllArgsConstructor
  public static class Boxed {
    private long id;
    private Boolean isUrgent;
  }

  @Data
  @AllArgsConstructor
  public static class OneConstructor {
    private long id;
    private boolean isUrgent;
  }

  /** As with {@code lombok.anyConstructor.addConstructorProperties}. */
  @Data
  @NoArgsConstructor
  @AllArgsConstructor(onConstructor_ = @ConstructorProperties({"id", "isUrgent"}))
  public static class NamedParameters {
    private long id;
    private boolean isUrgent;
  }

  @Data
  @NoArgsConstructor
  @AllArgsConstructor
  public static class Renamed {
    private long id;

    @JsonProperty("rush")
    private boolean isUrgent;
  }

  /** The getter is getXOffset, from which Jackson can derive another name than xOffset. */
  @Data
  @NoArgsConstructor
  @AllArgsConstructor
  public static class Shifted {
    private long id;
    private int xOffset;
  }

  @Data
  @EqualsAndHashCode(callSuper = true)
  public static class Incident extends Ticket {
    private int level;

    public Incident(long id, boolean isUrgent, int level) {
      super(id, isUrgent);
      this.level = level;
    }
  }

  @Data
  @Builder
  @NoArgsConstructor
  @AllArgsConstructor
  public static class Built {
    private long id;
    private boolean isUrgent;
  }

  @Data
  @SuperBuilder
  @NoArgsConstructor
  @AllArgsConstructor
  public static class SuperBuilt {
    private long id;
    private boolean isUrgent;
  }

  @Value
  @Builder
  @Jacksonized
  public static class Frozen {
    long id;
    boolean urgent;
  }

  @Value
  public static class Booking {
    long id;
    long amount;
  }

  @Value
  public static class Alarm {
    long id;
    boolean isUrgent;
  }

  @Data
  @AllArgsConstructor
  public static class PartlyFinal {
    private final long amount;
    private boolean isUrgent;
  }

  @Builder
  public record Inbox(long amount, boolean isUrgent, List<Ticket> tickets) {}

  static List<Codec> codecs() {
    return List.of(
        new Jackson2Codec(),
        new Jackson3Codec(),
        new Jackson2Codec(
            com.fasterxml.jackson.databind.json.JsonMapper.builder()
                .findAndAddModules()
                .propertyNamingStrategy(
                    com.fasterxml.jackson.databind.PropertyNamingStrategies.SNAKE_CASE)
                .build()),
        new Jackson3Codec(
            JsonMapper.builder()
                .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                .build()));
  }

  static List<Object> payloads() {
    return List.of(
        new Ticket(7, true),
        new Ticket(7, false),
        new Boxed(7, true),
        new OneConstructor(7, true),
        new NamedParameters(7, true),
        new Renamed(7, true),
        new Shifted(7, 3),
        new Incident(7, true, 2),
        Built.builder().id(7).isUrgent(true).build(),
        SuperBuilt.builder().id(7).isUrgent(true).build(),
        Frozen.builder().id(7).urgent(true).build(),
        new Booking(7, 500),
        new PartlyFinal(500, true),
        Inbox.builder().isUrgent(true).tickets(List.of(new Ticket(7, true))).build());
  }

  @ParameterizedTest
  @MethodSource("payloads")
  void deliversThePayloadToItsHandler(Object payload) {
    expectDelivery(payload.getClass(), payload);
  }

  private <P> void expectDelivery(Class<P> type, Object payload) {
    var spool = new FakeSpool(codec);
    var definition = TaskDefinition.of("q", "t", type);
    spool.worker("q").handle(definition, task -> task.payload()).start();
    var run = spool.run(definition.task(type.cast(payload)));
    assertThat(run.error()).isEmpty();
    assertThat(run.result(type)).isEqualTo(payload);
  }

  @ParameterizedTest
  @ValueSource(classes = {Booking.class, PartlyFinal.class, Inbox.class})
  void refusesAMissingValueForAFinalField(Class<?> type) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> codec.decode("{}", type))
        .withMessageContaining("The JSON has no value for the long");
  }

  @Test
  void refusesAFinalFlagThatWouldArriveAsFalse() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> codec.decode(codec.encode(new Alarm(7, true)), Alarm.class))
        .withMessageContaining("The JSON has no value for the boolean");
  }
}
