package dev.spool.client;

import java.net.http.HttpResponse;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Fails the attempt of a handler that returns an exception, or a response of a failure. */
final class ReturnedFailures {
  /** Names only the status, because the URL and the body of a response can hold secrets. */
  static final class ResponseNotOkException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ResponseNotOkException(int status) {
      super("The handler returned an HTTP response with the status " + status + ".");
    }
  }

  private ReturnedFailures() {}

  static void throwIfAny(@Nullable Object result) throws Exception {
    if (result instanceof Throwable thrown) {
      throw thrown instanceof Exception exception ? exception : new ExecutionException(thrown);
    }
    if (result != null && statusOf(result) instanceof Integer status && !isSuccess(status)) {
      throw new ResponseNotOkException(status);
    }
  }

  /** A 303 answers a POST that has succeeded, and a 304 a request that needed no change. */
  private static boolean isSuccess(int status) {
    return status / 100 == 2 || status == 303 || status == 304;
  }

  /** By name, because neither OkHttp nor Spring is a dependency. */
  private static @Nullable Object statusOf(Object result) {
    if (result instanceof HttpResponse<?> response) {
      return response.statusCode();
    }
    try {
      return switch (result.getClass().getName()) {
        case "okhttp3.Response" -> call(result, "code");
        case "org.springframework.http.ResponseEntity" ->
            call(call(result, "getStatusCode"), "value");
        default -> null;
      };
    } catch (ReflectiveOperationException e) {
      // A native image hides methods.
      return null;
    }
  }

  private static Object call(Object target, String method) throws ReflectiveOperationException {
    var found = target.getClass().getMethod(method);
    // The class of Spring's nonstandard status codes is not public.
    found.trySetAccessible();
    return found.invoke(target);
  }
}
