/** Finds the schedules that have passed times of the future, which happens if the database's clock is set back (R16). */
import { Injectable } from '@nestjs/common';
import { isAheadOfClock } from '@spool/thread-engine';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { StoppedSchedule } from '../../store/monitoring/problem-facts.js';
import { findRunBefore, readTimingsAfter, type ScheduleTiming } from '../../store/schedules/schedules.js';
import { readClock } from '../../store/sql/clock.js';
import { nextTimeOf } from './schedule-times.js';

const pageSize = 100;

/** A schedule that is ahead of the clock. */
export interface ScheduleAhead<Schedule> {
  readonly schedule: Schedule;
  /** Its first time after now. */
  readonly nextAtMs: number;
  /** Whether its runs reach back to before now. Otherwise Spool may have forgotten that a coming time had a task. */
  readonly canGoOn: boolean;
}

const nextTimeIfAhead = (
  { isPaused, configuration, tickAtMs }: ScheduleTiming,
  nowMs: number,
): number | null => {
  if (isPaused) return null;
  try {
    const nextTime = nextTimeOf(configuration);
    return isAheadOfClock(nextTime, tickAtMs, nowMs) ? nextTime(nowMs) : null;
  } catch {
    // A schedule whose specs cannot be read has a problem of its own, and must not hide the others.
    return null;
  }
};

/** Returns those of the schedules that are ahead. Other schedules cause no statement. */
export const findAhead = <Schedule extends ScheduleTiming>(
  sql: Sql,
  schedules: readonly Schedule[],
  nowMs: number,
): Promise<ScheduleAhead<Schedule>[]> => {
  const ahead = schedules.flatMap((schedule) => {
    const nextAtMs = nextTimeIfAhead(schedule, nowMs);
    return nextAtMs === null ? [] : { schedule, nextAtMs };
  });
  return Promise.all(
    ahead.map(async (one) => {
      const run = await findRunBefore(sql, { scheduleId: one.schedule.id, dueAtMs: nowMs });
      return { canGoOn: run !== null, ...one };
    }),
  );
};

/** Walks over all schedules, a page at a time, and remembers those that are ahead and cannot go on. */
@Injectable()
export class SchedulesAhead {
  readonly stopped = new Map<number, StoppedSchedule>();
  private afterId = 0;

  constructor(private readonly database: Database) {}

  /** Returns the ids of the next page's schedules that can go on from now, and whether the page had any news. */
  async readNextPage(): Promise<{ readonly ids: number[]; readonly hasNews: boolean }> {
    const { afterId, stopped } = this;
    const { lastId, ahead, nowMs } = await this.database.read(async (sql) => {
      const [page, readAtMs] = await Promise.all([readTimingsAfter(sql, afterId, pageSize), readClock(sql)]);
      return { lastId: page[pageSize - 1]?.id, ahead: await findAhead(sql, page, readAtMs), nowMs: readAtMs };
    });
    this.afterId = lastId ?? 0;
    const before = new Map([...stopped].filter(([id]) => id > afterId && id <= (lastId ?? Infinity)));
    for (const id of before.keys()) stopped.delete(id);
    const ids: number[] = [];
    for (const { schedule, nextAtMs, canGoOn } of ahead) {
      const { id, name, queueId, tickAtMs, configuration } = schedule;
      const lateMs = (tickAtMs ?? configuration.endAt ?? nextAtMs) - nextAtMs;
      if (canGoOn) ids.push(id);
      else stopped.set(id, { name, queueId, sinceMs: before.get(id)?.sinceMs ?? nowMs, lateMs });
    }
    return { ids, hasNews: ids.length > 0 || ahead.length !== before.size };
  }
}
