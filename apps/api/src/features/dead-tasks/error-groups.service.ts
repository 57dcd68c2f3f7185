import { Injectable } from '@nestjs/common';
import {
  type DeadTaskGroup,
  type DeadTaskGroupPatch,
  type DeadTaskGroupQuery,
  type DeadTaskGroupStatus,
  errorSummary,
  limits,
  type Page,
} from '@spool/contracts';
import { ErrorGroupFolding } from '../../core/error-groups.js';
import { Database } from '../../database/database.js';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { writeOnce } from '../../http/idempotency.js';
import { type AuditContext, type Caller, coversQueue, mayRead } from '../../shared/caller.js';
import { hiddenError } from '../../shared/listed-cause.js';
import { Cursors, hexValue, numberValue, timeValue } from '../../shared/cursor.js';
import { SpoolError } from '../../shared/spool-error.js';
import { hourMs, isoTime, isoTimeOrNull } from '../../shared/time.js';
import { recordAudit } from '../../store/access/audit-log.js';
import { markChanged } from '../../store/events/changes.js';
import { deadSelectionOf } from '../../store/dead-tasks/dead-task-filter.js';
import { findSomeOperations, readSomeErrors } from '../../store/dead-tasks/dead-task-samples.js';
import { countByGroup } from '../../store/dead-tasks/death-counts.js';
import { positionOfGroup, selectErrorGroups } from '../../store/dead-tasks/error-group-search.js';
import {
  type ErrorGroupRecord,
  readErrorGroup,
  readGroupHours,
  storeGroupStatus,
} from '../../store/dead-tasks/error-groups.js';
import { readKeysOfGroups } from '../../store/monitoring/error-keys.js';
import { hidePending } from '../../store/operations/pending-operations.js';
import { readClock } from '../../store/sql/clock.js';
import { groupsWithRootCauses } from '../../store/dead-tasks/death-errors.js';
import { withMatches } from './group-matches.js';

/** Reads groups of dead tasks with the same error, and changes their status. */
@Injectable()
export class ErrorGroupsService {
  constructor(
    private readonly database: Database,
    private readonly folding: ErrorGroupFolding,
    private readonly cursors: Cursors,
  ) {}

  /** A page of the groups that have dead tasks. Throws `queue_not_found`. */
  async list(query: DeadTaskGroupQuery, caller: Caller, reads: Reads): Promise<Page<DeadTaskGroup>> {
    const page = this.cursors.page('dead-task-groups', query, [numberValue, timeValue, hexValue]);
    const { queue, queues, q, status, sort = 'count' } = query;
    await this.database.beforeRead(this.folding.catchUp());
    return await reads.read(async (sql) => {
      const selection = await deadSelectionOf(sql, { queue, queues, q }, caller);
      const splitsGroups =
        selection.errorType !== undefined || selection.texts?.some(({ field }) => field !== 'queue') === true;
      const matched = splitsGroups
        ? await countByGroup(sql, selection, limits.histogramTextTasks)
        : undefined;
      const rows = await selectErrorGroups(sql, {
        ...selection,
        matchedGroups: [...(matched?.counts.keys() ?? [])],
        status,
        sort,
        after: page.after,
        rows: page.rows,
      });
      const found = page.of(
        rows,
        (row) => row,
        (row) => positionOfGroup(row, sort),
      );
      const groups = await toGroupResponses(sql, found.items);
      const items = matched === undefined ? groups : await withMatches(sql, groups, selection, matched);
      return { ...found, items };
    });
  }

  /** Throws `not_found` if the group does not exist or the caller has no access to its queue. */
  async get(group: string, caller: Caller, reads: Reads): Promise<DeadTaskGroup> {
    await this.database.beforeRead(this.folding.catchUp());
    return await reads.read(async (sql) => {
      const record = await readErrorGroup(sql, group);
      const covered = record !== null && coversQueue(caller, record.queue) ? [record] : [];
      const [response] = await toGroupResponses(sql, covered);
      if (response === undefined) throw groupNotFound(group);
      const tasks = { group, queueIds: null, threadKeys: null };
      return {
        ...response,
        ...(await readSomeErrors(sql, tasks)),
        pendingIn: await hidePending(sql, await findSomeOperations(sql, tasks), caller),
      };
    });
  }

  /** Resolves a group or reopens it. Throws `not_found`. */
  async update(
    group: string,
    { status, note }: DeadTaskGroupPatch,
    audit: AuditContext,
  ): Promise<DeadTaskGroup> {
    await this.folding.catchUp();
    return await writeOnce(
      this.database,
      audit,
      async (sql) => {
        const before = await readErrorGroup(sql, group);
        if (before === null || !coversQueue(audit.caller, before.queue)) throw groupNotFound(group);
        await storeGroupStatus(sql, group, { isResolved: status === 'resolved', note });
        await markChanged(sql, 'dead-tasks', [before.queueId]);
        const after = (await readErrorGroup(sql, group)) ?? before;
        recordAudit(sql, audit, {
          target: { type: 'dead-task-group', id: group },
          queue: before.queue,
          before: { status: statusOf(before), note: before.note },
          after: { status: statusOf(after), note: after.note },
        });
        const [response] = await toGroupResponses(sql, [after]);
        if (response === undefined) throw groupNotFound(group);
        return mayRead(audit.caller) ? response : withoutError(response);
      },
      withoutError,
    );
  }
}

const withoutError = (group: DeadTaskGroup): DeadTaskGroup => ({
  ...group,
  ...hiddenError,
  limitKeys: undefined,
});

const groupNotFound = (group: string): SpoolError =>
  new SpoolError('not_found', `There is no group "${group}" of dead tasks.`);

const statusOf = ({ resolvedAtMs, lastSeenAtMs }: ErrorGroupRecord): DeadTaskGroupStatus => {
  if (resolvedAtMs === null) return 'open';
  return lastSeenAtMs > resolvedAtMs ? 'regressed' : 'resolved';
};

const toGroupResponses = async (sql: Sql, records: readonly ErrorGroupRecord[]): Promise<DeadTaskGroup[]> => {
  const currentHourMs = Math.floor((await readClock(sql)) / hourMs) * hourMs;
  const firstHourMs = currentHourMs - (limits.groupHours - 1) * hourMs;
  const hours = await readGroupHours(
    sql,
    records.map(({ group }) => group),
    firstHourMs,
  );
  const keys = await readKeysOfGroups(sql, records);
  const groups = records.map((record) => ({
    group: record.group,
    queue: record.queue,
    errorType: record.errorType,
    message: errorSummary(record.message),
    count: record.count,
    threads: record.threads,
    limitKeys: keys.get(record.group),
    sampleTaskId: record.sampleTaskId,
    firstSeenAt: isoTime(record.firstSeenAtMs),
    lastSeenAt: isoTime(record.lastSeenAtMs),
    deathsPerHour: Array.from(
      { length: limits.groupHours },
      (_, index) => hours.get(record.group)?.get(firstHourMs + index * hourMs) ?? 0,
    ),
    status: statusOf(record),
    statusChangedAt: isoTimeOrNull(record.changedAtMs),
    note: record.note,
  }));
  return await groupsWithRootCauses(sql, groups);
};
