package dev.spool.client;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Writes settings that a program has built, and so has meant. Spool refuses a changed time beside
 * {@code keepDead} or {@code catchUpBeyondWindow}, because those may have come back from a
 * response. It accepts a patch with only the two.
 */
record MeantSettings(Transport transport, Retries retries) {
  void put(String path, Map<String, ?> settings) {
    write(path, settings, () -> send("PUT", path, settings, "name"));
  }

  /** Returns the outcome, such as {@code changed}. */
  String declare(String path, Map<String, ?> settings) {
    return write(path, settings, () -> send("PUT", path + "/declaration", settings, "outcome"));
  }

  private String write(String path, Map<String, ?> settings, Supplier<String> call) {
    try {
      return call.get();
    } catch (SpoolException e) {
      send("PATCH", path, refusedPair(e, settings).orElseThrow(() -> e), "name");
      return call.get();
    }
  }

  private String send(String method, String path, Map<String, ?> settings, String member) {
    return retries.send(
        transport.request(method, path, settings), response -> response.string(member));
  }

  private static Optional<Map<String, ?>> refusedPair(SpoolException e, Map<String, ?> settings) {
    if (!e.code().equals("validation_failed")) {
      return Optional.empty();
    }
    String message = String.valueOf(e.getMessage());
    if (message.contains("/retention/keepDead")
        && settings.get("retention") instanceof Map<?, ?> retention
        && Boolean.TRUE.equals(retention.get("keepDead"))
        && retention.get("deadMs") instanceof Duration time) {
      return Optional.of(Map.of("retention", Map.of("deadMs", time, "keepDead", true)));
    }
    if (message.contains("/catchUpBeyondWindow")
        && Boolean.TRUE.equals(settings.get("catchUpBeyondWindow"))
        && settings.get("catchUpWindowMs") instanceof Duration window) {
      return Optional.of(Map.of("catchUpWindowMs", window, "catchUpBeyondWindow", true));
    }
    return Optional.empty();
  }
}
