package dev.spool.client;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Writes settings that a program has built, and so has meant. Spool refuses a changed time beside
 * {@code keepDead} or {@code catchUpBeyondWindow}, because those may have come back from a
 * response. It accepts a patch with only the two.
 */
record MeantSettings(Transport transport, Retries retries) {
  void write(String method, String path, Map<String, ?> settings) {
    try {
      send(method, path, settings);
    } catch (SpoolException e) {
      send("PATCH", path, refusedPair(e, settings).orElseThrow(() -> e));
      send(method, path, settings);
    }
  }

  private void send(String method, String path, Map<String, ?> settings) {
    retries.send(transport.request(method, path, settings), response -> response.string("name"));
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
