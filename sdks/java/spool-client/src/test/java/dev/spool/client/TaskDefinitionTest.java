package dev.spool.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaskDefinitionTest {
  static final TaskDefinition<Integer> COUNT = TaskDefinition.of("q", "count", Integer.class);

  final FakeSpool spool = new FakeSpool();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spool.enqueue(count.task((%s) null).withPriority(1))",
        "spool.worker(null).handle(count, (Task<%s> task) -> null)"
      })
  void aWrongPayloadDoesNotCompile(String call, @TempDir Path folder) throws Exception {
    String library = System.getProperty("java.class.path");
    var codes = new ArrayList<Integer>();
    for (String payload : List.of("Integer", "String")) {
      Path file =
          Files.writeString(
              folder.resolve("Use.java"),
              "import dev.spool.client.*; class Use { void use(SpoolClient spool, TaskDefinition<Integer> count) { "
                  + call.formatted(payload)
                  + "; } }");
      codes.add(
          ToolProvider.getSystemJavaCompiler()
              .run(
                  null,
                  null,
                  java.io.OutputStream.nullOutputStream(),
                  "-cp",
                  library,
                  file.toString()));
    }
    assertThat(codes).containsExactly(0, 1);
  }

  @Test
  void givesItsQueueToEnqueuesJoinsAndFollowUps() {
    spool.enqueue(COUNT.task(1));
    spool.enqueue("q", NewTask.of("other", "text"));
    spool.enqueueJoin("parts", List.of(NewTask.of(0)), NewJoin.of(COUNT.task(2)));
    assertThat(spool.enqueued(COUNT)).map(TaskView::payload).containsExactly(1, 2);
    var run =
        spool.run(
            NewTask.of(0),
            Integer.class,
            task -> {
              task.followUp(COUNT.task(3));
              return null;
            });
    assertThat(run.followUps(Integer.class)).map(TaskView::queue).containsExactly("q");
  }

  sealed interface Entry {}

  record Debit(long cents) implements Entry {}

  record Credit(long cents) implements Entry {}

  record Statement(List<Entry> entries) {}

  @Test
  void refusesAPayloadWhoseJsonWouldNotNameItsSubclass() {
    NewTask debit = TaskDefinition.of("q", "t", Entry.class).task(new Debit(5)).withPriority(1);
    NewTask nested =
        TaskDefinition.of("q", "t", Statement.class).task(new Statement(List.of(new Credit(5))));
    for (Codec codec : ValuesTest.codecs()) {
      var client = new FakeSpool(codec);
      List<Runnable> calls =
          List.of(
              () -> client.enqueue(debit),
              () -> client.enqueue(nested),
              () -> client.enqueueBatch("q", List.of(COUNT.task(1), debit)),
              () -> client.enqueueJoin("q", List.of(COUNT.task(1)), NewJoin.of(debit)),
              () ->
                  client.putSchedule("s", ScheduleSettings.of(debit).withEvery(Duration.ofDays(1))),
              () -> client.toJson("q", debit));
      assertThat(calls)
          .allSatisfy(call ->
              assertThatThrownBy(call::run)
                  .isInstanceOf(IllegalArgumentException.class)
                  .hasMessageContainingAll("Entry is abstract", "@JsonTypeInfo"));
      assertThat(client.enqueued("q", Object.class)).isEmpty();
    }
  }

  @Test
  void acceptsAPayloadWhoseJsonIsWhole() {
    var pets = TaskDefinition.of("q", "pet", PayloadClassTest.Pet.class);
    var cat = new PayloadClassTest.Cat(1);
    for (Codec codec : ValuesTest.codecs()) {
      var client = new FakeSpool(codec);
      client.enqueue(pets.task(cat));
      client.enqueue(TaskDefinition.of("q", "debit", Debit.class).task(new Debit(5)));
      client.enqueue(TaskDefinition.of("q", "none", Void.class).task(null));
      client.enqueue(TaskDefinition.of("q", "map", Map.class).task(Map.of("a", 1)));
      client.enqueue(TaskDefinition.of("q", "usual", PayloadClassTest.Usual.class).task(null));
      // A handler in another language can read this one.
      client.enqueue(
          TaskDefinition.of("q", "two", PayloadClassTest.TwoConstructors.class)
              .task(new PayloadClassTest.TwoConstructors(1, "a")));
      assertThat(client.enqueued(pets)).map(TaskView::payload).containsExactly(cat);
      assertThat(client.enqueued("q", Object.class)).hasSize(6);
    }
  }

  @Test
  void refusesAnotherQueue() {
    assertThatThrownBy(() -> spool.enqueue("x", COUNT.task(1)))
        .hasMessageContaining("defined for the queue q");
    assertThatThrownBy(() -> spool.worker("x").handle(COUNT, task -> null))
        .hasMessageContaining("count of queue q");
    assertThatThrownBy(() -> spool.enqueue(NewTask.of(1))).hasMessageContaining("has no queue");
  }

  @Test
  void aNewTaskShowsItsOptions() {
    var hour = Duration.ofHours(1);
    var task =
        COUNT
            .task(1)
            .withDelay(hour)
            .withTags("a")
            .withPriority(2)
            .withBackoff(Backoff.fixed(hour))
            .withExpiresAt(Instant.EPOCH);
    assertThat(task.payload()).isEqualTo(1);
    assertThat(task.type()).contains("count");
    assertThat(task.delay()).contains(hour);
    assertThat(task.scheduledAt()).isEmpty();
    assertThat(task.tags()).containsExactly("a");
    assertThat(task.priority()).contains(2);
    assertThat(task.backoff()).contains(Backoff.fixed(hour));
    assertThat(task.expiresAt()).contains(Instant.EPOCH);
  }
}
