package dev.spool.client;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints what a handler has thrown. */
final class ErrorText {
  private static final int MAX_CAUSES = 20;
  private static final int MAX_STACK = 131_072;
  private static final int MIN_SHARE = 2_000;
  private static final Pattern CAUSE_START = Pattern.compile("\n(?=\t*(?:Caused by|Suppressed): )");

  private ErrorText() {}

  /** An exception and its causes. */
  static List<Throwable> chainOf(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).toList();
  }

  static String stackOf(Throwable thrown) {
    var stack = new StringWriter();
    thrown.printStackTrace(new PrintWriter(stack));
    return shortenCauses(stack.toString()) + sqlStateLine(thrown);
  }

  /** Bounds the size of a request. Spool makes the final cut. */
  static String shorten(String text, int max) {
    return text.length() <= max
        ? text
        : text.substring(0, max / 2) + "\n...\n" + text.substring(text.length() - max / 2);
  }

  /** Each cause gets a share, because one cut in the middle could remove the root cause. */
  private static String shortenCauses(String stack) {
    if (stack.length() <= MAX_STACK) {
      return stack;
    }
    List<String> causes = CAUSE_START.splitAsStream(stack).toList();
    int share = Math.max(MIN_SHARE, MAX_STACK / (causes.size() + 1));
    return shorten(
        causes.stream().map(cause -> shorten(cause, share)).collect(Collectors.joining("\n")),
        MAX_STACK);
  }

  /** Most drivers leave the SQLSTATE out of their messages. */
  private static String sqlStateLine(Throwable thrown) {
    // A runtime that jlink has made may lack the class SQLException.
    if (ModuleLayer.boot().findModule("java.sql").isEmpty()) {
      return "";
    }
    String line = "";
    for (Throwable cause : chainOf(thrown)) {
      if (cause instanceof SQLException sql && sql.getSQLState() != null) {
        line = "  sqlState: " + sql.getSQLState() + "\n";
      }
    }
    return line;
  }
}
