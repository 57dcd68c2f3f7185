package dev.spool.client;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.ALWAYS;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

class PrimitivesTest {
  record Booking(long amount) {}

  record Flagged(boolean amount) {}

  record Rated(double amount) {}

  record Nested(List<Booking> bookings) {}

  @JsonInclude(NON_DEFAULT)
  record Stated(@JsonInclude(ALWAYS) long amount) {}

  static class Created {
    public final int amount;

    @JsonCreator
    Created(@JsonProperty("amount") int amount) {
      this.amount = amount;
    }
  }

  @SuppressWarnings("serial")
  static class OwnMapper extends ObjectMapper {}

  static List<Codec> codecs() {
    return List.of(
        new Jackson2Codec(),
        new Jackson3Codec(),
        new Jackson2Codec(new OwnMapper()),
        new Jackson3Codec(new tools.jackson.databind.ObjectMapper()),
        new Jackson3Codec(JsonMapper.builderWithJackson2Defaults().build()));
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void refusesAMissingPrimitiveByItsName(Codec codec) {
    for (Class<?> type :
        List.of(Booking.class, Flagged.class, Rated.class, Stated.class, Created.class)) {
      for (String json : List.of("{}", "{\"amount\":null}")) {
        assertThatIllegalArgumentException()
            .as(type + json)
            .isThrownBy(() -> codec.decode(json, type))
            .withMessageContaining("amount");
      }
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> codec.decode("{\"bookings\":[{}]}", Nested.class))
        .withMessageContainingAll("amount", "boxed");
    assertThatIllegalArgumentException().isThrownBy(() -> codec.decode("[null]", long[].class));
  }

  @Test
  void letsATaskWithARenamedComponentDie() {
    var spool = new FakeSpool();
    spool.worker("q").handleOthers(Booking.class, task -> task.payload().amount()).start();
    Json end = spool.awaitEnd(spool.enqueue("q", NewTask.of(Map.of("cents", 500))).id(), 0);
    assertThat(end.get("error", Json.class).string("type")).isEqualTo("INVALID_PAYLOAD");
    assertThat(end.get("retryable", Boolean.class)).isFalse();
  }

  @Test
  void refusesAResultThatLacksAPrimitive() {
    var run = new FakeSpool().run(NewTask.of(1), Long.class, task -> Map.of("cents", 500));
    assertThatThrownBy(() -> run.result(Booking.class))
        .isInstanceOf(SpoolException.class)
        .hasMessageContaining("amount");
  }

  record Extended(@JsonAlias("cents") long amount, Long fee, String note) {}

  static class Mutable {
    public int copies = 2;
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void acceptsAMissingBoxAndKeepsTheInitialValueOfAField(Codec codec) {
    assertThat(codec.decode("{\"cents\":5}", Extended.class))
        .isEqualTo(new Extended(5, null, null));
    assertThat(codec.decode("{}", Mutable.class)).extracting("copies").isEqualTo(2);
  }

  record Ignored(long id, @JsonIgnore int cached) {}

  @JsonIgnoreProperties("cached")
  record IgnoredByName(long id, int cached) {}

  record ReadOnly(long id, @JsonProperty(access = JsonProperty.Access.READ_ONLY) int computed) {}

  record Brief(long id, @JsonInclude(NON_DEFAULT) boolean isGift) {}

  @JsonInclude(NON_DEFAULT)
  record AllBrief(long id, double rate, char grade) {}

  record Flat(long id, @JsonUnwrapped Booking booking) {}

  @ParameterizedTest
  @MethodSource("codecs")
  void readsWhatItsMapperHasLeftOut(Codec codec) {
    assertThat(
            List.of(
                new Ignored(1, 0),
                new IgnoredByName(1, 0),
                new ReadOnly(1, 0),
                new Brief(1, false),
                new AllBrief(0, 0, '\0'),
                new Flat(1, new Booking(2))))
        .allSatisfy(value ->
            assertThat(codec.decode(codec.encode(value), value.getClass())).isEqualTo(value));
  }

  @Test
  void readsTheZerosOfAMapperThatOmitsThem() {
    var three =
        JsonMapper.builder()
            .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(NON_DEFAULT));
    var two = new ObjectMapper().setDefaultPropertyInclusion(NON_DEFAULT);
    for (Codec codec : List.of(new Jackson3Codec(three.build()), new Jackson2Codec(two))) {
      assertThat(codec.encode(new Booking(0))).isEqualTo("{}");
      assertThat(codec.decode("{}", Booking.class)).isEqualTo(new Booking(0));
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  interface Command {}

  record Ship(long order) implements Command {}

  @Test
  void readsASubtypeThatTheMapperLearnsLater() {
    var mapper = new ObjectMapper();
    var codec = new Jackson2Codec(mapper);
    mapper.registerSubtypes(Ship.class);
    assertThat(codec.decode(codec.encode(new Ship(7)), Command.class)).isEqualTo(new Ship(7));
  }

  @Test
  void leavesTheMapperOfTheApplicationAsItIs() throws Exception {
    var mapper = new ObjectMapper();
    var codec = new Jackson2Codec(mapper);
    assertThatIllegalArgumentException().isThrownBy(() -> codec.decode("{}", Booking.class));
    assertThat(mapper.readValue("{}", Booking.class)).isEqualTo(new Booking(0));
  }
}
