package dev.spool.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The starter's DatabaseStreamsTest has the cursors of JDBC and Hibernate. */
@Timeout(60)
@ParameterizedClass
@ValueSource(booleans = {false, true})
class ClosedSourcesTest {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** A partner that promises ten rows. It sends some, and hangs up when the test says so. */
  private static final class Partner implements AutoCloseable {
    final CountDownLatch hangUp = new CountDownLatch(1);
    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final CompletableFuture<Void> answer;

    Partner(int rows) throws IOException {
      answer = CompletableFuture.runAsync(() -> answer(rows), Loop.BACKGROUND);
    }

    private void answer(int rows) {
      try (var socket = server.accept()) {
        linesOf(socket.getInputStream()).takeWhile(line -> !line.isEmpty()).forEach(line -> {});
        String response = "HTTP/1.1 200 OK\r\nContent-Length: 40\r\n\r\n" + "row\n".repeat(rows);
        socket.getOutputStream().write(response.getBytes(UTF_8));
        hangUp.await();
      } catch (IOException | InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }

    <T> T get(BodyHandler<T> body) throws IOException, InterruptedException {
      var address = URI.create("http://localhost:" + server.getLocalPort());
      return HTTP.send(HttpRequest.newBuilder(address).build(), body).body();
    }

    @Override
    public void close() throws IOException {
      hangUp.countDown();
      answer.join();
      server.close();
    }
  }

  @Parameter boolean hasMiddleware;
  @TempDir Path folder;
  private final List<String> saved = new ArrayList<>();

  private FakeSpool.Run run(Callable<Object> handler) {
    var spool = new FakeSpool();
    var worker = spool.worker("q").handleOthers(Integer.class, task -> handler.call());
    if (hasMiddleware) {
      worker.middleware((task, next) -> next.call());
    }
    worker.start();
    return spool.run("q", NewTask.of(1));
  }

  private void expectRetry(Object result) {
    assertThat(run(() -> result).error()).isPresent();
  }

  private void expectNoResult(Object result) {
    var run = run(() -> result);
    assertThat(run.error()).isEmpty();
    assertThatThrownBy(() -> run.result(Object.class)).hasMessageContaining("result is missing");
  }

  /** Stands for a handler that returns from within a try-with-resources block. */
  private static <S extends AutoCloseable> Object afterClosing(S source, Function<S, ?> sequence)
      throws Exception {
    try (source) {
      return sequence.apply(source);
    }
  }

  private static Stream<String> linesOf(InputStream bytes) {
    return new BufferedReader(new InputStreamReader(bytes, UTF_8)).lines();
  }

  private static Iterator<Object> iteratorOf(Callable<Object> next) {
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return true;
      }

