package dev.spool.client;

import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * Converts payloads, results and progress values to and from JSON. A codec must be thread-safe.
 *
 * <p>Implement this interface to use another JSON library, or to encrypt the values. A codec must
 * produce valid JSON, so write encrypted data as a JSON string, in quotes.
 */
public interface Codec {
  /** Returns one JSON value. */
  String encode(@Nullable Object value);

  /**
   * Returns an instance of the type.
   *
   * @throws IllegalArgumentException if the JSON does not fit the type. A task with such a payload
   *     dies at once. After any other exception, the task is retried, so throw another one if the
   *     type itself cannot be read.
   */
  @Nullable Object decode(String json, Type type);

  /**
   * The default codec: Jackson 3 if it is on the class path, and otherwise Jackson 2.
   *
   * <p>With any mapper, {@link Jackson3Codec} and {@link Jackson2Codec} refuse to read a decimal
   * such as {@code 19.90} or {@code 19.0} into an {@code int} or a {@code long}. They also refuse
   * {@code null} for a primitive, and JSON that lacks a primitive component of a record or a
   * primitive parameter of a constructor. Such a value may be missing if the mapper itself leaves
   * it out, as with {@code @JsonIgnore} or the inclusion {@code NON_DEFAULT}. It may also be
   * missing if the class has a non-final field with the parameter's name, as with Lombok's {@code
   * Data}. Jackson then leaves that field at 0 or at its initial value.
   */
  static Codec detect() {
    if (ClassPath.has("tools.jackson.databind.ObjectMapper")) {
      return new Jackson3Codec();
    }
    if (ClassPath.has("com.fasterxml.jackson.databind.ObjectMapper")) {
      return new Jackson2Codec();
    }
    throw new IllegalStateException(
        "Spool needs a JSON library for your payloads. Add jackson-databind 2 or 3 to your dependencies, or pass your own Codec.");
  }
}
