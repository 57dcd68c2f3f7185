import { Injectable } from '@nestjs/common';
import { compileFilter, limits, type NewView, type SavedView } from '@spool/contracts';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { writeOnce } from '../../http/idempotency.js';
import { type AuditContext, type Caller, coversEveryQueue, coversQueue } from '../../shared/caller.js';
import { SpoolError } from '../../shared/spool-error.js';
import { recordAudit } from '../../store/access/audit-log.js';
import { lockOperators } from '../../store/access/operators.js';
import {
  deleteViews,
  insertView,
  readOwnViews,
  readSharedViews,
  updateView,
  type ViewRecord,
} from '../../store/search/saved-views.js';

/**
 * Manages operators' saved searches, called views. Each change locks the operator rows, so that concurrent changes
 * cannot exceed the limits or leave a view behind for a deleted operator. Every method throws `forbidden` for an API
 * key.
 */
@Injectable()
export class SavedViewsService {
  constructor(private readonly database: Database) {}

  /** Returns the caller's own views and other operators' shared views, sorted by name. */
  async list(caller: Caller): Promise<SavedView[]> {
    const views = await this.database.read((sql) => readVisibleViews(sql, caller));
    return views
      .map((view) => toViewResponse(view, caller))
      .sort((left, right) => left.name.localeCompare(right.name, 'en'));
  }

  /** Saves a view, or replaces the caller's view with the same name. Throws `conflict` if there are too many views. */
  async save(view: NewView, audit: AuditContext): Promise<SavedView> {
    const operatorId = operatorIdOf(audit.caller);
    return await writeOnce(this.database, audit, async (sql) => {
      const operator = (await lockOperators(sql)).find(({ id }) => id === operatorId);
      if (operator === undefined) throw new SpoolError('unauthenticated', 'This operator was deleted.');
      const own = await readOwnViews(sql, operatorId);
      const before = own.find(({ name }) => name === view.name);
      if (before === undefined && own.length >= limits.ownViews)
        throw new SpoolError(
          'conflict',
          `An operator has at most ${limits.ownViews} views: delete one first.`,
        );
      if (view.shared && before?.shared !== true && (await readSharedViews(sql)).length >= limits.sharedViews)
        throw new SpoolError(
          'conflict',
          `At most ${limits.sharedViews} views are shared: delete one, or save this one without sharing.`,
        );
      if (before !== undefined) await updateView(sql, before.id, view);
      const id = before?.id ?? (await insertView(sql, operatorId, view));
      recordAudit(sql, audit, {
        target: { type: 'view', id },
        before: before === undefined ? null : toAuditState(before),
        after: toAuditState(view),
      });
      return toViewResponse({ ...view, id, operatorId, owner: operator.username }, audit.caller);
    });
  }

  /** Deletes a view. Throws `not_found`, and `forbidden` for a shared view that the caller may not delete. */
  async delete(id: string, audit: AuditContext): Promise<void> {
    await writeOnce(this.database, audit, async (sql) => {
      await lockOperators(sql);
      const view = (await readVisibleViews(sql, audit.caller)).find((one) => one.id === id);
      if (view === undefined) throw new SpoolError('not_found', `There is no view ${id}.`);
      if (!toViewResponse(view, audit.caller).deletable)
        throw new SpoolError(
          'forbidden',
          'Only its owner or an administrator of every queue may delete a view.',
        );
      await deleteViews(sql, [view]);
      recordAudit(sql, audit, { target: { type: 'view', id }, before: toAuditState(view) });
    });
  }
}

const operatorIdOf = ({ actor }: Caller): string => {
  if (actor.type === 'operator' && actor.id !== null) return actor.id;
  throw new SpoolError('forbidden', 'Views belong to operators: sign in instead of using an API key.');
};

/**
 * Reads the caller's own views and other operators' shared views. A shared view is left out if it filters on a queue
 * that the caller may not access.
 */
const readVisibleViews = async (sql: Sql, caller: Caller): Promise<ViewRecord[]> => {
  const ownId = operatorIdOf(caller);
  const ofOthers = (await readSharedViews(sql)).filter(({ operatorId, filter }) => {
    const { queue } = compileFilter(filter).values;
    return operatorId !== ownId && (queue === undefined || coversQueue(caller, queue));
  });
  return [...(await readOwnViews(sql, ownId)), ...ofOthers];
};

const toViewResponse = ({ operatorId, ...view }: ViewRecord, caller: Caller): SavedView => {
  const own = operatorId === caller.actor.id;
  return { ...view, own, deletable: own || (caller.permissions.has('admin') && coversEveryQueue(caller)) };
};

/** A view as the audit log records it. The filter is left out, because it can contain part of a payload. */
const toAuditState = ({ name, shared }: NewView) => ({ name, shared });
