package dev.spool.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares the lists that the library repeats with the OpenAPI document. */
class OpenApiIT extends WithSpool {
  JsonNode document;

  @BeforeEach
  void readDocument() throws IOException {
    document =
        new ObjectMapper()
            .readTree(
                rest.sendForText(
                    rest.get("").uri(URI.create(rest.url + "/openapi.json")),
                    LONG.toMillis(),
                    Function.<String>identity()));
  }

  JsonNode resolve(JsonNode schema) {
    if (schema.has("$ref")) {
      return resolve(document.at(schema.get("$ref").asText().substring(1)));
    }
    return Stream.of("anyOf", "allOf", "oneOf")
        .filter(schema::has)
        .findAny()
        .map(union -> resolve(schema.get(union).get(0)))
        .orElse(schema);
  }

  Map<String, JsonNode> membersOf(JsonNode schema) {
    return resolve(schema)
        .path("properties")
        .propertyStream()
        .collect(Collectors.toMap(Map.Entry::getKey, member -> resolve(member.getValue())));
  }

  JsonNode schemaOf(String path, String part) {
    return document.get("paths").get(path).at(part + "/content/application~1json/schema");
  }

  static List<String> methodsOf(Class<?> type) {
    return Stream.of(type.getMethods()).map(Method::getName).toList();
  }

  static String wordOf(String name) {
    return Character.toUpperCase(name.charAt(0)) + name.substring(1).replaceAll("Ms$", "");
  }

  @Test
  void aTaskHasEveryFieldOfADequeue() {
    var fields =
        membersOf(
                membersOf(schemaOf("/v1/queues/{queue}/dequeue", "/post/responses/200"))
                    .get("tasks")
                    .get("items"))
            .keySet();
    // Spool sends these only to a worker that asks for lookahead.
    fields.removeAll(List.of("reservation", "waitedMs"));
    assertThat(fields)
        .contains("schedule")
        .map(name -> name.replaceAll("Ms$", ""))
        .isSubsetOf(methodsOf(Task.class));
  }

  @Test
  void aNewTaskHasAGetterForEveryOption() {
    assertThat(membersOf(schemaOf("/v1/queues/{queue}/tasks", "/post/requestBody")).keySet())
        .contains("ttlMs")
        // Only an outbox sets these fields.
        .filteredOn(name -> !name.startsWith("outbox"))
        .map(name -> name.equals("awaited") ? "isAwaited" : name.replaceAll("Ms$", ""))
        .isSubsetOf(methodsOf(NewTask.class));
  }

  @Test
  void everyStateIsKnown() {
    assertThat(
            membersOf(schemaOf("/v1/tasks/{id}", "/get/responses/200"))
                .get("state")
                .get("x-extensible-enum"))
        .isNotEmpty()
        .map(state -> TaskState.of(new Json().put("state", state.asText())))
        .doesNotContain(TaskState.UNKNOWN);
  }

  @Test
  void eachSettingOfAQueueHasAMethodThatSetsIt() throws Exception {
    var methods =
        Stream.of(QueueSettings.class.getMethods())
            .filter(method -> method.getName().startsWith("with"))
            .collect(Collectors.toMap(Method::getName, method -> method));
    checkSettings(schemaOf("/v1/queues/{queue}", "/put/requestBody"), "", "with", methods);
    assertThat(methods).isEmpty();
  }

  void checkSettings(JsonNode schema, String pointer, String name, Map<String, Method> methods)
      throws Exception {
    for (var member : membersOf(schema).entrySet()) {
      checkSettings(
          member.getValue(),
          pointer + "/" + member.getKey(),
          name + wordOf(member.getKey()),
          methods);
    }
    if (!membersOf(schema).isEmpty()) {
      return;
    }
    assertThat(methods).containsKey(name);
    Method method = methods.remove(name);
    Class<?> type = method.getParameterTypes()[0];
    Map<Class<?>, Object> samples =
        Map.of(
            int.class,
            1,
            double.class,
            1.0,
            boolean.class,
            true,
            String.class,
            "a",
            Duration.class,
            LONG,
            List.class,
            List.of(),
            Map.class,
            Map.of());
    var written = new ArrayList<JsonNode>();
    for (Object value :
        type.isEnum() ? type.getEnumConstants() : new Object[] {samples.get(type)}) {
      written.add(
          new ObjectMapper()
              .readTree(Json.write(method.invoke(new QueueSettings(), value)))
              .requiredAt(pointer));
    }
    if (schema.has("enum")) {
      assertThat(schema.get("enum"))
          .filteredOn(JsonNode::isTextual)
          .containsExactlyInAnyOrderElementsOf(written);
    }
  }

  @Test
  void eachSettingOfAScheduleHasAMethod() {
    var settings = membersOf(schemaOf("/v1/schedules/{name}", "/put/requestBody"));
    assertThat(membersOf(settings.get("task")).keySet()).isEqualTo(ScheduleSettings.TASK_OPTIONS);
    // The pause belongs to operators.
    settings.keySet().removeAll(List.of("queue", "task", "specs", "paused", "note"));
    assertThat(settings.keySet())
        .map(name -> "with" + wordOf(name))
        .isSubsetOf(methodsOf(ScheduleSettings.class));
  }

  @Test
  void knowsTheRoutesWithIdempotencyKeys() {
    var asking = List.of("check", "check-leases", "preview", "forecast");
    assertThat(document.get("paths").properties())
        .filteredOn(route -> route.getValue().has("post"))
        .filteredOn(route -> asking.stream().noneMatch(route.getKey()::endsWith))
        .isNotEmpty()
        .allSatisfy(route ->
            assertThat(RawRequests.WITHOUT_KEY.matcher(route.getKey()).matches())
                .as(route.getKey())
                .isEqualTo(
                    route
                        .getValue()
                        .at("/post/parameters")
                        .valueStream()
                        .noneMatch(parameter ->
                            resolve(parameter).path("name").asText().equals("Idempotency-Key"))));
  }
}
