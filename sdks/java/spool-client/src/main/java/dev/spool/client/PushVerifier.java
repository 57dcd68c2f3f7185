package dev.spool.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import java.net.http.HttpHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that a pushed request comes from Spool, and reads its task. Thread-safe. */
public final class PushVerifier {
  private final Webhook webhook;
  private final Codec codec;

  /**
   * Takes the push secret of the queue, which begins with {@code whsec_}. It reads payloads with
   * the default codec, so in a Spring application inject the starter's verifier instead.
   */
  public PushVerifier(String secret) {
    this(secret, Codec.detect());
  }

  /** Reads payloads with your codec. */
  public PushVerifier(String secret, Codec codec) {
    this.codec = requireNonNull(codec, "codec");
    try {
      webhook = new Webhook(requireNonNull(secret, "secret").strip());
    } catch (Exception e) {
      throw new IllegalArgumentException("A push secret is whsec_ followed by Base64.", e);
    }
  }

  /**
   * Verifies the signature and the age of a request. The payload is decoded when you ask for it, so
   * you can look at the type first.
   *
   * @param body the body exactly as it arrived
   * @param header returns the value of a request header, such as {@code request::getHeader}
   * @throws SpoolException with the code {@code invalid_signature}. Respond with 401.
   */
  public <P> TaskView<P> verify(
      byte[] body, Function<String, @Nullable String> header, Class<P> payloadType) {
    var text = new String(body, UTF_8);
    var headers = new HashMap<String, List<String>>();
    for (String name : List.of("webhook-id", "webhook-timestamp", "webhook-signature")) {
      headers.put(name, Stream.ofNullable(header.apply(name)).toList());
    }
    try {
      webhook.verify(text, HttpHeaders.of(headers, (name, value) -> true));
    } catch (WebhookVerificationException e) {
      throw new SpoolException(
          "invalid_signature",
          401,
          "The request has no valid signature of Spool: " + e.getMessage(),
          e);
    }
    return new TaskView<>(Json.parse(text), codec, payloadType);
  }
}
