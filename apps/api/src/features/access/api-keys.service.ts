import { Injectable } from '@nestjs/common';
import type { ApiKey, CreatedApiKey, NewApiKey, Page } from '@spool/contracts';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { ApiKeyAccess } from '../../http/api-key-access.js';
import { writeOnce } from '../../http/idempotency.js';
import { type AuditContext, type Caller, requireEveryQueue } from '../../shared/caller.js';
import { generateApiKey, hashSecret, writeApiKey } from '../../shared/credentials.js';
import { Cursors, textValue, timeValue } from '../../shared/cursor.js';
import { SpoolError } from '../../shared/spool-error.js';
import { isoTime, isoTimeOrNull } from '../../shared/time.js';
import {
  type ApiKeyRecord,
  deleteApiKey,
  findApiKey,
  insertApiKey,
  listApiKeys,
  lockApiKey,
  storeNewSecret,
} from '../../store/access/api-keys.js';
import { recordAudit } from '../../store/access/audit-log.js';

const keyIdValue = textValue(/^[a-z0-9]{1,32}$/);

/** Creates, lists, rotates and revokes API keys. */
@Injectable()
export class ApiKeysService {
  constructor(
    private readonly database: Database,
    private readonly access: ApiKeyAccess,
    private readonly cursors: Cursors,
  ) {}

  /** A page of keys, newest first, including expired ones. */
  async list(query: { limit: number; cursor?: string | undefined }, caller: Caller): Promise<Page<ApiKey>> {
    requireEveryQueue(caller);
    const page = this.cursors.page('api-keys', query, [timeValue, keyIdValue]);
    const after = page.after && { createdAtMs: page.after[0], id: page.after[1] };
    const rows = await this.database.read((sql) => listApiKeys(sql, after, page.rows));
    return page.of(rows, toApiKeyResponse, ({ createdAtMs, id }) => [createdAtMs, id]);
  }

  /** Creates a key. Only this response contains its secret. */
  async create(request: NewApiKey, audit: AuditContext): Promise<CreatedApiKey> {
    requireEveryQueue(audit.caller);
    const { id, secret } = generateApiKey();
    return await writeOnce(this.database, audit, async (sql) => {
      await insertApiKey(sql, {
        id,
        name: request.name,
        secretHash: hashSecret(secret),
        scopes: request.scopes,
        queuePatterns: request.queues,
        sharesThreads: request.sharesThreads,
        expiresAtMs: request.expiresAt ?? null,
      });
      const created = await readAgain(sql, id);
      recordAudit(sql, audit, { target: { type: 'api-key', id }, after: toAuditState(created) });
      return { ...toApiKeyResponse(created), key: writeApiKey({ id, secret }) };
    });
  }

  /**
   * Gives a key a new secret. The previous secret stays valid for `overlapMs`. Throws `not_found` for an unknown key,
   * and `conflict` if the key already has two secrets and `overlapMs` is not 0.
   */
  async rotate(id: string, overlapMs: number, audit: AuditContext): Promise<CreatedApiKey> {
    requireEveryQueue(audit.caller);
    const { secret } = generateApiKey();
    const response = await writeOnce(this.database, audit, async (sql) => {
      const { previousEndsAtMs } = await lockKey(sql, id);
      if (previousEndsAtMs !== null && overlapMs !== 0)
        throw new SpoolError(
          'conflict',
          `This key has two secrets until ${isoTime(previousEndsAtMs)}: rotate it after that time, ` +
            'or with "overlapMs" 0, which invalidates both secrets at once.',
        );
      await storeNewSecret(sql, id, { secretHash: hashSecret(secret), overlapMs });
      const rotated = await readAgain(sql, id);
      recordAudit(sql, audit, {
        target: { type: 'api-key', id },
        after: { name: rotated.name, previousSecretEndsAt: isoTimeOrNull(rotated.previousEndsAtMs) },
      });
      return { ...toApiKeyResponse(rotated), key: writeApiKey({ id, secret }) };
    });
    this.access.forget(id);
    return response;
  }

  /** Revokes a key: at once on this replica, within a second on the others. Throws `not_found`, or `conflict` for the caller's own key. */
  async revoke(id: string, audit: AuditContext): Promise<void> {
    requireEveryQueue(audit.caller);
    if (audit.caller.name === `key:${id}`) {
      throw new SpoolError('conflict', 'A key cannot revoke itself: use another one, or sign in.');
    }
    await writeOnce(this.database, audit, async (sql) => {
      const before = await lockKey(sql, id);
      await deleteApiKey(sql, id);
      recordAudit(sql, audit, { target: { type: 'api-key', id }, before: toAuditState(before) });
    });
    this.access.forget(id);
  }
}

const lockKey = async (sql: Sql, id: string): Promise<ApiKeyRecord> => {
  const record = await lockApiKey(sql, id);
  if (record === null) throw new SpoolError('not_found', `There is no API key "${id}".`);
  return record;
};

const readAgain = async (sql: Sql, id: string): Promise<ApiKeyRecord> => {
  const record = await findApiKey(sql, id);
  if (record === null) throw new Error(`The key ${id} was not stored.`);
  return record;
};

const toAuditState = ({ name, scopes, queuePatterns, sharesThreads, expiresAtMs }: ApiKeyRecord) => ({
  name,
  scopes,
  queues: queuePatterns,
  sharesThreads,
  expiresAt: isoTimeOrNull(expiresAtMs),
});

const toApiKeyResponse = (record: ApiKeyRecord): ApiKey => ({
  id: record.id,
  name: record.name,
  scopes: [...record.scopes],
  queues: [...record.queuePatterns],
  sharesThreads: record.sharesThreads,
  createdAt: isoTime(record.createdAtMs),
  expiresAt: isoTimeOrNull(record.expiresAtMs),
  lastUsedAt: isoTimeOrNull(record.lastUsedAtMs),
  previousSecretEndsAt: isoTimeOrNull(record.previousEndsAtMs),
});
