package dev.spool.client;

import dev.spool.client.internal.Choices;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a worker reports for an attempt: an item of an exchange, without the id and the token. */
record Ending(Json item, @Nullable Throwable thrown, ThreadContext context) {
  Ending(Json item) {
    this(item, null, ThreadContext.EMPTY);
  }

  static Ending failure(Throwable thrown, ThreadContext context) {
    var item = new Json();
    Throwable named = Choices.in(thrown);
    if (named instanceof NonRetryableException) {
      item.put("retryable", false);
    } else if (named instanceof RetryAfterException retry) {
      item.put("retryAfterMs", retry.delay());
    }
    String type = typeOf(named);
    var error =
        error(type, Objects.toString(named.getMessage(), ""))
            .put("stack", ErrorText.stackOf(thrown));
    return new Ending(item.put("error", error), thrown, context);
  }

  private static String typeOf(Throwable thrown) {
    if (thrown instanceof ReturnedFailures.ResponseNotOkException) {
      return "RESPONSE_NOT_OK";
    }
    return thrown instanceof InvalidPayloadException
        ? "INVALID_PAYLOAD"
        : thrown.getClass().getName();
  }

  static Ending followUpRefused(String why) {
    return new Ending(
        new Json().put("retryable", false).put("error", error("FOLLOW_UP_REFUSED", why)));
  }

  boolean isFailure() {
    return item.has("error");
  }

  /** What to send if this is refused, with the smallest loss. Empty if nothing can be left out. */
  Optional<Ending> reduced(String why) {
    Json less = item.copy();
    if (isFailure()) {
      Json error = item.get("error", Json.class);
      if (error.string("type").equals("ERROR_REFUSED")) {
        return Optional.empty();
      }
      less.put(
          "error",
          error.has("stack")
              ? error.copy().put("stack", null)
              : error(
                  "ERROR_REFUSED",
                  "The error of the handler was refused. See the log of the worker."));
    } else if (item.has("result")) {
      less.put("result", null).put("resultError", Results.reasonOf(why));
    } else if (item.has("resultError")) {
      less.put("resultError", null);
    } else {
      return item.has("followUps") ? Optional.of(followUpRefused(why)) : Optional.empty();
    }
    return Optional.of(new Ending(less, thrown, context));
  }

  private static Json error(String type, String message) {
    return new Json().put("type", type).put("message", ErrorText.shorten(message, 32_768));
  }
}
