import type { IncomingMessage } from 'node:http';
import { Socket } from 'node:net';

/** How long the rest of a refused body is read and discarded. */
const lingerMs = 10_000;

/**
 * Lets a client finish sending a request that was refused early, if the response ends the connection (RFC 9112, section
 * 9.6). Closing at once would reset the connection, and the client would see a broken pipe instead of the refusal.
 */
export const lingerOnClose = (request: IncomingMessage): void => {
  const { socket } = request;
  const close = (): void => Socket.prototype.destroySoon.call(socket);
  // Node calls `destroySoon` after a connection's last response. It has no option to wait, so override the method.
  socket.destroySoon = () => {
    if (request.complete) return close();
    const timer = setTimeout(() => socket.destroy(), lingerMs).unref();
    socket.once('close', () => clearTimeout(timer));
    request.once('end', close).resume();
  };
};
