import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.supplyAsync;

import dev.spool.client.Handler;
import dev.spool.client.NonRetryableException;
import dev.spool.client.SpoolClient;
import dev.spool.client.Task;
import java.io.BufferedReader;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.LazyInitializationException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The handlers of table.ts for Java. */
public class Values {
  private static final Map<String, Handler<Object>> HANDLERS = new TreeMap<>();
  private static final Map<String, Integer> COUNTS = new ConcurrentHashMap<>();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public static void main(String[] args) throws InterruptedException {
    Locale.setDefault(Locale.ROOT);
    System.setProperty("java.util.logging.SimpleFormatter.format", "%4$s %5$s%n");
    plainValues();
    sequences();
    sources();
    futures();
    publishers();
    var worker = SpoolClient.builder().build().worker(System.getenv("QUEUE"));
    HANDLERS.forEach((type, handler) -> worker.handle(type, Object.class, handler));
    show("TYPES " + String.join(" ", HANDLERS.keySet()));
    worker.start();
    Thread.currentThread().join();
  }

  private static void plainValues() {
    row("nothing", task -> work(task, null));
    row("data", task -> work(task, Map.of("id", 7, "tags", List.of("a"))));
    row("false", task -> work(task, false));
    row("set", task -> work(task, Set.of(7)));
    row("error-as-value", task -> work(task, new IllegalArgumentException("Declined.")));
    row("response-not-ok", task -> work(task, refusal()));
    row("thrown-error", Values::fail);
    row("non-retryable-error", task -> fail(task, new NonRetryableException("Declined.")));
    row("cycle", task -> work(task, cycle()));
    row("too-large", task -> work(task, "x".repeat(2_000_000)));
    row("function", Values::function);
    row("functions-in-list", task -> List.of(function(task)));
  }

  private static void sequences() {
    row("lazy-stream", task -> saving(task, Stream.of(1, 2)));
    row("primitive-stream", task -> IntStream.of(1, 2).map(item -> work(task, item)));
    row("failing-stream", task -> Stream.of(1, 2).map(item -> fail(task)));
    row("iterator", task -> work(task, List.of(1, 2).iterator()));
    row("lazy-iterator", task -> saving(task, Stream.of(1, 2)).iterator());
    row("named-iterator", task -> new Pages(page -> work(task, page)));
    row(
        "failing-named-iterator",
        task -> new Pages(page -> page == 1 ? work(task, page) : fail(task)));
  }

  private static void sources() {
    row(
        "closed-reader",
        task -> {
          try (var reader = new BufferedReader(new StringReader("1\n2"))) {
            return saving(task, reader.lines());
          }
        });
    row(
        "closed-stream",
        task -> {
          try (var lines = Files.lines(Path.of(System.getProperty("java.home"), "release"))) {
            return saving(task, lines);
          }
        });
    row(
        "consumed-stream",
        task -> {
          var saved = saving(task, Stream.of(1, 2));
          saved.forEach(item -> {});
          return saved;
        });
    row(
        "closed-session",
        task ->
            Stream.of(1, 2)
                .map(
                    item ->
                        item == 1
                            ? work(task, item)
                            : fail(task, new LazyInitializationException("No session."))));
    row("stage-says-closed", task -> Stream.of(1).map(item -> fail(task, closed())));
    row(
        "source-says-closed",
        task -> Stream.iterate(1, item -> fail(task, closed())).limit(2).map(n -> work(task, n)));
    row("stream-cut-half-way", task -> download(task, 5));
    row("stream-cut-at-start", task -> download(task, 0));
  }

  private static void futures() {
    row("future", Values::started);
    row("failed-future", Values::failed);
    row("nested-future", task -> completedFuture(started(task)));
    row("stream-in-future", task -> completedFuture(saving(task, Stream.of(1, 2))));
    row("futures-in-list", task -> List.of(started(task), started(task)));
    row("failed-future-in-list", task -> List.of(started(task), failed(task)));
    row("failed-future-in-list-with-data", task -> List.of(7, failed(task)));
    row("failed-future-in-map", task -> Map.of("mail", failed(task)));
    row("failed-future-in-optional", task -> Optional.of(failed(task)));
    row("failed-future-in-stream", task -> Stream.of(task).map(Values::failed));
    row("failed-future-beside-data", task -> Map.of("id", 7, "mail", failed(task)));
  }

  private static void publishers() {
    row("publisher", Values::cold);
    row("publisher-of-many", task -> Flux.just(1, 2).map(item -> work(task, item)));
    row("empty-publisher", task -> Mono.empty());
    row("failing-publisher", task -> Mono.fromCallable(() -> fail(task)));
    row("publishers-in-list", task -> List.of(cold(task)));
    row("publisher-as-future", task -> cold(task).toFuture());
  }

  private static void row(String name, Handler<Object> handler) {
    HANDLERS.put("row:" + name, handler);
  }

  /** One write on the log's stream keeps the lines of several threads apart. */
  private static void show(String line) {
    System.err.print(line + "\n");
  }

  private static <T> T work(Task<?> task, T value) {
    String type = task.type().orElseThrow();
    show("WORK " + type + " " + COUNTS.merge(type, 1, Integer::sum));
    return value;
  }

  private static Integer fail(Task<?> task) {
    return fail(task, new IllegalArgumentException("Declined."));
  }

  private static Integer fail(Task<?> task, RuntimeException failure) {
    throw work(task, failure);
  }

  private static RuntimeException closed() {
    return new IllegalArgumentException("The account is closed.");
  }

  private static List<Object> cycle() {
    var items = new ArrayList<Object>();
    items.add(items);
    return items;
  }

  private static Supplier<Integer> function(Task<?> task) {
    return () -> work(task, 7);
  }

  private static <T> Stream<T> saving(Task<?> task, Stream<T> items) {
    return items.map(item -> work(task, item));
  }

  private static Stream<Integer> download(Task<?> task, int rows) throws Exception {
    String path = "/%s/%d/%d".formatted(task.type().orElseThrow(), task.attempt(), rows);
    var request = HttpRequest.newBuilder(URI.create(System.getenv("PARTNER_URL") + path)).build();
    var response = work(task, HTTP.send(request, BodyHandlers.ofLines()));
    return saving(task, response.body().map(Integer::valueOf));
  }

  /** Spool refuses a call without an API key. */
  private static Object refusal() throws Exception {
    var address = URI.create(System.getenv("SPOOL_URL") + "/v1/queues");
    return HTTP.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
  }

  private static CompletableFuture<Integer> started(Task<?> task) {
    return supplyAsync(() -> work(task, 7));
  }

  private static CompletableFuture<Integer> failed(Task<?> task) {
    return supplyAsync(() -> fail(task));
  }

  private static Mono<Integer> cold(Task<?> task) {
    return Mono.fromCallable(() -> work(task, 7));
  }

  private static final class Pages implements Iterator<Integer> {
    private final IntFunction<Integer> load;
    private int page;

    Pages(IntFunction<Integer> load) {
      this.load = load;
    }

    @Override
    public boolean hasNext() {
      return page < 2;
    }

    @Override
    public Integer next() {
      return load.apply(++page);
    }
  }
}
