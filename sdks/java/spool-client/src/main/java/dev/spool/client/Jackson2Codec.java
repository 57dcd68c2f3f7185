package dev.spool.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** A codec for Jackson 2. Decimals stay exact, also in a map or a tree. */
public final class Jackson2Codec extends JacksonCodec implements Codec {
  private final ObjectMapper mapper;
  private final ObjectReader reader;

  /** Uses the Jackson modules on the class path, and ignores unknown properties. */
  public Jackson2Codec() {
    this(
        JsonMapper.builder()
            .findAndAddModules()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
            .build());
  }

  /** Uses your mapper, without changing it. */
  public Jackson2Codec(ObjectMapper mapper) {
    this(
        mapper,
        new MapperCopy(mapper)
            .registerModule(
                new SimpleModule("spool").setDeserializerModifier(new Jackson2Primitives()))
            .reader()
            .with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES));
  }

  private Jackson2Codec(ObjectMapper mapper, ObjectReader reader) {
    this.mapper = mapper;
    this.reader =
        reader
            .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .without(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);
  }

  @Override
  public String encode(@Nullable Object value) {
    try {
      return mapper.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  @Override
  public @Nullable Object decode(String json, Type type) {
    try {
      return reader.forType(mapper.constructType(type)).readValue(json);
    } catch (JsonProcessingException e) {
      throw failureOf(type, e, new Jackson2Mistakes(mapper).explain(e));
    }
  }

  @Override
  JacksonMistakes<?, ?> newMistakes() {
    return new Jackson2Mistakes(mapper);
  }

  @Override
  Codec withOptionalPrimitives() {
    return new Jackson2Codec(mapper, mapper.reader());
  }

  /** {@code ObjectMapper.copy()} throws for an application's subclass that does not override it. */
  private static final class MapperCopy extends ObjectMapper {
    private static final long serialVersionUID = 1;

    MapperCopy(ObjectMapper mapper) {
      super(mapper);
      // The original configuration also gets the subtypes and mix-ins that are registered later.
      setConfig(mapper.getDeserializationConfig());
    }
  }
}
