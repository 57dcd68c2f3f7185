package dev.spool.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import java.io.Serializable;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.Month;
import java.time.ZoneId;
import java.util.Date;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@SuppressWarnings({"unused", "ClassCanBeStatic", "ArrayRecordComponent"})
class PayloadClassTest {
  static class TwoConstructors {
    public final long id;

    TwoConstructors(long id, String a) {
      this.id = id;
    }

    TwoConstructors(long id, int a, int b) {
      this.id = id;
    }
  }

  /** Jackson takes the constructor for one that reads a number. */
  public static class OneArgument {
    public final long id;

    public OneArgument(long value) {
      id = value;
    }
  }

  class Inner {
    public long id;
  }

  interface Shape {}

  static class Conflicting {
    @JsonProperty("id")
    public long a;

    @JsonProperty("id")
    public long b;
  }

  record Box<T>(T item) {}

  record Keyed(Map<Box<String>, String> item) {}

  static class Sku {
    @JsonValue final String code;

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    Sku(String code) {
      this.code = code;
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Cat.class, name = "cat"))
  interface Pet {}

  record Cat(long id) implements Pet {}

  record Checked(String name) {
    Checked {
      Objects.requireNonNull(name);
    }
  }

  static class Tree {
    public List<Tree> children;
    public Leaf leaf;
    @JsonIgnore public Shape ignored;

    class Leaf {
      public long id;

      public Leaf() {}
    }
  }

  record Pets(
      Pet one, List<Pet> list, Pet[] array, Map<String, Pet> map, AtomicReference<Pet> reference) {}

  /** The payload types, with their type arguments. */
  record Types(
      TwoConstructors two,
      OneArgument one,
      Inner inner,
      Shape shape,
      Conflicting conflicting,
      Keyed keyed,
      Box<TwoConstructors> box,
      List<Box<OneArgument>> list,
      Map<String, Shape[]> map,
      AtomicReference<TwoConstructors> reference,
      Sku sku,
      Pet pet,
      Pets pets,
      Checked checked,
      Tree tree,
      Box<Long> number) {}

  private static Stream<Arguments> withEachJackson(String... rows) {
    return Stream.of(new Jackson2Codec(), new Jackson3Codec())
        .flatMap(codec ->
            Stream.of(rows)
                .map(row -> row.replace('\'', '"').split(" ", -1))
                .map(row -> Arguments.of(codec, row[0], row[1], row[2])));
  }

  private static Type typeOf(String name) throws NoSuchFieldException {
    return Types.class.getDeclaredField(name).getGenericType();
  }

  private static List<String> linesOfStart(FakeSpool spool, Type type) {
    try (var logged = new Logged()) {
      spool.worker("q").handleOthers(type, task -> "read").start();
      return logged.lines;
    }
  }

  private static Json endOf(FakeSpool spool, String payload) {
    var task = spool.enqueueJson("q", List.of("{\"payload\":" + payload + "}")).get(0);
    return spool.awaitEnd(task.id(), 0);
  }

