package dev.spool.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The one thread that owns the leases of all workers, which therefore need no locks. It runs no
 * handler, codec or request, so its timers always fire. Workers share it because a thread of Spool
 * can span queues.
 */
final class Loop {
  static final ExecutorService BACKGROUND = Executors.newCachedThreadPool(daemons("spool-io"));

  private static final ScheduledThreadPoolExecutor THREAD =
      new ScheduledThreadPoolExecutor(1, daemons("spool-leases"));

  static {
    THREAD.setKeepAliveTime(60, SECONDS);
    THREAD.allowCoreThreadTimeOut(true);
  }

  private Loop() {}

  static void run(Runnable step) {
    after(0, step);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The step cannot throw.
  static void after(long delayMs, Runnable step) {
    THREAD.schedule(
        () -> {
          try {
            step.run();
          } catch (Throwable e) {
            Log.warn("A step of a worker failed.", e);
          }
        },
        delayMs,
        MILLISECONDS);
  }

  /**
   * Makes a call in the background and continues on the loop. Returns an action that aborts the
   * call.
   */
  static <T> Runnable call(
      Supplier<T> call, Consumer<T> onSuccess, Consumer<SpoolException> onFailure) {
    Consumer<Throwable> fail =
        e ->
            run(() ->
                onFailure.accept(
                    e instanceof SpoolException known
                        ? known
                        : new SpoolException(
                            SpoolException.UNREACHABLE, 0, "The call to Spool failed: " + e, e)));
    try {
      Future<?> future =
          BACKGROUND.submit(() -> {
            try {
              T value = call.get();
              run(() -> onSuccess.accept(value));
            } catch (Throwable e) {
              fail.accept(e);
            }
          });
      return () -> future.cancel(true);
    } catch (OutOfMemoryError noThread) {
      fail.accept(noThread);
      return () -> {};
    }
  }

  static ThreadFactory daemons(String name) {
    return daemons(name, (work, numbered) -> new Thread(null, work, numbered, 0, false));
  }

  static ThreadFactory daemons(String name, BiFunction<Runnable, String, Thread> create) {
    var count = new AtomicInteger();
    // A new thread would get the class loader of the shared loop, not that of the application.
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return work -> {
      var thread = create.apply(work, name + "-" + count.incrementAndGet());
      thread.setDaemon(true);
      thread.setContextClassLoader(loader);
      return thread;
    };
  }
}
