import { Injectable } from '@nestjs/common';
import type { CreatedOperator, NewOperator, Operator, OperatorPatch, Page } from '@spool/contracts';
import { errorKindOf } from '../../database/database-error.js';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { writeOnce } from '../../http/idempotency.js';
import { type AuditContext, type Caller, requireEveryQueue } from '../../shared/caller.js';
import { generatePassword, weaknessOf } from '../../shared/credentials.js';
import { hashPassword } from '../../shared/password-hash.js';
import { Cursors, textValue } from '../../shared/cursor.js';
import { SpoolError, validationFailed } from '../../shared/spool-error.js';
import { isoTime, isoTimeOrNull } from '../../shared/time.js';
import { recordAudit } from '../../store/access/audit-log.js';
import {
  deleteOperator,
  findOperatorById,
  insertOperator,
  listOperators,
  lockOperators,
  type OperatorRecord,
  storePassword,
  storeRights,
} from '../../store/access/operators.js';
import { deleteViews, readOwnViews } from '../../store/search/saved-views.js';
import { deleteSessionsOf } from '../../store/access/sessions.js';
import { FirstCredentialsFile } from './first-credentials.js';
import { losesRights } from './operator-rights.js';

const nameValue = textValue(/^[^]+$/);

/**
 * Creates, lists, changes and deletes operators. A removal of rights is in effect on every replica by the time the call
 * responds.
 */
@Injectable()
export class OperatorsService {
  constructor(
    private readonly database: Database,
    private readonly firstPassword: FirstCredentialsFile,
    private readonly cursors: Cursors,
  ) {}

  /** A page of operators, by name. */
  async list(query: { limit: number; cursor?: string | undefined }, caller: Caller): Promise<Page<Operator>> {
    requireEveryQueue(caller);
    const page = this.cursors.page('operators', query, [nameValue]);
    const after = page.after?.[0] ?? '';
    const rows = await this.database.read((sql) => listOperators(sql, after, page.rows));
    return page.of(rows, toOperatorResponse, ({ username }) => [username]);
  }

  /** Returns an operator, or throws `not_found`. */
  async get(id: string, caller: Caller): Promise<Operator> {
    requireEveryQueue(caller);
    return toOperatorResponse(await this.database.read((sql) => findById(sql, id)));
  }

  /**
   * Creates an operator. A generated password appears only in this response. Throws `conflict` if the username is
   * taken, and `validation_failed` for a weak password.
   */
  async create(request: NewOperator, audit: AuditContext): Promise<CreatedOperator> {
    requireEveryQueue(audit.caller);
    if (request.password !== undefined) await requireStrong(request.password, request.username);
    const password = request.password ?? generatePassword();
    const passwordHash = await hashPassword(password);
    const { username, role, queues: queuePatterns } = request;
    return await writeOnce(this.database, audit, async (sql) => {
      const id = await insertUnique(sql, { username, role, queuePatterns, passwordHash });
      const created = await findById(sql, id);
      recordAudit(sql, audit, { target: { type: 'operator', id }, after: toAuditState(created) });
      return { ...toOperatorResponse(created), ...(request.password === undefined ? { password } : {}) };
    });
  }

  /**
   * Changes an operator. Its sessions end when it loses rights or its password changes. Throws `not_found`, `validation_failed`
   * for a weak password, or `conflict` when no administrator of every queue would remain.
   */
  async update(id: string, patch: OperatorPatch, audit: AuditContext): Promise<Operator> {
    requireEveryQueue(audit.caller);
    const passwordHash = patch.password === undefined ? null : await this.hashChosen(patch.password, id);
    const operator = await writeOnce(this.database, audit, async (sql) => {
      const all = await lockOperators(sql);
      const before = findIn(all, id);
      const after = {
        ...before,
        role: patch.role ?? before.role,
        queuePatterns: patch.queues ?? before.queuePatterns,
        ownQueuePatterns: patch.queues === undefined ? before.ownQueuePatterns : null,
        isEnabled: patch.enabled ?? before.isEnabled,
      };
      requireAdministrator(all, id, after);
      if (passwordHash !== null) {
        requireLocal(before);
        await storePassword(sql, id, passwordHash);
      }
      await storeRights(sql, after);
      if (passwordHash !== null || losesRights(before, after)) await deleteSessionsOf(sql, before.username);
      recordAudit(sql, audit, {
        target: { type: 'operator', id },
        before: toAuditState(before),
        after: { ...toAuditState(after), ...(passwordHash === null ? {} : { passwordChanged: true }) },
      });
      return after;
    });
    await this.firstPassword.removeChangedPassword();
    return toOperatorResponse(operator);
  }

