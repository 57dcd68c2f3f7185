import { Inject, Injectable, Optional } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import type { Logger } from 'pino';
import { type Config, CONFIG } from '../config/config.js';
import { CallBatcher } from '../core/transaction/call-batcher.js';
import { Database, UrgentDatabase } from '../database/database.js';
import { type Caller, operatorCaller } from '../shared/caller.js';
import {
  bearerToken,
  hashSecret,
  parseApiKey,
  type ParsedApiKey,
  readSessionToken,
  secretMatches,
} from '../shared/credentials.js';
import { SpoolError, unavailable } from '../shared/spool-error.js';
import { withDeadline } from '../shared/time.js';
import { type ApiKeyRecord, findApiKeys, touchApiKey } from '../store/access/api-keys.js';
import { findSession, findSessions, type SessionRecord } from '../store/access/sessions.js';
import { LOGGER } from '../telemetry/logger.js';
import { SessionTouches } from './session-touches.js';

const keysPerStatement = 200;

/**
 * Reads API keys from the database. Concurrent lookups share one read, so a flood of invented keys takes only one of
 * the reserved connections.
 */
@Injectable()
export class StoredApiKeys {
  private readonly lookUps = new CallBatcher((ids: readonly string[]) => this.findAll(ids), {
    sizeOf: () => 1,
    batchSize: keysPerStatement,
    batchesAtOnce: 1,
    largeBatchesAtOnce: 1,
    mayRepeat: () => false,
  });

  constructor(
    private readonly database: UrgentDatabase,
    private readonly main: Database,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {}

  find(id: string): Promise<ApiKeyRecord | null> {
    return this.lookUps.submit(id);
  }

  /** Records the use of a key; never throws. */
  noteUse(id: string): void {
    // A commit may hang, and must not take a connection from the checks of credentials.
    this.main
      .write((sql) => touchApiKey(sql, id))
      .catch((error: unknown) =>
        this.logger.warn({ err: error, apiKey: id }, 'The use of a key was not recorded'),
      );
  }

  private async findAll(ids: readonly string[]): Promise<(ApiKeyRecord | null)[]> {
    const found = await this.database.read((sql) => findApiKeys(sql, ids));
    return ids.map((id) => found.get(id) ?? null);
  }
}

/** Less than the second within which a revocation takes effect on every replica. */
const cachedMs = 900;
const mostCachedKeys = 10_000;
/** The use of a key is recorded once in this time. */
const useIntervalMs = 60_000;

const callerOfRecord = (record: ApiKeyRecord): Caller => ({
  name: `key:${record.id}`,
  actor: { type: 'api-key', id: record.id, name: record.name },
  permissions: new Set(record.scopes),
  queuePatterns: record.queuePatterns,
  sharesThreads: record.sharesThreads,
});

/** Compares both secrets in any case, so that the time reveals nothing. */
const hasSecret = ({ secretHash, previousSecretHash }: ApiKeyRecord, secret: string): boolean => {
  const isNew = secretMatches(secret, secretHash);
  const isOld = previousSecretHash !== null && secretMatches(secret, previousSecretHash);
  return isNew || isOld;
};

const dropOldest = (map: Map<string, unknown>, limit: number): void => {
  const [oldest] = map.keys();
  if (map.size > limit && oldest !== undefined) map.delete(oldest);
};

interface CachedKey {
  readonly readAtMs: number;
  readonly record: Promise<ApiKeyRecord | null>;
  caller: Caller | null;
}

/** Finds the caller of an API key. Keys are cached for less than a second, so that a revocation soon takes effect. */
@Injectable()
export class ApiKeyAccess {
  private readonly cached = new Map<string, CachedKey>();
  private readonly usedAtMs = new Map<string, number>();

  constructor(
    @Inject(StoredApiKeys) private readonly stored: Pick<StoredApiKeys, 'find' | 'noteUse'>,
    @Optional() private readonly readClockMs: () => number = () => performance.now(),
  ) {}