  static Stream<Arguments> wrongClasses() {
    return withEachJackson(
        "two {'id':1} TwoConstructors",
        "one {'id':1} OneArgument",
        "inner {'id':1} Inner",
        "shape {} Shape",
        "conflicting {'id':1} Conflicting",
        "keyed {'item':{'a':'b'}} Box",
        "box {'item':{'id':1}} TwoConstructors",
        "list [{'item':{'id':1}}] OneArgument",
        "map {'a':[{}]} Shape",
        "reference {'id':1} TwoConstructors");
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("wrongClasses")
  void reportsAWrongClassAndKeepsTheRetries(
      Codec codec, String type, String payload, String culprit) throws Exception {
    var spool = new FakeSpool(codec);
    assertThat(linesOfStart(spool, typeOf(type)))
        .singleElement()
        .asString()
        .startsWith("SEVERE A handler of queue q")
        .containsPattern("retried.*" + culprit);
    Json end = endOf(spool, payload);
    assertThat(end.get("error", Json.class).string("type"))
        .isEqualTo("java.lang.IllegalStateException");
    assertThat(end.has("retryable")).isFalse();
  }

  static Stream<Arguments> rightClasses() {
    return withEachJackson(
        "sku 'A1' {'code':'A1'}",
        "pet {'kind':'cat','id':1} {'id':1}",
        "pets {'list':[{'kind':'cat','id':1}]} {'list':[{'kind':'dog'}]}",
        "checked {'name':'a'} {}",
        "tree {'children':[{'leaf':{'id':1}}]} {'children':7}",
        "number {'item':1} 'text'",
        "number {'item':1} [1]",
        "number {'item':1} {'item':{}}");
  }

  @ParameterizedTest(name = "{0} {1} {3}")
  @MethodSource("rightClasses")
  void letsOnlyAWrongPayloadDieAtOnce(Codec codec, String type, String right, String wrong)
      throws Exception {
    var spool = new FakeSpool(codec);
    assertThat(linesOfStart(spool, typeOf(type))).isEmpty();
    assertThat(endOf(spool, right).string("state")).isEqualTo("COMPLETED");
    Json end = endOf(spool, wrong);
    assertThat(end.get("error", Json.class).string("type")).isEqualTo("INVALID_PAYLOAD");
    assertThat(end.get("retryable", Boolean.class)).isFalse();
  }

  static class Usual {
    public UUID uuid;
    public BigDecimal decimal;
    public Number number;
    public CharSequence text;
    public Serializable serializable;
    public Object any;
    public byte[] bytes;
    public Date date;
    public DayOfWeek day;
    public URI uri;
    public Map<Locale, EnumSet<TimeUnit>> units;
    public Iterable<? extends Cat> cats;
    public Map.Entry<String, Pet> entry;
    public IllegalStateException exception;
    @JsonUnwrapped public Tree tree;

    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    public Shape shape;

    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    public List<Shape> shapes;

    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    public AtomicReference<Shape> maybeShape;

    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public Shape written;

    @JsonDeserialize(as = Circle.class)
    @tools.jackson.databind.annotation.JsonDeserialize(as = Circle.class)
    public Shape circle;

    @JsonDeserialize(contentAs = Circle.class)
    @tools.jackson.databind.annotation.JsonDeserialize(contentAs = Circle.class)
    public AtomicReference<Shape> maybeCircle;

    public List<Shape> getComputed() {
      return List.of();
    }
  }

  record Circle(long radius) implements Shape {}

  @Test
  void reportsNothingForTheUsualTypes() {
    for (Codec codec : List.of(new Jackson2Codec(), new Jackson3Codec())) {
      assertThat(linesOfStart(new FakeSpool(codec), Usual.class)).isEmpty();
    }
  }

  record Timed(Instant at) {}

  @Test
  void namesATypeWhoseModuleIsMissing() {
    var spool = new FakeSpool(new Jackson2Codec(new com.fasterxml.jackson.databind.ObjectMapper()));
    assertThat(linesOfStart(spool, Timed.class))
        .singleElement()
        .asString()
        .contains("Instant needs a module");
    assertThat(endOf(spool, "{\"at\":1}").has("retryable")).isFalse();
  }

  record Times(Instant at, Duration length, Month month, ZoneId zone) {}

  @Test
  void reportsNothingForTheTimesThatJackson3Reads() {
    assertThat(linesOfStart(new FakeSpool(new Jackson3Codec()), Times.class)).isEmpty();
  }

  record Uninitialized(long id) {
    static final long LIMIT = Long.parseLong("unset");
  }

  @Test
  void keepsTheRetriesIfAClassCannotBeInitialized() {
    for (Codec codec : List.of(new Jackson2Codec(), new Jackson3Codec(), new Jackson2Codec())) {
      var spool = new FakeSpool(codec);
      linesOfStart(spool, Uninitialized.class);
      Json end = endOf(spool, "{\"id\":1}");
      assertThat(List.of(end.has("error"), end.has("retryable"))).containsExactly(true, false);
    }
  }
}
