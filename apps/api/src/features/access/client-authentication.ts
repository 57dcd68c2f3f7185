import { type ClientAuth, ClientSecretPost, type ServerMetadata } from 'openid-client';
import { isClientRejection, reasonOf, RejectedClientError } from './provider-errors.js';

/**
 * Replaces `openid-client`'s Basic authentication, which also percent-encodes `-`, `_` and `.`. Providers that do not
 * decode the header reject that encoding.
 */
const clientSecretBasic =
  (secret: string): ClientAuth =>
  (_server, { client_id: id }, _body, headers) =>
    headers.set('authorization', `Basic ${btoa(`${encodeURIComponent(id)}:${encodeURIComponent(secret)}`)}`);

const methods = { client_secret_basic: clientSecretBasic, client_secret_post: ClientSecretPost };

type Method = keyof typeof methods;

/** Prefers to send the secret in the form body, because providers differ in how they decode a Basic header. */
const listedMethod = ({ token_endpoint_auth_methods_supported: listed = [] }: ServerMetadata): Method =>
  listed.includes('client_secret_post') ? 'client_secret_post' : 'client_secret_basic';

/**
 * Finds out by trial whether the provider wants the client secret in a Basic header or in the form body. Its metadata
 * may list both methods, but Hydra, Authelia and others accept only the one that the client was registered with.
 */
export class ClientAuthentication {
  private accepted: Method | null = null;

  /**
   * Runs a token request. If the provider rejects the client, the authorization code is still valid, so the request is
   * retried with the other authentication method. Throws {@link RejectedClientError} if both methods are rejected.
   */
  async attempt<Result>(secret: string, request: (auth: ClientAuth) => Promise<Result>): Promise<Result> {
    const rejections: string[] = [];
    const sent: Method[] = [];
    const auth: ClientAuth = (server, ...rest) => {
      const other = sent[0] === 'client_secret_post' ? 'client_secret_basic' : 'client_secret_post';
      const method = sent.length === 0 ? (this.accepted ?? listedMethod(server)) : other;
      sent.push(method);
      // Remember the method before the outcome is known. Some providers invalidate the authorization code on the
      // rejected first request, so the retry fails even with the right method. The next sign-in then starts with that
      // method.
      this.accepted = method;
      methods[method](secret)(server, ...rest);
    };
    while (rejections.length < Object.keys(methods).length) {
      try {
        return await request(auth);
      } catch (error) {
        if (sent.length === rejections.length || !isClientRejection(error)) throw error;
        rejections.push(`${sent.at(-1)}: ${await reasonOf(error, secret)}`);
      }
    }
    this.accepted = null;
    throw new RejectedClientError(rejections.join('; '));
  }
}
