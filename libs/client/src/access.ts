import { routes } from '@spool/contracts';
import type { BodyOf, CallOptions, QueryOf, Transport } from './transport.js';

/** API keys of services. */
export class ApiKeys {
  constructor(private readonly transport: Transport) {}

  /** Lists keys, without their secrets. */
  list(query: QueryOf<typeof routes.listApiKeys> = {}, options?: CallOptions) {
    return this.transport.call(routes.listApiKeys, { query }, options);
  }

  /** Creates an API key. The secret is returned only once, in this response. */
  create(apiKey: BodyOf<typeof routes.createApiKey>, options?: CallOptions) {
    return this.transport.call(routes.createApiKey, { body: apiKey }, options);
  }

  /** Gives an API key a new secret, which is returned only once. The old secret stays valid for `overlapMs`. */
  rotate(id: string, rotation: BodyOf<typeof routes.rotateApiKey> = {}, options?: CallOptions) {
    return this.transport.call(routes.rotateApiKey, { params: { id }, body: rotation }, options);
  }

  /** Revokes a key on every replica, within a second. */
  delete(id: string, options?: CallOptions) {
    return this.transport.call(routes.deleteApiKey, { params: { id } }, options);
  }
}

/** Operators of the console. */
export class Operators {
  constructor(private readonly transport: Transport) {}

  /** Lists operators by name. */
  list(query: QueryOf<typeof routes.listOperators> = {}, options?: CallOptions) {
    return this.transport.call(routes.listOperators, { query }, options);
  }

  /** Creates an operator. If you pass no password, Spool generates a password and returns it only once. */
  create(operator: BodyOf<typeof routes.createOperator>, options?: CallOptions) {
    return this.transport.call(routes.createOperator, { body: operator }, options);
  }

  /** Returns an operator by id. */
  get(id: string, options?: CallOptions) {
    return this.transport.call(routes.getOperator, { params: { id } }, options);
  }

  /**
   * Changes an operator's role, queues or password, or disables the account. An operator who loses permissions is
   * signed out.
   */
  update(id: string, patch: BodyOf<typeof routes.updateOperator>, options?: CallOptions) {
    return this.transport.call(routes.updateOperator, { params: { id }, body: patch }, options);
  }

  /** Deletes an operator and ends their sessions. Rejects with `conflict` for the last enabled administrator. */
  delete(id: string, options?: CallOptions) {
    return this.transport.call(routes.deleteOperator, { params: { id } }, options);
  }
}

/** The audit log. */
export class Audit {
  constructor(private readonly transport: Transport) {}

  /** Lists the audit log, newest first. */
  list(query: QueryOf<typeof routes.listAudit> = {}, options?: CallOptions) {
    return this.transport.call(routes.listAudit, { query }, options);
  }

  /** Lists changes to the queues that the caller may access, newest first. The call needs only the scope `read`. */
  activity(query: QueryOf<typeof routes.listActivity> = {}, options?: CallOptions) {
    return this.transport.call(routes.listActivity, { query }, options);
  }
}

/** The current console session, which the browser identifies with a cookie. */
export class CurrentSession {
  constructor(private readonly transport: Transport) {}

  /**
   * Signs in to the console.
   *
   * @throws {SpoolProblem} `unauthenticated` for wrong credentials, or `rate_limited` after too many attempts.
   */
  signIn(credentials: BodyOf<typeof routes.signIn>, options?: CallOptions) {
    return this.transport.call(routes.signIn, { body: credentials }, options);
  }

  /** The enabled ways to sign in. */
  ways(options?: CallOptions) {
    return this.transport.call(routes.getSignInWays, {}, options);
  }

  /** Starts a sign-in at the identity provider: the browser goes to the returned `address`. */
  beginAtProvider(body: BodyOf<typeof routes.beginProviderSignIn> = {}, options?: CallOptions) {
    return this.transport.call(routes.beginProviderSignIn, { body }, options);
  }

  /** Finishes a sign-in at the identity provider. Pass the query of the URL that the provider redirected to. */
  finishAtProvider(body: BodyOf<typeof routes.finishProviderSignIn>, options?: CallOptions) {
    return this.transport.call(routes.finishProviderSignIn, { body }, options);
  }

  /** The current session. */
  get(options?: CallOptions) {
    return this.transport.call(routes.getSession, {}, options);
  }

  /** Ends the session on every replica. */
  signOut(options?: CallOptions) {
    return this.transport.call(routes.signOut, {}, options);
  }

  /**
   * Ends the session on every replica. If the response has an `address`, send the browser there to sign out at the
   * identity provider too.
   */
  signOutAtProvider(options?: CallOptions) {
    return this.transport.call(routes.signOutAtProvider, {}, options);
  }

  /**
   * Changes your password, and ends your other sessions.
   *
   * @throws {SpoolProblem} `validation_failed` if the current password is wrong.
   */
  changePassword(change: BodyOf<typeof routes.changePassword>, options?: CallOptions) {
    return this.transport.call(routes.changePassword, { body: change }, options);
  }
}

/** The caller's sessions, including the current one. */
export class Sessions {
  constructor(private readonly transport: Transport) {}

  /** Lists the caller's sessions, newest first. */
  list(query: QueryOf<typeof routes.listSessions> = {}, options?: CallOptions) {
    return this.transport.call(routes.listSessions, { query }, options);
  }

  /** Ends a session on every replica. */
  delete(id: string, options?: CallOptions) {
    return this.transport.call(routes.endSession, { params: { id } }, options);
  }
}
