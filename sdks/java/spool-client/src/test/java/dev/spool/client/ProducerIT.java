package dev.spool.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ProducerIT extends WithSpool {
  @Test
  void sendsEveryOption() {
    var due = Instant.parse("2100-01-01T00:00:00Z");
    var task =
        NewTask.of("mail", 1)
            .withThreadId(queue)
            .withScheduledAt(due)
            .withTtl(LONG)
            .withPriority(2)
            .withLimitKey("k")
            .withTags("a", "b")
            .withMaxAttempts(7)
            .withBackoff(Backoff.exponential(LONG, 3).withMax(Duration.ofDays(1)).withJitter(0.5))
            .withDedupKey("d")
            .withDedupWindow(LONG)
            .withAwaited(true);
    String id = spool.enqueue(queue, task).id();
    assertThat(new TaskView<Long>(read(id), spool.codec(), Long.class))
        .returns(Optional.of("mail"), TaskView::type)
        .returns(Optional.of(queue), TaskView::threadId)
        .returns(due, TaskView::scheduledAt)
        .returns(Optional.of(due.plus(LONG)), TaskView::expiresAt)
        .returns(2, TaskView::priority)
        .returns(Optional.of("k"), TaskView::limitKey)
        .returns(List.of("a", "b"), TaskView::tags)
        .returns(7, TaskView::maxAttempts);

    var other =
        NewTask.of("mail", 2)
            .withThreadId(queue)
            .withDedupKey("d")
            .withExpiresAt(due)
            .withBackoff(Backoff.fixed(LONG));
    assertThat(assertThrows(SpoolException.class, () -> spool.enqueue(queue, other)).taskId())
        .contains(id);
    assertThat(spool.enqueue(queue, other.withDedupMatch(NewTask.DedupMatch.KEY)).isDeduplicated())
        .isTrue();
    spool.enqueue(queue, other.withDedupMode(NewTask.DedupMode.DEBOUNCE).withDelay(LONG));
    assertThat(read(id).raw("payload")).isEqualTo("2");
  }

  @Test
  void hasTheSamePayloadLimitsAsSpool() {
    String deepest = "[".repeat(100) + "]".repeat(100);
    for (Object largest :
        List.of(
            "é".repeat(Checks.PAYLOAD_BYTES / 2 - 1),
            spool.codec().decode(deepest, Object.class))) {
      spool.enqueue(queue, NewTask.of(largest));
      assertThatIllegalArgumentException()
          .isThrownBy(() -> spool.enqueue(queue, NewTask.of(List.of(largest))));
      assertThrows(
          SpoolException.class,
          () -> spool.enqueueJson(queue, List.of(Json.write(Map.of("payload", List.of(largest))))));
    }
  }

  @Test
  void namesAWrongKeyQueuePathOrSetting() {
    var task = NewTask.of(1);
    assertThatThrownBy(() -> SpoolClient.builder().apiKey("wrong").build().enqueue(queue, task))
        .hasMessageContainingAll("unauthenticated", "key");
    assertThatThrownBy(() -> spool.enqueue("missing", task))
        .hasMessageContainingAll("queue_not_found", "missing");
    assertThatThrownBy(
            () -> SpoolClient.builder().url(rest.url + "/v1/").build().enqueue(queue, task))
        .hasMessageContaining("/v1/v1/");
    assertThatThrownBy(() -> spool.putQueue(queue, Map.of("attempts", 1)))
        .hasMessageContainingAll("validation_failed", "attempts");
  }

  @Test
  void givesTheIdWhenAWaitTimesOut() {
    var failure =
        assertThrows(
            SpoolException.class,
            () -> spool.enqueueAndWait(queue, NewTask.of(1), Long.class, Duration.ofMillis(20)));
    assertThat(failure.code()).isEqualTo("wait_timeout");
    assertThat(read(failure.taskId().orElseThrow()).string("state")).isEqualTo("ENQUEUED");
  }

  @Test
  void endsAJoinWithItsCounts() throws Exception {
    var ended = new CompletableFuture<EndedJoin>();
    var join =
        spool.enqueueJoin(
            queue,
            List.of(NewTask.of(1), NewTask.of(1), NewTask.of(0)),
            NewJoin.of(NewTask.of("last", null)).withName("all").withWaitForDead(false));
    try (var worker =
        spool
            .worker(queue)
            .handle(null, Long.class, task -> 1 / task.payload())
            .handle("last", Void.class, task -> ended.complete(task.join().orElseThrow()))
            .start()) {
      assertThat(ended.get())
          .returns(join.id(), EndedJoin::id)
          .returns(Optional.of("all"), EndedJoin::name)
          .returns(2L, EndedJoin::completed)
          .returns(1L, EndedJoin::dead);
    }
  }

  @Test
  void verifiesAPush() throws Exception {
    String secret = "whsec_" + Base64.getEncoder().encodeToString(queue.getBytes(UTF_8));
    var body = new CompletableFuture<byte[]>();
    var header = new AtomicReference<Function<String, String>>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        call -> {
          header.set(call.getRequestHeaders()::getFirst);
          body.complete(call.getRequestBody().readAllBytes());
          call.sendResponseHeaders(204, -1);
        });
    server.start();
    try {
      spool.putQueue(
          queue,
          Map.of(
              "push",
              Map.of(
                  "url", "http://127.0.0.1:" + server.getAddress().getPort(), "secret", secret)));
      var payload = Map.of("größe", new BigDecimal("1.10"));
      resultOf(NewTask.of(payload));
      var verifier = new PushVerifier(secret);
      assertThat(verifier.verify(body.get(), header.get(), Object.class).payload())
          .isEqualTo(payload);
      assertThrows(
          SpoolException.class,
          () -> verifier.verify("{}".getBytes(UTF_8), header.get(), Object.class));
      assertThrows(
          SpoolException.class, () -> verifier.verify(body.get(), name -> null, Object.class));
      assertThatIllegalArgumentException().isThrownBy(() -> new PushVerifier(""));
    } finally {
      server.stop(0);
    }
  }
}
