import { buildEndSessionUrl, type Configuration } from 'openid-client';

/** The maximum length of a sign-out URL. Web servers commonly refuse a request line of 8 KiB. */
export const maxAddressCharacters = 8_000;
/** Entra ID shows the error AADSTS90015 for a longer address. */
const maxEntraCharacters = 2_000;

const entraPath = /\/oauth2\/(v2\.0\/)?logout$/;
const oktaPath = /^\/oauth2\/([^/]+\/)?v1\/logout$/;
const cognitoIssuer = /^https:\/\/[^/]*cognito-idp\.[^/]+\.amazonaws\.com\//;

/**
 * Builds the provider's sign-out URL, with the ID token as `id_token_hint` unless that makes the URL too long. Returns
 * null if the provider has no sign-out endpoint, or would show an error for the URL.
 */
export const endSessionAddress = (
  client: Configuration,
  returnTo: string,
  idToken: string | null,
): string | null => {
  const { issuer, end_session_endpoint: endpoint } = client.serverMetadata();
  if (endpoint === undefined) return null;
  // Cognito publishes the standard endpoint, but expects the non-standard parameter `logout_uri`.
  if (cognitoIssuer.test(issuer)) return buildEndSessionUrl(client, { logout_uri: returnTo }).href;
  const parameters = { post_logout_redirect_uri: returnTo };
  const { pathname } = new URL(endpoint);
  if (idToken !== null) {
    const { href } = buildEndSessionUrl(client, { id_token_hint: idToken, ...parameters });
    if (href.length <= (entraPath.test(pathname) ? maxEntraCharacters : maxAddressCharacters)) return href;
  }
  // Okta rejects a sign-out without `id_token_hint`.
  return oktaPath.test(pathname) ? null : buildEndSessionUrl(client, parameters).href;
};
