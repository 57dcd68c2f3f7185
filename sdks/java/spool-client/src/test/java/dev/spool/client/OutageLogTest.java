package dev.spool.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.spool.client.outbox.Outbox;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class OutageLogTest {
  private static final String ONE_TASK =
      """
      {"leaseMs":30000,"keepaliveTimeoutMs":30000,"tasks":[{"id":"1","leaseToken":"1","queue":"mails","payload":1,
      "attempt":1,"maxAttempts":1,"priority":5,
      "enqueuedAt":"2026-01-01T00:00:00Z","scheduledAt":"2026-01-01T00:00:00Z"}]}\
      """;

  private final AtomicBoolean hasTask = new AtomicBoolean();
  private final List<String> refused = new CopyOnWriteArrayList<>();
  private final Logged logged = new Logged();
  private volatile boolean isDown = true;
  private HttpServer server;
  private SpoolClient spool;

  @BeforeEach
  void listen() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    spool = SpoolClient.builder().url(url).apiKey("key").build();
  }

  @AfterEach
  void stop() {
    server.stop(0);
    logged.close();
  }

  private void answer(HttpExchange call) throws IOException {
    call.getRequestBody().readAllBytes();
    String action = call.getRequestURI().getPath().replaceAll(".*/", "");
    if (action.equals("batch")) {
      respond(call, 403, "{'code':'forbidden','detail':'No scope.'}");
    } else if (action.equals("test")) {
      refused.add(action);
      String field = refused.size() == 1 ? ",'mayHaveTakenEffect':false" : "";
      respond(call, 503, "{'code':'unavailable','detail':'Down.'" + field + "}");
    } else if (hasTask.getAndSet(false)) {
      respond(call, 200, ONE_TASK);
    } else if (isDown) {
      refused.add(action);
      respond(call, 503, "{'code':'unavailable','detail':'Down.'}");
    } else {
      respond(call, 200, "{'tasks':[],'complete':[{'status':'ok'}],'fail':[],'releasedIds':[]}");
    }
  }

  private static void respond(HttpExchange call, int status, String json) throws IOException {
    byte[] body = json.replace('\'', '"').getBytes(UTF_8);
    call.sendResponseHeaders(status, body.length);
    call.getResponseBody().write(body);
    call.close();
  }

  private static void until(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      Thread.sleep(10);
    }
  }

  private List<String> problems() {
    return logged.lines.stream().filter(line -> !line.startsWith("INFO")).toList();
  }

  @Test
  void aCallWithoutKeyIsRepeatedOnlyWhileSpoolSaysThatItHadNoEffect() {
    assertThatThrownBy(() -> spool.request("POST", "/v1/queues/a/push/test", null, Void.class))
        .hasMessageContaining("Down.");
    assertThat(refused).hasSize(2);
  }

  @Test
  void aBusyWorkerLogsOnlyTheStartAndTheEndOfAnOutage() throws InterruptedException {
    hasTask.set(true);
    Handler<Integer> handler =
        task -> {
          task.log("Sending");
          return null;
        };
    try (var worker = spool.worker("mails").handleOthers(Integer.class, handler).start()) {
      until(() -> refused.stream().filter("exchange"::equals).count() >= 3);
      isDown = false;
      until(() -> logged.lines.stream().anyMatch(line -> line.endsWith(" again.")));
    }
    assertThat(problems())
        .satisfiesExactly(
            line -> assertThat(line).contains("WARNING The worker of queue mails cannot", "Down."),
            line -> assertThat(line).isEqualTo("WARNING The worker of queue mails works again."));
  }

  @Test
  void aRelayWarnsOfAMissingScopeAndLogsAnOutageOnce() throws InterruptedException {
    var database =
        (DataSource)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (proxy, method, arguments) -> {
                  throw new SQLException("Connection refused");
                });
    try (var relay = new Outbox(spool, database).startRelay()) {
      until(() -> relay.failures() >= 3);
    }
    assertThat(problems())
        .satisfiesExactly(
            line -> assertThat(line).contains("WARNING", "lacks the scope enqueue"),
            line -> assertThat(line).contains("SEVERE", "spool_outbox", "Connection refused"));
  }
}
