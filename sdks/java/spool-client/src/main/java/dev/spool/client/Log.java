package dev.spool.client;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.lang.System.Logger.Level;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/**
 * The library's own log. It writes on a separate thread, so that a slow appender delays no
 * keepalive.
 */
final class Log {
  static final System.Logger LOGGER = System.getLogger("dev.spool.client");

  private static final ExecutorService WRITER =
      new ThreadPoolExecutor(
          0,
          1,
          5,
          SECONDS,
          new ArrayBlockingQueue<>(1_000),
          Loop.daemons("spool-log"),
          new ThreadPoolExecutor.DiscardPolicy());

  private static volatile @Nullable ShutdownLog atShutdown;

  private Log() {}

  /** Call it while the application's logging is set up. */
  static void outlastShutdown() {
    if ("java.logging"
        .equals(System.LoggerFinder.getLoggerFinder().getClass().getModule().getName())) {
      atShutdown = new ShutdownLog(LOGGER.getName());
    }
  }

  /** Waits up to a second for the lines so far, because the JVM does not wait for the writer. */
  static void flush() {
    var written = new CompletableFuture<Void>();
    WRITER.execute(() -> written.complete(null));
    written.completeOnTimeout(null, 1, SECONDS).join();
  }

  /** Writes on the caller's thread. */
  static void write(Level level, String message, @Nullable Throwable cause) {
    ShutdownLog late = atShutdown;
    if (late != null && ShutdownLog.isShuttingDown()) {
      late.write(level, message, cause);
    } else {
      LOGGER.log(level, message, cause);
    }
  }

  static void info(String message) {
    WRITER.execute(() -> write(Level.INFO, message, null));
  }

  static void warn(String message) {
    warn(message, null);
  }

  static void warn(String message, @Nullable Throwable cause) {
    WRITER.execute(() -> write(Level.WARNING, message, cause));
  }
}
