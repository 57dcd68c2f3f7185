import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { isSecureOrigin } from '../config/setting-types.js';
import { sessionCookieName, signInCookieName } from '../shared/credentials.js';

declare module 'fastify' {
  interface FastifyInstance {
    /** False in an installation that browsers reach over HTTPS. */
    allowsLoopbackCookies: boolean;
  }
}

/**
 * Safari discards a `Secure` cookie from `http://127.0.0.1`, and a name with this prefix requires `Secure`. Over plain
 * HTTP on the same machine each cookie therefore has a copy without both. No other request gets a copy or may use one.
 */
const prefix = '__Host-';

/** Even the headers of an untrusted proxy count here, because they can only prevent the copy of a cookie. */
const isBehindHttps = ({ headers }: FastifyRequest): boolean =>
  [headers['x-forwarded-proto'], headers.forwarded, headers.origin].some((value) =>
    /https/i.test(String(value)),
  );

export const isLoopbackHttp = (request: FastifyRequest): boolean =>
  request.server.allowsLoopbackCookies && !isBehindHttps(request) && isSecureOrigin(`http://${request.host}`);

/** Sets a cookie of `credentials.ts`, and its copy where that applies. */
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

/** Lets the copy of a cookie stand in for a missing original, before anything reads the cookies of a request. */
export const useLoopbackCookies = (server: FastifyInstance, publicUrl: string | null): void => {
  server.decorate('allowsLoopbackCookies', publicUrl === null || new URL(publicUrl).protocol === 'http:');
  server.addHook('onRequest', (request, _reply, done) => {
    const { cookie } = request.headers;
    if (cookie !== undefined && isLoopbackHttp(request)) request.headers.cookie = withCopiesRenamed(cookie);
    done();
  });
};
