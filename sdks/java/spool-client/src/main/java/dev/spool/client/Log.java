package dev.spool.client;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.lang.System.Logger.Level;
import java.util.concurrent.ArrayBlockingQueue;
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

  private Log() {}

  static void info(String message) {
    WRITER.execute(() -> LOGGER.log(Level.INFO, message));
  }

  static void warn(String message) {
    warn(message, null);
  }

  static void warn(String message, @Nullable Throwable cause) {
    WRITER.execute(() -> LOGGER.log(Level.WARNING, message, cause));
  }
}
