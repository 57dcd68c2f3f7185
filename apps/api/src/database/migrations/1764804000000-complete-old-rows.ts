import type { MigrationInterface, QueryRunner } from 'typeorm';
import { z } from 'zod';

const pageSize = 1_000;
const queueIds = z.array(z.object({ queue_id: z.number() }));

const selectLeasesWithoutTimeout = `
  SELECT l.token, q.configuration FROM leases l JOIN queues q ON q.id = l.queue_id WHERE l.timeout_ms IS NULL`;
const leaseRows = z.array(z.object({ token: z.string(), configuration: z.string() }));
const withTimeout = z.object({ keepaliveTimeoutMs: z.number() });

/** A lease without a timeout of its own has that of its queue. */
const fillLeaseTimeouts = async (runner: QueryRunner): Promise<void> => {
  for (const { token, configuration } of leaseRows.parse(await runner.query(selectLeasesWithoutTimeout))) {
    const { keepaliveTimeoutMs } = withTimeout.parse(JSON.parse(configuration));
    await runner.query('UPDATE leases SET timeout_ms = ? WHERE token = ?', [keepaliveTimeoutMs, token]);
  }
};

const selectRestarted = `
  SELECT id, finished_at, first_token FROM finished_tasks FORCE INDEX (finished_tasks_by_end)
  WHERE queue_id = ? AND state = 2 AND (finished_at > ? OR (finished_at = ? AND id > ?))
  ORDER BY finished_at, id LIMIT ${pageSize}`;
const restartedRows = z.array(
  z.object({ id: z.string(), finished_at: z.date(), first_token: z.string().nullable() }),
);
const updateFirstTokens = `
  UPDATE finished_tasks SET first_token = COALESCE(
    (SELECT token FROM failed_attempts WHERE task_id = finished_tasks.restarted_from AND attempt = 1),
    (SELECT token FROM failed_attempts WHERE task_id = finished_tasks.id AND attempt = 1))
  WHERE id IN (?)`;

/** Gives each restarted task the token of its first run. It reads only the restarted tasks, a page at a time. */
const fillFirstTokens = async (runner: QueryRunner, queueId: number): Promise<void> => {
  let after = { id: '0', finished_at: new Date(0) };
  for (;;) {
    const rows = restartedRows.parse(
      await runner.query(selectRestarted, [queueId, after.finished_at, after.finished_at, after.id]),
    );
    const ids = rows.filter((row) => row.first_token === null).map(({ id }) => BigInt(id));
    if (ids.length > 0) await runner.query(updateFirstTokens, [ids]);
    const last = rows[pageSize - 1];
    if (last === undefined) return;
    after = last;
  }
};

const filterCharacters = 1_000;
const viewRows = z.array(z.object({ id: z.string(), filter: z.string() }));
/** A quoted text matches first, so that nothing in it is taken for a state. */
const quotedOrDone = /"(?:[^"\\]|\\.)*"|(?<=^|\s)state:(?:done|"done")(?=\s|$)/gi;

const renameDoneInViews = async (runner: QueryRunner): Promise<void> => {
  const views: unknown = await runner.query("SELECT id, filter FROM saved_views WHERE filter LIKE '%done%'");
  for (const { id, filter } of viewRows.parse(views)) {
    const renamed = filter.replace(quotedOrDone, (part) => (part.startsWith('"') ? part : 'state:completed'));
    // A filter that would outgrow its column stays as it is. The console then names the states.
    if (renamed.length <= filterCharacters)
      await runner.query('UPDATE saved_views SET filter = ? WHERE id = ?', [renamed, id]);
  }
};

/**
 * Journals a removal of no tasks for each error group. Folding it quotes the group's sample anew, which erases the
 * error of a task that has been deleted.
 */
const requoteGroups = `
  INSERT IGNORE INTO error_group_changes (task_id, died_at, step, times, error_group, queue_id, message)
  SELECT sample_task_id, last_seen_at, -1, 0, error_group, queue_id, '' FROM error_groups`;

/** Brings the rows that releases before 0.12.0 wrote into today's form, so that no reader has to know theirs. */
export class CompleteOldRows1764804000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CompleteOldRows1764804000000';

  async up(runner: QueryRunner): Promise<void> {
    await fillLeaseTimeouts(runner);
    await runner.query("UPDATE operations SET parameters = '{}' WHERE parameters IS NULL");
    for (const { queue_id } of queueIds.parse(
      await runner.query('SELECT DISTINCT queue_id FROM finished_tasks'),
    ))
      await fillFirstTokens(runner, queue_id);
    await renameDoneInViews(runner);
    await runner.query(requoteGroups);
  }
}
