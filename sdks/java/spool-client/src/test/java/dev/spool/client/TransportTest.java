package dev.spool.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.Authenticator;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class TransportTest {
  private HttpServer server;
  private String url;

  @BeforeEach
  void listen() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
    url = "http://localhost:" + server.getAddress().getPort();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private SpoolException failure(Duration timeout) {
    var spool = SpoolClient.builder().url(url).apiKey("key").timeout(timeout).build();
    return assertThrows(SpoolException.class, () -> spool.enqueueJson("q", List.of("{}")));
  }

  private SpoolException failureWith(HttpHandler handler) {
    server.createContext("/", handler);
    return failure(Duration.ofSeconds(30));
  }

  @ParameterizedTest
  @CsvSource({"/tools/spool", "/tools/spool/"})
  void staysUnderThePathOfItsAddress(String path) {
    var requested = new AtomicReference<String>();
    url += path;
    failureWith(call -> {
      try (call) {
        requested.set(call.getRequestURI().toString());
        call.getRequestBody().readAllBytes();
        call.sendResponseHeaders(403, -1);
      }
    });
    assertThat(requested.get()).isEqualTo("/tools/spool/v1/queues/q/tasks/batch");
  }

  @Test
  void namesAnAddressWhereNothingListens() {
    server.stop(0);
    assertThat(failure(Duration.ofSeconds(30)))
        .hasMessageContainingAll(url, "nothing accepts connections");
  }

  @Test
  void namesTheTargetOfARedirect() {
    var failure =
        failureWith(call -> {
          call.getResponseHeaders().add("Location", "/login");
          call.sendResponseHeaders(302, -1);
          call.close();
        });
    assertThat(failure).hasMessageContaining("a redirect to /login");
    assertThat(failure.isTransient()).isFalse();
  }

  @Test
  void takesNoForeignSuccessForAnEnqueue() {
    var failure =
        failureWith(call -> {
          call.sendResponseHeaders(200, 0);
          call.getResponseBody().write("{\"tasks\":[]}".getBytes(UTF_8));
          call.close();
        });
    assertThat(failure.code()).isEqualTo("unexpected_answer");
  }

  @Test
  void timesOutWhenTheBodyStalls() {
    server.createContext(
        "/",
        call -> {
          call.sendResponseHeaders(200, 100);
          call.getResponseBody().write('{');
          call.getResponseBody().flush();
        });
    assertThat(failure(Duration.ofMillis(500)).code()).isEqualTo("timeout");
  }

  @ParameterizedTest
  @CsvSource({"Bearer, true", "Bearer, false", "Basic realm=gateway, false", ", false"})
  void sendsTheKeyThroughAClientWithAnAuthenticator(String challenge, boolean isFromSpool) {
    var key = new AtomicReference<String>();
    server.createContext(
        "/",
        call -> {
          key.set(call.getRequestHeaders().getFirst("Authorization"));
          if (challenge != null) {
            call.getResponseHeaders().add("WWW-Authenticate", challenge);
          }
          call.sendResponseHeaders(401, 0);
          String body =
              isFromSpool ? "{\"code\":\"unauthenticated\",\"detail\":\"No key.\"}" : "No.";
          call.getResponseBody().write(body.getBytes(UTF_8));
          call.close();
        });
    var http = HttpClient.newBuilder().authenticator(new Authenticator() {}).build();
    var spool = SpoolClient.builder().url(url).apiKey("key").httpClient(http).build();
    assertThrows(SpoolException.class, () -> spool.enqueueJson("q", List.of("{}")));
    assertThat(key).hasValue("Bearer key");
  }

  @Test
  void keepsTheInterruptOfTheCaller() {
    Thread caller = Thread.currentThread();
    assertThat(failureWith(call -> caller.interrupt()).code()).isEqualTo("interrupted");
    assertThat(Thread.interrupted()).isTrue();
  }
}
