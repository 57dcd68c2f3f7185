package dev.spool.client.outbox;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A row as any program may have written it. docs/reference/outbox-table.md states its checks. */
final class StoredRow {
  static final int TASK_BYTES = 2 * 1024 * 1024;
  private static final int THREAD_BYTES = 255;
  private static final Pattern QUEUE = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._-]{1,100}");
  private static final Pattern PLAIN_TEXT = Pattern.compile("[^\\p{Cc}\\p{Cs}]+");

  sealed interface Checked {}

  /** A task in a form that is safe to send twice. */
  record Valid(long id, String queue, @Nullable String threadId, String json) implements Checked {}

  /** The refusal quotes no payload, because it is logged. The row may hold back a second thread. */
  record Malformed(String refusal, @Nullable String otherThreadHex) implements Checked {
    Malformed(String refusal) {
      this(refusal, null);
    }
  }

  private final long id;
  private final String queue;
  private final byte @Nullable [] thread;
  private final long size;
  private final byte @Nullable [] bytes;

  /** The task is null if it is too large to read. */
  StoredRow(long id, String queue, byte @Nullable [] thread, long size, byte @Nullable [] task) {
    this.id = id;
    this.queue = queue;
    this.thread = thread;
    this.size = size;
    this.bytes = task;
  }

  long id() {
    return id;
  }

  /** The bytes that the row takes in a page. A task that is too large is never read. */
  long weight() {
    return size > TASK_BYTES ? 0 : size;
  }

  @Nullable String threadHex() {
    return thread == null ? null : HexFormat.of().formatHex(thread);
  }

  Checked check(long dedupWindowMs) {
    if (bytes == null) {
      return new Malformed("row_too_large: A task can have at most " + TASK_BYTES + " bytes.");
    }
    String text = strictText(bytes);
    if (text == null) {
      return new Malformed("invalid_encoding: The task is not UTF-8.");
    }
    TaskText task = TaskText.parse(text).orElse(null);
    if (task == null) {
      return new Malformed(
          "invalid_json: The task must be one JSON object, without NaN or a byte order mark.");
    }
    Optional<Malformed> malformed =
        checkThread(task).or(() -> checkFields(task).map(Malformed::new));
    if (malformed.isPresent()) {
      return malformed.get();
    }
    if (thread != null && !task.has("threadId")) {
      task.put("threadId", new String(thread, UTF_8));
    }
    task.raise(task.has("outboxKey") ? "outboxWindowMs" : "dedupWindowMs", dedupWindowMs);
    return new Valid(id, queue, task.string("threadId"), task.toJson());
  }

  private Optional<Malformed> checkThread(TaskText task) {
    boolean isUtf8 = thread == null || strictText(thread) != null;
    if (!task.has("threadId")) {
      return isUtf8
          ? Optional.empty()
          : Optional.of(new Malformed("invalid_encoding: thread_id is not UTF-8."));
    }
    String named = task.string("threadId");
    if (named == null
        || named.getBytes(UTF_8).length > THREAD_BYTES
        || !PLAIN_TEXT.matcher(named).matches()) {
      return Optional.of(
          new Malformed(
              "invalid_task: A threadId is 1 to 255 bytes of text without control characters."));
    }
    // MySQL converts the task from the writer's character set, but not the binary column.
    if (thread != null && named.equals(new String(thread, isUtf8 ? UTF_8 : ISO_8859_1))) {
      return Optional.empty();
    }
    String hex = HexFormat.of().formatHex(named.getBytes(UTF_8));
    return Optional.of(
        new Malformed(
            "thread_mismatch: %s: The task names the thread %s, and thread_id does not."
                .formatted(hex, TaskText.quote(named)),
            hex));
  }

  private Optional<String> checkFields(TaskText task) {
    if (task.flaw() != null) {
      return Optional.of("invalid_task: " + task.flaw());
    }
    return checkKey(task).or(() -> checkMode(task)).or(this::checkQueue);
  }

  private static Optional<String> checkKey(TaskText task) {
    boolean hasOutboxKey = task.has("outboxKey");
    String key = task.string(hasOutboxKey ? "outboxKey" : "dedupKey");
    if (key != null && !key.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        hasOutboxKey
            ? "invalid_task: \"outboxKey\" must be a string that is not empty, such as a UUID."
            : "missing_dedup_key: The task needs a string as its \"outboxKey\" or \"dedupKey\","
                + " such as a UUID.");
  }

  private Optional<String> checkMode(TaskText task) {
    if (!task.has("dedupMode") || Objects.equals(task.string("dedupMode"), "keep")) {
      return Optional.empty();
    }
    if (!task.has("outboxKey")) {
      return Optional.of(
          "invalid_dedup_mode: A relay may send a row twice, so a mode other than \"keep\" needs an"
              + " \"outboxKey\".");
    }
    if (thread == null) {
      return Optional.of(
          "invalid_dedup_mode: Only a thread keeps rows in order, so a mode other than \"keep\""
              + " needs a thread_id.");
    }
    return Optional.empty();
  }

  private Optional<String> checkQueue() {
    if (!QUEUE.matcher(queue).matches()) {
      return Optional.of(
          "invalid_queue: A name has 1 to 100 characters of [A-Za-z0-9._-], and is not . or ..");
    }
    return Optional.empty();
  }

  private static @Nullable String strictText(byte[] bytes) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return null;
    }
  }
}
