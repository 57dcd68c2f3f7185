package dev.spool.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.UnresolvedAddressException;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends one request, and turns every failure into a {@link SpoolException}. */
final class Transport {
  final String url;
  private final String apiKey;
  private final HttpClient http;

  Transport(String url, String apiKey, HttpClient http) {
    this.url = url;
    this.apiKey = apiKey;
    this.http = http;
  }

  /** For a segment of a path, or a value in a query. */
  static String escape(Object value) {
    return URLEncoder.encode(value.toString(), UTF_8).replace("+", "%20");
  }

  HttpRequest.Builder get(String path) {
    return HttpRequest.newBuilder(URI.create(url + "/v1/" + path))
        .header("Authorization", "Bearer " + apiKey)
        .header("Accept", "application/json")
        .header("Spool-Numbers", "exact");
  }

  HttpRequest.Builder post(String path, Json body) {
    return request("POST", path, body);
  }

  HttpRequest.Builder request(String method, String path, Object body) {
    return get(path)
        .header("Content-Type", "application/json")
        .method(method, HttpRequest.BodyPublishers.ofString(Json.write(body)));
  }

  /** The reader throws IllegalArgumentException if the body is not what the call returns. */
  <T> T send(HttpRequest.Builder builder, long timeoutMs, Function<Json, T> reader) {
    return sendForText(
        builder, timeoutMs, text -> reader.apply(text == null ? new Json() : Json.parse(text)));
  }

  /** The reader gets null for a response with the status 204. */
  <T> T sendForText(
      HttpRequest.Builder builder, long timeoutMs, Function<@Nullable String, T> reader) {
    var request = builder.timeout(Duration.ofMillis(timeoutMs)).build();
    long deadline = Time.now() + timeoutMs;
    HttpResponse<String> response;
    try {
      // sendAsync would complete on the common pool, which handlers can block.
      response = http.send(request, head -> new TimedBody(deadline - Time.now()));
    } catch (InterruptedException e) {
      throw SpoolException.interrupted(e);
    } catch (IOException e) {
      if (e instanceof HttpTimeoutException || e.getCause() instanceof TimeoutException) {
        throw new SpoolException(
            SpoolException.TIMEOUT,
            0,
            "Spool at " + url + " did not respond within " + timeoutMs + " ms.",
            e);
      }
      throw new SpoolException(
          SpoolException.UNREACHABLE, 0, "Cannot reach Spool at " + url + ": " + reason(e), e);
    }
    String pause =
        response
            .headers()
            .firstValue("Retry-After")
            .filter(text -> text.matches("\\d{1,9}"))
            .orElse(null);
    SpoolException failure;
    try {
      if (response.statusCode() < 300) {
        return reader.apply(response.statusCode() == 204 ? null : response.body());
      }
      failure = problem(response, Json.parse(response.body()));
    } catch (IllegalArgumentException | DateTimeException e) {
      failure = unexpected(response, e);
    }
    throw failure.withRetryAfter(pause == null ? null : Duration.ofSeconds(Long.parseLong(pause)));
  }

  private static String reason(IOException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnresolvedAddressException) {
        return "the host name is unknown.";
      }
    }
    return failure instanceof ConnectException
        ? "nothing accepts connections there."
        : failure.toString();
  }

  private SpoolException problem(HttpResponse<String> response, Json body) {
    String code = body.string("code");
    var message = new StringBuilder(body.string("detail"));
    if (body.has("errors")) {
      for (Json error : body.list("errors", Json.class)) {
        String path = error.string("path");
        String text = error.string("message");
        if (!body.string("detail").contains((path + " " + text).strip())) {
          message.append(' ').append(path).append(": ").append(text);
        }
      }
    }
    message.append(" (").append(code).append(" from ").append(response.uri());
    body.findString("requestId").ifPresent(id -> message.append(", request ").append(id));
    message.append(')');
    return new SpoolException(code, response.statusCode(), message.toString(), null)
        .withTaskId(body.findString("taskId").orElse(null))
        .withNoEffect(!body.find("mayHaveTakenEffect", Boolean.class).orElse(true));
  }

  private SpoolException unexpected(HttpResponse<String> response, Exception cause) {
    var headers = response.headers();
    String content =
        headers
            .firstValue("Location")
            .map(to -> "a redirect to " + to)
            .or(() -> headers.firstValue("Content-Type"))
            .orElse("no content type");
    return new SpoolException(
        SpoolException.UNEXPECTED_ANSWER,
        response.statusCode(),
        "The response from %s is not Spool's: status %s with %s. Check the URL and any gateway before Spool."
            .formatted(response.uri(), response.statusCode(), content),
        cause);
  }

  /** The timeout of a request ends with the headers, so a body that stalls would hang for ever. */
  private static final class TimedBody implements HttpResponse.BodySubscriber<String> {
    private final HttpResponse.BodySubscriber<String> text =
        HttpResponse.BodySubscribers.ofString(UTF_8);
    private final CompletionStage<String> body;

    TimedBody(long timeoutMs) {
      body = text.getBody().toCompletableFuture().orTimeout(timeoutMs, MILLISECONDS);
    }

    @Override
    public CompletionStage<String> getBody() {
      return body;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      body.whenComplete((value, failure) -> {
        if (failure instanceof TimeoutException) {
          subscription.cancel();
        }
      });
      text.onSubscribe(subscription);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
      text.onNext(buffers);
    }

    @Override
    public void onError(Throwable failure) {
      text.onError(failure);
    }

    @Override
    public void onComplete() {
      text.onComplete();
    }
  }
}
