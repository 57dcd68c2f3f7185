import { Injectable } from '@nestjs/common';
import type { AuditEntry, AuditQuery, Page } from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import type { Reads } from '../../database/long-reads.js';
import { type Caller, requireEveryQueue } from '../../shared/caller.js';
import { indexBy } from '../../shared/collections.js';
import { Cursors, idValue, timeValue } from '../../shared/cursor.js';
import { isoTime } from '../../shared/time.js';
import { type AuditRecord, selectAudit } from '../../store/access/audit-log.js';
import { selectAuditMentions } from '../../store/access/audit-mentions.js';
import { actorsOf, targetsOf } from './audit-filters.js';

@Injectable()
export class AuditService {
  constructor(private readonly cursors: Cursors) {}

  /** A page of entries, newest first. */
  async list(query: AuditQuery, caller: Caller, reads: Reads): Promise<Page<AuditEntry>> {
    requireEveryQueue(caller);
    const page = this.cursors.page('audit', query, [timeValue, idValue]);
    const { rows } = page;
    const before = page.after && { atMs: page.after[0], id: page.after[1] };
    const actions = query.actions?.filter((one) => one === (query.action ?? one)) ?? [query.action];
    const found = await reads.read(async (sql) => {
      const { targets, mentions } = await targetsOf(sql, query.target);
      const actors = await actorsOf(sql, query.actor);
      return await Promise.all(
        actors.flatMap((actor) =>
          actions.flatMap((action) => {
            const selection = { ...query, actor, action, before, rows };
            return [
              ...targets.map((target) => selectAudit(sql, { ...selection, target })),
              ...mentions.map((mention) => selectAuditMentions(sql, mention, selection)),
            ];
          }),
        ),
      );
    });
    const newest = [...indexBy(found.flat(), ({ id }) => id).values()].toSorted(newestFirst).slice(0, rows);
    return page.of(newest, toAuditEntryResponse, ({ atMs, id }) => [atMs, id]);
  }
}

const newestFirst = (left: AuditRecord, right: AuditRecord): number =>
  right.atMs - left.atMs || compareTaskIds(right.id, left.id);

const toAuditEntryResponse = ({ id, atMs, actor, action, ...rest }: AuditRecord): AuditEntry => ({
  id,
  at: isoTime(atMs),
  actor,
  action,
  ...rest,
});
