import { isNativeError } from 'node:util/types';
import { Inject, Injectable } from '@nestjs/common';
import { role, type Role } from '@spool/contracts';
import * as openid from 'openid-client';
import { AuthorizationResponseError, ClientError, ResponseBodyError } from 'openid-client';
import type { Logger } from 'pino';
import { type Config, CONFIG, type GroupRoles, isSecureOrigin } from '../config/config.js';
import { LOGGER } from '../monitoring/logger.js';
import { SpoolError, unavailable } from '../spool-error.js';

const maxNameCharacters = 100;

const memberOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? new Map(Object.entries(value)).get(name) : undefined;

const claimOf = (claims: object, path: string): unknown =>
  memberOf(claims, path) ?? path.split('.').reduce<unknown>(memberOf, claims);

/**
 * The groups in a claim; null without the claim, or when it is no list of groups. The claim is found by its name, which
 * may contain dots, or by its path, such as `realm_access.roles`.
 */
export const groupsIn = (claims: object, path: string): readonly string[] | null => {
  const found = claimOf(claims, path);
  if (typeof found === 'string') return [found];
  return Array.isArray(found) ? found.filter((group) => typeof group === 'string') : null;
};

/** The highest role of the groups; null when no group has a role. */
export const roleOf = (groups: readonly string[], roles: GroupRoles): Role | null => {
  const granted = new Set(groups.map((group) => roles.get(group)));
  return role.options.findLast((option) => granted.has(option)) ?? null;
};

/** The first characters of a name, none of them split. */
export const truncateName = (name: string, characters: number): string =>
  [...name].slice(0, characters).join('');

/** A readable name from the claims: a name or an email address, else the subject. Control characters and line breaks are removed. */
export const nameIn = (claims: object, subject: string): string => {
  const candidates = ['preferred_username', 'email', 'name'].map((claim) => memberOf(claims, claim));
  const texts = [...candidates, subject].filter((text) => typeof text === 'string');
  const [name = subject] = texts
    .map((text) => text.replaceAll(/[\p{C}\p{Zl}\p{Zp}]/gu, '').trim())
    .filter((text) => text !== '');
  return truncateName(name, maxNameCharacters);
};

const maxDescriptionCharacters = 200;

const unreachableCodes = new Set(['OAUTH_TIMEOUT', 'OAUTH_ABORT', 'OAUTH_RESPONSE_IS_NOT_CONFORM']);

/** Whether the provider was unreachable: no connection, no response in time, or a response such as 502. */
const isUnreachable = (error: unknown): boolean =>
  error instanceof ClientError
    ? unreachableCodes.has(error.code ?? '') || isUnreachable(error.cause)
    : isNativeError(error) && error.message === 'fetch failed';

const refused = (detail: string, cause: unknown): SpoolError =>
  new SpoolError('unauthenticated', detail, { cause });

const describeRefusal = (error: AuthorizationResponseError, name: string): string => {
  if (error.error === 'access_denied') return `The sign-in was cancelled or refused at ${name}.`;
  const description = (error.error_description ?? error.error).slice(0, maxDescriptionCharacters);
  return `${name} refused the sign-in: ${description}`;
};

/** The error for the operator who signs in; the provider's own error is its cause, for the log. */
const asProviderFailure = (error: unknown, name: string): SpoolError => {
  if (error instanceof AuthorizationResponseError) return refused(describeRefusal(error, name), error);
  if (error instanceof ResponseBodyError) {
    return refused(`${name} did not accept this sign-in: begin again.`, error);
  }
  if (isUnreachable(error)) return unavailable(`${name} does not respond: try again later.`, error);
  return refused(`The response of ${name} could not be trusted: begin again.`, error);
};

/** The values that the provider's response must match; each sign-in has its own. */
export interface SignInSecrets {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

/** The identity that the provider confirmed. */
export interface ProviderIdentity {
  readonly issuer: string;
  /** Unique at the issuer; names are not. */
  readonly subject: string;
  readonly name: string;
  /** Null when none of the groups has a role. */
  readonly role: Role | null;
}

const timeoutSeconds = 5;
const clockToleranceSeconds = 30;

/** The page of the console to which the provider returns the browser. */
const responsePath = '/sign-in/answer';

/** The page of the console to which the provider returns the browser after a sign-out. */
const afterSignOutPath = '/sign-in';

/** The message without causes, which contain data of the provider. */
const reasonOf = (error: unknown): string => (isNativeError(error) ? error.message : String(error));

/** Sends the secret in the form where the provider accepts that: providers encode a Basic header differently. */
const authenticateClient =
  (secret: string): openid.ClientAuth =>
  (server, ...rest) => {
    const methods = server.token_endpoint_auth_methods_supported ?? ['client_secret_basic'];
    const acceptsForm = methods.includes('client_secret_post');
    (acceptsForm ? openid.ClientSecretPost(secret) : openid.ClientSecretBasic(secret))(server, ...rest);
  };

/** The client registration at the provider. */
export interface ProviderSettings {
  readonly issuer: URL;
  readonly clientId: string;
  readonly clientSecret: string;
  readonly redirectUri: URL;
}

/** The validation of the settings guarantees that all of these are set, or none. */
const providerSettings = ({
  oidcIssuer,
  oidcClientId,
  oidcClientSecret,
  publicUrl,
}: Config): ProviderSettings | null =>
  oidcIssuer === null || oidcClientId === null || oidcClientSecret === null || publicUrl === null
    ? null
    : {
        issuer: new URL(oidcIssuer),
        clientId: oidcClientId,
        clientSecret: oidcClientSecret,
        redirectUri: new URL(responsePath, publicUrl),
      };

/**
 * The identity provider: OpenID Connect, authorization code with PKCE. Its metadata and keys are read for every sign-in,
 * so that changes apply at once, and only sign-ins depend on it.
 */
@Injectable()
export class IdentityProvider {
  private readonly settings: ProviderSettings | null;

