package dev.spool.client;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.BaseStream;
import org.jspecify.annotations.Nullable;

/** Finishes or refuses a result that stands for work which has not run. */
final class DeferredWork {
  /** By name, because none of these libraries is a dependency. */
  private static final Set<String> REFUSED_TYPES =
      Set.of(
          "java.util.concurrent.Flow$Publisher",
          "org.reactivestreams.Publisher",
          "io.reactivex.CompletableSource",
          "io.reactivex.MaybeSource",
          "io.reactivex.ObservableSource",
          "io.reactivex.SingleSource",
          "io.reactivex.rxjava3.core.CompletableSource",
          "io.reactivex.rxjava3.core.MaybeSource",
          "io.reactivex.rxjava3.core.ObservableSource",
          "io.reactivex.rxjava3.core.SingleSource",
          "io.smallrye.mutiny.Uni",
          "io.vertx.core.Future",
          "kotlin.coroutines.intrinsics.CoroutineSingletons",
          "kotlin.jvm.functions.Function0",
          "kotlin.jvm.functions.Function1",
          "kotlin.sequences.Sequence",
          "kotlinx.coroutines.Job",
          "kotlinx.coroutines.flow.Flow",
          "org.springframework.web.context.request.async.DeferredResult",
          "org.springframework.web.context.request.async.WebAsyncTask",
          "rx.Completable",
          "rx.Observable",
          "rx.Single",
          "scala.concurrent.Future");

  /** A limit, because a collection can contain itself. */
  private static final int MAX_DEPTH = 3;

  private static final ClassValue<Boolean> IS_REFUSED =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return isFunction(type)
              || REFUSED_TYPES.contains(type.getName())
              || (type.getSuperclass() != null && get(type.getSuperclass()))
              || Arrays.stream(type.getInterfaces()).anyMatch(this::get);
        }
      };

  private DeferredWork() {}

  /** Returns the value behind any futures, with a list in the place of a stream. */
  static @Nullable Object finish(@Nullable Object result) throws ExecutionException {
    Object value = awaited(result);
    if (value instanceof BaseStream<?, ?> stream) {
      try (stream) {
        value = listOf(stream.iterator());
      }
    } else if (value instanceof Iterator<?> items) {
      value = listOf(items);
    } else if (value instanceof Iterable<?> items && value.getClass().isSynthetic()) {
      value = listOf(items.iterator());
    }
    check(value, 0);
    return value;
  }

  /** Completing before the future would start the next task of the thread beside its work. */
  private static @Nullable Object awaited(@Nullable Object result) throws ExecutionException {
    if (result instanceof CompletionStage<?> stage) {
      return awaited(stage.toCompletableFuture().join());
    }
    return result instanceof Future<?> future ? awaited(outlast(future)) : result;
  }

  private static void check(@Nullable Object value, int depth) throws ExecutionException {
    if (value == null) {
      return;
    }
    if (IS_REFUSED.get(value.getClass())) {
      throw new IllegalStateException(
          "A handler or middleware has returned unfinished work (%s). Do the work before you return, as with block(), or return a CompletableFuture."
              .formatted(value.getClass().getName()));
    }
    if (depth < MAX_DEPTH) {
      for (Object part : partsOf(value)) {
        check(awaited(part), depth + 1);
      }
    }
  }

  private static Collection<?> partsOf(Object value) {
    if (value instanceof Object[] items) {
      return Arrays.asList(items);
    }
    // Reading another collection, such as a lazy one of JPA, can fail although the work is done.
    if (!value.getClass().getName().startsWith("java.util.")) {
      return List.of();
    }
    if (value instanceof Optional<?> optional) {
      return optional.stream().toList();
    }
    if (value instanceof Map<?, ?> map) {
      return map.values();
    }
    return value instanceof Collection<?> items ? items : List.of();
  }

  /** A named class that implements such an interface can be an ordinary result. */
  private static boolean isFunction(Class<?> type) {
    return (type.isSynthetic() || type.isAnonymousClass())
        && (Runnable.class.isAssignableFrom(type)
            || Callable.class.isAssignableFrom(type)
            || Supplier.class.isAssignableFrom(type));
  }

  private static List<?> listOf(Iterator<?> items) {
    var list = new ArrayList<@Nullable Object>();
    items.forEachRemaining(list::add);
    return list;
  }

  /** Ignores interrupts, because the work behind the future would go on. */
  private static @Nullable Object outlast(Future<?> future) throws ExecutionException {
    while (true) {
      try {
        return future.get();
      } catch (InterruptedException expected) {
        // The cancellation is still visible on the task.
      }
    }
  }
}
