import { once } from 'node:events';
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterEach } from '@jest/globals';

/** `silent` neither passes a call on nor answers it. `lose` passes it on, and breaks the connection instead of answering. */
export type Fault = 'unavailable' | 'lose' | 'silent';

interface ProxyOptions {
  /** Gets the last part of a call's path, such as `keepalive`. */
  readonly faultOf?: (action: string) => Fault | undefined;
  readonly rewrite?: (body: string) => string;
}

const startProxy = async (target: string, { faultOf, rewrite = (body) => body }: ProxyOptions) => {
  const pass = async (incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> => {
    const { method, url = '' } = incoming;
    const fault = faultOf?.(url.split('/').at(-1) ?? '');
    const sent = await text(incoming);
    if (fault === 'silent') return;
    if (fault === 'unavailable') return void outgoing.writeHead(503).end('<h1>No healthy upstream</h1>');
    const { host: _host, 'accept-encoding': _encoding, ...headers } = incoming.headers;
    const upstream = request(target + url, { method, headers, agent: false }).end(sent);
    outgoing.once('close', () => upstream.destroy());
    const [response] = (await once(upstream, 'response')) as [IncomingMessage];
    const body = rewrite(await text(response));
    if (fault === 'lose') outgoing.destroy();
    else
      outgoing
        .writeHead(response.statusCode ?? 502, { 'content-type': response.headers['content-type'] ?? '' })
        .end(body);
  };
  const server = createServer(
    (incoming, outgoing) => void pass(incoming, outgoing).catch(() => outgoing.destroy()),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${port}`,
    goAway: () => server.close().closeAllConnections(),
    comeBack: () => once(server.listen(port, '127.0.0.1'), 'listening'),
  };
};

/** Returns the function that starts a proxy, which ends after its test. */
export const setUpProxies = (): typeof startProxy => {
  const ends: (() => void)[] = [];
  afterEach(() => {
    for (const end of ends.splice(0)) end();
  });
  return async (target, options) => {
    const proxy = await startProxy(target, options);
    ends.push(proxy.goAway);
    return proxy;
  };
};