      @Override
      public Object next() {
        try {
          return next.call();
        } catch (Exception e) {
          throw new IllegalStateException(e);
        }
      }
    };
  }

  private Path file() throws IOException {
    return Files.writeString(folder.resolve("rows"), "row\n".repeat(10));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5})
  @SuppressWarnings("StreamToIterable") // Handlers return such a lambda.
  void retriesAnImportThatThePartnerCutsOff(int rows) throws Exception {
    List<Function<Stream<Integer>, Object>> shapes =
        List.of(
            stream -> stream,
            stream -> stream.filter(count -> false),
            stream -> stream.sorted(),
            stream -> stream.mapToInt(count -> count),
            stream -> stream.iterator(),
            stream -> (Iterable<Integer>) stream::iterator,
            stream -> CompletableFuture.completedStage(stream));
    for (var shape : shapes) {
      saved.clear();
      try (var partner = new Partner(rows)) {
        Stream<Integer> saving =
            partner
                .get(BodyHandlers.ofLines())
                .map(row -> {
                  saved.add(row);
                  if (saved.size() == rows) {
                    partner.hangUp.countDown();
                  }
                  return saved.size();
                });
        if (rows == 0) {
          partner.hangUp.countDown();
        }
        expectRetry(shape.apply(saving));
        assertThat(saved).hasSize(rows);
      }
    }
  }

  @Test
  void completesAWholeImport() throws Exception {
    try (var partner = new Partner(10)) {
      var run = run(() -> partner.get(BodyHandlers.ofLines()).map(saved::add));
      assertThat(run.result(boolean[].class)).hasSize(10);
    }
  }

  @Test
  void completesIfTheHandlerHasClosedTheResponse() throws Exception {
    try (var partner = new Partner(5)) {
      expectNoResult(afterClosing(partner.get(BodyHandlers.ofLines()), s -> s.map(String::trim)));
    }
    try (var partner = new Partner(5)) {
      expectNoResult(afterClosing(partner.get(BodyHandlers.ofInputStream()), in -> linesOf(in)));
    }
  }

  @Test
  @SuppressWarnings({"StreamResourceLeak", "UnnecessaryMethodReference"})
  void completesIfTheHandlerHasClosedTheFile() throws Exception {
    Path file = file();
    for (Object result :
        List.of(
            afterClosing(Files.newBufferedReader(file), reader -> reader.lines().map(saved::add)),
            afterClosing(Files.newBufferedReader(file), reader -> reader.lines().iterator()),
            afterClosing(Files.lines(file), lines -> lines),
            afterClosing(Files.lines(file), lines -> lines.map(saved::add)),
            afterClosing(Files.lines(file), lines -> lines.mapToInt(String::length)),
            afterClosing(Files.lines(file), Stream::iterator),
            afterClosing(Files.newInputStream(file), in -> linesOf(in)),
            afterClosing(new BufferedInputStream(Files.newInputStream(file)), in -> linesOf(in)),
            afterClosing(new StringReader("row"), text -> new BufferedReader(text).lines()),
            afterClosing(
                new InputStreamReader(new ByteArrayInputStream(new byte[1]), UTF_8),
                text -> new BufferedReader(text).lines()),
            afterClosing(new Scanner(file, UTF_8), scanner -> scanner),
            afterClosing(new Scanner(file, UTF_8), Scanner::tokens),
            afterClosing(Files.list(folder), paths -> paths.map(Path::toString)),
            afterClosing(Files.walk(folder), paths -> paths),
            afterClosing(
                Files.newDirectoryStream(folder), paths -> (Iterable<Path>) paths::iterator),
            afterClosing(
                Files.newDirectoryStream(folder),
                paths -> StreamSupport.stream(paths::spliterator, 0, false)))) {
      expectNoResult(result);
    }
    assertThat(saved).isEmpty();
  }

  @Test
  void completesIfTheHandlerHasClosedTheArchive() throws Exception {
    Path archive = folder.resolve("rows.zip");
    try (var files = FileSystems.newFileSystem(archive, Map.of("create", true))) {
      Files.copy(file(), files.getPath("rows"));
    }
    expectNoResult(afterClosing(new ZipFile(archive.toFile()), ZipFile::stream));
    var zip = new ZipFile(archive.toFile());
    InputStream entry = zip.getInputStream(zip.getEntry("rows"));
    expectNoResult(afterClosing(zip, closing -> linesOf(entry)));
  }

  @Test
  void completesIfTheHandlerHasConsumedTheStream() {
    Stream<String> rows = Stream.of("row");
    rows.forEach(saved::add);
    IntStream numbers = IntStream.range(0, 2);
    assertThat(numbers.sum()).isEqualTo(1);
    expectNoResult(rows);
    expectNoResult(numbers);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100_001})
  void retriesIfTheSourceIsClosedAfterTheFirstItem(int items) throws Exception {
    var reader = Files.newBufferedReader(file());
    reader.close();
    expectRetry(Stream.concat(Stream.generate(() -> "row").limit(items), reader.lines()));
  }

  @Test
  void retriesIfTheWorkOfAStageMeetsAClosedFile() throws Exception {
    var reader = Files.newBufferedReader(file());
    reader.close();
    expectRetry(Stream.of(reader).flatMap(BufferedReader::lines));
    expectRetry(Stream.of(reader).map(closed -> closed.lines().count()));
  }

  @Test
  void retriesWhateverAnErrorSays() throws Exception {
    for (Exception failure :
        List.of(
            new IOException("Stream closed"),
            new IllegalStateException("stream has already been operated upon or closed"),
            new UncheckedIOException(new ClosedChannelException()),
            new SQLException("This connection has been closed.", "08003"),
            new IllegalArgumentException("The account is closed, or undisclosed."))) {
      expectRetry(
          iteratorOf(() -> {
            throw failure;
          }));
    }
    var output = new BufferedWriter(new StringWriter());
    output.close();
    expectRetry(iteratorOf(() -> output.append("row")));
  }
}
