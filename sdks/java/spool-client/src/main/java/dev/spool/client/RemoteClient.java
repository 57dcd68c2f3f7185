package dev.spool.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.net.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** The client of a real Spool. It decides when a producer's call is repeated. */
final class RemoteClient extends SpoolClient {
  private static final long TRY_MS = 10_000;
  private static final long WAIT_MS = 20_000;
  private static final Set<String> LIVE = Set.of("ENQUEUED", "IN_PROGRESS");

  private final Transport transport;
  private final long timeoutMs;

  RemoteClient(Transport transport, Codec codec, long timeoutMs) {
    super(codec);
    this.transport = transport;
    this.timeoutMs = timeoutMs;
  }

  @Override
  public void putQueue(String queue, Map<String, ?> settings) {
    repeat(
        transport.request("PUT", "queues/" + Checks.queue(queue), settings),
        response -> response.string("name"));
  }

  @Override
  public List<Enqueued> enqueueJson(String queue, List<String> tasks) {
    var batch = new Json().put("tasks", tasks.stream().map(Json.Raw::new).toList());
    return transport.send(
        transport.post("queues/" + Checks.queue(queue) + "/tasks/batch", batch),
        timeoutMs,
        response -> Enqueued.allOf(response, tasks.size()));
  }

  @Override
  Enqueued store(String queue, Json task) {
    return repeat(idempotent("queues/" + queue + "/tasks", task), Enqueued::new);
  }

  @Override
  <T> T storeBatch(String queue, Json batch, Function<Json, T> reader) {
    return repeat(idempotent("queues/" + queue + "/tasks/batch", batch), reader);
  }

  @Override
  SpoolWorker start(WorkerSettings settings) {
    return new RemoteWorker(transport, settings).start();
  }

  @Override
  Json awaitEnd(String taskId, long limitMs) {
    long deadline = Time.now() + limitMs;
    int failures = 0;
    SpoolException outage;
    do {
      long waitMs = Math.max(0, Math.min(WAIT_MS, deadline - Time.now()));
      try {
        Optional<Json> ended =
            transport.send(
                transport.get("tasks/" + taskId + "?waitMs=" + waitMs),
                waitMs + 2_000,
                task -> LIVE.contains(task.string("state")) ? Optional.empty() : Optional.of(task));
        if (ended.isPresent()) {
          return ended.get();
        }
        outage = null;
        failures = 0;
      } catch (SpoolException e) {
        if (!e.isTransient()) {
          throw e;
        }
        outage = e;
      }
      // A stopping replica responds without waiting.
      sleep(Math.min(outage == null ? 50 : Time.pause(++failures, outage), deadline - Time.now()));
    } while (Time.now() < deadline);
    throw new SpoolException(
        "wait_timeout",
        0,
        "The wait for task "
            + taskId
            + " timed out after "
            + limitMs
            + " ms."
            + (outage == null ? "" : " " + outage.getMessage()),
        outage);
  }

  private HttpRequest.Builder idempotent(String path, Json body) {
    return transport.post(path, body).header("Idempotency-Key", UUID.randomUUID().toString());
  }

  private <T> T repeat(HttpRequest.Builder request, Function<Json, T> reader) {
    long deadline = Time.now() + timeoutMs;
    for (int tries = 1; ; tries++) {
      try {
        return transport.send(
            request, Math.max(1, Math.min(TRY_MS * tries, deadline - Time.now())), reader);
      } catch (SpoolException e) {
        long pause = Time.pause(tries, e);
        // A last try without time to finish would hide the cause behind a timeout.
        if (!e.isTransient() || Time.now() + pause + 250 >= deadline) {
          throw e;
        }
        sleep(pause);
      }
    }
  }

  private static void sleep(long millis) {
    try {
      MILLISECONDS.sleep(millis);
    } catch (InterruptedException e) {
      throw SpoolException.interrupted(e);
    }
  }
}
