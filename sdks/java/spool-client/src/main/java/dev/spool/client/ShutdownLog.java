package dev.spool.client;

import java.util.Arrays;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * On SIGTERM, java.util.logging takes the handlers from all named loggers, while workers are still
 * stopping. That includes the bridge to Spring Boot's log. An anonymous logger keeps them.
 */
final class ShutdownLog {
  private static final Thread NO_HOOK = new Thread(() -> {});

  private final Logger copy = Logger.getAnonymousLogger();
  private final String name;

  ShutdownLog(String name) {
    this.name = name;
    Logger original = Logger.getLogger(name);
    copy.setUseParentHandlers(false);
    copy.setFilter(original.getFilter());
    for (Logger at = original; at != null; at = at.getUseParentHandlers() ? at.getParent() : null) {
      Arrays.stream(at.getHandlers()).forEach(copy::addHandler);
    }
    for (Logger at = original; at != null && copy.getLevel() == null; at = at.getParent()) {
      copy.setLevel(at.getLevel());
    }
  }

  static boolean isShuttingDown() {
    try {
      Runtime.getRuntime().removeShutdownHook(NO_HOOK);
      return false;
    } catch (IllegalStateException expected) {
      return true;
    }
  }

  void write(System.Logger.Level level, String message, @Nullable Throwable cause) {
    // The severities of both kinds of level are the same numbers.
    var line = new LogRecord(Level.parse(Integer.toString(level.getSeverity())), message);
    line.setLoggerName(name);
    line.setSourceClassName(name);
    line.setThrown(cause);
    copy.log(line);
  }
}
