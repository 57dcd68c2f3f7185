package dev.spool.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

class FakeAttemptTest {
  static final TaskDefinition<Integer> COUNT = TaskDefinition.of("q", "count", Integer.class);

  final FakeSpool spool = new FakeSpool();

  @Test
  void setsTheAttemptAndTheScheduleAndShowsProgress() {
    String id = spool.enqueue(COUNT.task(1)).id();
    var run =
        spool
            .prepare(id)
            .attempt(3)
            .schedule("nightly", Instant.EPOCH)
            .run(
                Integer.class,
                task -> {
                  task.progress(10);
                  task.progress(20);
                  assertThat(spool.getTask(id).orElseThrow().progress(Integer.class)).contains(20);
                  return task.attempt() + " " + task.schedule().orElseThrow().dueAt();
                });
    assertThat(run.progress(Integer.class)).containsExactly(10, 20);
    assertThat(spool.getTask(id).orElseThrow().result(String.class)).contains("3 " + Instant.EPOCH);
  }

  @Test
  void warnsOnceForEachTaskWhoseProgressIsDropped() {
    try (var logged = new Logged()) {
      for (int i = 0; i < 2; i++) {
        var run =
            spool.run(
                COUNT.task(i),
                Integer.class,
                task -> {
                  for (int size = 9_000; size < 9_100; size++) {
                    task.progress("x".repeat(size));
                  }
                  task.progress(100);
                  return null;
                });
        assertThat(run.progress(Integer.class)).containsExactly(100);
      }
      Log.flush();
      assertThat(logged.lines).filteredOn(line -> line.contains("progress value")).hasSize(2);
    }
  }

  @Test
  void refusesAWorkerWithoutAQueue() {
    assertThatThrownBy(() -> spool.worker(null)).hasMessage("queue");
    assertThatThrownBy(() -> spool.worker("")).hasMessageContaining("is not a queue name");
  }

  @Test
  void cancelsBeforeAndDuringARun() {
    assertThat(
            spool
                .prepare(COUNT.task(1))
                .cancel()
                .run(
                    Integer.class,
                    task -> {
                      Thread.sleep(60_000);
                      return null;
                    })
                .error())
        .containsInstanceOf(InterruptedException.class);
    var attempt = spool.prepare(COUNT.task(1));
    var run =
        attempt.run(
            Integer.class,
            task -> {
              task.progress(task.isCancelled());
              attempt.cancel();
              task.progress(task.isCancelled());
              return null;
            });
    assertThat(run.progress(Boolean.class)).containsExactly(false, true);
    assertThat(run.error()).containsInstanceOf(CancellationException.class);
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void wrapsAnUnreadablePayloadInMiddlewareInOrder() {
    var seen = new ArrayList<String>();
    var worker = spool.worker("q").handle(COUNT, Task::payload);
    for (String name : List.of("outer", "inner")) {
      worker.middleware((task, next) -> {
        try {
          return name + " " + next.call();
        } catch (InvalidPayloadException e) {
          seen.add(name);
          throw e;
        }
      });
    }
    worker.start();
    assertThat(spool.run(COUNT.task(1)).result(String.class)).isEqualTo("outer inner 1");
    spool.run("q", NewTask.of("count", "many"));
    assertThat(seen).containsExactly("inner", "outer");
  }

  @Test
  void letsATaskDieAtItsDeclaredLastAttemptAndRestartsIt() {
    spool.declare(new Declarations().withQueue("q", new QueueSettings().withMaxAttempts(2)));
    spool.worker("q").handle(COUNT, task -> 1 / task.payload()).start();
    String id = spool.enqueue(COUNT.task(0).withTags("a")).id();
    spool.enqueue(COUNT.task(1));
    spool.prepare(id).run();
    assertThatThrownBy(() -> spool.restartDeadTask(id)).hasMessageContaining("not dead");
    spool.prepare(id).run();
    assertThatThrownBy(() -> spool.rescheduleTask(id, Instant.EPOCH)).hasMessageContaining("DEAD");
    String again = spool.restartDeadTask(id);
    spool.rescheduleTask(again, Instant.EPOCH);
    assertThat(spool.findTasks(TaskQuery.byTag("a")))
        .map(TaskSummary::id)
        .containsExactly(again, id);
    assertThat(spool.findTasks(TaskQuery.byTag("a").withStates(TaskState.ENQUEUED)))
        .map(TaskSummary::scheduledAt)
        .containsExactly(Instant.EPOCH);
    assertThat(List.of(spool.deleteTask(again), spool.deleteTask(again)))
        .containsExactly(true, false);
  }
}