  /** The caller of a key; null when the key is unknown, wrong, revoked or expired. Throws `unavailable`. */
  async callerOf(text: string): Promise<Caller | null> {
    const key = parseApiKey(text);
    if (key === null) return null;
    const entry = this.entryOf(key.id);
    const record = await entry.record;
    if (record === null || !this.isValid(record, key.secret)) return null;
    entry.caller ??= callerOfRecord(record);
    return entry.caller;
  }

  /** The caller of a key whose record has just been read; null when the secret does not match. */
  callerBy(record: ApiKeyRecord, secret: string): Caller | null {
    return this.isValid(record, secret) ? callerOfRecord(record) : null;
  }

  /** Removes a key that this replica changed from the cache. */
  forget(id: string): void {
    this.cached.delete(id);
  }

  private isValid(record: ApiKeyRecord, secret: string): boolean {
    if (record.hasExpired || !hasSecret(record, secret)) return false;
    this.noteUse(record.id);
    return true;
  }

  private entryOf(id: string): CachedKey {
    const now = this.readClockMs();
    const known = this.cached.get(id);
    if (known !== undefined && now - known.readAtMs < cachedMs) return known;
    const entry: CachedKey = { readAtMs: now, record: this.stored.find(id), caller: null };
    entry.record.catch(() => {
      if (this.cached.get(id) === entry) this.cached.delete(id);
    });
    this.cached.delete(id);
    this.cached.set(id, entry);
    dropOldest(this.cached, mostCachedKeys);
    return entry;
  }

  private noteUse(id: string): void {
    const now = this.readClockMs();
    const before = this.usedAtMs.get(id);
    if (before !== undefined && now - before < useIntervalMs) return;
    this.usedAtMs.set(id, now);
    dropOldest(this.usedAtMs, mostCachedKeys);
    this.stored.noteUse(id);
  }
}

const safeMethods = new Set(['GET', 'HEAD', 'OPTIONS']);

const refuseOrigin = (): never => {
  throw new SpoolError(
    'forbidden',
    'This request comes from another site. Behind a proxy, set SPOOL_PUBLIC_URL to the address in the browser.',
  );
};

const headerText = (value: string | string[] | undefined): string | undefined =>
  Array.isArray(value) ? value.join(',') : value;

/**
 * Refuses a state-changing request that another site's page made with an operator's session. Every browser that
 * supports SameSite cookies sends Origin with such requests. Without it, Sec-Fetch-Site must be `same-origin`. A request
 * with neither header comes from a program that holds the cookie itself.
 */
export const checkOrigin = (request: FastifyRequest, publicUrl: string | null): void => {
  if (safeMethods.has(request.method)) return;
  const site = headerText(request.headers['sec-fetch-site']);
  const { origin } = request.headers;
  if (origin === undefined) {
    if (site !== undefined && site !== 'same-origin') refuseOrigin();
    return;
  }
  if (publicUrl !== null && origin === new URL(publicUrl).origin) return;
  if (origin !== `${request.protocol}://${request.host}`) refuseOrigin();
};

const howToAuthenticate = 'Send an API key as "Authorization: Bearer <key>", or sign in.';
/** One message for each reason, so that it reveals nothing about a key. */
const refusedKey = 'This API key is unknown, revoked or expired.';
const endedSession = 'This session has ended: sign in again.';

const unauthenticated = (detail: string): SpoolError => new SpoolError('unauthenticated', detail);

/** Finds the caller of a request by its API key or its session. */
@Injectable()
export class AccessControl {
  constructor(
    private readonly apiKeys: ApiKeyAccess,
    private readonly database: UrgentDatabase,
    private readonly touches: SessionTouches,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  /** The caller of a request. Throws `unauthenticated`, or `forbidden` for a request from another site's page. */
  async authenticate(request: FastifyRequest): Promise<Caller> {
    const { authorization, cookie } = request.headers;
    if (authorization !== undefined) return await this.callerOfKey(authorization);
    const token = readSessionToken(cookie);
    if (token === null) throw unauthenticated(howToAuthenticate);
    return await this.callerOfSession(request, token);
  }

  /**
   * The current caller of a request that waits; null once its key was revoked or its session has ended. Waiting does not
   * prolong a session.
   */
  async authenticateAgain({ headers: { authorization, cookie } }: FastifyRequest): Promise<Caller | null> {
    if (authorization !== undefined) return await this.apiKeys.callerOf(bearerToken(authorization) ?? '');
    const token = readSessionToken(cookie);
    if (token === null) return null;
    const session = await this.database.read((sql) => findSession(sql, hashSecret(token)));
    return session === null ? null : operatorCaller(session.operator);
  }

  private async callerOfKey(authorization: string): Promise<Caller> {
    const key = bearerToken(authorization);
    if (key === null) throw unauthenticated(howToAuthenticate);
    const caller = await this.apiKeys.callerOf(key);
    if (caller === null) throw unauthenticated(refusedKey);
    return caller;
  }

  private async callerOfSession(request: FastifyRequest, token: string): Promise<Caller> {
    const tokenHash = hashSecret(token);
    const session = await this.database.read((sql) => findSession(sql, tokenHash));
    if (session === null) throw unauthenticated(endedSession);
    checkOrigin(request, this.config.publicUrl);
    if (session.isStale) await this.touches.touch(tokenHash);
    return operatorCaller(session.operator);
  }
}

const scrapeTimeoutMs = 400;
/** How long a caller stays authenticated while the database cannot confirm it. */
const unconfirmedMs = 3_600_000;
const mostScrapers = 1_000;

const isRefusal = (error: unknown): boolean => error instanceof SpoolError && error.code !== 'unavailable';

/**
 * Authenticates scrapes of metrics, also while the database does not respond: the caller is then the last known one of
 * the same credentials. Prometheus thus observes a replica without its database, whose metrics are all in memory.
 */
export class LastKnownCallers {
  private readonly known = new Map<string, { readonly caller: Caller; readonly atMs: number }>();

