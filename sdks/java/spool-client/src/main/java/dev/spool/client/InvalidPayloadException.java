package dev.spool.client;

import java.lang.reflect.Type;

/** The payload of a task does not fit the class that you asked for. */
public final class InvalidPayloadException extends NonRetryableException {
  private static final long serialVersionUID = 1;

  /** For a check of your own. The task dies with the error type {@code INVALID_PAYLOAD}. */
  public InvalidPayloadException(Type type, IllegalArgumentException cause) {
    super("The payload does not fit " + type.getTypeName() + ": " + cause.getMessage(), cause);
  }
}
