import { compareFirstRuns, compareTaskIds, type FirstRun } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { batchesWithin, groupBy } from '../../shared/collections.js';
import {
  countInThreads,
  type ExportedRange,
  type ExportWindow,
  readThreadTasks,
  type SizedTask,
} from '../../store/dead-tasks/dead-task-export.js';

const tasksPerRead = 20_000;

type Line = Pick<SizedTask, 'id' | 'bytes'>;

/** A thread with several dead tasks, whose last death the export has not reached yet. */
interface OpenThread {
  /** The lines that are still to write, the next one last. */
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
 * Orders the lines of an export, which reads the deaths from the oldest on. The tasks of one thread swap lines with
 * each other, so that they appear in the order of their first runs. A file that is enqueued again then keeps the order
 * of each thread (R29).
 */
export class ExportOrder {
  private readonly open = new Map<string, OpenThread>();

  /**
   * Reads the threads that first appear in this window of deaths. The method changes no state, so the read can be
   * repeated.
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
      for (const [key, own] of groupBy(found, ({ threadKey }) => threadKey))
        threads.set(key, openThreadOf(own));
    }
    return threads;
  }

  /** The lines to write for a window. */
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

  /** Returns all remaining lines. A thread has more lines than deaths once one of its tasks has left the DLQ. */
  private close(key: string): Line[] {
    const lines = this.open.get(key)?.lines.toReversed() ?? [];
    this.open.delete(key);
    return lines;
  }
}
