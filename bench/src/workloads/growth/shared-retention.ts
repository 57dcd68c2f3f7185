import { sized, tasksText } from '../../readings.js';
import { queue, type SpoolSide } from '../../sides/spool-side.js';
import { TaskGenerator } from '../../task.js';
import { batches, fillAndDrain, rateOf, scaled, type Workload } from '../workload.js';
import { DatabaseGauge } from './database-gauge.js';

/** The replicas' own count, because that of the server includes the other jobs. */
const countPrunings = async ({ replicas }: SpoolSide): Promise<number> => {
  let count = 0;
  for (const { url, apiKey } of replicas) {
    const response = await fetch(`${url}/metrics`, { headers: { authorization: `Bearer ${apiKey}` } });
    count += Number(/^\w+_count\{kind="prune"\} (\d+)/m.exec(await response.text())?.[1] ?? 0);
  }
  if (count === 0) throw new Error('The metrics show no transaction of the retention.');
  return count;
};

export const sharedRetention: Workload<SpoolSide> = {
  title: 'Retention on three replicas',
  purpose: 'Whether replicas share a backlog. A transaction deletes up to 500 tasks.',
  run: (side, size, { url }) =>
    DatabaseGauge.use(url, async (gauge) => {
      const count = scaled(60_000, size);
      const { violations } = await fillAndDrain(side, new TaskGenerator().spread(count, 1_000), batches);
      // Replicas that start together run the job together, as all do once a backlog outlasts the job's interval.
      await side.client.queues.patch(queue, { retention: { completedMs: 3_600_000 } });
      await side.close();
      side.replicas.length = 0;
      await gauge.query('UPDATE finished_tasks SET finished_at = finished_at - INTERVAL 1 HOUR');
      const firstId = await gauge.sum('id', 'SELECT id FROM finished_tasks ORDER BY finished_at, id LIMIT 1');
      await Promise.all([side.openReplica(), side.openReplica(), side.openReplica()]);
      await gauge.untilNone(`SELECT 1 FROM finished_tasks WHERE id = ${firstId}`);
      const startedAtMs = performance.now();
      await gauge.untilNone('SELECT 1 FROM finished_tasks ORDER BY id DESC LIMIT 1');
      const readings = sized(tasksText(count), [
        { metric: 'deleted', unit: 'tasks/s', value: rateOf(count, performance.now() - startedAtMs) },
        {
          metric: 'transactions per 500 deleted tasks',
          unit: 'calls',
          value: (500 * (await countPrunings(side))) / count,
        },
      ]);
      return { readings, violations };
    }),
};
