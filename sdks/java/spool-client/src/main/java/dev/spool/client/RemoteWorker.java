package dev.spool.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Fills the slots of a worker, and stops it. Its state belongs to the {@link Loop}. */
final class RemoteWorker extends SpoolWorker {
  private static final long TICK_MS = 25;

  /** How long outcomes wait for handlers that have just started, to share one exchange. */
  private static final long LINGER_MS = 10;

  private static final long LAST_CALLS_MS = 3_000;

  private final Transport transport;
  private final OutageLog outage;
  private final Keepalives keepalives;
  private final Claims claims;
  private final Reports reports;
  private final KeyPauses keyPauses;
  private final ExecutorService handlers;
  private final Thread shutdownHook = new Thread(this::close, "spool-shutdown");
  private final Deque<Lease> waiting = new ArrayDeque<>();
  private final Set<Lease> justStarted = new HashSet<>();
  private final Map<Lease, Attempt> running = new ConcurrentHashMap<>();
  private final AtomicReference<State> state = new AtomicReference<>(State.RUNNING);
  private final CompletableFuture<Boolean> finished = new CompletableFuture<>();
  private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
  private long cancelAt = Time.NEVER;
  private boolean stepping;
  private boolean ticking;
  private long launches;

  /** While there are any, the worker asks for no tasks. */
  private int pauses;

  RemoteWorker(Transport transport, WorkerSettings settings) {
    super(settings);
    this.transport = transport;
    outage = new OutageLog(settings.queue());
    keepalives = new Keepalives(transport, outage);
    claims = new Claims(transport, () -> this.settings, outage, this::hold, this::wake);
    reports = new Reports(claims, keepalives, outage, this::wake);
    keyPauses = new KeyPauses(transport, claims, outage, this::wake);
    handlers = Executors.newCachedThreadPool(settings.threads());
  }

  SpoolWorker start() {
    if (settings.shutdownHook()) {
      Runtime.getRuntime().addShutdownHook(shutdownHook);
    }
    // The only thread that keeps the JVM alive, so that a stuck handler cannot after a stop.
    var keeper = new Thread(this::runUntilStopped, "spool-" + queue());
    keeper.setDaemon(false);
    Log.outlastShutdown();
    Log.info("The worker " + claims.workerId + " of queue " + queue() + " has started.");
    keeper.start();
    return this;
  }

  @Override
  public synchronized void addHandlersOf(Builder builder) {
    super.addHandlersOf(builder);
    // The open dequeue asks only for the former types.
    Loop.run(claims::abortPoll);
  }

  @Override
  public int running() {
    return running.size();
  }

  @Override
  public State state() {
    return state.get();
  }

  @Override
  public Optional<SpoolException> problem() {
    long now = Time.now();
    if (running.keySet().stream().filter(lease -> lease.isStuck(now)).count() < concurrency()) {
      return claims.problem();
    }
    String message =
        "All handlers of queue "
            + queue()
            + " ignore their cancellation, so the worker cannot start a task. Restart the process.";
    return Optional.of(new SpoolException("handlers_stuck", 0, message, null));
  }

  @Override
  public CompletableFuture<Boolean> stopAsync(Duration timeout) {
    long deadline = Time.now() + Checks.millis("timeout", timeout);
    if (state.compareAndSet(State.RUNNING, State.STOPPING)) {
      Log.info(
          "The worker of queue %s is stopping. Running handlers: %s, with %s ms to finish."
              .formatted(queue(), running(), timeout.toMillis()));
    }
    Loop.run(() -> {
      cancelAt = Math.min(cancelAt, deadline);
      wake();
    });
    return stopped.copy();
  }

