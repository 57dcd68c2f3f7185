/** Reaches a host through the proxy of `SPOOL_PUSH_PROXY`. Error messages never contain the proxy's credentials. */
import { request } from 'node:http';
import { isIP, type Socket } from 'node:net';
import { unescape } from 'node:querystring';
import { connect } from 'node:tls';
import { messageOf } from '../shared/error-message.js';
import { type AddressGuard, hostOf, portOf } from './address-guard.js';
import { dial } from './dial.js';
import { untilSecure } from './handshake.js';

export const proxyHeadersOf = ({ username, password }: URL): Record<string, string> =>
  username === '' && password === ''
    ? {}
    : {
        'proxy-authorization': `Basic ${Buffer.from(`${unescape(username)}:${unescape(password)}`).toString('base64')}`,
      };

export const connectToProxy = async (
  proxy: URL,
  guard: AddressGuard,
  signal: AbortSignal,
): Promise<Socket> => {
  const host = hostOf(proxy);
  try {
    const socket = await dial(await guard.resolve(host), portOf(proxy), signal);
    if (proxy.protocol === 'http:') return socket;
    const secured = connect({ socket, host, ...(isIP(host) === 0 && { servername: host }) });
    await untilSecure(secured, signal);
    return secured;
  } catch (error) {
    const cause = messageOf(error);
    throw new Error(`The proxy of SPOOL_PUSH_PROXY cannot be reached: ${cause}`, { cause: error });
  }
};

/** Asks the proxy for a tunnel. The proxy gets the host's name, because proxies filter and resolve names themselves. */
export const openTunnel = (
  socket: Socket,
  { proxy, target }: { readonly proxy: URL; readonly target: URL },
  signal: AbortSignal,
): Promise<Socket> =>
  new Promise((resolve, reject) => {
    const authority = `${target.hostname}:${portOf(target)}`;
    const headers = { host: authority, ...proxyHeadersOf(proxy) };
    const sent = request({ method: 'CONNECT', path: authority, headers, createConnection: () => socket });
    const fail = (message: string): void => {
      socket.destroy();
      reject(new Error(`The proxy of SPOOL_PUSH_PROXY opened no tunnel: ${message}`));
    };
    const giveUp = (): void => fail('it did not respond in time.');
    if (signal.aborted) giveUp();
    signal.addEventListener('abort', giveUp);
    sent.on('error', ({ message }) => fail(message));
    sent.once('connect', ({ statusCode = 0 }) => {
      signal.removeEventListener('abort', giveUp);
      if (statusCode >= 200 && statusCode < 300) resolve(socket);
      else
        fail(
          `it responded with ${statusCode}${statusCode === 407 ? ', so check its user and password' : ''}.`,
        );
    });
    sent.end();
  });
