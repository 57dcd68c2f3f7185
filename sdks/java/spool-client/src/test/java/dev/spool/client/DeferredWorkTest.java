package dev.spool.client;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeferredWorkTest {
  private static FakeSpool.Run run(boolean inMiddleware, Object result) {
    var spool = new FakeSpool();
    spool
        .worker("q")
        .handle("t", Integer.class, task -> inMiddleware ? null : result)
        .middleware((task, next) -> inMiddleware ? result : next.call())
        .start();
    return spool.run("q", NewTask.of("t", 1));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void failsAnAttemptThatReturnsUnfinishedWork(boolean inMiddleware) {
    Flow.Publisher<String> publisher = subscriber -> {};
    Callable<String> function = () -> "never called";
    for (Object result :
        List.of(
            publisher,
            function,
            completedFuture(publisher),
            Optional.of(publisher),
            Stream.of(publisher),
            Map.of("sent", List.of(publisher)))) {
      assertThat(run(inMiddleware, result).error().orElseThrow())
          .hasMessageContaining("unfinished work");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void finishesFuturesAndStreams(boolean inMiddleware) {
    Object finished = completedFuture(1);
    assertThat(run(inMiddleware, completedFuture(finished)).result(Integer.class)).isEqualTo(1);
    assertThat(run(inMiddleware, IntStream.range(0, 2)).result(int[].class)).containsExactly(0, 1);
    Object failed = failedFuture(new IllegalStateException("Declined"));
    for (Object result :
        List.of(completedFuture(failed), List.of(failed), Stream.of("x").map(Integer::valueOf))) {
      assertThat(run(inMiddleware, result).error()).isPresent();
    }
  }
}