  constructor(
    @Inject(CONFIG) private readonly config: Config,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {
    this.settings = providerSettings(config);
  }

  /** Its name for operators; null without a provider. */
  get name(): string | null {
    return this.settings === null ? null : this.config.oidcName;
  }

  /** The client registration. Throws `not_found` without a provider. */
  requireSettings(): ProviderSettings {
    if (this.settings !== null) return this.settings;
    throw new SpoolError('not_found', 'No identity provider is set up: SPOOL_OIDC_ISSUER is not set.');
  }

  /** The address to which the browser goes, and the secrets that the response must match. Throws `unavailable`. */
  async begin(): Promise<{ readonly address: string; readonly secrets: SignInSecrets }> {
    return await this.call(async (settings) => {
      const secrets = {
        state: openid.randomState(),
        nonce: openid.randomNonce(),
        verifier: openid.randomPKCECodeVerifier(),
      };
      const address = openid.buildAuthorizationUrl(await this.discover(settings), {
        redirect_uri: settings.redirectUri.href,
        scope: this.config.oidcScopes,
        state: secrets.state,
        nonce: secrets.nonce,
        code_challenge: await openid.calculatePKCECodeChallenge(secrets.verifier),
        code_challenge_method: 'S256',
      });
      return { address: address.href, secrets };
    });
  }

  /** The identity in the provider's response. Throws `unauthenticated` for a response that does not match or refuses, `unavailable`. */
  async identify(query: string, secrets: SignInSecrets): Promise<ProviderIdentity> {
    return await this.call(async (settings) => {
      const address = new URL(settings.redirectUri);
      address.search = query;
      const client = await this.discover(settings);
      const tokens = await openid.authorizationCodeGrant(client, address, {
        expectedState: secrets.state,
        expectedNonce: secrets.nonce,
        pkceCodeVerifier: secrets.verifier,
        idTokenExpected: true,
      });
      const idToken = tokens.claims();
      if (idToken === undefined) throw new Error('The provider sent no ID token.');
      const claims = await this.completeClaims(client, tokens.access_token, idToken);
      const groups = groupsIn(claims, this.config.oidcGroupsClaim) ?? [];
      return {
        issuer: idToken.iss,
        subject: idToken.sub,
        name: nameIn(claims, idToken.sub),
        role: roleOf(groups, this.config.oidcRoles),
      };
    });
  }

  /**
   * The address at which the browser signs out at the provider, which then returns it to the sign-in page. It names the
   * client and not the operator, whose tokens are not kept, so the provider may ask for confirmation. Null when switched
   * off, or when the provider has no such address or does not respond.
   */
  async signOutAddress(): Promise<string | null> {
    if (this.settings === null || this.config.oidcSignOut === 'off') return null;
    try {
      const client = await this.discover(this.settings);
      if (client.serverMetadata().end_session_endpoint === undefined) return null;
      const { redirectUri } = this.settings;
      const returnTo = new URL(afterSignOutPath, redirectUri).href;
      return openid.buildEndSessionUrl(client, { post_logout_redirect_uri: returnTo }).href;
    } catch (error) {
      this.logger.warn(
        { reason: reasonOf(error) },
        'The identity provider could not be asked for its sign-out',
      );
      return null;
    }
  }

  /** The claims of the ID token; without groups in it, completed by the provider's user info. */
  private async completeClaims(
    client: openid.Configuration,
    accessToken: string,
    idToken: openid.IDToken,
  ): Promise<object> {
    const isComplete = groupsIn(idToken, this.config.oidcGroupsClaim) !== null;
    if (isComplete || client.serverMetadata().userinfo_endpoint === undefined) return idToken;
    return { ...(await openid.fetchUserInfo(client, accessToken, idToken.sub)), ...idToken };
  }

  private async discover({
    issuer,
    clientId,
    clientSecret,
  }: ProviderSettings): Promise<openid.Configuration> {
    const isOnThisMachine = issuer.protocol === 'http:' && isSecureOrigin(issuer.href);
    return await openid.discovery(
      issuer,
      clientId,
      { [openid.clockTolerance]: clockToleranceSeconds },
      authenticateClient(clientSecret),
      {
        timeout: timeoutSeconds,
        execute: [
          openid.enableNonRepudiationChecks,
          ...(isOnThisMachine ? [openid.allowInsecureRequests] : []),
        ],
      },
    );
  }

  private async call<Result>(work: (settings: ProviderSettings) => Promise<Result>): Promise<Result> {
    const settings = this.requireSettings();
    try {
      return await work(settings);
    } catch (error) {
      this.logger.warn({ reason: reasonOf(error) }, 'A sign-in at the identity provider failed');
      throw asProviderFailure(error, this.config.oidcName);
    }
  }
}
