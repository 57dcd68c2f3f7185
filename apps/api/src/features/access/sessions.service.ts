import { randomBytes } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import type { Credentials, OwnSession, Page, PasswordChange, Session } from '@spool/contracts';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { writeOnce } from '../../http/idempotency.js';
import {
  type AuditContext,
  operatorCaller,
  permissionsOfRole,
  unverifiedCaller,
} from '../../shared/caller.js';
import { hashSecret, weaknessOf } from '../../shared/credentials.js';
import { hashPassword, passwordMatches } from '../../shared/password-hash.js';
import { Cursors, hexValue, timeValue } from '../../shared/cursor.js';
import { SpoolError, validationFailed } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { recordAudit } from '../../store/access/audit-log.js';
import {
  findOperator,
  lockUnchanged,
  noteSignedIn,
  type OperatorRecord,
  storePassword,
} from '../../store/access/operators.js';
import {
  deleteExpiredSessions,
  deleteSession,
  deleteSessionById,
  deleteSessionsOf,
  findSealedIdToken,
  findSession,
  insertSession,
  listSessions,
  type OwnSessionRecord,
  replaceToken,
  sessionIdOf,
  type SessionRecord,
} from '../../store/access/sessions.js';
import { FirstCredentialsFile } from './first-credentials.js';
import { openIdToken, sealIdToken } from './id-token-seal.js';
import { SignInThrottle } from './sign-in-throttle.js';

/** Who sent a sign-in request. */
export interface SignInClient {
  readonly address: string;
  readonly userAgent: string | null;
  readonly requestId: string;
  /** The token of the session that the request already has. The new session replaces that session. */
  readonly token: string | null;
}

/** The audit context for a sign-in request, which has no authenticated session yet. */
export const signInAuditContext = (
  action: AuditContext['action'],
  caller: AuditContext['caller'],
  { address, requestId }: SignInClient,
): AuditContext => ({ action, caller, address, requestId, isAudited: true });

/**
 * A session that has just started. The database stores only the token's hash, so this is the only copy of the token.
 */
export interface StartedSession {
  readonly token: string;
  readonly session: SessionRecord;
}

const tokenBytes = 32;

export const newToken = (): string => randomBytes(tokenBytes).toString('base64url');

/** Starts, lists and ends operators' own sessions, and changes their passwords. */
@Injectable()
export class SessionsService {
  constructor(
    private readonly database: Database,
    private readonly throttle: SignInThrottle,
    private readonly firstPassword: FirstCredentialsFile,
    private readonly cursors: Cursors,
  ) {}

  /**
   * Signs in with a password. Throws `rate_limited` after too many attempts. An unknown user and a wrong password both
   * get the same `unauthenticated` error.
   */
  async signIn(credentials: Credentials, client: SignInClient): Promise<StartedSession> {
    const attempt = { username: credentials.username, address: client.address };
    return await this.throttle.attempt(attempt, async () => {
      const operator = await this.authenticate(credentials, client);
      await this.database.write((sql) => this.throttle.succeeded(sql, attempt));
      return await this.start(operator, client);
    });
  }

  /** Starts a session for an authenticated operator. Throws `unauthenticated` when the operator was changed meanwhile. */
  async start(operator: OperatorRecord, client: SignInClient, idToken?: string): Promise<StartedSession> {
    const token = newToken();
    const sealedIdToken = idToken === undefined ? null : sealIdToken(idToken, token);
    const tokenHash = hashSecret(token);
    const session = await this.database.write(async (sql) => {
      if (!(await noteSignedIn(sql, operator))) return null;
      await deleteExpiredSessions(sql);
      await insertSession(sql, { tokenHash, username: operator.username, sealedIdToken, ...client });
      const caller = operatorCaller(operator);
      recordSession(sql, signInAuditContext('session.begin', caller, client), tokenHash);
      const replacedHash = client.token === null ? null : hashSecret(client.token);
      if (replacedHash !== null && (await deleteSession(sql, replacedHash)))
        recordSession(sql, signInAuditContext('session.end', caller, client), replacedHash);
      return await findSession(sql, tokenHash);
    });
    if (session !== null) return { token, session };
    throw new SpoolError('unauthenticated', 'This operator was changed at this moment: sign in again.');
  }

  /** Returns the session for a token. Throws `unauthenticated` if the session has ended. */
  async get(token: string): Promise<Session> {
    const session = await this.find(token);
    if (session === null) throw sessionEnded();
    return toSessionResponse(session);
  }

  /** The session of a token; null when it has ended. */
  async find(token: string): Promise<SessionRecord | null> {
    return await this.database.read((sql) => findSession(sql, hashSecret(token)));
  }

  /** Returns the provider's ID token that was stored with a session, or null if there is none. */
  async findIdToken(token: string): Promise<string | null> {
    const sealed = await this.database.read((sql) => findSealedIdToken(sql, hashSecret(token)));
    return sealed === null ? null : openIdToken(sealed, token);
  }

