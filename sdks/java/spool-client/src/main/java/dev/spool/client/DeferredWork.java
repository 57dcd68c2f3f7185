package dev.spool.client;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Waits for the futures in a result, and finds values that may be work which has not run. */
final class DeferredWork {
  /** By name, because none of these libraries is a dependency. */
  private static final Set<String> LAZY_TYPES =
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

  private static final ClassValue<Boolean> IS_LAZY =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return isFunction(type)
              || LAZY_TYPES.contains(type.getName())
              || (type.getSuperclass() != null && get(type.getSuperclass()))
              || Arrays.stream(type.getInterfaces()).anyMatch(this::get);
        }
      };

  private final List<Exception> failures = new ArrayList<>();
  private @Nullable Class<?> lazyType;
  private boolean hasData;
  private boolean hasFailureOutsideMaps;
  private int openMaps;

  private DeferredWork() {}

  /** Completing before the future would start the next task of the thread beside its work. */
  static @Nullable Object awaited(@Nullable Object result) throws ExecutionException {
    if (result instanceof CompletionStage<?> stage) {
      return awaited(stage.toCompletableFuture().join());
    }
    return result instanceof Future<?> future ? awaited(outlast(future)) : result;
  }

  /**
   * Waits for the futures in a collection. It throws if one of them fails, unless that future may
   * be only a side effect, because a map has it beside other values.
   */
  static DeferredWork inspect(@Nullable Object result) throws Exception {
    var work = new DeferredWork();
    work.visit(result, 0, false);
    if (!work.failures.isEmpty() && (!work.hasData || work.hasFailureOutsideMaps)) {
      throw work.failures.getFirst();
    }
    return work;
  }

  /** The return type of a handler's class, if it declares work that the worker does not start. */
  static Optional<Class<?>> lazyTypeOf(Handler<?> handler) {
    try {
      // Of a method and its bridge, reflection picks the one with the more specific return type.
      Class<?> type = handler.getClass().getMethod("handle", Task.class).getReturnType();
      boolean isAwaited =
          CompletionStage.class.isAssignableFrom(type) || Future.class.isAssignableFrom(type);
      return IS_LAZY.get(type) && !isAwaited ? Optional.of(type) : Optional.empty();
    } catch (NoSuchMethodException | LinkageError e) {
      // A native image hides methods, and another method can name a class that is absent.
      return Optional.empty();
    }
  }

  /** The class of a value that may be unstarted work. It can also be what finished work returns. */
  Optional<Class<?>> lazyType() {
    return Optional.ofNullable(lazyType);
  }

  /** The failure of a future beside other values, which may be only a side effect. */
  Optional<Exception> sideFailure() {
    return failures.stream().findFirst();
  }

  private void visit(@Nullable Object value, int depth, boolean isInFuture) {
    if (value == null) {
      return;
    }
    if (value instanceof CompletionStage<?> || value instanceof Future<?>) {
      try {
        visit(awaited(value), depth, true);
      } catch (Exception e) {
        failures.add(e);
        hasFailureOutsideMaps |= openMaps == 0;
      }
      return;
    }
    if (IS_LAZY.get(value.getClass())) {
      lazyType = value.getClass();
    }
    Collection<?> parts = depth < MAX_DEPTH ? partsOf(value) : null;
    if (parts == null) {
      hasData |= !isInFuture;
    } else {
      int maps = value instanceof Map<?, ?> ? 1 : 0;
      openMaps += maps;
      parts.forEach(part -> visit(part, depth + 1, isInFuture));
      openMaps -= maps;
    }
  }

  /** Null for a value that is no collection, or that cannot be read. */
  private static @Nullable Collection<?> partsOf(Object value) {
    if (value instanceof Object[] items) {
      return Arrays.asList(items);
    }
    BufferedItems listed = ListedSequence.itemsOf(value);
    if (listed != null) {
      return listed.hasEnded() ? listed.toList() : null;
    }
    // Reading another collection, such as a lazy one of JPA, can run a query.
    if (!value.getClass().getName().startsWith("java.util.")) {
      return null;
    }
    if (value instanceof Optional<?> optional) {
      return Arrays.asList(optional.stream().toArray());
    }
    try {
      if (value instanceof Map<?, ?> map) {
        return new ArrayList<>(map.values());
      }
      return value instanceof Collection<?> items ? new ArrayList<>(items) : null;
    } catch (RuntimeException e) {
      // A view can wrap a lazy collection, and another thread can change a list.
      return null;
    }
  }

  /** A named class that implements such an interface can be an ordinary result. */
  private static boolean isFunction(Class<?> type) {
    return type.isSynthetic()
        || (type.isAnonymousClass()
            && (Runnable.class.isAssignableFrom(type)
                || Callable.class.isAssignableFrom(type)
                || Supplier.class.isAssignableFrom(type)));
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
