import {
  AuthorizationResponseError,
  ClientError,
  ResponseBodyError,
  WWWAuthenticateChallengeError,
} from 'openid-client';
import { SpoolError, unavailable } from '../../shared/spool-error.js';

/** Reads an own property of data from the provider, never an inherited property. */
export const memberOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? new Map(Object.entries(value)).get(name) : undefined;

/** The provider has rejected the client with every method of authentication. */
export class RejectedClientError extends Error {
  override readonly name = 'RejectedClientError';
}

/**
 * Whether the provider rejected the client's credentials. Error codes differ among providers, and with Auth0 only the
 * HTTP status shows the rejection.
 */
export const isClientRejection = (error: unknown): boolean => {
  if (error instanceof ResponseBodyError)
    return error.status === 401 || ['invalid_client', 'unauthorized_client'].includes(error.error);
  if (error instanceof WWWAuthenticateChallengeError) return true;
  return error instanceof ClientError && error.cause instanceof Response && error.cause.status === 401;
};

/** Lists an error and its causes. In errors from `openid-client`, the last cause is the data that was rejected. */
const chainOf = (error: unknown): unknown[] =>
  Error.isError(error) && error.cause !== undefined ? [error, ...chainOf(error.cause)] : [error];

const signatureAdvice = (error: unknown): string | null => {
  const data = chainOf(error).at(-1);
  const algorithm = memberOf(data, 'alg') ?? memberOf(memberOf(data, 'header'), 'alg');
  return typeof algorithm === 'string' && /^HS\d{3}$/.test(algorithm)
    ? `signs ID tokens with ${algorithm}, a shared secret. Give the client a signing key at the provider, such as RS256.`
    : null;
};

const oauthErrorIn = (data: unknown): unknown[] => [
  memberOf(data, 'error'),
  memberOf(data, 'error_description'),
];

const jsonIn = (response: Response): Promise<unknown> => response.json().catch(() => null);

/** The details of an error that are safe to log. Its other properties may contain a token or a person's claims. */
const detailsOf = async (error: unknown): Promise<unknown[]> => {
  if (error instanceof ResponseBodyError || error instanceof AuthorizationResponseError)
    return [error.error, error.error_description];
  if (error instanceof WWWAuthenticateChallengeError) {
    const body: unknown = await jsonIn(error.response);
    return [`status ${error.status}`, ...oauthErrorIn(body ?? error.cause[0]?.parameters)];
  }
  return chainOf(error).map((link) => {
    if (link instanceof Response) return `status ${link.status} from ${link.url}`;
    // The message of a SyntaxError is left out, because it quotes the text that could not be parsed.
    if (Error.isError(link)) return link.name === 'SyntaxError' ? undefined : link.message;
    const issuer = memberOf(memberOf(link, 'body'), 'issuer');
    return typeof issuer === 'string' ? `the provider's issuer is ${issuer}` : undefined;
  });
};

const maxReasonCharacters = 1_500;

/** Describes a failure for the log. The text includes the provider's own error, with the client secret redacted. */
export const reasonOf = async (error: unknown, clientSecret: string): Promise<string> => {
  const advice = signatureAdvice(error);
  if (advice !== null) return `The provider ${advice}`;
  const details = new Set((await detailsOf(error)).filter((detail) => typeof detail === 'string'));
  return [...details].join(': ').replaceAll(clientSecret, '[redacted]').slice(0, maxReasonCharacters);
};

const maxDescriptionCharacters = 200;

const unreachableCodes = new Set(['OAUTH_TIMEOUT', 'OAUTH_ABORT', 'OAUTH_RESPONSE_IS_NOT_CONFORM']);

/** Whether the provider was unreachable: no connection, no response in time, or a response such as 502. */
const isUnreachable = (error: unknown): boolean =>
  error instanceof ClientError
    ? unreachableCodes.has(error.code ?? '') || isUnreachable(error.cause)
    : Error.isError(error) && error.message === 'fetch failed';

const refused = (detail: string, cause: unknown): SpoolError =>
  new SpoolError('unauthenticated', detail, { cause });

const describeRefusal = (error: AuthorizationResponseError, name: string): string => {
  const description = error.error_description?.slice(0, maxDescriptionCharacters);
  if (error.error === 'invalid_scope') {
    const advice = 'An administrator must check SPOOL_OIDC_SCOPES.';
    return `${name} does not accept the scopes that Spool requests. ${advice} ${description ?? ''}`.trim();
  }
  if (error.error !== 'access_denied')
    return `${name} refused the sign-in: ${description ?? error.error.slice(0, maxDescriptionCharacters)}`;
  // Okta and Auth0 also send `access_denied` if the operator is not assigned to the application.
  return `The sign-in was cancelled or refused at ${name}. ${description ?? ''}`.trim();
};

/** Wraps a provider's error in an error that can be shown to the operator who is signing in. */
export const asProviderFailure = (error: unknown, name: string): SpoolError => {
  if (error instanceof AuthorizationResponseError) return refused(describeRefusal(error, name), error);
  if (error instanceof RejectedClientError) {
    const advice = 'An administrator must check SPOOL_OIDC_CLIENT_ID and SPOOL_OIDC_CLIENT_SECRET.';
    return refused(`${name} does not accept the client of Spool. ${advice}`, error);
  }
  if (error instanceof ResponseBodyError) {
    return refused(`${name} did not accept this sign-in: begin again.`, error);
  }
  if (isUnreachable(error)) return unavailable(`${name} does not respond: try again later.`, error);
  const advice = signatureAdvice(error);
  if (advice !== null) return refused(`${name} ${advice}`, error);
  return refused(`The response of ${name} could not be trusted: begin again.`, error);
};
