package dev.spool.client;

import java.net.http.HttpRequest;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies declarations. It writes only what differs, so a restart leaves no audit entry. */
final class Declarer {
  private final Transport transport;
  private final Retries retries;

  Declarer(Transport transport, Retries retries) {
    this.transport = transport;
    this.retries = retries;
  }

  void apply(Declarations declarations, Codec codec) {
    var schedules = new LinkedHashMap<String, Json>();
    declarations.schedules.forEach(
        (name, settings) -> schedules.put(name, settings.encode(name, codec)));
    var left = new HashMap<>(declarations.queues);
    declarations.queues.keySet().forEach(queue -> applyQueue(queue, left));
    schedules.forEach((name, settings) -> applyOne("schedule", name, settings.members()));
  }

  /** The queue that receives dead tasks must exist first. */
  private void applyQueue(String queue, Map<String, QueueSettings> left) {
    QueueSettings settings = left.remove(queue);
    if (settings == null) {
      return;
    }
    if (settings.get("deadLetter") instanceof Map<?, ?> policy
        && policy.get("queue") instanceof String target) {
      applyQueue(target, left);
    }
    applyOne("queue", queue, settings);
  }

  private void applyOne(String kind, String name, Map<String, Object> settings) {
    String path = kind + "s/" + name;
    try {
      if (createOrRead(path, settings)
          .filter(current -> differs(path, settings, current))
          .isPresent()) {
        new MeantSettings(transport, retries).write("PATCH", path, settings);
        Log.info("The " + kind + " " + name + " is changed to its declared settings.");
      }
    } catch (SpoolException e) {
      String advice =
          e.code().equals("forbidden")
              ? " Declarations need an API key with the scopes admin and read."
              : "";
      throw new SpoolException(
          e.code(),
          e.status(),
          "Cannot declare the " + kind + " " + name + ". " + e.getMessage() + advice,
          null);
    }
  }

  /**
   * Makes both calls each time, so that a missing scope shows at once and not at a later deploy.
   */
  private Optional<Json> createOrRead(String path, Map<String, Object> settings) {
    Optional<Json> current = read(path);
    try {
      send(transport.request("PUT", path, settings).header("If-None-Match", "*"));
      return Optional.empty();
    } catch (SpoolException e) {
      // Some settings, such as the burst of a rate, are valid only together with the stored ones.
      if (e.code().equals("precondition_failed")
          || (e.code().equals("validation_failed") && current.isPresent())) {
        return current.or(() -> read(path));
      }
      throw e;
    }
  }

  private Optional<Json> read(String path) {
    try {
      return Optional.of(send(transport.get(path)));
    } catch (SpoolException e) {
      if (e.isNotFound()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private boolean differs(String path, Map<String, Object> settings, Json current) {
    List<String> differences = differences("", settings, current).toList();
    if (differences.isEmpty()) {
      return false;
    }
    // Responses hide secrets and redact payloads, so only Spool can compare those.
    try {
      List<String> same =
          send(transport.post(path + "/check", new Json().put("configuration", settings)))
              .list("unchangedSecrets", String.class);
      return !differences.stream()
          .allMatch(pointer -> same.stream().anyMatch(pointer::equalsIgnoreCase));
    } catch (SpoolException e) {
      if (e.code().equals("validation_failed")) {
        return true;
      }
      throw e;
    }
  }

  /** The JSON Pointers of the wanted values that are not the stored ones. */
  private static Stream<String> differences(
      String pointer, Object wanted, @Nullable Object stored) {
    if (wanted instanceof Json object) {
      return differences(pointer, object.members(), stored);
    }
    if (wanted instanceof Map<?, ?> group && stored instanceof Json object) {
      return withImplied(group).entrySet().stream()
          .flatMap(member ->
              differences(
                  pointer + "/" + member.getKey(),
                  member.getValue(),
                  object.members().get(member.getKey().toString())));
    }
    if (wanted instanceof List<?> items
        && stored instanceof List<?> others
        && items.size() == others.size()) {
      return IntStream.range(0, items.size())
          .boxed()
          .flatMap(i -> differences(pointer + "/" + i, items.get(i), others.get(i)));
    }
    return isSame(wanted, stored) ? Stream.empty() : Stream.of(pointer);
  }

  /** Adds the settings that a declaration turns off, such as keepDead if it names only deadMs. */
  private static Map<Object, Object> withImplied(Map<?, ?> wanted) {
    Map<Object, Object> all = new LinkedHashMap<>(wanted);
    if (wanted.containsKey("deadMs")) {
      all.putIfAbsent("keepDead", false);
    }
    if (wanted.containsKey("catchUp") || wanted.containsKey("catchUpWindowMs")) {
      all.putIfAbsent("catchUpBeyondWindow", false);
    }
    return all;
  }

  private static boolean isSame(Object wanted, @Nullable Object stored) {
    if (wanted instanceof Instant time && stored instanceof String text) {
      return time.equals(Instant.parse(text));
    }
    if (wanted instanceof Number number && stored instanceof Number other) {
      return number.doubleValue() == other.doubleValue();
    }
    // Spool's responses leave out empty lists, and some settings that are false.
    return stored == null
        ? wanted.equals(List.of()) || wanted.equals(false)
        : Json.write(wanted).equals(Json.write(stored));
  }

  private Json send(HttpRequest.Builder request) {
    return retries.send(request, Function.identity());
  }
}
