import { describe, expect, it } from '@jest/globals';
import type { QueueNumbers } from '../../store/monitoring/installation-numbers.js';
import { QueueStats } from '../../store/monitoring/queue-stats.js';
import { groupQueues, installationMetrics, replicaMetrics } from './queue-metrics.js';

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
    const waits = linesOf(replicaMetrics(stats, groups), 'spool_task_wait_seconds');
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
