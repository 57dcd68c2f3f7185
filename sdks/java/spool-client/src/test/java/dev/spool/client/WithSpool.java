package dev.spool.client;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Timeout;

/**
 * The base of the tests that need a real Spool. sdks/test/java/client.spec.ts starts it and runs
 * them.
 */
@Timeout(60)
abstract class WithSpool {
  static final Duration LONG = Duration.ofSeconds(30);

  final SpoolClient spool = SpoolClient.builder().build();
  final String queue = newQueue(Map.of("maxAttempts", 1));
  final Transport rest =
      new Transport(
          System.getenv("SPOOL_URL"),
          System.getenv("SPOOL_API_KEY"),
          HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());

  final String newQueue(Map<String, ?> settings) {
    String name = UUID.randomUUID().toString();
    spool.putQueue(name, settings);
    return name;
  }

  Json call(HttpRequest.Builder request) {
    return rest.send(request, LONG.toMillis(), Function.identity());
  }

  Json read(String id) {
    return call(rest.get("tasks/" + id));
  }

  Object resultOf(NewTask task) {
    return spool.enqueueAndWait(queue, task, Object.class, LONG);
  }

  static void until(Supplier<Boolean> condition) throws InterruptedException {
    while (!condition.get()) {
      Thread.sleep(10);
    }
  }
}
