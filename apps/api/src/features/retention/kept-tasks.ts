import { batchesWithin } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { times } from '../../shared/timers.js';
import {
  firstPosition,
  type JoinedTask,
  type Position,
  readCompleted,
  readJoinEnds,
} from '../../store/retention/joined-tasks.js';

const tasksPerRead = 1_000;
/** After going back over some tasks, the job waits this long for each of them before it goes back again. */
export const restMsPerTask = 10;
/** A task can commit behind the position, for example if the clock is set back. Starting over finds it. */
const startOverMs = 24 * 3_600_000;

/** A join whose tasks the job has passed. */
interface PassedJoin {
  /** The position before its first task, and how many tasks the job had passed by then. */
  readonly before: Position;
  readonly passed: number;
  /** The join did not end before this time. */
  endMs: number;
}

/** The retention of a queue's completed tasks at one moment. It has ended for what ended before `beforeMs`. */
export interface Deadline {
  readonly queueId: number;
  readonly beforeMs: number;
  readonly nowMs: number;
}

/** Whether a completed task is past its own retention, but not past that of its join (J5). */
export const isKept = ({ joinEndMs }: JoinedTask, { beforeMs }: Pick<Deadline, 'beforeMs'>): boolean =>
  joinEndMs >= beforeMs;

/**
 * Remembers which of a queue's oldest completed tasks are kept for their joins, so that pruning can begin behind them. It
 * goes back when the retention of one of those joins has ended.
 */
export class KeptTasks {
  /** Every completed task up to this position is kept. */
  position = firstPosition;
  private passed = 0;
  private readonly joins = new Map<string, PassedJoin>();
  private restsUntilMs = 0;
  private readonly sinceMs = performance.now();
  private allReadAtMs = this.sinceMs;

  /** Whether nothing is left to remember, or it is time to start over. */
  get isSpent(): boolean {
    const nowMs = performance.now();
    return (this.joins.size === 0 && nowMs >= this.restsUntilMs) || nowMs > this.sinceMs + startOverMs;
  }

  /** Moves the position past the next tasks, as long as they are kept. Returns whether it has moved. */
  async skip(sql: Sql, deadline: Deadline): Promise<boolean> {
    const { position: after, passed } = this;
    const tasks = await readCompleted(sql, { ...deadline, after }, tasksPerRead);
    if (this.position !== after) return true;
    for (const task of tasks) {
      if (task.joinId === null || !isKept(task, deadline)) break;
      const endMs = Math.min(task.joinEndMs, deadline.nowMs);
      if (!this.joins.has(task.joinId))
        this.joins.set(task.joinId, { before: this.position, passed: this.passed, endMs });
      this.position = { finishedAtMs: task.finishedAtMs, id: task.id };
      this.passed += 1;
    }
    return this.passed > passed;
  }

  /** Moves the position back before the first task whose join is no longer a reason to keep it. */
  async rewind(sql: Sql, { beforeMs, nowMs }: Deadline): Promise<void> {
    if (performance.now() < this.restsUntilMs) return;
    const isDue = ([, { endMs }]: readonly [string, PassedJoin]): boolean => endMs < beforeMs;
    // A join can be deleted long before it is due, so all joins are read from time to time.
    const readsAll = performance.now() >= this.allReadAtMs + times.keptJoinsMs;
    if (readsAll) this.allReadAtMs = performance.now();
    const toRead = [...this.joins].filter((join) => readsAll || isDue(join));
    for (const due of batchesWithin(toRead, tasksPerRead, () => 1)) {
      const ends = await readJoinEnds(
        sql,
        due.map(([id]) => id),
      );
      for (const [id, join] of due) join.endMs = Math.min(ends.get(id) ?? 0, nowMs);
    }
    const [, first] = [...this.joins].find(isDue) ?? [];
    if (first === undefined) return;
    this.restsUntilMs = performance.now() + (this.passed - first.passed) * restMsPerTask;
    [this.position, this.passed] = [first.before, first.passed];
    for (const [id, { passed }] of this.joins) if (passed >= first.passed) this.joins.delete(id);
  }
}
