import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.gson.*;
import java.io.IOException;
import java.net.URI;
import java.net.http.*;
import java.util.*;
import java.util.concurrent.*;

/** A worker that runs one task at a time. See docs/reference/worker-protocol.md. */
public class Worker {
  static final String QUEUE = "/v1/queues/" + System.getenv("SPOOL_QUEUE");
  static final long LEASE_MS = Long.parseLong(System.getenv().getOrDefault("LEASE_MS", "30000"));
  static final long POLL_MS = 5_000;
  static final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  static final Gson gson = new GsonBuilder().serializeNulls().create();
  static volatile boolean stopping;

  /** Your work. It must end soon after an interrupt. */
  static Object handle(Task task) throws Exception {
    System.out.println("started " + task.id);
    try {
      Thread.sleep((long) (task.payload.getAsJsonObject().get("seconds").getAsDouble() * 1000));
    } catch (InterruptedException interrupt) {
      System.out.println("stopped " + task.id);
      throw interrupt;
    }
    return task.payload;
  }

  record Task(String id, String leaseToken, JsonElement payload) {}

  record Dequeued(List<Task> tasks) {}

  /** It is final. After an IOException the call may have taken effect, and is worth repeating. */
  static class Refused extends Exception {
    final int status;

    Refused(int status, String detail) {
      super(detail);
      this.status = status;
    }
  }

  static long nowMs() {
    return System.nanoTime() / 1_000_000;
  }

  static String call(String path, Object body, long timeoutMs, String dequeueId)
      throws Refused, IOException, InterruptedException {
    var request = HttpRequest.newBuilder(URI.create(System.getenv("SPOOL_URL") + path))
        .header("Authorization", "Bearer " + System.getenv("SPOOL_API_KEY"))
        .header("Content-Type", "application/json");
    if (dequeueId != null) request.header("Spool-Dequeue-Id", dequeueId);
    try {
      request.POST(HttpRequest.BodyPublishers.ofString(gson.toJson(body)));
    } catch (RuntimeException error) {
      throw new Refused(400, error.toString());
    }
    // The timeout of a request would not cover the body of its response.
    var pending = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    try {
      var response = pending.get(timeoutMs, MILLISECONDS);
      int status = response.statusCode();
      if (status >= 500 || status == 408 || status == 429) throw new IOException("HTTP " + status);
      if (status != 200) throw new Refused(status, response.body());
      return response.body();
    } catch (ExecutionException | TimeoutException error) {
      pending.cancel(true);
      throw new IOException(error);
    }
  }

  /** Repeats a call until the deadline. Returns when the successful one was sent. */
  static long repeat(String path, Object body, long deadline) throws Refused, IOException, InterruptedException {
    for (long sent = nowMs(); sent < deadline; sent = nowMs()) {
      try {
        call(path, body, Math.min(deadline - sent, LEASE_MS / 3), null);
        return sent;
      } catch (IOException error) {
        MILLISECONDS.sleep(Math.min(deadline - nowMs(), LEASE_MS / 30));
      }
    }
    throw new IOException("Spool cannot be reached.");
  }

  static long send(Task task, String action, Map<String, ?> members, long deadline) throws Exception {
    var body = new HashMap<String, Object>(members);
    body.put("leaseToken", task.leaseToken);
    return repeat("/v1/tasks/" + task.id + "/" + action, body, deadline);
  }

  static void fail(Task task, Throwable cause, boolean retryable) throws Exception {
    var error = Map.of("type", cause.getClass().getSimpleName(), "message", String.valueOf(cause.getMessage()));
    send(task, "fail", Map.of("error", error, "retryable", retryable), nowMs() + LEASE_MS);
  }

  static void run(Task task) throws Exception {
    // Nothing says how old the lease of a long poll is, so the first keepalive comes before the work.
    long confirmed = send(task, "keepalive", Map.of(), nowMs() + LEASE_MS);
    var work = new FutureTask<>(() -> handle(task));
    var thread = new Thread(work);
    thread.start();
    try {
      while (true) {
        MILLISECONDS.timedJoin(thread, confirmed + LEASE_MS / 3 - nowMs());
        if (work.isDone()) break;
        // The last fifth of the lease is the handler's time to stop.
        confirmed = send(task, "keepalive", Map.of(), confirmed + LEASE_MS * 4 / 5);
      }
    } finally {
      thread.interrupt();
      thread.join();
    }
    try {
      send(task, "complete", Collections.singletonMap("result", work.get()), nowMs() + LEASE_MS);
    } catch (ExecutionException error) {
      fail(task, error.getCause(), true);
    } catch (Refused error) {
      if (error.status != 400 && error.status != 413) throw error;
      fail(task, error, false);
    }
  }

  static List<Task> dequeue() throws Refused, InterruptedException {
    var id = UUID.randomUUID().toString();
    var workerId = "java-" + ProcessHandle.current().pid();
    var body = Map.of("workerId", workerId, "waitMs", POLL_MS, "keepaliveTimeoutMs", LEASE_MS);
    try {
      return gson.fromJson(call(QUEUE + "/dequeue", body, POLL_MS + 10_000, id), Dequeued.class).tasks;
    } catch (IOException | JsonParseException lost) {
      Thread.sleep(LEASE_MS / 30);
      try {
        repeat(QUEUE + "/cancel-dequeues", Map.of("dequeueIds", List.of(id)), nowMs() + LEASE_MS);
      } catch (IOException error) {
        // A lease of that dequeue has lapsed meanwhile.
      }
      return List.of();
    }
  }

  public static void main(String[] arguments) throws Exception {
    var ended = new Semaphore(0);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      stopping = true;
      ended.acquireUninterruptibly();
    }));
    try {
      while (!stopping) {
        for (var task : dequeue()) {
          try {
            if (stopping) send(task, "release", Map.of(), nowMs() + LEASE_MS);
            else run(task);
          } catch (Refused | IOException error) {
            if (!error.getMessage().contains("already_settled")) System.err.println("gave up " + task.id + " " + error);
          }
        }
      }
    } finally {
      ended.release();
    }
  }
}
