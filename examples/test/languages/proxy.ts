import { text } from 'node:stream/consumers';
import { afterEach } from '@jest/globals';
import { startHttpProxy } from '@spool/test-bed/support/http-servers.js';

/** `silent` neither passes a call on nor answers it. `lose` passes it on, and breaks the connection instead of answering. */
export type Fault = 'unavailable' | 'lose' | 'silent';

interface ProxyOptions {
  /** Gets the last part of a call's path, such as `keepalive`. */
  readonly faultOf?: (action: string) => Fault | undefined;
  readonly rewrite?: (body: string) => string;
}

const startProxy = (target: string, { faultOf, rewrite = (body) => body }: ProxyOptions) =>
  startHttpProxy(target, async ({ path, response, forward, send }) => {
    const fault = faultOf?.(path.split('/').at(-1) ?? '');
    if (fault === 'silent') return;
    if (fault === 'unavailable') return void response.writeHead(503).end('<h1>No healthy upstream</h1>');
    const reply = await forward();
    const body = rewrite(await text(reply));
    if (fault === 'lose') response.destroy();
    else send(reply, [body]);
  });

/** Returns the function that starts a proxy, which ends after its test. */
export const setUpProxies = (): typeof startProxy => {
  const ends: (() => void)[] = [];
  afterEach(() => {
    for (const end of ends.splice(0)) end();
  });
  return async (target, options) => {
    const proxy = await startProxy(target, options);
    ends.push(proxy.close);
    return proxy;
  };
};
