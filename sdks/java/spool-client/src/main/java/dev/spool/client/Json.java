package dev.spool.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An object in Spool's protocol. The values of users stay text, so that only their codec interprets
 * them.
 */
final class Json {
  /** JSON text that is written as it is. */
  record Raw(String text) {}

  private static final int MAX_LEVELS = 100;
  private static final int MAX_NUMBER_CHARACTERS = 1000;
  // With the parser's own limits on names, one odd payload would make a whole response unreadable.
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder().maxNameLength(Integer.MAX_VALUE).build())
          .build();

  private final Map<String, Object> members = new LinkedHashMap<>();

  /** Sets a member, or removes it if the value is null. */
  Json put(String name, @Nullable Object value) {
    if (value == null) {
      members.remove(name);
    } else {
      members.put(name, value);
    }
    return this;
  }

  Json copy() {
    var copy = new Json();
    copy.members.putAll(members);
    return copy;
  }

  Map<String, Object> members() {
    return Collections.unmodifiableMap(members);
  }

  boolean has(String name) {
    return members.containsKey(name);
  }

  <T> Optional<T> find(String name, Class<T> type) {
    return Optional.ofNullable(members.get(name)).filter(type::isInstance).map(type::cast);
  }

  <T> T get(String name, Class<T> type) {
    return find(name, type)
        .orElseThrow(() -> new IllegalArgumentException("\"" + name + "\" is missing."));
  }

  String string(String name) {
    return get(name, String.class);
  }

  Optional<String> findString(String name) {
    return find(name, String.class);
  }

  long number(String name) {
    return get(name, Number.class).longValue();
  }

  long number(String name, long fallback) {
    return find(name, Number.class).map(Number::longValue).orElse(fallback);
  }

  String raw(String name) {
    return find(name, Raw.class).map(Raw::text).orElse("null");
  }

  <T> List<T> list(String name, Class<T> type) {
    List<?> items = get(name, List.class);
    return items.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** The results for the items of a request. */
  List<Json> results(String name, int count) {
    var results = list(name, Json.class);
    Checks.require(results.size() == count, "\"%s\" must have %s items.", name, count);
    return results;
  }

  static Json parse(String text) {
    try (var parser = FACTORY.createParser(text.toCharArray())) {
      Checks.require(
          parser.nextToken() == JsonToken.START_OBJECT, "The text is not a JSON object.");
      return readObject(parser, text);
    } catch (IOException e) {
      throw new IllegalArgumentException("The text is not valid JSON.", e);
    }
  }

  private static Json readObject(JsonParser parser, String text) throws IOException {
    var object = new Json();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      parser.nextToken();
      object.put(name, isUserValue(name) ? readRaw(parser, text) : read(parser, text));
    }
    return object;
  }

  static boolean isUserValue(String name) {
    return switch (name) {
      case "payload", "result", "progress" -> true;
      default -> false;
    };
  }

  private static Raw readRaw(JsonParser parser, String text) throws IOException {
    if (!parser.currentToken().isStructStart()) {
      return new Raw(
          parser.hasToken(JsonToken.VALUE_STRING) ? write(parser.getText()) : parser.getText());
    }
    int start = (int) parser.currentTokenLocation().getCharOffset();
    parser.skipChildren();
    return new Raw(text.substring(start, (int) parser.currentLocation().getCharOffset()));
  }

  private static @Nullable Object read(JsonParser parser, String text) throws IOException {
    return switch (parser.currentToken()) {
      case START_OBJECT -> readObject(parser, text);
      case START_ARRAY -> {
        var items = new ArrayList<@Nullable Object>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          items.add(read(parser, text));
        }
        yield items;
      }
      case VALUE_STRING -> parser.getText();
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getNumberValue();
      case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
      default -> null;
    };
  }

  /** Checks the output of a codec as Spool would, and removes its white space. */
  static Raw checked(String what, String text, int maxBytes) {
    var compact = new StringWriter();
    try (var parser = FACTORY.createParser(text);
        var out = FACTORY.createGenerator(compact)) {
      parser.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
      do {
        JsonToken token = parser.nextToken();
        Checks.require(token != null, "The codec wrote no JSON for the %s.", what);
        Checks.require(
            parser.getParsingContext().getNestingDepth() <= MAX_LEVELS,
            "The %s has more than %s levels.",
            what,
            MAX_LEVELS);
        if (token.isNumeric()) {
          Checks.range("The length of a number", parser.getTextLength(), 1, MAX_NUMBER_CHARACTERS);
          out.writeNumber(parser.getText());
        } else {
          out.copyCurrentEvent(parser);
        }
      } while (!parser.getParsingContext().inRoot());
      Checks.require(parser.nextToken() == null, "The %s is more than one JSON value.", what);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "The " + what + " is not valid JSON: " + e.getMessage(), e);
    }
    String json = escapeLoneSurrogates(compact.toString());
    int bytes = json.getBytes(UTF_8).length;
    Checks.require(
        bytes <= maxBytes, "The %s has %s bytes as JSON. The limit is %s.", what, bytes, maxBytes);
    return new Raw(json);
  }

  static String write(Object value) {
    var text = new StringWriter();
    try (var out = FACTORY.createGenerator(text)) {
      write(out, value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return escapeLoneSurrogates(text.toString());
  }

  private static void write(JsonGenerator out, @Nullable Object value) throws IOException {
    if (value instanceof Json object) {
      write(out, object.members);
    } else if (value instanceof Raw raw) {
      out.writeRawValue(raw.text());
    } else if (value instanceof Map<?, ?> map) {
      out.writeStartObject();
      for (var member : map.entrySet()) {
        out.writeFieldName(member.getKey().toString());
        write(out, member.getValue());
      }
      out.writeEndObject();
    } else if (value instanceof Collection<?> items) {
      out.writeStartArray();
      for (Object item : items) {
        write(out, item);
      }
      out.writeEndArray();
    } else if (value instanceof Duration duration) {
      // Unlike toMillis, this does not overflow, so Spool can name the setting that is too long.
      out.writeNumber(TimeUnit.MILLISECONDS.convert(duration));
    } else if (value == null || value instanceof Number || value instanceof Boolean) {
      out.writeObject(value);
    } else {
      out.writeString(value.toString());
    }
  }

  /** Encoding as UTF-8 would turn them into question marks. */
  private static String escapeLoneSurrogates(String json) {
    var escaped = new StringBuilder();
    int copied = 0;
    for (int i = 0; i < json.length(); ) {
      int point = json.codePointAt(i);
      if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
        escaped.append(json, copied, i).append("\\u").append(Integer.toHexString(point));
        copied = i + 1;
      }
      i += Character.charCount(point);
    }
    return copied == 0 ? json : escaped.append(json, copied, json.length()).toString();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Json json && members.equals(json.members);
  }

  @Override
  public int hashCode() {
    return members.hashCode();
  }

  @Override
  public String toString() {
    return write(this);
  }
}
