import { Injectable } from '@nestjs/common';
import { type AlertSilence, limits, type NewAlertSilence } from '@spool/contracts';
import { Database } from '../../database/database.js';
import { writeOnce } from '../../http/idempotency.js';
import { type AuditContext, type Caller, requireEveryQueue } from '../../shared/caller.js';
import { SpoolError } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { lockAlertLimits } from '../../store/alerts/alert-channels.js';
import {
  deleteSilence,
  insertSilence,
  listSilences,
  type SilenceRecord,
} from '../../store/alerts/alert-silences.js';
import { recordAudit } from '../../store/access/audit-log.js';
import { readClock } from '../../store/sql/clock.js';

const toSilenceResponse = ({ untilMs, ...silence }: SilenceRecord): AlertSilence => ({
  ...silence,
  until: isoTime(untilMs),
});

const toAuditState = ({ queue, kind, untilMs }: Omit<SilenceRecord, 'id'>) => ({
  queue,
  kind,
  until: isoTime(untilMs),
});

/** Manages alert silences. Every method throws `forbidden` unless the caller has access to every queue. */
@Injectable()
export class AlertSilencesService {
  constructor(private readonly database: Database) {}

  async list(caller: Caller): Promise<AlertSilence[]> {
    requireEveryQueue(caller);
    return (await this.database.read(listSilences)).map(toSilenceResponse);
  }

  /** Throws `conflict` if there are too many silences. */
  async create(given: NewAlertSilence, audit: AuditContext): Promise<AlertSilence> {
    requireEveryQueue(audit.caller);
    const { queue, kind = null, durationMs } = given;
    const reason = given.reason?.toWellFormed() ?? null;
    return await writeOnce(this.database, audit, async (sql) => {
      await lockAlertLimits(sql);
      if ((await listSilences(sql)).length >= limits.alertSilences)
        throw new SpoolError(
          'conflict',
          `You can have at most ${limits.alertSilences} silences: end one first.`,
        );
      const untilMs = (await readClock(sql)) + durationMs;
      const silence = { queue, kind, untilMs, reason, createdBy: audit.caller.name };
      const id = await insertSilence(sql, silence);
      recordAudit(sql, audit, {
        target: { type: 'alert-silence', id },
        reason,
        after: toAuditState(silence),
      });
      return toSilenceResponse({ id, ...silence });
    });
  }

  /** Ends a silence. Throws `not_found` if the silence does not exist or has already ended. */
  async delete(id: string, audit: AuditContext): Promise<void> {
    requireEveryQueue(audit.caller);
    await writeOnce(this.database, audit, async (sql) => {
      await lockAlertLimits(sql);
      const silence = (await listSilences(sql)).find((one) => one.id === id);
      if (silence === undefined)
        throw new SpoolError('not_found', `There is no silence ${id}, or it has ended.`);
      await deleteSilence(sql, id);
      recordAudit(sql, audit, { target: { type: 'alert-silence', id }, before: toAuditState(silence) });
    });
  }
}
