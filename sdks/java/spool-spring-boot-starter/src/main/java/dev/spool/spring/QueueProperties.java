package dev.spool.spring;

import static java.util.Objects.requireNonNull;

import dev.spool.client.Declarations;
import dev.spool.client.QueueSettings;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/**
 * Reads {@code spool.queues}. The methods of {@link QueueSettings} say which settings there are.
 */
final class QueueProperties {
  private static final Map<String, Method> SETTINGS =
      Arrays.stream(QueueSettings.class.getMethods())
          .filter(method -> method.getName().startsWith("with"))
          .collect(
              Collectors.toMap(
                  method -> plain(method.getName().substring("with".length())), method -> method));

  private static final Bindable<Map<String, Map<String, String>>> QUEUES =
      Bindable.of(
          ResolvableType.forClassWithGenerics(
              Map.class,
              ResolvableType.forClass(String.class),
              Bindable.mapOf(String.class, String.class).getType()));

  private QueueProperties() {}

  static Declarations read(Binder binder) {
    var declarations = new Declarations();
    Map<String, Map<String, String>> queues = binder.bind("spool.queues", QUEUES).orElse(Map.of());
    for (var queue : queues.entrySet()) {
      // The variable SPOOL_QUEUES_BIGORDERS_TTL is about the queue big-orders, if that is declared.
      if (queues.keySet().stream()
          .noneMatch(other ->
              !other.equals(queue.getKey())
                  && plain(other).equals(queue.getKey())
                  && queues.get(other).equals(queue.getValue()))) {
        declarations =
            declarations.withQueue(queue.getKey(), settingsOf(queue.getKey(), queue.getValue()));
      }
    }
    return declarations;
  }

  private static QueueSettings settingsOf(String queue, Map<String, String> properties) {
    var settings = new QueueSettings();
    var done = new HashSet<Method>();
    // The source with the highest precedence comes first.
    for (String key : properties.keySet()) {
      String property = "spool.queues." + queue + "." + key;
      Method method =
          methodOf(key)
              .orElseThrow(() ->
                  new IllegalStateException(
                      property
                          + " is no setting of a queue. Write settings such as max-attempts=8 or backoff.initial=5s, and put a queue name with dots in brackets."));
      // Boot binds a placeholder that it cannot resolve as it stands.
      Assert.state(
          !properties.get(key).contains("${"),
          () -> property + " has a placeholder without a value.");
      if (done.add(method)) {
        settings =
            (QueueSettings)
                ReflectionUtils.invokeMethod(
                    method, settings, convert(property, valueOf(key, method, properties), method));
      }
    }
    return settings;
  }

  /** A key names a setting, or one item of a setting that is a list or a map. */
  private static Optional<Method> methodOf(String key) {
    return Optional.ofNullable(SETTINGS.get(plain(key)))
        .or(() ->
            Optional.ofNullable(SETTINGS.get(plain(parentOf(key))))
                .filter(method -> method.getParameterTypes()[0].isInterface()));
  }

  private static Object valueOf(String key, Method method, Map<String, String> properties) {
    if (SETTINGS.containsKey(plain(key))) {
      return properties.get(key);
    }
    String prefix = parentOf(key) + ".";
    var items = new LinkedHashMap<String, String>();
    properties.forEach((name, value) -> {
      if (name.startsWith(prefix)) {
        items.put(name.substring(prefix.length()), value);
      }
    });
    return method.getParameterTypes()[0] == Map.class ? items : List.copyOf(items.values());
  }

  private static Object convert(String property, Object value, Method method) {
    try {
      return requireNonNull(
          ApplicationConversionService.getSharedInstance()
              .convert(value, new TypeDescriptor(new MethodParameter(method, 0))),
          "It is empty.");
    } catch (RuntimeException e) {
      Class<?> type = method.getParameterTypes()[0];
      throw new IllegalStateException(
          property
              + " must be "
              + (type.isEnum()
                  ? "one of " + Arrays.toString(type.getEnumConstants())
                  : "of the type " + type.getSimpleName())
              + ".",
          e);
    }
  }

  private static String parentOf(String key) {
    return key.substring(0, Math.max(0, key.lastIndexOf('.')));
  }

  /** As relaxed as the names of Boot. */
  private static String plain(String name) {
    return name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
  }
}
