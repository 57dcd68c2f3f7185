import { Inject, Injectable, Optional } from '@nestjs/common';
import type { Caller } from '../shared/caller.js';
import { dropOldest } from '../shared/collections.js';
import { parseApiKey, secretMatches } from '../shared/credentials.js';
import type { ApiKeyRecord } from '../store/access/api-keys.js';
import { StoredApiKeys } from './stored-api-keys.js';

/** How long an API key is cached. A revocation must take effect on every replica within a second. */
const cachedMs = 900;
const mostCachedKeys = 10_000;
/** A key's last use is recorded at most once per interval. */
const useIntervalMs = 60_000;

const callerOfRecord = (record: ApiKeyRecord): Caller => ({
  name: `key:${record.id}`,
  actor: { type: 'api-key', id: record.id, name: record.name },
  permissions: new Set(record.scopes),
  queuePatterns: record.queuePatterns,
  sharesThreads: record.sharesThreads,
});

/**
 * Whether `secret` is the API key's current or previous secret. Both are always compared, so that timing does not
 * reveal which one matched.
 */
const hasSecret = ({ secretHash, previousSecretHash }: ApiKeyRecord, secret: string): boolean => {
  const isNew = secretMatches(secret, secretHash);
  const isOld = previousSecretHash !== null && secretMatches(secret, previousSecretHash);
  return isNew || isOld;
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

  /**
   * Returns the caller for an API key, or null if the key is unknown, wrong, revoked or expired. Throws `unavailable`
   * if the key cannot be read from the database.
   */
  async callerOf(text: string): Promise<Caller | null> {
    const key = parseApiKey(text);
    if (key === null) return null;
    const entry = this.entryOf(key.id);
    const record = await entry.record;
    if (record === null || !this.isValid(record, key.secret)) return null;
    entry.caller ??= callerOfRecord(record);
    return entry.caller;
  }

  /**
   * Returns the caller for an API key record that has already been read. Returns null if the key has expired or
   * `secret` does not match.
   */
  callerBy(record: ApiKeyRecord, secret: string): Caller | null {
    return this.isValid(record, secret) ? callerOfRecord(record) : null;
  }

  /** Evicts a key from the cache after this replica has changed the key. */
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
