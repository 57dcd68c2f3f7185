package dev.spool.client;

import java.nio.file.ClosedDirectoryStreamException;
import java.nio.file.ClosedFileSystemException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells a sequence that is left over from finished work from one whose work has failed. The text of
 * an error cannot tell them apart: a connection that a partner has cut is "closed" too.
 */
final class ClosedSources {
  /**
   * The methods of the JDK with which a reader, an archive or a stream refuses its use after {@code
   * close()}. Sockets and writers are absent, because their errors mean that work is missing.
   */
  private static final Pattern THROWING_METHOD =
      Pattern.compile(
          String.join(
              "|",
              "java\\.util\\.stream\\.AbstractPipeline\\.(<init>|spliterator|sourceSpliterator)",
              "java\\.(io|util\\.zip)\\.\\w*(Reader|InputStream|ZipFile)\\.ensureOpen",
              // A StringReader delegates to an anonymous reader.
              "java\\.io\\.Reader\\$\\d+\\.ensureOpen",
              "java\\.io\\.BufferedInputStream\\.get(Buf|In)IfOpen",
              "java\\.util\\.Scanner\\.ensureOpen",
              "sun\\.nio\\.(cs\\.StreamDecoder|ch\\.FileChannelImpl)\\.ensureOpen",
              "sun\\.nio\\.fs\\.\\w+DirectoryStream\\.iterator",
              // If the connection has failed, the error of this method has a cause.
              "jdk\\.internal\\.net\\.http\\.\\w+\\$HttpResponseInputStream\\.current"));

  /**
   * The same for a JDBC cursor and a Hibernate session. Drivers share no type or SQLSTATE for this
   * error, and they create it in helpers, so the method is not at the top of the stack.
   */
  private static final Pattern CHECKING_METHOD =
      Pattern.compile(
          String.join(
              "|",
              ".*Result\\w*\\.(checkClosed?|checkIfClosed|checkOpen|ensureOpen)",
              "org\\.hibernate\\..*Session\\w*\\.checkOpen"));

  /** Closing an unfinished HTTP response creates causes, which a later read reports. */
  private static final Pattern CLOSING_METHOD =
      Pattern.compile("jdk\\.internal\\.net\\.http\\.\\w+\\$HttpResponseInputStream\\.close");

  private ClosedSources() {}

  /**
   * Whether a sequence has failed because the handler had closed or consumed its source. Any other
   * failure leaves work undone, and needs a retry.
   */
  static boolean explain(Exception failure, boolean isBeforeFirstItem) {
    List<Throwable> chain = ErrorText.chainOf(failure);
    if (chain.stream()
        .anyMatch(e -> e.getClass().getName().endsWith("LazyInitializationException"))) {
      return true;
    }
    List<Throwable> ofReading =
        chain.stream()
            .takeWhile(
                e -> e.equals(failure) || methodsOf(e).noneMatch(CLOSING_METHOD.asMatchPredicate()))
            .toList();
    return isBeforeFirstItem
        && ofReading.stream().noneMatch(ClosedSources::isFromStage)
        && isRefusal(ofReading.getLast());
  }

  private static boolean isRefusal(Throwable root) {
    return root instanceof ClosedDirectoryStreamException
        || root instanceof ClosedFileSystemException
        || methodsOf(root).limit(1).anyMatch(THROWING_METHOD.asMatchPredicate())
        || methodsOf(root).anyMatch(CHECKING_METHOD.asMatchPredicate());
  }

  /** A stream calls the function of a stage, such as {@code map}, from a method {@code accept}. */
  private static boolean isFromStage(Throwable failure) {
    return methodsOf(failure)
        .anyMatch(method -> method.startsWith("java.util.stream.") && method.endsWith(".accept"));
  }

  /** From the throwing method down to where the worker reads the sequence. */
  private static Stream<String> methodsOf(Throwable failure) {
    return Stream.of(failure.getStackTrace())
        .takeWhile(frame -> !frame.getClassName().equals(Sequences.class.getName()))
        .map(frame -> frame.getClassName() + "." + frame.getMethodName());
  }
}