  constructor(
    private readonly access: Pick<AccessControl, 'authenticate'>,
    private readonly readClockMs: () => number = () => performance.now(),
  ) {}

  /** The caller of a scrape. Throws as {@link AccessControl.authenticate}, and `unavailable` for an unknown caller. */
  async authenticate(request: FastifyRequest): Promise<Caller> {
    const { authorization } = request.headers;
    if (authorization === undefined) return await this.access.authenticate(request);
    const hash = hashSecret(authorization).toString('hex');
    try {
      const caller = await withDeadline(this.access.authenticate(request), scrapeTimeoutMs);
      this.keep(hash, caller);
      return caller;
    } catch (error) {
      if (isRefusal(error)) {
        this.known.delete(hash);
        throw error;
      }
      const last = this.known.get(hash);
      if (last === undefined || this.readClockMs() - last.atMs > unconfirmedMs)
        throw unavailable('The database cannot authenticate this request now: try again shortly.', error);
      return last.caller;
    }
  }

  private keep(hash: string, caller: Caller): void {
    this.known.delete(hash);
    this.known.set(hash, { caller, atMs: this.readClockMs() });
    dropOldest(this.known, mostScrapers);
  }
}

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

/** Finds the callers of requests that stay open. It reads the database, and uses no cache. */
@Injectable()
export class StreamCallers {
  constructor(
    @Inject(UrgentDatabase) private readonly database: Pick<UrgentDatabase, 'read'>,
    private readonly apiKeys: ApiKeyAccess,
  ) {}

  /**
   * The callers of requests, in their order: null when the key was revoked or has expired, or the session has ended.
   * Sessions are not prolonged. It runs two statements at most, for any number of requests.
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
