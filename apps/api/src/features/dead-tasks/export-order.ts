import { batchesWithin } from '@spool/contracts';
import { compareFirstRuns, compareTaskIds, type FirstRun } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import {
  countInThreads,
  type ExportedRange,
  type ExportWindow,
  readThreadTasks,
  type SizedTask,
} from '../../store/dead-tasks/dead-task-export.js';

const tasksPerRead = 20_000;

type Line = Pick<SizedTask, 'id' | 'bytes'>;

/** A thread with several dead tasks, some of which the export has not reached yet. */
interface OpenThread {
  /** The lines that remain to be written, in reverse order. */
  readonly lines: Line[];
  /** The task that died last. */
  readonly lastId: string | undefined;
}

const openThreadOf = (tasks: readonly (SizedTask & FirstRun)[]): OpenThread => ({
  lines: tasks
    .toSorted((left, right) => compareFirstRuns(right, left))
    .map(({ id, bytes }) => ({ id, bytes })),
  lastId: tasks
    .toSorted((left, right) => left.diedAtMs - right.diedAtMs || compareTaskIds(left.id, right.id))
    .at(-1)?.id,
});

/**
 * Orders the lines of an export. Dead tasks are read by time of death, oldest first, but tasks in the same thread swap
 * places to appear in the order in which they first ran. Enqueueing the file again then preserves each thread's order
 * (R29).
 */
export class ExportOrder {
  private readonly open = new Map<string, OpenThread>();

  /**
   * Reads the dead tasks of each thread that first appears in this batch, if the thread has more than one. Changes no
   * state, so the read can be retried.
   */
  async readNewThreads(
    sql: Sql,
    range: ExportedRange,
    { tasks }: ExportWindow,
  ): Promise<Map<string, OpenThread>> {
    const keys = tasks.flatMap(({ threadKey: key }) => (key === null || this.open.has(key) ? [] : key));
    const counted = (await countInThreads(sql, range, keys)).filter(({ count }) => count > 1);
    const threads = new Map<string, OpenThread>();
    for (const batch of batchesWithin(counted, tasksPerRead, ({ count }) => count)) {
      const found = await readThreadTasks(
        sql,
        range,
        batch.map(({ key }) => key),
      );
      for (const [key, own] of Map.groupBy(found, ({ threadKey }) => threadKey))
        threads.set(key, openThreadOf(own));
    }
    return threads;
  }

  /** Returns the lines to write for one batch of dead tasks. */
  linesOf({ tasks, end }: ExportWindow, newThreads: ReadonlyMap<string, OpenThread>): Line[] {
    for (const [key, thread] of newThreads) this.open.set(key, thread);
    const lines = tasks.flatMap((task) => this.linesAt(task));
    return end === null ? [...lines, ...[...this.open.keys()].flatMap((key) => this.close(key))] : lines;
  }

  private linesAt(death: SizedTask): Line[] {
    const key = death.threadKey ?? '';
    const thread = this.open.get(key);
    if (thread === undefined) return [death];
    return death.id === thread.lastId ? this.close(key) : thread.lines.splice(-1);
  }

  /**
   * Returns all of a thread's remaining lines, and forgets the thread. Several lines can remain if one of the thread's
   * tasks left the DLQ during the export.
   */
  private close(key: string): Line[] {
    const lines = this.open.get(key)?.lines.toReversed() ?? [];
    this.open.delete(key);
    return lines;
  }
}