  private async hashChosen(password: string, id: string): Promise<string> {
    const { username } = await this.database.read((sql) => findById(sql, id));
    await requireStrong(password, username);
    return await hashPassword(password);
  }

  /** Deletes an operator and ends its sessions. Throws `not_found`, or `conflict` for the last administrator. */
  async delete(id: string, audit: AuditContext): Promise<void> {
    requireEveryQueue(audit.caller);
    await writeOnce(this.database, audit, async (sql) => {
      const all = await lockOperators(sql);
      const before = findIn(all, id);
      requireAdministrator(all, id, null);
      await deleteViews(sql, await readOwnViews(sql, id));
      await deleteOperator(sql, id);
      await deleteSessionsOf(sql, before.username);
      recordAudit(sql, audit, { target: { type: 'operator', id }, before: toAuditState(before) });
    });
    await this.firstPassword.removeChangedPassword();
  }
}

/** Whether an operator can manage operators. */
const isAdministrator = ({ role, isEnabled, queuePatterns }: OperatorRecord): boolean =>
  role === 'admin' && isEnabled && queuePatterns.includes('*');

/** Throws `conflict` if changing this operator would leave no administrator. `after` is null for a deletion. */
const requireAdministrator = (
  all: readonly OperatorRecord[],
  id: string,
  after: OperatorRecord | null,
): void => {
  const remaining = all.flatMap((one) => (one.id === id ? (after ?? []) : one));
  if (remaining.some(isAdministrator) || !all.some(isAdministrator)) return;
  throw new SpoolError(
    'conflict',
    'This is the last enabled administrator of every queue: nobody could manage operators any more. Make another one first.',
  );
};

const requireLocal = ({ issuer }: OperatorRecord): void => {
  if (issuer !== null)
    throw new SpoolError('conflict', 'This operator signs in with OpenID Connect: it has no password here.');
};

const requireStrong = async (password: string, username: string): Promise<void> => {
  const message = await weaknessOf(password, username);
  if (message !== null) throw validationFailed([{ path: '/password', message }]);
};

const operatorNotFound = (id: string): SpoolError =>
  new SpoolError('not_found', `There is no operator ${id}.`);

const findById = async (sql: Sql, id: string): Promise<OperatorRecord> => {
  const operator = await findOperatorById(sql, id);
  if (operator === null) throw operatorNotFound(id);
  return operator;
};

const findIn = (all: readonly OperatorRecord[], id: string): OperatorRecord => {
  const operator = all.find((one) => one.id === id);
  if (operator === undefined) throw operatorNotFound(id);
  return operator;
};

const insertUnique = async (sql: Sql, operator: Parameters<typeof insertOperator>[1]): Promise<string> => {
  try {
    return await insertOperator(sql, operator);
  } catch (error) {
    if (errorKindOf(error) !== 'duplicate-key') throw error;
    throw new SpoolError('conflict', `There is an operator "${operator.username}" already.`);
  }
};

const toAuditState = ({ username, role, queuePatterns, isEnabled }: OperatorRecord) => ({
  username,
  role,
  queues: queuePatterns,
  enabled: isEnabled,
});

const toOperatorResponse = (operator: OperatorRecord): Operator => ({
  id: operator.id,
  username: operator.username,
  role: operator.role,
  queues: [...operator.queuePatterns],
  source: operator.issuer === null ? 'local' : 'oidc',
  enabled: operator.isEnabled,
  createdAt: isoTime(operator.createdAtMs),
  lastSignedInAt: isoTimeOrNull(operator.lastSignedInAtMs),
});
