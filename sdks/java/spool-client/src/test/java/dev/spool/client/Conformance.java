package dev.spool.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** The program that sdks/conformance/README.md describes. It uses only the public API. */
public final class Conformance {
  record Order(
      String log,
      String progress,
      Long sleepMs,
      String waitFor,
      String onStop,
      String ignoreStopUntil,
      String blockUntil,
      Boolean crash,
      Boolean returnFunction,
      Boolean returnError,
      String followUpQueue,
      String fail,
      Boolean retryable,
      Long retryAfterMs,
      Long pauseMs,
      String failUntil,
      String text,
      Long serial,
      BigDecimal amount) {}

  record Receipt(String text, Long serial, BigDecimal amount) {}

  private Conformance() {}

  public static void main(String[] arguments) {
    var spool = SpoolClient.builder().build();
    String queue = System.getenv("SPOOL_QUEUE");
    if ("produce".equals(System.getenv("CONFORMANCE_MODE"))) {
      new BufferedReader(new InputStreamReader(System.in, UTF_8))
          .lines()
          .forEach(line -> print(produce(spool, queue, line.split(" ", 2))));
    } else {
      spool
          .worker(queue)
          .concurrency(Integer.parseInt(System.getenv("CONFORMANCE_SLOTS")))
          .stopTimeout(Duration.ofMillis(Long.parseLong(System.getenv("CONFORMANCE_GRACE_MS"))))
          .handle("order", Order.class, Conformance::handle)
          .start();
    }
  }

  private static String produce(SpoolClient spool, String queue, String[] command) {
    try {
      if (command[0].equals("wait")) {
        return "result "
            + spool.codec().encode(spool.waitFor(command[1], Receipt.class, Duration.ofMinutes(1)));
      }
      var task = NewTask.of("order", spool.codec().decode(command[1], Order.class));
      var enqueued =
          command[0].equals("batch")
              ? spool.enqueueBatch(queue, List.of(task, task, task))
              : List.of(spool.enqueue(queue, task));
      return "enqueued " + String.join(" ", enqueued.stream().map(Enqueued::id).toList());
    } catch (SpoolException e) {
      return "error " + e.code();
    }
  }

  private static Object handle(Task<Order> task) throws InterruptedException {
    String run = task.id() + " " + task.leaseToken();
    var told = new CompletableFuture<Void>();
    print("start " + run);
    task.onCancel(() -> {
      print("stop " + run);
      told.complete(null);
    });
    try {
      return obey(task, task.payload());
    } finally {
      // The callback runs on another thread, and the interrupt can overtake it.
      if (task.isCancelled()) {
        told.join();
      }
      print("end " + run);
    }
  }

  private static Object obey(Task<Order> task, Order order) throws InterruptedException {
    if (order.log() != null) {
      task.log(order.log());
    }
    if (order.progress() != null) {
      task.progress(order.progress());
    }
    if (order.sleepMs() != null) {
      Thread.sleep(order.sleepMs());
    }
    try {
      while (isMissing(order.waitFor())) {
        Thread.sleep(20);
      }
    } catch (InterruptedException e) {
      if (order.onStop() == null) {
        throw e;
      }
      if (order.onStop().equals("return")) {
        return null;
      }
    }
    while (isMissing(order.ignoreStopUntil()) || isMissing(order.blockUntil())) {
      Thread.interrupted();
      LockSupport.parkNanos(20_000_000);
    }
    if (Boolean.TRUE.equals(order.crash())) {
      Runtime.getRuntime().halt(1);
    }
    if (order.followUpQueue() != null) {
      task.followUp(order.followUpQueue(), NewTask.of("next", order));
    }
    if (Boolean.TRUE.equals(order.returnError())) {
      return new IllegalStateException("Returned.");
    }
    if (order.fail() == null || (order.failUntil() != null && !isMissing(order.failUntil()))) {
      Runnable function = () -> print("called " + task.id() + " " + task.leaseToken());
      return Boolean.TRUE.equals(order.returnFunction())
          ? function
          : new Receipt(order.text(), order.serial(), order.amount());
    }
    if (order.pauseMs() != null) {
      throw new PauseLimitKeyException(Duration.ofMillis(order.pauseMs()), order.fail());
    }
    if (Boolean.FALSE.equals(order.retryable())) {
      throw new NonRetryableException(order.fail());
    }
    throw order.retryAfterMs() == null
        ? new IllegalStateException(order.fail())
        : new RetryAfterException(Duration.ofMillis(order.retryAfterMs()), order.fail());
  }

  private static boolean isMissing(String file) {
    return file != null && !Files.exists(Path.of(file));
  }

  private static void print(String line) {
    System.out.writeBytes((line + "\n").getBytes(UTF_8));
    System.out.flush();
  }
}
