import { once } from 'node:events';
import { createSecureServer, constants } from 'node:http2';
import { buffer } from 'node:stream/consumers';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { expect, it } from '@jest/globals';
import { makeCertificate } from '@spool/test-bed/support/certificates.js';
import { forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { SpoolClient } from '../../src/index.js';

const spool = setUpSpool();

/** A gateway with HTTP/2. Spool gets every request, but the first of each enqueue ends with GOAWAY and no response. */
const gateway = forAllTests(
  async () => {
    const certificate = await makeCertificate();
    const trusted = getCACertificates();
    setDefaultCACertificates([certificate.cert]);
    const seen = new Set<string>();
    const server = createSecureServer(certificate, async (request, response) => {
      const body = String(await buffer(request));
      const headers = Object.entries(request.headers).filter(([name]) => !name.startsWith(':'));
      const answer = await fetch(spool.url + request.url, { method: 'POST', headers, body });
      const text = await answer.text();
      const { session } = request.stream;
      if (seen.has(body)) response.writeHead(answer.status, { 'content-type': 'application/json' }).end(text);
      else {
        session.goaway(constants.NGHTTP2_NO_ERROR);
        session.destroy();
      }
      seen.add(body);
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    return { server, trusted, url: `https://127.0.0.1:${server.address().port}` };
  },
  async ({ server, trusted }) => {
    setDefaultCACertificates(trusted);
    server.close();
  },
);

it('An enqueue with fetch that meets a GOAWAY stores its task once', async () => {
  const calls = new TaskCalls(spool.call);
  const queue = await calls.makeQueue();
  const { tasks } = new SpoolClient({ url: gateway().url, apiKey: spool.apiKey, fetch });
  await tasks.enqueue(queue, { payload: 1 });
  await tasks.enqueueBatch(queue, [{ payload: 2 }, { payload: 3 }]);
  expect((await calls.dequeue(queue, { max: 10 })).map(({ payload }) => payload)).toEqual([1, 2, 3]);
});
