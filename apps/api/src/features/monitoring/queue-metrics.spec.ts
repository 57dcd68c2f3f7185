import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import type { QueueNumbers } from '../../store/monitoring/installation-numbers.js';
import { noFlow, type QueueFlow } from '../../store/monitoring/queue-flows.js';
import { QueueStats } from '../../store/monitoring/queue-stats.js';
import { QueueCounters } from './queue-counters.js';
import {
  foldedTroubleMetrics,
  groupQueues,
  installationMetrics,
  replicaMetrics,
  risingDeaths,
} from './queue-metrics.js';

const aQueue = (id: number, changes: Partial<QueueNumbers> = {}): QueueNumbers => ({
  id,
  name: `queue-${id}`,
  isPaused: false,
  openBreaker: null,
  limits: {},
  tasks: { ready: id, scheduled: 0, backoff: 0, waiting: 0, in_progress: 0, dead: 0, completed: 0 },
  oldestReadyAgeMs: id * 1_000,
  blockingRunMs: 0,
  workers: 1,
  unhandledTasks: 0,
  unhandledTypes: [],
  holds: { threads: 0, deaths: 0, sinceMs: 0 },
  ...changes,
});

const linesOf = (text: string, name: string): string[] =>
  text.split('\n').filter((line) => line.startsWith(`${name}{`) || line.startsWith(`${name}_`));

describe('Metrics of queues', () => {
  const queues = [aQueue(1), aQueue(2, { isPaused: true }), aQueue(3)];
  const groups = groupQueues(queues, 1);
  const text = installationMetrics({ queues, lateSchedules: 0, schemaVersion: 7 }, groups);

  it('have a series for each queue up to the limit, and one for the sum of the others', () => {
    expect(linesOf(text, 'spool_queue_tasks').filter((line) => line.includes('"ready"'))).toEqual([
      'spool_queue_tasks{queue="queue-1",phase="ready"} 1',
      'spool_queue_tasks{queue="(other)",phase="ready"} 5',
    ]);
    expect(linesOf(text, 'spool_queue_workers')).toEqual([
      'spool_queue_workers{queue="queue-1"} 1',
      'spool_queue_workers{queue="(other)"} 2',
    ]);
  });

  it('have the highest age of queues that share a series', () => {
    expect(linesOf(text, 'spool_queue_oldest_ready_age_seconds')[1]).toBe(
      'spool_queue_oldest_ready_age_seconds{queue="(other)"} 3',
    );
  });

  it('have no shared series when the limit suffices', () => {
    expect(groupQueues(queues, 3).map(({ queue }) => queue)).toEqual(['queue-1', 'queue-2', 'queue-3']);
  });

  it('have the limits of queues with series of their own', () => {
    const limits = { maxInProgress: 10, perKey: { rate: { tasks: 30, perMs: 60_000, burst: 0 } } };
    const limited = groupQueues([aQueue(1, { limits }), aQueue(2, { limits })], 1);
    expect(linesOf(installationMetrics(null, limited), 'spool_queue_limit')).toEqual([
      'spool_queue_limit{queue="queue-1",scope="queue",limit="in_progress"} 10',
      'spool_queue_limit{queue="queue-1",scope="key",limit="rate"} 0.5',
    ]);
  });

  it('have cumulative buckets', () => {
    const stats = new QueueStats();
    stats.addDuration(1, 'wait', 5);
    stats.addDuration(1, 'wait', 20);
    stats.addDuration(1, 'wait', 1e12);
    stats.addDuration(9, 'wait', 5);
    const waits = linesOf(
      replicaMetrics(new QueueCounters(stats).read(['*'], groups)),
      'spool_task_wait_seconds',
    );
    expect(waits.slice(0, 3)).toEqual([
      'spool_task_wait_seconds_bucket{queue="queue-1",le="0.01"} 1',
      'spool_task_wait_seconds_bucket{queue="queue-1",le="0.03"} 2',
      'spool_task_wait_seconds_bucket{queue="queue-1",le="0.1"} 2',
    ]);
    expect(waits).toContain('spool_task_wait_seconds_bucket{queue="queue-1",le="+Inf"} 3');
    expect(waits).toContain('spool_task_wait_seconds_count{queue="queue-1"} 3');
    expect(waits).toContain('spool_task_wait_seconds_sum{queue="queue-1"} 1000000000.025');
    expect(waits).toContain('spool_task_wait_seconds_count{queue="(other)"} 0');
  });
});