  private void runUntilStopped() {
    // A tracing agent passes the caller's span on to an executor, but not to a new thread. So the
    // first step starts here, and the requests of the worker stay out of that trace.
    Loop.run(this::wake);
    boolean clean = finished.join();
    handlers.shutdown();
    WorkerIds.free(queue(), claims.workerId);
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException expected) {
      // The JVM is already shutting down.
    }
    if (clean) {
      Log.info("The worker of queue " + queue() + " has stopped.");
    } else {
      Log.warn(
          "The worker of queue "
              + queue()
              + " has stopped with unfinished tasks. Their leases will expire.");
    }
    Log.flush();
    stopped.complete(clean);
  }

  private void hold(Lease lease) {
    keepalives.add(lease);
    waiting.add(lease);
  }

  /** Plans one step after all the events that are already in line. */
  private void wake() {
    if (!stepping) {
      stepping = true;
      Loop.run(this::step);
    }
  }

  private void step() {
    stepping = false;
    if (state() == State.STOPPED) {
      return;
    }
    if (!ticking && (!keepalives.isEmpty() || state() == State.STOPPING)) {
      ticking = true;
      Loop.after(TICK_MS, this::tick);
    }
    for (int left = waiting.size(); left > 0; left--) {
      admit(waiting.remove());
    }
    reports.resend();
    if (justStarted.isEmpty()) {
      report();
    }
    if (state() == State.STOPPING) {
      windDown();
    } else if (pauses == 0 && freeSlots() > 0) {
      claims.poll(Math.min(freeSlots(), Claims.MAX_TASKS));
    }
  }

  private void tick() {
    ticking = false;
    if (state() != State.STOPPED) {
      wake();
      keepalives.tick();
    }
  }

  private int freeSlots() {
    // A task behind a stopped handler takes no slot, so that the worker goes on with other threads.
    int starting =
        (int) waiting.stream().filter(lease -> !Exclusion.isBehindAbandoned(lease)).count();
    return concurrency() - starting - running.size() - claims.asked() - reports.occupiedSlots();
  }

  private void report() {
    while (reports.canSend()) {
      reports.sendBatch(state() == State.RUNNING && pauses == 0, freeSlots());
    }
  }

  private void admit(Lease lease) {
    long now = Time.now();
    if (lease.lost) {
      keepalives.remove(lease);
    } else if (state() != State.RUNNING
        || lease.canNeverStart(now)
        || keyPauses.hasOvertakenPause(lease)) {
      release(lease);
    } else if (keyPauses.isAsking(lease)) {
      waiting.add(lease);
    } else if (running.size() < concurrency()
        && lease.hasTimeToStart(now)
        && Exclusion.tryEnter(lease)) {
      launch(lease);
    } else if (lease.hasWaitedEnough(now) || Exclusion.isYielded(lease, now)) {
      // A dequeue that was open before the pause can bring a yielded task back.
      pause(Exclusion.yieldThread(lease, now));
      release(lease);
    } else {
      waiting.add(lease);
    }
  }

  /** Lets another process get a task that this one has released. */
  private void pause(long millis) {
    pauses++;
    Loop.after(
        millis,
        () -> {
          pauses--;
          wake();
        });
  }

  private void launch(Lease lease) {
    var log = new TaskLog(transport, lease, outage);
    var attempt = new Attempt(settings.hooks(), log::add);
    lease.attempt = attempt;
    running.put(lease, attempt);
    lingerFor(lease);
    try {
      handlers.execute(() -> run(lease, attempt, log));
    } catch (RuntimeException | OutOfMemoryError e) {
      Log.warn("The worker cannot create a thread for task " + lease.id + ".", e);
      end(lease, new Reports.Report(lease, Ending.failure(e, ThreadContext.EMPTY)), false);
    }
  }

  private void lingerFor(Lease lease) {
    if (justStarted.isEmpty()) {
      long launch = ++launches;
      Loop.after(
          LINGER_MS,
          () -> {
            if (launch == launches) {
              justStarted.clear();
              report();
            }
          });
    }
    justStarted.add(lease);
  }

  /** Runs on the handler's thread. */
  private void run(Lease lease, Attempt attempt, TaskLog log) {
    Runnable next = () -> end(lease, null, false);
    try {
      var route = settings.routeOf(lease.task).orElseThrow();
      var report =
          new Reports.Report(
              lease, attempt.run(lease.task, route, asked -> pauseLimitKey(lease, asked)));
      boolean cancelled = attempt.cancellation.reason() != null;
      next = () -> end(lease, report, cancelled);
      log.close();
    } finally {
      Loop.run(next);
    }
  }

  /** Runs on the handler's thread, so the task keeps its slot and its lease until the answer. */
  private boolean pauseLimitKey(Lease lease, PauseLimitKeyException asked) {
    Json body = KeyPauses.bodyOf(asked);
    var releases = new CompletableFuture<Boolean>();
    Loop.run(() -> {
      // The handler has ended, so neither a stop nor the end of the lease may cancel it.
      lease.attempt = null;
      if (lease.isAbandoned()) {
        releases.complete(false);
      } else {
        keyPauses.ask(lease, body, releases);
      }
    });
    return releases.join();
  }

  private void end(Lease lease, Reports.@Nullable Report report, boolean cancelled) {
    lease.attempt = null;
    boolean hasPaused = running.remove(lease).hasPaused();
    justStarted.remove(lease);
    Exclusion.leave(lease);
    if (report == null || (cancelled && lease.isAbandoned()) || state() == State.STOPPED) {
      keepalives.remove(lease);
    } else if (hasPaused) {
      release(lease);
    } else if (cancelled && report.isFailure()) {
      Log.info("Task " + lease.id + " is unfinished, and goes back to the queue.");
      release(lease);
    } else {
      reports.add(report);
    }
    wake();
  }

  private void release(Lease lease) {
    keepalives.remove(lease);
    claims.release(lease);
  }

  private static void interrupt(Lease lease) {
    Attempt attempt = lease.attempt;
    if (attempt != null && attempt.cancellation.reason() == null) {
      Log.warn(
          "The handler of task " + lease.id + " is interrupted, because the worker is stopping.");
      attempt.cancellation.cancel("The worker is stopping.");
    }
  }

  private void windDown() {
    long now = Time.now();
    claims.abortPoll();
    // Without tasks, an outage must not use up the whole timeout.
    if (keepalives.isEmpty()) {
      cancelAt = Math.min(cancelAt, now);
    }
    if (now >= cancelAt) {
      running.keySet().forEach(RemoteWorker::interrupt);
    }
    if ((keepalives.isEmpty() && claims.isIdle()) || now >= cancelAt + LAST_CALLS_MS) {
      state.set(State.STOPPED);
      keyPauses.close();
      finished.complete(keepalives.isEmpty());
    }
  }
}
