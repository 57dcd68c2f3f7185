import { describe, expect, it } from '@jest/globals';
import { Configuration } from 'openid-client';
import { endSessionAddress } from './provider-sign-out.js';

const keycloak = 'https://login.example/realms/shop/protocol/openid-connect/logout';
const entra = 'https://login.example/tenant/oauth2/v2.0/logout';
const okta = 'https://login.example/oauth2/default/v1/logout';
const withoutHint = ['client_id', 'post_logout_redirect_uri'];
const withHint = [...withoutHint, 'id_token_hint'].sort();

const parametersAt = (endpoint: string, tokenLength: number | null, issuer = 'https://login.example') => {
  const client = new Configuration({ issuer, end_session_endpoint: endpoint }, 'spool');
  const idToken = tokenLength === null ? null : 'a'.repeat(tokenLength);
  const address = endSessionAddress(client, 'https://spool.example/sign-in', idToken);
  return address === null ? null : [...new URL(address).searchParams.keys()].sort();
};

describe('The sign-out address', () => {
  it.each([
    [keycloak, 7_800, withHint],
    [keycloak, 8_000, withoutHint],
    [keycloak, null, withoutHint],
    [entra, 1_800, withHint],
    [entra, 2_000, withoutHint],
    [okta, 7_800, withHint],
    [okta, 8_000, null],
    [okta, null, null],
  ])('at %s with a token of %s characters has %j', (endpoint, tokenLength, parameters) => {
    expect(parametersAt(endpoint, tokenLength)).toEqual(parameters);
  });

  it('has the parameter of Cognito for its user pools', () => {
    const issuer = 'https://cognito-idp.eu-west-1.amazonaws.com/pool';
    expect(parametersAt('https://login.example/logout', 900, issuer)).toEqual(['client_id', 'logout_uri']);
  });
});
