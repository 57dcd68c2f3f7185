package dev.spool.client;

import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** A codec for Jackson 3. Decimals stay exact, also in a map or a tree. */
public final class Jackson3Codec extends JacksonCodec implements Codec {
  private final ObjectMapper mapper;
  private final ObjectReader reader;

  /** Uses the Jackson modules on the class path, and ignores unknown properties. */
  public Jackson3Codec() {
    this(JsonMapper.builder().findAndAddModules().build());
  }

  /** Uses your mapper. */
  public Jackson3Codec(ObjectMapper mapper) {
    this(
        mapper,
        mapper
            .rebuild()
            .addModule(new SimpleModule("spool").setDeserializerModifier(new Jackson3Primitives()))
            .build()
            .reader()
            .with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES));
  }

  private Jackson3Codec(ObjectMapper mapper, ObjectReader reader) {
    this.mapper = mapper;
    this.reader =
        reader
            .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .without(DeserializationFeature.ACCEPT_FLOAT_AS_INT);
  }

  @Override
  public String encode(@Nullable Object value) {
    try {
      return mapper.writeValueAsString(value);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  @Override
  public @Nullable Object decode(String json, Type type) {
    try {
      return reader.forType(mapper.constructType(type)).readValue(json);
    } catch (JacksonException e) {
      throw failureOf(type, e, new Jackson3Mistakes(mapper).explain(e));
    }
  }

  @Override
  JacksonMistakes<?, ?> newMistakes() {
    return new Jackson3Mistakes(mapper);
  }

  @Override
  Codec withOptionalPrimitives() {
    return new Jackson3Codec(
        mapper, mapper.reader().without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES));
  }
}
