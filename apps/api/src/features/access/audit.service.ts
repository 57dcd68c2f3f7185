import { Injectable } from '@nestjs/common';
import type { AuditEntry, AuditQuery, Page } from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { type Caller, requireEveryQueue } from '../../shared/caller.js';
import { Cursors, idValue, timeValue } from '../../shared/cursor.js';
import { isoTime } from '../../shared/time.js';
import { type AuditRecord, selectAudit, selectAuditMentions } from '../../store/audit-log.js';
import { selectOperationsOfTask } from '../../store/operation-tasks.js';

/** Reads the audit log. */
@Injectable()
export class AuditService {
  constructor(
    private readonly database: Database,
    private readonly cursors: Cursors,
  ) {}

  /** A page of entries, newest first. */
  async list(query: AuditQuery, caller: Caller): Promise<Page<AuditEntry>> {
    requireEveryQueue(caller);
    const page = this.cursors.page('audit', query, [timeValue, idValue]);
    const { rows } = page;
    const before = page.after && { atMs: page.after[0], id: page.after[1] };
    const found = await this.database.read(async (sql) => {
      const targets = await targetsOf(sql, query.target);
      const taskId = taskIdOf(query.target);
      return await Promise.all(
        actorsOf(query.actor).flatMap((actor) => {
          const selection = { ...query, actor, before, rows };
          const reads = targets.map((target) => selectAudit(sql, { ...selection, target }));
          return taskId === undefined ? reads : [...reads, selectAuditMentions(sql, taskId, selection)];
        }),
      );
    });
    const newest = found.flat().toSorted(newestFirst).slice(0, rows);
    return page.of(newest, toAuditEntryResponse, ({ atMs, id }) => [atMs, id]);
  }
}

/** The actors that a filter can mean: without a prefix, the name of an operator or the id of a key. */
const actorsOf = (actor: string | undefined): readonly (string | undefined)[] =>
  actor === undefined || actor === 'system' || /^(?:operator|key):/.test(actor)
    ? [actor]
    : [`operator:${actor}`, `key:${actor}`];

const taskIdOf = (target = ''): string | undefined => /^task:([0-9]{1,19})$/.exec(target)?.[1];

/** The most operations whose entries are listed with a task. Each costs a statement. */
const mostOperations = 20;

/** The targets that a filter matches: a task also matches the entries of the operations that covered it. */
const targetsOf = async (sql: Sql, target: string | undefined): Promise<readonly (string | undefined)[]> => {
  const id = taskIdOf(target);
  if (id === undefined) return [target];
  const operations = await selectOperationsOfTask(sql, id, mostOperations);
  return [target, ...operations.map((operation) => `operation:${operation}`)];
};

const newestFirst = (left: AuditRecord, right: AuditRecord): number =>
  right.atMs - left.atMs || compareTaskIds(right.id, left.id);

const toAuditEntryResponse = ({ id, atMs, actor, action, ...rest }: AuditRecord): AuditEntry => ({
  id,
  at: isoTime(atMs),
  actor,
  action,
  ...rest,
});
