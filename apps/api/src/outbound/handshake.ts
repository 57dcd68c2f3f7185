import type { Duplex } from 'node:stream';

/**
 * Waits for the end of a TLS handshake. Give the socket to its request at once. Node 26 refuses a socket with unread
 * bytes, which can be the server's part of the handshake before this moment, and its session tickets soon after.
 */
export const untilSecure = async (socket: Duplex, signal: AbortSignal): Promise<void> => {
  const giveUp = (): void => void socket.destroy(new Error('No handshake in time.'));
  signal.addEventListener('abort', giveUp);
  await new Promise((resolve, reject) => socket.on('error', reject).once('secureConnect', resolve));
  signal.removeEventListener('abort', giveUp);
};
