import { describe, expect, it } from '@jest/globals';
import { fastify } from 'fastify';
import { readSessionToken, sessionCookie } from '../shared/credentials.js';
import { setCookie, useLoopbackCookies } from './loopback-cookies.js';

const token = 'a'.repeat(43);

/** The cookies that a response sets, and the token that the service reads from a request with only the copy. */
const exchange = async (headers: Record<string, string>, publicUrl: string | null = null) => {
  const server = fastify();
  useLoopbackCookies(server, publicUrl);
  server.get('/', (request, reply) =>
    setCookie(reply, sessionCookie(token)).send({ token: readSessionToken(request.headers.cookie) }),
  );
  const response = await server.inject({
    url: '/',
    headers: { host: '127.0.0.1:3000', cookie: `theme=dark; spool-session=${token}`, ...headers },
  });
  return { set: [response.headers['set-cookie']].flat(), ...response.json<{ token: string | null }>() };
};

describe('The copy of a cookie without Secure', () => {
  it.each(['127.0.0.1:3000', 'localhost', '[::1]:3000'])(
    'is set and accepted over HTTP at %s',
    async (host) => {
      expect(await exchange({ host })).toEqual({
        set: [sessionCookie(token), `spool-session=${token}; Path=/; HttpOnly; SameSite=Strict`],
        token,
      });
    },
  );

  it.each<[Record<string, string>, string | null]>([
    [{}, 'https://spool.example'],
    [{ host: 'spool.example' }, null],
    [{ host: 'localhost.example' }, null],
    [{ 'x-forwarded-proto': 'https' }, null],
    [{ forwarded: 'proto=https' }, null],
    [{ origin: 'https://localhost' }, null],
  ])('is neither set nor accepted with %j and the public address %s', async (headers, publicUrl) => {
    expect(await exchange(headers, publicUrl)).toEqual({ set: [sessionCookie(token)], token: null });
  });

  it('does not replace the original', async () => {
    const cookie = `spool-session=${'b'.repeat(43)}; __Host-spool-session=${token}`;
    expect((await exchange({ cookie })).token).toBe(token);
  });
});