describe('The folded queues in trouble', () => {
  const { tasks } = aQueue(2);
  const countsOf = (changes: Partial<QueueNumbers>, flow: Partial<QueueFlow> = {}, limit = 1): number[] => {
    const groups = groupQueues([aQueue(1, changes), aQueue(2, changes), aQueue(3)], limit);
    const flows = new Map([1, 2].map((id) => [id, { ...noFlow, ...flow }]));
    flows.set(3, { ...noFlow, finished: 100_000 });
    const lines = linesOf(foldedTroubleMetrics(groups, flows), 'spool_queues_folded_in_trouble');
    return lines.map((line) => Number(line.split(' ')[1]));
  };

  it.each([
    ['a task that is ready for five minutes', {}, 1],
    ['only younger ready tasks', { oldestReadyAgeMs: 299_999 }, 0],
    ['a task beside those of a paused key', { overridden: { count: 1 } }, 1],
    ['only tasks of a paused key, which have no age', { overridden: { count: 2 }, oldestReadyAgeMs: 0 }, 0],
    ['a pause', { isPaused: true }, 0],
    ['a task in progress', { tasks: { ...tasks, in_progress: 1 } }, 0],
    ['no ready task', { tasks: { ...tasks, ready: 0, scheduled: 5 }, oldestReadyAgeMs: 0 }, 0],
  ])('judge a queue without workers that has %s', (_title, changes, count) => {
    expect(countsOf({ workers: 0, oldestReadyAgeMs: 300_000, ...changes })).toEqual([count, 0]);
  });

  it.each([
    [{ died: 11, failed: 11, finished: 219 }, 1],
    [{ died: 11, failed: 11, finished: 220 }, 0],
    [{ died: 11, failed: 220, finished: 11 }, 0],
    [{ died: 10, failed: 10, finished: 10 }, 0],
    [{ died: 11, failed: 0, finished: 11 }, 1],
  ])('judge the deaths of %j beside a busy neighbour', (flow, count) => {
    expect(countsOf({}, flow)).toEqual([0, count]);
  });

  it('are none while nothing is folded', () => {
    expect(countsOf({ workers: 0 }, { died: 30, failed: 30, finished: 30 }, 3)).toEqual([0, 0]);
  });

  it('are left out while the database has not been read', () => {
    expect(linesOf(foldedTroubleMetrics(null, null), 'spool_queues_folded_in_trouble')).toEqual([]);
  });

  it('have the thresholds of the rule for a single queue', () => {
    const rules = readFileSync(
      new URL('../../../../../docker/prometheus/rules.yaml', import.meta.url),
      'utf8',
    );
    expect(rules).toContain(`(increase(spool_tasks_died_total[10m])) > ${risingDeaths.count}\n`);
    expect(rules).toContain(
      `> ${risingDeaths.partOfAttempts} * sum by (queue) (increase(spool_tasks_dequeued`,
    );
  });
});

describe('The counters of queues', () => {
  /** Each of the queues 1 to 4 has had as many deaths and runs as its id says. */
  const setUp = () => {
    const stats = new QueueStats();
    const counters = new QueueCounters(stats);
    const die = (id: number): void => {
      stats.add(id, 'died');
      stats.addDuration(id, 'run', 5);
    };
    for (const id of [1, 2, 2, 3, 3, 3, 4, 4, 4, 4]) die(id);
    const scrape = (queues: readonly (number | QueueNumbers)[], patterns = ['*']) => {
      const groups = groupQueues(
        queues.map((one) => (typeof one === 'number' ? aQueue(one) : one)),
        1,
      );
      const series = counters.read(patterns, groups);
      for (const {
        stats: { counts, run, sumMs },
      } of series)
        expect([run[0], sumMs.run]).toEqual([counts.died, counts.died * 5]);
      return Object.fromEntries(series.map(({ queue, stats: { counts } }) => [queue, counts.died]));
    };
    expect(scrape([1, 2, 3, 4])).toEqual({ 'queue-1': 1, '(other)': 9 });
    return { stats, die, scrape };
  };

  it('keep what a deleted queue has counted, also since the last scrape', () => {
    const { stats, die, scrape } = setUp();
    die(3);
    stats.forget(3);
    expect(scrape([1, 2, 3, 4])['(other)']).toBe(10);
    expect(scrape([1, 2, 4])['(other)']).toBe(10);
    die(4);
    expect(scrape([1, 2])['(other)']).toBe(11);
  });

  it('keep the past of a queue that gets a series of its own, but not its future', () => {
    const { die, scrape } = setUp();
    expect(scrape([2, 3, 4])).toEqual({ 'queue-2': 2, '(other)': 9 });
    die(2);
    expect(scrape([2, 3, 4])).toEqual({ 'queue-2': 3, '(other)': 9 });
  });

  it('go on where they were when queues are folded again', () => {
    const { die, scrape } = setUp();
    expect(scrape([1])).toEqual({ 'queue-1': 1 });
    die(5);
    expect(scrape([1, 5])['(other)']).toBe(10);
  });

  it('go on when a new queue takes the name of a deleted one', () => {
    expect(setUp().scrape([aQueue(5, { name: 'queue-1' })])).toEqual({ 'queue-1': 1 });
  });

  it('have nothing of the queues that a caller does not cover', () => {
    const { scrape } = setUp();
    expect(scrape([3, 4], ['queue-3', 'queue-4'])).toEqual({ 'queue-3': 3, '(other)': 4 });
    expect(scrape([1, 2, 3, 4])['(other)']).toBe(9);
  });
});
