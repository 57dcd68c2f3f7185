import com.sun.net.httpserver.HttpServer;
import dev.spool.client.SpoolClient;
import io.opentelemetry.api.trace.*;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.LinkedBlockingQueue;

/** Starts a worker inside a span, and prints the traceparent of its first three requests. */
class TracedStart {
  public static void main(String[] arguments) throws Exception {
    var headers = new LinkedBlockingQueue<String>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        call -> {
          headers.add(String.valueOf(call.getRequestHeaders().getFirst("traceparent")));
          call.sendResponseHeaders(503, -1);
          call.close();
        });
    server.start();
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    var spool = SpoolClient.builder().url(url).apiKey("key").build();
    var span =
        SpanContext.create(
            arguments[0], "c".repeat(16), TraceFlags.getSampled(), TraceState.getDefault());
    try (var ignored = Span.wrap(span).makeCurrent()) {
      spool.worker("q").handleOthers(Integer.class, task -> null).start();
    }
    for (int i = 0; i < 3; i++) {
      System.out.println(headers.take());
    }
    Runtime.getRuntime().halt(0);
  }
}
