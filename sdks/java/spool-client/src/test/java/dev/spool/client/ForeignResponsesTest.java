package dev.spool.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A gateway can answer with status 200 without passing the call on to Spool. */
@Timeout(60)
class ForeignResponsesTest {
  private static final List<String> FOREIGN = List.of("{'status':'ok'}", "{'results':[]}");

  /** The lease is too short to start the task, so the worker releases the task. */
  private static final String LATE_TASK =
      """
      {'leaseMs':0,'maxLeaseMs':0,'keepaliveTimeoutMs':30000,
      'tasks':[{'id':'1','leaseToken':'1','queue':'mails','payload':1,
      'attempt':1,'maxAttempts':1,'priority':5,
      'enqueuedAt':'2026-01-01T00:00:00Z','scheduledAt':'2026-01-01T00:00:00Z'}]}\
      """;

  @Test
  void aCancelIsRepeatedUntilSpoolConfirmsIt() throws Exception {
    assertRepeated("cancel-dequeues", "<html>");
  }

  @Test
  void aReleaseIsRepeatedUntilSpoolConfirmsIt() throws Exception {
    assertRepeated("release", LATE_TASK);
  }

  private static void assertRepeated(String action, String firstResponse) throws Exception {
    var bodies = new CopyOnWriteArrayList<String>();
    var tries = new CountDownLatch(FOREIGN.size() + 1);
    var isFirst = new AtomicBoolean(true);
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        call -> {
          String body = new String(call.getRequestBody().readAllBytes(), UTF_8);
          String path = call.getRequestURI().getPath();
          String response = "{'tasks':[],'releasedIds':[],'results':[{'id':'1','status':'ok'}]}";
          if (path.endsWith("/dequeue") && isFirst.getAndSet(false)) {
            response = firstResponse;
          } else if (path.endsWith(action)) {
            if (bodies.size() < FOREIGN.size()) {
              response = FOREIGN.get(bodies.size());
            }
            bodies.add(body);
            tries.countDown();
          }
          respond(call, response);
        });
    server.start();
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    var spool = SpoolClient.builder().url(url).apiKey("key").build();
    Handler<Integer> handler = task -> null;
    try (var worker = spool.worker("mails").handleOthers(Integer.class, handler).start()) {
      assertThat(tries.await(30, SECONDS)).as("The worker sent %s", bodies).isTrue();
    } finally {
      server.stop(0);
    }
    assertThat(bodies).filteredOn(bodies.get(0)::equals).hasSize(FOREIGN.size() + 1);
  }

  private static void respond(HttpExchange call, String json) throws IOException {
    byte[] body = json.replace('\'', '"').getBytes(UTF_8);
    call.sendResponseHeaders(200, body.length);
    call.getResponseBody().write(body);
    call.close();
  }
}
