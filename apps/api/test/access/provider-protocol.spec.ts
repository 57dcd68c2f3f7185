import { once } from 'node:events';
import { setGlobalProxyFromEnv } from 'node:http';
import { createSecureServer } from 'node:http2';
import tls from 'node:tls';
import { gzipSync } from 'node:zlib';
import { afterEach, expect, it, jest } from '@jest/globals';
import { pino } from 'pino';
import { makeCertificate } from '@spool/test-bed/support/certificates.js';
import { startHttpServer } from '@spool/test-bed/support/http-servers.js';
import { IdentityProvider } from '../../src/features/access/identity-provider.js';
import { providerFetch } from '../../src/features/access/provider-fetch.js';

const cleanUps: (() => unknown)[] = [];

afterEach(() => {
  jest.restoreAllMocks();
  for (const cleanUp of cleanUps.splice(0)) cleanUp();
});

it('calls an identity provider over HTTP/1.1, although it offers HTTP/2', async () => {
  const pair = await makeCertificate();
  const { connect } = tls;
  jest.spyOn(tls, 'connect').mockImplementation((options) => connect({ ...options, ca: pair.cert }));

  const server = createSecureServer({ allowHTTP1: true, ...pair });
  server.on('connection', (socket) => cleanUps.push(() => socket.destroy()));
  cleanUps.push(() => server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const issuer = `https://localhost:${server.address().port}`;
  server.on('request', ({ httpVersion }, response) =>
    response
      .writeHead(200, { 'content-type': 'application/json' })
      .end(JSON.stringify({ issuer, authorization_endpoint: `${issuer}/over/${httpVersion}` })),
  );

  const config = {
    oidcIssuer: issuer,
    oidcClientId: 'spool',
    oidcClientSecret: 'secret',
    oidcScopes: 'openid',
    publicUrl: 'https://spool.example',
  };
  const { address } = await new IdentityProvider(config, pino({ enabled: false })).begin();
  expect(new URL(address).pathname).toBe('/over/1.1');
});

const serve = async (handle) => {
  const server = await startHttpServer(handle);
  cleanUps.push(server.close);
  return server;
};
const get = { method: 'GET', headers: {}, body: undefined, redirect: 'manual' } as const;

it('posts a form to a provider through the proxy of the environment', async () => {
  const provider = await serve(({ response }) => response.end('direct'));
  const proxy = await serve(({ path, body, response }) => response.end(`${path} ${body.toString()}`));
  cleanUps.push(setGlobalProxyFromEnv({ HTTP_PROXY: proxy.url }));
  const post = { ...get, method: 'POST', body: new URLSearchParams({ code: 'a b' }) };
  const response = await providerFetch(`${provider.url}/token`, post);
  expect(await response.text()).toBe(`${provider.url}/token code=a+b`);
});

it('reads a document that a provider has compressed', async () => {
  const { url } = await serve(({ response }) =>
    response.writeHead(200, { 'content-encoding': 'gzip' }).end(gzipSync('{}')),
  );
  const response = await providerFetch(url, get);
  expect([response.url, await response.json()]).toEqual([url, {}]);
});

it.each(['head', 'body'])('gives up on a provider that withholds the %s', async (part) => {
  const controller = new AbortController();
  const abort = () => controller.abort('late');
  const { url } = await serve(({ response }) =>
    part === 'head' ? abort() : response.write('{', () => setImmediate(abort)),
  );
  await expect(providerFetch(url, { ...get, signal: controller.signal })).rejects.toBe('late');
});
