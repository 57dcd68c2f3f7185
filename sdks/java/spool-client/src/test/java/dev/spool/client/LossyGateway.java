package dev.spool.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/** Passes requests on to the Spool of the test, and can answer 502 after a request took effect. */
final class LossyGateway implements AutoCloseable {
  final SpoolClient client;
  volatile Predicate<String> losesNext = request -> false;

  /** Answers these requests with 404, as for an unknown route. */
  volatile Predicate<String> lacks = request -> false;

  private final java.util.concurrent.ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;

  LossyGateway() throws IOException {
    var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext(
        "/",
        call -> {
          try (call) {
            if (lacks.test(call.getRequestURI().toString())) {
              call.getRequestBody().readAllBytes();
              call.sendResponseHeaders(404, 0);
              call.getResponseBody()
                  .write("{\"code\":\"not_found\",\"detail\":\"No route.\"}".getBytes(UTF_8));
              return;
            }
            var request =
                HttpRequest.newBuilder(
                        URI.create(System.getenv("SPOOL_URL") + call.getRequestURI()))
                    .method(
                        call.getRequestMethod(),
                        HttpRequest.BodyPublishers.ofByteArray(
                            call.getRequestBody().readAllBytes()));
            call.getRequestHeaders()
                .forEach((name, values) -> {
                  if (!name.matches("(?i)host|content-length|connection")) {
                    request.header(name, values.get(0));
                  }
                });
            var response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            if (losesNext.test(call.getRequestMethod() + " " + call.getRequestURI())) {
              losesNext = next -> false;
              call.sendResponseHeaders(502, -1);
            } else {
              call.sendResponseHeaders(response.statusCode(), response.body().length == 0 ? -1 : 0);
              call.getResponseBody().write(response.body());
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    server.start();
    client = SpoolClient.builder().url("http://localhost:" + server.getAddress().getPort()).build();
  }

  SpoolClient losing(String partOfRequest) {
    losesNext = request -> request.contains(partOfRequest);
    return client;
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
