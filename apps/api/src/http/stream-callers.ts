import { Inject, Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { UrgentDatabase } from '../database/database.js';
import { type Caller, operatorCaller } from '../shared/caller.js';
import {
  bearerToken,
  hashSecret,
  parseApiKey,
  type ParsedApiKey,
  readSessionToken,
} from '../shared/credentials.js';
import { type ApiKeyRecord, findApiKeys } from '../store/access/api-keys.js';
import { findSessions, type SessionRecord } from '../store/access/sessions.js';
import { ApiKeyAccess } from './api-key-access.js';

type Credential = { readonly key: ParsedApiKey } | { readonly sessionHash: string };

const credentialOf = ({ headers: { authorization, cookie } }: FastifyRequest): Credential | null => {
  if (authorization !== undefined) {
    const key = parseApiKey(bearerToken(authorization) ?? '');
    return key === null ? null : { key };
  }
  const token = readSessionToken(cookie);
  return token === null ? null : { sessionHash: hashSecret(token).toString('hex') };
};

interface StoredCredentials {
  readonly keys: ReadonlyMap<string, ApiKeyRecord>;
  readonly sessions: ReadonlyMap<string, SessionRecord>;
}

/** Rechecks the credentials of long-lived requests, such as event streams. It bypasses the API key cache. */
@Injectable()
export class StreamCallers {
  constructor(
    @Inject(UrgentDatabase) private readonly database: Pick<UrgentDatabase, 'read'>,
    private readonly apiKeys: ApiKeyAccess,
  ) {}

  /**
   * Returns the caller of each request, in order. An entry is null if the key was revoked or has expired, or if the
   * session has ended. Sessions are not extended. Any number of requests takes at most two statements.
   */
  async of(requests: readonly FastifyRequest[]): Promise<(Caller | null)[]> {
    const credentials = requests.map(credentialOf);
    const stored = await this.read(credentials.filter((credential) => credential !== null));
    return credentials.map((credential) => (credential === null ? null : this.callerOf(credential, stored)));
  }

  private async read(credentials: readonly Credential[]): Promise<StoredCredentials> {
    const keyIds = new Set(
      credentials.flatMap((credential) => ('key' in credential ? credential.key.id : [])),
    );
    const hashes = new Set(
      credentials.flatMap((credential) => ('key' in credential ? [] : credential.sessionHash)),
    );
    return await this.database.read(async (sql) => {
      const [keys, sessions] = await Promise.all([
        keyIds.size === 0 ? new Map<string, ApiKeyRecord>() : findApiKeys(sql, [...keyIds]),
        hashes.size === 0 ? new Map<string, SessionRecord>() : findSessions(sql, [...hashes]),
      ]);
      return { keys, sessions };
    });
  }

  private callerOf(credential: Credential, { keys, sessions }: StoredCredentials): Caller | null {
    if ('key' in credential) {
      const record = keys.get(credential.key.id);
      return record === undefined ? null : this.apiKeys.callerBy(record, credential.key.secret);
    }
    const session = sessions.get(credential.sessionHash);
    return session === undefined ? null : operatorCaller(session.operator);
  }
}
