import { randomUUID } from 'node:crypto';
import { chmod, mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { Inject, Injectable } from '@nestjs/common';
import { isBareVariable, permission, username as usernameSchema } from '@spool/contracts';
import type { Logger } from 'pino';
import { z } from 'zod';
import { type Config, CONFIG, ConfigError, serviceUrl } from '../../config/config.js';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { systemAuditContext } from '../../shared/caller.js';
import {
  generateApiKey,
  generatePassword,
  hashSecret,
  parseApiKey,
  secretMatches,
  writeApiKey,
} from '../../shared/credentials.js';
import { hashPassword } from '../../shared/password-hash.js';
import { messageOf } from '../../shared/error-message.js';
import { findApiKey, insertApiKey } from '../../store/access/api-keys.js';
import { recordAudit } from '../../store/access/audit-log.js';
import {
  findOperator,
  hasOperators,
  insertOperator,
  storePassword,
  storeRights,
} from '../../store/access/operators.js';
import { deleteSessionsOf } from '../../store/access/sessions.js';
import { LOGGER } from '../../telemetry/logger.js';
import path from 'node:path';

/** The first operator and the first API key, which are printed once and stored in a file. */
export interface FirstCredentials {
  readonly url: string;
  readonly username: string;
  readonly password: string;
  readonly apiKey: string;
}

const fileName = 'first-credentials.json';
const ownerOnly = 0o600;
const storedCredentials = z.object({
  url: z.string(),
  username: z.string(),
  /** Absent once the password has been changed. */
  password: z.string().optional(),
  apiKey: z.string(),
});

type StoredCredentials = z.output<typeof storedCredentials>;

/** Replaces the file atomically, so that nobody reads a partial file. Only the file's owner may read it. */
const writeFileOf = async (directory: string, credentials: StoredCredentials): Promise<void> => {
  await mkdir(directory, { recursive: true });
  const temporary = path.join(directory, `${fileName}.${randomUUID()}`);
  await writeFile(temporary, `${JSON.stringify(credentials, null, 2)}\n`, { mode: ownerOnly });
  await chmod(temporary, ownerOnly);
  await rename(temporary, path.join(directory, fileName));
};

const writeFirst = async (directory: string, credentials: FirstCredentials): Promise<void> => {
  try {
    await writeFileOf(directory, credentials);
  } catch (error) {
    const reason = messageOf(error);
    throw new ConfigError(
      `The first credentials cannot be stored (${reason}). Let this user write to ${directory}, or name another folder in SPOOL_DATA_DIR.`,
    );
  }
};

/** Anybody could guess such a password. Later starts do not read the setting, so they do not check it. */
const refuseVariable = ({ adminPassword, quotedSettings }: Config): void => {
  if (isBareVariable(adminPassword ?? '') && !quotedSettings.includes('SPOOL_ADMIN_PASSWORD'))
    throw new ConfigError(
      'SPOOL_ADMIN_PASSWORD is a $NAME or $(NAME) that nothing has expanded: give the password itself. If you mean this text, set SPOOL_QUOTED_SETTINGS=SPOOL_ADMIN_PASSWORD.',
    );
};

/**
 * At an installation's first start, creates the operator `admin` and an API key with every scope, and saves both in the
 * data directory. The file is written before the commit, so the database never has credentials that nobody knows. The
 * caller holds the migration lock.
 *
 * Returns null if operators already exist. Throws a {@link ConfigError} if the data directory is not writable, or if
 * the given password is an unexpanded variable.
 */
export const makeFirstCredentials = async (
  database: Database,
  config: Config,
): Promise<FirstCredentials | null> => {
  if (await database.read(hasOperators)) return null;
  refuseVariable(config);
  const { id: keyId, secret } =
    (config.apiKey === null ? null : parseApiKey(config.apiKey)) ?? generateApiKey();
  const credentials = {
    url: serviceUrl(config),
    username: 'admin',
    password: config.adminPassword ?? generatePassword(),
    apiKey: writeApiKey({ id: keyId, secret }),
  };
  const passwordHash = await hashPassword(credentials.password);
  const operator = { username: credentials.username, role: 'admin', queues: ['*'] } as const;
  const apiKey = { name: 'first key', scopes: permission.options, queues: ['*'] };
  await database.write(async (sql) => {
    const id = await insertOperator(sql, {
      ...operator,
      queuePatterns: operator.queues,
      passwordHash,
    });
    await insertApiKey(sql, {
      ...apiKey,
      queuePatterns: apiKey.queues,
      sharesThreads: true,
      id: keyId,
      secretHash: hashSecret(secret),
      expiresAtMs: null,
    });
    recordAudit(sql, systemAuditContext('operator.create'), {
      target: { type: 'operator', id },
      after: operator,
    });
    recordAudit(sql, systemAuditContext('api-key.create'), {
      target: { type: 'api-key', id: keyId },
      after: apiKey,
    });
    await writeFirst(config.dataDirectory, credentials);
  });
  return credentials;
};

const healthTimeoutMs = 1_000;

const isResponding = async (url: string): Promise<boolean> => {
  try {
    await fetch(`${url}/health/live`, { signal: AbortSignal.timeout(healthTimeoutMs) });
    return true;
  } catch {
    return false;
  }
};

/** The file `first-credentials.json` in this replica's data directory. */
@Injectable()
export class FirstCredentialsFile {
  constructor(
    private readonly database: Database,
    @Inject(CONFIG) private readonly config: Config,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {}

  async hasPassword(): Promise<boolean> {
    return (await this.read())?.password !== undefined;
  }

  /** Removes the password from the file once the password has been changed, or its operator deleted, on any replica. */
  async removeChangedPassword(): Promise<void> {
    const credentials = await this.read();
    if (credentials?.password === undefined) return;
    const operator = await this.database.read((sql) => findOperator(sql, credentials.username));
    if (operator !== null && operator.passwordChangedAtMs === null) return;
    const { password: _password, ...rest } = credentials;
    await writeFileOf(this.config.dataDirectory, rest);
  }

  /**
   * Updates the file's address when the service starts at a new address, so that the command line and the demo find it.
   * The file stays unchanged if it belongs to another installation, or if a service still responds at the old address,
   * which may be another replica.
   */
  async updateAddress(): Promise<void> {
    const url = serviceUrl(this.config);
    try {
      const stored = await this.read();
      if (stored === null || stored.url === url || (await isResponding(stored.url))) return;
      if (await this.hasKey(stored.apiKey)) await writeFileOf(this.config.dataDirectory, { ...stored, url });
    } catch (error) {
      this.logger.warn({ err: error }, 'The address in first-credentials.json could not be updated');
    }
  }

  /** Reads the file. Returns null if the file is missing or not in Spool's format. */
  private async read(): Promise<StoredCredentials | null> {
    try {
      const text = await readFile(path.join(this.config.dataDirectory, fileName), 'utf8');
      return storedCredentials.safeParse(JSON.parse(text)).data ?? null;
    } catch {
      return null;
    }
  }

  private async hasKey(text: string): Promise<boolean> {
    const key = parseApiKey(text);
    if (key === null) return false;
    const record = await this.database.read((sql) => findApiKey(sql, key.id));
    return record !== null && secretMatches(key.secret, record.secretHash);
  }
}

const adminRights = { role: 'admin', queuePatterns: ['*'] } as const;

const requireUsername = (username: string): void => {
  const [issue] = usernameSchema.safeParse(username).error?.issues ?? [];
  if (issue !== undefined)
    throw new ConfigError(`This is not a valid name for an operator: ${issue.message}`);
};

const makeAdministrator = async (sql: Sql, username: string, passwordHash: string): Promise<string> => {
  const operator = await findOperator(sql, username);
  if (operator === null) {
    requireUsername(username);
    return await insertOperator(sql, { ...adminRights, username, passwordHash });
  }
  if (operator.issuer !== null)
    throw new ConfigError(
      `"${username}" signs in with OpenID Connect and has no password here: name another.`,
    );
  await storeRights(sql, { ...operator, ...adminRights, isEnabled: true });
  await storePassword(sql, operator.id, passwordHash);
  return operator.id;
};

/**
 * Lets the owner of the database regain access. Makes the operator an enabled administrator of every queue, ends the
 * operator's sessions, and returns a new random password. The reset is recorded in the audit log. Throws a ConfigError
 * if the name is invalid, or if the operator signs in with OpenID Connect.
 */
export const resetAdmin = async (
  database: Database,
  username: string,
): Promise<{ password: string; isNew: boolean }> => {
  const password = generatePassword();
  const passwordHash = await hashPassword(password);
  return await database.write(async (sql) => {
    const isNew = (await findOperator(sql, username)) === null;
    const id = await makeAdministrator(sql, username, passwordHash);
    await deleteSessionsOf(sql, username);
    recordAudit(sql, systemAuditContext('operator.update'), {
      target: { type: 'operator', id },
      reason: 'reset-admin.js, with access to the database',
      after: {
        username,
        role: adminRights.role,
        queues: adminRights.queuePatterns,
        enabled: true,
        passwordChanged: true,
      },
    });
    return { password, isNew };
  });
};
