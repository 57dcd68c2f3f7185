package dev.spool.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeclarationsIT extends WithSpool {
  final ServerSocket endpoint = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  final String name = queue + "-new";
  final ScheduleSettings schedule =
      ScheduleSettings.of(
              name,
              NewTask.of("report", Map.of("password", "é", "1", 1.50))
                  .withTags("b", "a")
                  .withPriority(5)
                  .withBackoff(Backoff.exponential(LONG, 2)))
          .withCron("30 2 * * mon", ZoneId.of("Asia/Kolkata"))
          .withEvery(Duration.ofDays(1))
          .withStartAt(Instant.now().plus(Duration.ofDays(1)))
          .withOverlap(ScheduleSettings.Overlap.BUFFER_ONE)
          .withCatchUp(ScheduleSettings.CatchUp.LATEST);
  final QueueSettings settings =
      new QueueSettings()
          .withBackoffInitial(LONG)
          .withBackoffFactor(3)
          .withLimitsPerKeyMaxInProgress(2)
          .withDeadLetterMode(QueueSettings.DeadLetterMode.FORWARD)
          .withDeadLetterQueue(name + "-dead");
  final Declarations declared =
      new Declarations()
          .withSchedule(name, schedule)
          .withQueue(name, settings)
          // It never gets a task.
          .withQueue(
              name + "-dead",
              new QueueSettings()
                  .withPushUrl("http://127.0.0.1:" + endpoint.getLocalPort() + "/unused?key=1")
                  .withPushHeaders(Map.of("X-Key", "secret")));

  DeclarationsIT() throws IOException {}

  @AfterEach
  void closeEndpoint() throws IOException {
    endpoint.close();
  }

  @Test
  void threeStartsAtOnceAreSafeAndARestartWritesNothing() {
    Stream.generate(
            () -> CompletableFuture.runAsync(() -> spool.declare(declared), Loop.BACKGROUND))
        .limit(3)
        .toList()
        .forEach(CompletableFuture::join);
    Json audit = call(rest.get("audit?limit=1"));
    Json before = call(rest.get("schedules/" + name));
    spool.declare(declared);
    assertThat(before.number("version", 0)).isEqualTo(1);
    assertThat(call(rest.get("audit?limit=1")).list("items", Json.class))
        .isEqualTo(audit.list("items", Json.class));
    assertThat(call(rest.get("schedules/" + name))).isEqualTo(before);
  }

  @Test
  void changesOnlyTheNamedSettings() {
    spool.declare(declared);
    spool.request(
        "PATCH",
        "/v1/queues/" + name,
        new QueueSettings()
            .withBackoffFactor(9)
            .withBackoffJitter(0.5)
            .withLimitsRateTasks(4)
            .withLimitsRatePer(LONG),
        Void.class);
    for (String kind : List.of("queues", "schedules")) {
      spool.request("POST", "/v1/{kind}/{name}/pause", null, Void.class, kind, name);
    }
    spool.declare(
        new Declarations()
            .withQueue(name, settings.withLimitsRateBurst(2))
            .withSchedule(
                name, ScheduleSettings.of(name, NewTask.of(null)).withEvery(Duration.ofDays(2))));
    assertThat(call(rest.get("queues/" + name)).toString().replace("\"", ""))
        .contains("factor:3", "jitter:0.5", "tasks:4", "burst:2", "paused:true");
    assertThat(call(rest.get("schedules/" + name)).toString().replace("\"", ""))
        .contains("payload:null", "everyMs:172800000", "bufferOne", "paused:true");
  }

  @Test
  void changesATimeBesideTheSettingThatLiftsIt() {
    var kept = new QueueSettings().withRetentionCompleted(LONG).withRetentionKeepDead(true);
    var late =
        ScheduleSettings.of(queue, NewTask.of(1))
            .withCron("0 0 1 1 *", ZoneOffset.UTC)
            .withCatchUp(ScheduleSettings.CatchUp.LATEST)
            .withCatchUpBeyondWindow(true);
    spool.putSchedule(name, late);
    spool.declare(
        new Declarations()
            .withQueue(queue, kept.withRetentionDead(Duration.ofHours(2)))
            .withSchedule(name, late.withCatchUpWindow(Duration.ofHours(2))));
    expectLiftedTimes(7_200_000);
    spool.putQueue(queue, kept.withRetentionDead(Duration.ofHours(3)));
    spool.putSchedule(name, late.withCatchUpWindow(Duration.ofHours(3)));
    expectLiftedTimes(10_800_000);
  }

  private void expectLiftedTimes(long millis) {
    assertThat(call(rest.get("queues/" + queue)).toString().replace("\"", ""))
        .contains("deadMs:" + millis, "keepDead:true");
    assertThat(call(rest.get("schedules/" + name)).toString().replace("\"", ""))
        .contains("catchUpWindowMs:" + millis, "catchUpBeyondWindow:true");
  }

  @Test
  void refusesAChangeThatWouldBeLost() {
    Json retention = call(rest.get("queues/" + queue)).get("retention", Json.class);
    assertThatThrownBy(() ->
            spool.putQueue(queue, Map.of("retention", retention.put("deadMs", 60_000).members())))
        .hasMessageContaining("keepDead");
    assertThatThrownBy(
            () -> spool.putQueue(queue, Map.of("limits", Map.of("maxInProgress", Double.NaN))))
        .hasMessageContaining("maxInProgress");
    assertThatThrownBy(() ->
            spool.declare(
                new Declarations()
                    .withQueue(
                        queue, new QueueSettings().withBackoffFactor(Double.POSITIVE_INFINITY))))
        .hasMessageContaining("factor");
  }

  @Test
  void namesAWrongSetting() {
    for (String target : List.of(queue, name)) {
      assertThatThrownBy(() ->
              spool.declare(
                  new Declarations().withQueue(target, new QueueSettings().withMaxAttempts(0))))
          .hasMessageContainingAll("queue " + target, "maxAttempts");
    }
    assertThatThrownBy(() ->
            spool.declare(
                new Declarations()
                    .withSchedule(name, schedule.withCron("61 * * * *", ZoneOffset.UTC))))
        .hasMessageContainingAll("schedule " + name, "cron");
    assertThatThrownBy(() ->
            spool.putSchedule(
                name, ScheduleSettings.of(queue, NewTask.of(1).withDelay(LONG)).withEvery(LONG)))
        .hasMessageContaining("cannot have delayMs");
  }

  @ParameterizedTest
  @CsvSource({"read, admin", "admin, read"})
  void namesAMissingScopeEvenIfNothingDiffers(String given, String missing) {
    String key =
        call(rest.post("api-keys", new Json().put("name", name).put("scopes", List.of(given))))
            .string("key");
    assertThatThrownBy(() ->
            SpoolClient.builder()
                .apiKey(key)
                .build()
                .declare(new Declarations().withQueue(queue, new QueueSettings())))
        .hasMessageContaining(queue)
        .hasMessageFindingMatch("permission .?" + missing);
  }
}
