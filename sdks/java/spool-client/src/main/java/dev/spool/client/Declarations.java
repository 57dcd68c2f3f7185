package dev.spool.client;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The queues and schedules that an application needs, for {@link SpoolClient#declare}. Immutable.
 */
public final class Declarations {
  final Map<String, QueueSettings> queues = new LinkedHashMap<>();
  final Map<String, ScheduleSettings> schedules = new LinkedHashMap<>();

  /** Declares nothing yet. */
  public Declarations() {}

  /** If a queue is declared twice, its settings are merged, and the later value wins. */
  public Declarations withQueue(String queue, QueueSettings settings) {
    var one = new Declarations();
    one.queues.put(Checks.queue(queue), requireNonNull(settings, "settings"));
    return and(one);
  }

  /** A schedule can be declared only once. */
  public Declarations withSchedule(String name, ScheduleSettings settings) {
    var one = new Declarations();
    one.schedules.put(Checks.name("schedule", name), requireNonNull(settings, "settings"));
    return and(one);
  }

  /** These declarations, followed by the others. */
  public Declarations and(Declarations others) {
    var both = new Declarations();
    both.queues.putAll(queues);
    both.schedules.putAll(schedules);
    others.queues.forEach(
        (queue, settings) -> both.queues.merge(queue, settings, QueueSettings::and));
    others.schedules.forEach((name, settings) ->
        Checks.require(
            both.schedules.put(name, settings) == null,
            "The schedule %s is declared twice.",
            name));
    return both;
  }
}
