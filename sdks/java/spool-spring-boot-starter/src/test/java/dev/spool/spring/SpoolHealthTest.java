package dev.spool.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.util.ReflectionTestUtils.invokeMethod;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SpoolHealthTest {
  private static final byte[] ONE_TASK =
      """
      {"leaseMs":3000,"maxLeaseMs":3000,"keepaliveTimeoutMs":30000,
      "tasks":[{"id":"1","leaseToken":"1","queue":"q",
      "payload":null,"attempt":1,"maxAttempts":1,"priority":5,
      "enqueuedAt":"2026-01-01T00:00:00Z","scheduledAt":"2026-01-01T00:00:00Z"}]}\
      """
          .getBytes(UTF_8);

  static class Hanging {
    final CompletableFuture<Void> mayEnd = new CompletableFuture<>();

    @SpoolHandler(queue = "q")
    void handle() {
      mayEnd.join();
    }
  }

  /** By reflection, because the types differ between Boot 3 and 4. */
  private static String statusOf(Object indicator) {
    Object health = invokeMethod(indicator, "health");
    Object status = invokeMethod(health, "getStatus");
    return status.toString();
  }

  private static void until(Object indicator, String status) throws InterruptedException {
    while (!statusOf(indicator).equals(status)) {
      Thread.sleep(10);
    }
  }

  @Test
  void failsItsLivenessForHangingHandlersButNotForAnOutage() throws IOException {
    var hasTask = new AtomicBoolean();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          if (exchange.getRequestURI().getPath().endsWith("/dequeue") && hasTask.getAndSet(false)) {
            exchange.sendResponseHeaders(200, ONE_TASK.length);
            exchange.getResponseBody().write(ONE_TASK);
          } else {
            exchange.sendResponseHeaders(404, -1);
          }
          exchange.close();
        });
    server.start();
    try {
      Applications.with("Jackson")
          .withPropertyValues(
              "spool.url=http://127.0.0.1:" + server.getAddress().getPort(),
              "spool.api-key=key",
              "spool.worker.concurrency=1")
          .withBean(Hanging.class)
          .run(context -> {
            Object all = context.getBean("spoolHealthIndicator");
            Object handlers = context.getBean("spoolHandlersHealthIndicator");
            until(all, "DOWN");
            assertThat(statusOf(handlers)).isEqualTo("UP");
            hasTask.set(true);
            until(handlers, "DOWN");
            assertThat(statusOf(all)).isEqualTo("DOWN");
            context.getBean(Hanging.class).mayEnd.complete(null);
            until(handlers, "UP");
          });
    } finally {
      server.stop(0);
    }
  }
}
