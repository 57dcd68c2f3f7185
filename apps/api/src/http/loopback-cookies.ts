import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { isSecureOrigin } from '../config/setting-types.js';
import { sessionCookieName, signInCookieName } from '../shared/credentials.js';

declare module 'fastify' {
  interface FastifyInstance {
    /** Whether cookies may get a non-`Secure` copy for HTTP on loopback. False if the public URL uses HTTPS. */
    allowsLoopbackCookies: boolean;
  }
}

/**
 * Cookies with this prefix must be `Secure`, but Safari discards `Secure` cookies from `http://127.0.0.1`. So for plain
 * HTTP on loopback, Spool also sets a copy of each cookie without the prefix and without `Secure`. The copy is neither
 * set nor accepted for any other request.
 */
const prefix = '__Host-';

/**
 * Whether the headers suggest that the browser uses HTTPS. They are trusted from any sender, because a forged header
 * can only turn off the non-`Secure` copy of a cookie.
 */
const isBehindHttps = ({ headers }: FastifyRequest): boolean =>
  [headers['x-forwarded-proto'], headers.forwarded, headers.origin].some((value) =>
    /https/i.test(String(value)),
  );

export const isLoopbackHttp = (request: FastifyRequest): boolean =>
  request.server.allowsLoopbackCookies && !isBehindHttps(request) && isSecureOrigin(`http://${request.host}`);

/** Sets a cookie from `credentials.ts`. For plain HTTP on loopback, also sets a copy without `Secure`. */
export const setCookie = (reply: FastifyReply, cookie: string): FastifyReply => {
  reply.header('set-cookie', cookie);
  if (!isLoopbackHttp(reply.request)) return reply;
  return reply.header('set-cookie', cookie.slice(prefix.length).replace('; Secure', ''));
};

const withCopiesRenamed = (header: string): string => {
  const pairs = header.split(';').map((pair) => pair.trim());
  const missing = [sessionCookieName, signInCookieName].filter(
    (name) => !pairs.some((pair) => pair.startsWith(`${name}=`)),
  );
  const standsIn = (pair: string): boolean =>
    missing.some((name) => `${prefix}${pair}`.startsWith(`${name}=`));
  return pairs.map((pair) => (standsIn(pair) ? `${prefix}${pair}` : pair)).join('; ');
};

/**
 * Adds a request hook for plain HTTP on loopback. If a `__Host-` cookie is missing, the hook uses that cookie's
 * unprefixed, non-`Secure` copy in its place.
 */
export const useLoopbackCookies = (server: FastifyInstance, publicUrl: string | null): void => {
  server.decorate('allowsLoopbackCookies', publicUrl === null || new URL(publicUrl).protocol === 'http:');
  server.addHook('onRequest', (request, _reply, done) => {
    const { cookie } = request.headers;
    if (cookie !== undefined && isLoopbackHttp(request)) request.headers.cookie = withCopiesRenamed(cookie);
    done();
  });
};