  /** A page of an operator's sessions, newest first. `token` identifies the session that makes this call. */
  async list(
    username: string,
    token: string,
    query: { limit: number; cursor?: string | undefined },
  ): Promise<Page<OwnSession>> {
    const page = this.cursors.page('sessions', query, [timeValue, hexValue]);
    const after = page.after && { createdAtMs: page.after[0], id: page.after[1] };
    const rows = await this.database.read((sql) => listSessions(sql, username, after, page.rows));
    const currentHash = hashSecret(token);
    return page.of(
      rows,
      (row) => toOwnSessionResponse(row, currentHash),
      ({ createdAtMs, tokenHash }) => [createdAtMs, sessionIdOf(tokenHash)],
    );
  }

  /** Ends the session of a token, on every replica. */
  async end(token: string, audit: AuditContext): Promise<void> {
    const tokenHash = hashSecret(token);
    await this.database.write(async (sql) => {
      if (await deleteSession(sql, tokenHash)) recordSession(sql, audit, tokenHash);
    });
  }

  /** Ends one of the caller's own sessions, on every replica. Throws `not_found`. */
  async endOne(id: string, audit: AuditContext): Promise<void> {
    await writeOnce(this.database, audit, async (sql) => {
      const isOwn = await deleteSessionById(sql, audit.caller.actor.name, id);
      if (!isOwn) throw new SpoolError('not_found', `You have no session ${id}.`);
      recordAudit(sql, audit, { target: { type: 'session', id } });
    });
  }

  /**
   * Replaces the caller's password and ends the caller's other sessions. The current session gets a new token, which is
   * returned. Attempts are throttled like sign-ins. Throws `rate_limited`, `validation_failed` for a wrong current or a
   * weak new password, and `conflict` without a local password.
   */
  async changePassword(request: PasswordChange, token: string, audit: AuditContext): Promise<string> {
    const newOwnToken = newToken();
    const username = audit.caller.actor.name;
    const weakness = await weaknessOf(request.newPassword, username);
    if (weakness !== null) throw validationFailed([{ path: '/newPassword', message: weakness }]);
    const attempt = { username, address: audit.address ?? '' };
    await this.throttle.attempt(attempt, async () => {
      const operator = await this.confirmPassword(request, audit);
      const newHash = await hashPassword(request.newPassword);
      await this.database.write(async (sql) => {
        if (!(await lockUnchanged(sql, operator))) throw sessionEnded();
        await this.throttle.succeeded(sql, attempt);
        await storePassword(sql, operator.id, newHash);
        const sessionsEnded = await deleteSessionsOf(sql, username, hashSecret(token));
        if (!(await replaceToken(sql, hashSecret(token), hashSecret(newOwnToken)))) throw sessionEnded();
        recordAudit(sql, audit, {
          target: { type: 'operator', id: operator.id },
          after: { username, passwordChanged: true, sessionsEnded },
        });
      });
    });
    await this.firstPassword.removeChangedPassword();
    return newOwnToken;
  }

  private async authenticate(
    { username, password }: Credentials,
    client: SignInClient,
  ): Promise<OperatorRecord> {
    const operator = await this.database.read((sql) => findOperator(sql, username));
    const isRight = await passwordMatches(password, operator?.passwordHash ?? null);
    if (operator !== null && isRight && operator.isEnabled) return operator;
    const audit = signInAuditContext('session.refuse', unverifiedCaller(username), client);
    await this.database.write(async (sql) =>
      recordAudit(sql, audit, { target: { type: 'session', id: null } }),
    );
    throw new SpoolError('unauthenticated', 'The user name or the password is wrong.');
  }

  private async confirmPassword(
    { currentPassword }: PasswordChange,
    audit: AuditContext,
  ): Promise<OperatorRecord> {
    const { id, name } = audit.caller.actor;
    const operator = await this.database.read((sql) => findOperator(sql, name));
    if (operator === null) throw sessionEnded();
    if (operator.issuer !== null)
      throw new SpoolError('conflict', 'You sign in with OpenID Connect: you have no password here.');
    if (await passwordMatches(currentPassword, operator.passwordHash)) return operator;
    await this.database.write(async (sql) =>
      recordAudit(sql, { ...audit, action: 'session.refuse' }, { target: { type: 'operator', id } }),
    );
    throw validationFailed([{ path: '/currentPassword', message: 'This is not the current password.' }]);
  }
}

const sessionEnded = (): SpoolError =>
  new SpoolError('unauthenticated', 'The session has ended: sign in again.');

const recordSession = (sql: Sql, audit: AuditContext, tokenHash: Buffer): void =>
  recordAudit(sql, audit, { target: { type: 'session', id: sessionIdOf(tokenHash) } });

/** A session with the permissions of its operator. */
export const toSessionResponse = ({ operator, expiresAtMs }: SessionRecord): Session => ({
  username: operator.username,
  role: operator.role,
  permissions: [...permissionsOfRole[operator.role]],
  queues: [...operator.queuePatterns],
  source: operator.issuer === null ? 'local' : 'oidc',
  expiresAt: isoTime(expiresAtMs),
});

const toOwnSessionResponse = (record: OwnSessionRecord, currentHash: Buffer): OwnSession => ({
  id: sessionIdOf(record.tokenHash),
  createdAt: isoTime(record.createdAtMs),
  lastUsedAt: isoTime(record.lastUsedAtMs),
  expiresAt: isoTime(record.expiresAtMs),
  address: record.address,
  userAgent: record.userAgent,
  current: record.tokenHash.equals(currentHash),
});
