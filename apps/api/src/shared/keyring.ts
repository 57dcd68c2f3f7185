import { createHmac } from 'node:crypto';
import { decrypt, encrypt } from './encryption.js';
import { SpoolError, validationFailed } from './spool-error.js';

/** The entry of `SPOOL_ENCRYPTION_KEY` that stands for plain text. */
export const noKey = 'none';

/**
 * Marks an encrypted value. No URL, JSON or signing secret starts like this, so no version of Spool can mistake an
 * encrypted value for plain text.
 */
const prefix = '$aes-256-gcm$';
const idCharacters = 8;

const bytesOf = (entry: string): Buffer | null => {
  if (/^[0-9a-f]{64}$/i.test(entry)) return Buffer.from(entry, 'hex');
  return /^[\w+/-]{43}=?$/.test(entry) ? Buffer.from(entry, 'base64') : null;
};

export const isKeyEntry = (entry: string): boolean => entry === noKey || bytesOf(entry) !== null;

/** The id of the key that encrypted a stored value, or `none`. */
export const keyIdOf = (stored: string): string =>
  stored.startsWith(prefix) ? stored.slice(prefix.length, prefix.length + idCharacters) : noKey;

/** A secret as stored in the database. `scope` names its row and column, so a copy elsewhere fails to decrypt. */
export interface StoredSecret {
  readonly scope: string;
  readonly stored: string;
}

/** The words with which every {@link UnreadableSecret} message starts. */
export const unreadableWords = 'A secret cannot be decrypted';

/** A stored secret that the keys of this replica do not decrypt. */
export class UnreadableSecret extends SpoolError {
  constructor(
    readonly reason: string,
    remedy = 'Start Spool with the right key, or give the secrets again.',
  ) {
    super('conflict', `${reason} ${remedy}`);
  }
}

export const nullIfUnreadable = (error: unknown): null => {
  if (error instanceof UnreadableSecret) return null;
  throw error;
};

/**
 * Encrypts and decrypts stored secrets. It encrypts with the first key, and decrypts with any of its keys. Unencrypted
 * values are always readable.
 */
export class Keyring {
  /** The ids of the keys, in the configured order. An id reveals nothing about its key. */
  readonly ids: readonly string[];
  readonly #keys = new Map<string, Buffer>();

  /** The private database needs no key, because the key would lie in the same folder. */
  constructor(
    entries: readonly string[],
    private readonly hasPrivateDatabase = false,
  ) {
    this.ids = entries.map((entry) => {
      const key = bytesOf(entry);
      if (key === null) return noKey;
      const id = createHmac('sha256', key).update('key id').digest('hex').slice(0, idCharacters);
      this.#keys.set(id, key);
      return id;
    });
  }

  /** The id of the key that encrypts, or `none`. */
  get firstId(): string {
    return this.ids[0] ?? noKey;
  }

  /**
   * Throws `validation_failed` for the new secret at `path` of a request, unless the operator has set a key or has chosen
   * plain text. Spool generates no key, because a key that nobody knows of would get lost.
   */
  requireSetting(path: string): void {
    if (this.ids.length > 0 || this.hasPrivateDatabase) return;
    const message =
      'This secret would be stored as plain text, also in every backup. Generate a key with "openssl rand -base64 32", keep a copy of it, set it as SPOOL_ENCRYPTION_KEY of every replica, and restart them. To store secrets as plain text, set SPOOL_ENCRYPTION_KEY=none.';
    throw validationFailed([{ path, message }]);
  }

  /** Encrypts a secret with the first key. Returns the secret unchanged if encryption is off. */
  seal(scope: string, plain: string): string {
    const key = this.#keys.get(this.firstId);
    if (key === undefined) return plain;
    return `${prefix}${this.firstId}$${encrypt(key, scope, plain).toString('base64url')}`;
  }

  /** Decrypts a secret. Returns null if no key can decrypt it. */
  tryOpen({ scope, stored }: StoredSecret): string | null {
    const id = keyIdOf(stored);
    if (id === noKey) return stored;
    const key = this.#keys.get(id);
    const bytes = Buffer.from(stored.slice(prefix.length + idCharacters + 1), 'base64url');
    return key === undefined ? null : decrypt(key, scope, bytes);
  }

  /** Decrypts a secret. Throws {@link UnreadableSecret} if no key can decrypt it. */
  open(secret: StoredSecret): string {
    const plain = this.tryOpen(secret);
    if (plain === null) throw new UnreadableSecret(this.whyUnreadable(secret));
    return plain;
  }

  /** Re-encrypts a secret with the first key. An unreadable secret is returned unchanged. */
  convert(secret: StoredSecret): string {
    const plain = this.tryOpen(secret);
    return plain === null ? secret.stored : this.seal(secret.scope, plain);
  }

  whyUnreadable({ stored }: StoredSecret): string {
    const id = keyIdOf(stored);
    if (this.#keys.has(id)) return `${unreadableWords}: its stored value is damaged.`;
    const setting = this.ids.length === 0 ? 'is not set' : `has only ${this.ids.join(', ')}`;
    return `${unreadableWords}: it needs the key with the id ${id}, and SPOOL_ENCRYPTION_KEY ${setting}.`;
  }
}
