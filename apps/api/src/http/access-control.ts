import { Inject, Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { type Config, CONFIG } from '../config/config.js';
import { UrgentDatabase } from '../database/database.js';
import { type Caller, operatorCaller } from '../shared/caller.js';
import { bearerToken, hashSecret, readSessionToken } from '../shared/credentials.js';
import { SpoolError } from '../shared/spool-error.js';
import { findSession } from '../store/access/sessions.js';
import { SessionTouches } from './session-touches.js';
import { ApiKeyAccess } from './api-key-access.js';
import { checkOrigin } from './check-origin.js';

const howToAuthenticate = 'Send an API key as "Authorization: Bearer <key>", or sign in.';
/** The message for every refused API key. It does not say which reason applies, so it reveals nothing about the key. */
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

  /** Identifies the caller. Throws `unauthenticated` for bad credentials, or `forbidden` for a cross-site request. */
  async authenticate(request: FastifyRequest): Promise<Caller> {
    const { authorization, cookie } = request.headers;
    if (authorization !== undefined) return await this.callerOfKey(authorization);
    const token = readSessionToken(cookie);
    if (token === null) throw unauthenticated(howToAuthenticate);
    return await this.callerOfSession(request, token);
  }

  /**
   * Rechecks the credentials of a long-running request. Returns null if the key has been revoked or the session has
   * ended. This check does not extend the session.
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
