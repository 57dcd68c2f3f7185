import { Controller, Inject } from '@nestjs/common';
import { routes } from '@spool/contracts';
import type { FastifyRequest } from 'fastify';
import { type Config, CONFIG } from '../../config/config.js';
import { isSecureOrigin } from '../../config/setting-types.js';
import { checkOrigin } from '../../http/check-origin.js';
import { setCookie, isLoopbackHttp } from '../../http/loopback-cookies.js';
import { type Call, type ResponseOf, Serves } from '../../http/serves.js';
import {
  endedSessionCookie,
  endedSignInCookie,
  readSessionToken,
  readSignInToken,
  sessionCookie,
  signInCookie,
} from '../../shared/credentials.js';
import { SpoolError } from '../../shared/spool-error.js';
import { providerSignInSeconds } from '../../store/access/sign-ins.js';
import { FirstCredentialsFile } from './first-credentials.js';
import { IdentityProvider } from './identity-provider.js';
import { ProviderSignInService } from './provider-sign-in.service.js';
import { SessionsService, type SignInClient, toSessionResponse } from './sessions.service.js';

/**
 * Returns the session token from the cookie. Throws `forbidden` if the request uses an API key, even if it also has a
 * cookie, because API keys have no session.
 */
const tokenOf = (request: FastifyRequest): string => {
  const token = request.headers.authorization === undefined ? readSessionToken(request.headers.cookie) : null;
  if (token === null) throw new SpoolError('forbidden', 'An API key has no session: sign in to get one.');
  return token;
};

const clientOf = ({ address, headers, id }: FastifyRequest): SignInClient => ({
  address,
  userAgent: headers['user-agent'] ?? null,
  requestId: id,
  token: headers.authorization === undefined ? readSessionToken(headers.cookie) : null,
});

/**
 * Refuses a password that arrived over plain HTTP from another machine. A request addressed to `localhost` counts as
 * coming from this machine. TLS is terminated by a proxy, so a request counts as HTTPS only if a trusted proxy says so.
 */
const requireSecureTransport = (request: FastifyRequest): void => {
  if (isSecureOrigin(`${request.protocol}://${request.host}`)) return;
  throw new SpoolError(
    'forbidden',
    'Spool accepts passwords over plain HTTP only from its own machine: put a proxy with HTTPS in front, ' +
      'set SPOOL_PUBLIC_URL to its https address and SPOOL_TRUSTED_PROXIES to the address it connects from.',
  );
};

@Controller()
export class SessionsController {
  constructor(
    private readonly sessions: SessionsService,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  @Serves(routes.signIn)
  async signIn({ body, request, reply }: Call<typeof routes.signIn>) {
    if (this.config.localSignIn === 'off') {
      throw new SpoolError('forbidden', 'Signing in with a password is switched off: SPOOL_LOCAL_SIGN_IN.');
    }
    requireSecureTransport(request);
    checkOrigin(request, this.config.publicUrl);
    const { token, session } = await this.sessions.signIn(body, clientOf(request));
    setCookie(reply, sessionCookie(token)).header('cache-control', 'no-store');
    return toSessionResponse(session);
  }

  @Serves(routes.getSession)
  get({ request }: Call<typeof routes.getSession>) {
    return this.sessions.get(tokenOf(request));
  }

  @Serves(routes.signOut)
  async signOut({ request, reply, audit }: Call<typeof routes.signOut>) {
    await this.sessions.end(tokenOf(request), audit);
    setCookie(reply, endedSessionCookie());
  }

  @Serves(routes.changePassword)
  async changePassword({ body, request, reply, audit }: Call<typeof routes.changePassword>) {
    requireSecureTransport(request);
    const token = await this.sessions.changePassword(body, tokenOf(request), audit);
    setCookie(reply, sessionCookie(token)).header('cache-control', 'no-store');
  }

  @Serves(routes.listSessions)
  list({ query, request, caller }: Call<typeof routes.listSessions>) {
    return this.sessions.list(caller.actor.name, tokenOf(request), query);
  }

  @Serves(routes.endSession)
  async end({ params, request, audit }: Call<typeof routes.endSession>) {
    tokenOf(request);
    await this.sessions.endOne(params.id, audit);
  }
}

@Controller()
export class ProviderSignInController {
  constructor(
    private readonly signIns: ProviderSignInService,
    private readonly provider: IdentityProvider,
    private readonly credentials: FirstCredentialsFile,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  @Serves(routes.getSignInWays)
  async getWays({
    request,
  }: Call<typeof routes.getSignInWays>): Promise<ResponseOf<typeof routes.getSignInWays>> {
    const { name } = this.provider;
    const ways = { local: this.config.localSignIn === 'on', provider: name === null ? null : { name } };
    // Only a caller on this machine is told that the initial password still works.
    const isOnMachine =
      isLoopbackHttp(request) && (request.address.startsWith('127.') || request.address === '::1');
    return ways.local && isOnMachine && (await this.credentials.hasPassword())
      ? { ...ways, firstPassword: true }
      : ways;
  }

  @Serves(routes.beginProviderSignIn)
  async begin({ body, request, reply }: Call<typeof routes.beginProviderSignIn>) {
    this.checkRequest(request);
    const { address, token } = await this.signIns.begin(body.from, clientOf(request));
    setCookie(reply, signInCookie(token, providerSignInSeconds)).header('cache-control', 'no-store');
    return { address };
  }

  @Serves(routes.finishProviderSignIn)
  async finish({ body, request, reply }: Call<typeof routes.finishProviderSignIn>) {
    this.checkRequest(request);
    setCookie(reply, endedSignInCookie()).header('cache-control', 'no-store');
    const signInToken = readSignInToken(request.headers.cookie);
    const { token, session, from } = await this.signIns.finish(signInToken, body.query, clientOf(request));
    setCookie(reply, sessionCookie(token));
    return { session: toSessionResponse(session), from };
  }

  @Serves(routes.signOutAtProvider)
  async signOut({ request, reply, audit }: Call<typeof routes.signOutAtProvider>) {
    const address = await this.signIns.signOut(tokenOf(request), audit);
    setCookie(reply, endedSessionCookie()).header('cache-control', 'no-store');
    return { address };
  }

  private checkRequest(request: FastifyRequest): void {
    requireSecureTransport(request);
    checkOrigin(request, this.config.publicUrl);
  }
}
