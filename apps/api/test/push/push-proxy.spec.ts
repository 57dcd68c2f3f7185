// @nightly It starts many programs.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, request } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { connect } from 'node:net';
import path from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { setUpProcesses } from '@spool/test-bed/support/replicas.js';
import { forAllTests, freshName, setUpSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool();
const startProcess = setUpProcesses(spool);
const folder = setUpFolder();
const inFolder = (name: string): string => path.join(folder(), name);
const credentials = 'spool:p%40ss-word';

beforeAll(async () => {
  const command = 'req -x509 -days 2 -nodes -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -subj /CN=shop';
  const files = ['-keyout', inFolder('key'), '-out', inFolder('cert')];
  await promisify(execFile)('openssl', [
    ...command.split(' '),
    '-addext',
    'subjectAltName=DNS:localhost,IP:127.0.0.1',
    ...files,
  ]);
});

const listen = async (server) => {
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return server.address().port;
};

/** A proxy, plain and with TLS, that sends every request to one of the two receivers here. */
const network = forAllTests(
  async () => {
    const tls = { key: await readFile(inFolder('key')), cert: await readFile(inFolder('cert')) };
    const echo = ({ url, headers }, response) =>
      response.end(`${headers.host} ${url.split('?')[0]} ${headers['proxy-authorization'] ?? 'only'}`);
    const [plain, secure] = [await listen(createServer(echo)), await listen(createSecureServer(tls, echo))];
    const asked: string[] = [];
    const admits = ({ method, url, headers }) =>
      headers['proxy-authorization'] === `Basic ${btoa(decodeURIComponent(credentials))}` &&
      asked.push(`${method} ${url}`);
    const forward = (given, response) => {
      if (!admits(given)) return response.writeHead(407).end();
      const { 'proxy-authorization': _, ...headers } = given.headers;
      const options = {
        host: '127.0.0.1',
        port: plain,
        method: 'POST',
        path: new URL(given.url).pathname,
        headers,
      };
      return given.pipe(request(options, (answer) => answer.pipe(response)));
    };
    const tunnel = (given, socket) => {
      socket.on('error', () => undefined);
      if (!admits(given)) return socket.end('HTTP/1.1 407 Who?\r\n\r\n');
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      return socket.pipe(connect(secure, '127.0.0.1').on('error', () => undefined)).pipe(socket);
    };
    const http = await listen(createServer(forward).on('connect', tunnel));
    const https = await listen(createSecureServer(tls, forward).on('connect', tunnel));
    return { asked, plain, secure, ports: { http, https } };
  },
  () => Promise.resolve(),
);

const startBehind = async (proxy: string, more = {}) => {
  const allowed = { SPOOL_PUSH_ALLOW: '127.0.0.0/8,::1', NODE_EXTRA_CA_CERTS: inFolder('cert') };
  const { call } = await startProcess({ environment: { SPOOL_PUSH_PROXY: proxy, ...allowed, ...more } });
  const put = (url: string, queue = freshName('proxied')) =>
    call('PUT', `/v1/queues/${queue}`, { push: { url } });
  const test = async (url: string) => {
    const name = freshName('proxied');
    await put(url, name);
    const { body } = await call('POST', `/v1/queues/${name}/push/test`, {});
    await call('DELETE', `/v1/queues/${name}`);
    return body.error?.message ?? body.body;
  };
  return { call, put, test };
};

describe('With SPOOL_PUSH_PROXY', () => {
  it.each(['http', 'https'])(
    'pushes and alerts go through an %s proxy, which alone gets its password',
    async (scheme) => {
      const { asked, ports } = network();
      const [plain, secure] = [`localhost:${network().plain}`, `localhost:${network().secure}`];
      const misnamed = `127.0.0.2:${network().secure}`;
      const { call, test } = await startBehind(`${scheme}://${credentials}@127.0.0.1:${ports[scheme]}`);
      asked.length = 0;
      expect(await test(`http://${plain}/tasks?a=b`)).toBe(`${plain} /tasks only`);
      expect(await test(`https://${secure}/tasks?a=b`)).toBe(`${secure} /tasks only`);
      expect(await test(`https://${misnamed}/`)).toMatch(/does not match certificate/);
      await call('PUT', '/v1/alert-channels/chat', {
        type: 'slack',
        url: `https://${secure}/hook`,
        queues: ['none'],
      });
      expect((await call('POST', '/v1/alert-channels/chat/test')).body).toEqual({
        delivered: true,
        error: null,
      });
      expect(asked).toEqual([
        `POST http://${plain}/tasks?a=b`,
        ...[secure, misnamed, secure].map((host) => `CONNECT ${host}`),
      ]);
    },
  );

  it('the list of allowed addresses still applies, a wrong password is named, and listed hosts are reached directly', async () => {
    const { asked, ports, secure } = network();
    const { put, test } = await startBehind(`http://spool:wrong@127.0.0.1:${ports.http}`, {
      SPOOL_PUSH_ALLOW: '127.0.0.1,::1',
      SPOOL_PUSH_NO_PROXY: '127.0.0.0/8',
    });
    asked.length = 0;
    expect((await put(`https://127.0.0.2:${secure}/`)).body.detail).toContain('is not in SPOOL_PUSH_ALLOW');
    expect(await test(`https://localhost:${secure}/`)).toMatch(
      /^The proxy .* 407, so check its user and password\.$/,
    );
    expect(await test(`https://127.0.0.1:${secure}/direct`)).toBe(`127.0.0.1:${secure} /direct only`);
    expect(asked).toEqual([]);
  });
});
