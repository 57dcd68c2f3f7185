package dev.spool.client.outbox;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The fields of a task as text, so that numbers and unknown fields reach Spool unchanged. */
final class TaskText {
  private static final int LEVELS = 100;
  private static final Pattern NUMBER = Pattern.compile("[-0-9].*");

  // The size of a row bounds these, and the limits of a payload are for Spool to report.
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(Integer.MAX_VALUE)
                  .maxNumberLength(Integer.MAX_VALUE)
                  .maxNameLength(Integer.MAX_VALUE)
                  .build())
          .build();

  private record Value(String json, @Nullable String string) {}

  private final Map<String, Value> fields = new LinkedHashMap<>();
  private @Nullable String flaw;

  private TaskText() {}

  /** Empty unless the text is one JSON object. The parser's message would quote the payload. */
  static Optional<TaskText> parse(String text) {
    try (JsonParser parser = JSON.createParser(text.toCharArray())) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return Optional.empty();
      }
      var task = new TaskText();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        task.readField(parser, text);
      }
      return parser.nextToken() == null ? Optional.of(task) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private void readField(JsonParser parser, String text) throws IOException {
    String name = parser.currentName();
    JsonToken token = parser.nextToken();
    int start = (int) parser.currentTokenLocation().getCharOffset();
    String string = token == JsonToken.VALUE_STRING ? parser.getText() : null;
    if (name.equals("payload")) {
      parser.skipChildren();
    } else {
      inspect(parser, 1);
    }
    String json = text.substring(start, (int) parser.currentLocation().getCharOffset());
    if (fields.put(name, new Value(json, string)) != null) {
      flaw = "A field appears twice.";
    }
  }

  private void inspect(JsonParser parser, int level) throws IOException {
    JsonToken token = parser.currentToken();
    if (token.isNumeric() && Double.isInfinite(Double.parseDouble(parser.getText()))) {
      flaw = "A field beside \"payload\" has a number that is too large.";
    } else if (token.isStructStart() && level >= LEVELS) {
      flaw = "A field beside \"payload\" is nested too deeply.";
      parser.skipChildren();
    } else if (token.isStructStart()) {
      var names = new HashSet<String>();
      while (!parser.nextToken().isStructEnd()) {
        if (!parser.hasToken(JsonToken.FIELD_NAME)) {
          inspect(parser, level + 1);
        } else if (!names.add(parser.currentName())) {
          flaw = "A field appears twice.";
        }
      }
    }
  }

  /** What makes the text an invalid task, or null. */
  @Nullable String flaw() {
    return fields.containsKey("payload")
        ? flaw
        : "\"payload\" is required. Write null if you have no data.";
  }

  /** A field that is null counts as absent. */
  boolean has(String name) {
    return fields.containsKey(name) && !fields.get(name).json().equals("null");
  }

  /** Null unless the field is a string. */
  @Nullable String string(String name) {
    return has(name) ? fields.get(name).string() : null;
  }

  void put(String name, String value) {
    fields.put(name, new Value(quote(value), value));
  }

  /** Sets a field that is absent or a lower number. */
  void raise(String name, long minimum) {
    String json = has(name) ? fields.get(name).json() : "0";
    if (NUMBER.matcher(json).matches() && Double.parseDouble(json) < minimum) {
      fields.put(name, new Value(Long.toString(minimum), null));
    }
  }

  String toJson() {
    var json = new StringJoiner(",", "{", "}");
    fields.forEach((name, value) -> json.add(quote(name) + ":" + value.json()));
    return json.toString();
  }

  static String quote(String text) {
    return '"' + toAscii(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
  }

  /** Escapes each UTF-16 unit outside printable ASCII. */
  static String toAscii(String text) {
    var ascii = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char unit = text.charAt(i);
      if (unit >= ' ' && unit <= '~') {
        ascii.append(unit);
      } else {
        ascii.append("\\u").append(HexFormat.of().toHexDigits(unit));
      }
    }
    return ascii.toString();
  }
}
