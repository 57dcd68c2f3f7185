package dev.spool.client;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The default ids. A task that ends the JVM takes the tasks of all its workers along, so they share
 * an id, by which Spool keeps the suspects of the JVM apart. Workers of one queue differ, because
 * Spool stores their types by id.
 */
final class WorkerIds {
  private static final String OF_PROCESS =
      "%.70s-%s-%.4s"
          .formatted(
              System.getenv().getOrDefault("HOSTNAME", "java"),
              ProcessHandle.current().pid(),
              UUID.randomUUID());
  private static final Set<List<String>> IN_USE = ConcurrentHashMap.newKeySet();

  private WorkerIds() {}

  /** Takes the first id that no other worker of the queue has. */
  static String take(String queue) {
    String id = OF_PROCESS;
    for (int number = 2; !IN_USE.add(List.of(queue, id)); number++) {
      id = OF_PROCESS + "-" + number;
    }
    return id;
  }

  static void free(String queue, String id) {
    IN_USE.remove(List.of(queue, id));
  }
}
