package dev.spool.client;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Applies declarations. Spool writes only what differs, so a restart leaves no audit entry. */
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
      if (new MeantSettings(transport, retries).declare(path, settings).equals("changed")) {
        Log.info("The " + kind + " " + name + " is changed to its declared settings.");
      }
    } catch (SpoolException e) {
      String cause =
          switch (e.code()) {
            case "forbidden" ->
                e.getMessage() + " Declarations need an API key with the scopes admin and read.";
            case "not_found" ->
                "This Spool is too old to compare declarations. Upgrade every replica of the server first.";
            default -> String.valueOf(e.getMessage());
          };
      throw new SpoolException(
          e.code(), e.status(), "Cannot declare the " + kind + " " + name + ". " + cause, null);
    }
  }
}
