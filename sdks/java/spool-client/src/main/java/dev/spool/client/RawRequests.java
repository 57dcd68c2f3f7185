package dev.spool.client;

import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sends requests to the routes for which the client has no method. */
final class RawRequests {
  /** The changes that take no idempotency key. */
  static final Pattern WITHOUT_KEY =
      Pattern.compile(
          "/v1/(session(/.*)?|tasks/([^/]+/)?(keepalive|complete|fail|release|logs|pause-limit-key)|queues/[^/]+/(dequeue|exchange|cancel-dequeues)|(queues/[^/]+/push|alert-channels/[^/]+)/test)");

  private static final Pattern VARIABLE = Pattern.compile("\\{\\w*}");
  private static final Set<String> METHODS = Set.of("GET", "PUT", "DELETE", "POST", "PATCH");

  private final Transport transport;
  private final Retries retries;
  private final Codec codec;
  private @Nullable Codec plain;

  RawRequests(Transport transport, Retries retries, Codec codec) {
    this.transport = transport;
    this.retries = retries;
    this.codec = codec;
  }

  static URI expand(String path, Object... variables) {
    long places = VARIABLE.matcher(path).results().count();
    Checks.require(
        places == variables.length,
        "The path %s has %s variables, but the call gives %s.",
        path,
        places,
        variables.length);
    var values = List.of(variables).iterator();
    URI uri =
        URI.create(VARIABLE.matcher(path).replaceAll(place -> Transport.escape(values.next())));
    Checks.require(
        path.startsWith("/v1/")
            && uri.getFragment() == null
            && !uri.getRawPath().matches("(?i).*/(\\.|%2e){0,2}(/.*)?"),
        "The path must begin with /v1/, and have no # and no segment that is empty or only dots: %s",
        uri);
    return uri;
  }

  <R> @Nullable R send(String method, URI path, @Nullable Object body, Class<R> type) {
    Checks.require(METHODS.contains(method), "Spool has no method %s.", method);
    String route = path.toASCIIString().substring("/v1/".length());
    var request =
        body == null
            ? transport.get(route).method(method, HttpRequest.BodyPublishers.noBody())
            : transport.request(method, route, encode(body));
    request
        .setHeader("Accept", "application/json, */*")
        .header("Idempotency-Key", UUID.randomUUID().toString());
    boolean isSafe = !method.equals("POST") || !WITHOUT_KEY.matcher(path.getRawPath()).matches();
    Optional<String> text =
        retries.repeat(
            isSafe,
            !isSafe || route.contains("waitMs="),
            limitMs -> transport.sendForText(request, limitMs, answer -> checked(answer, type)));
    return type == Void.class ? null : text.map(answer -> decode(answer, type)).orElse(null);
  }

  /** The page of a gateway must not count as a success. */
  private static Optional<String> checked(@Nullable String answer, Class<?> type) {
    if (answer != null && type != String.class) {
      Json.parse(answer);
    }
    return Optional.ofNullable(answer);
  }

  private <R> R decode(String answer, Class<R> type) {
    try {
      return type.cast(type == String.class ? answer : plain().decode(answer, type));
    } catch (RuntimeException e) {
      throw new SpoolException(
          "invalid_result",
          0,
          "The call has succeeded, but its response does not fit "
              + type.getName()
              + ": "
              + e.getMessage(),
          e);
    }
  }

  private Object encode(@Nullable Object value) {
    if (value instanceof Map<?, ?> members) {
      var object = new Json();
      members.forEach((name, member) ->
          object.put(
              name.toString(),
              Json.isUserValue(name.toString())
                  ? new Json.Raw(codec.encode(member))
                  : encode(member)));
      return object;
    }
    if (value instanceof Collection<?> items) {
      return items.stream().map(this::encode).toList();
    }
    return value instanceof Duration || value instanceof Instant
        ? value
        : new Json.Raw(plain().encode(value));
  }

  /** The application's codec may rename or encrypt, which Spool's own fields do not survive. */
  private synchronized Codec plain() {
    if (plain == null) {
      try {
        plain = ((JacksonCodec) Codec.detect()).withOptionalPrimitives();
      } catch (IllegalStateException noJackson) {
        plain = codec;
      }
    }
    return plain;
  }
}
