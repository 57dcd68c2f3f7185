/** Opens a TCP connection to the first of a host's addresses that accepts it (RFC 8305). */
import type { LookupAddress } from 'node:dns';
import { connect, type Socket } from 'node:net';

const headStartMs = 250;

/** Alternates IPv4 and IPv6 addresses. If one family is unusable, the other is then tried within `headStartMs`. */
const inTurns = (addresses: readonly LookupAddress[]): LookupAddress[] => {
  const firstFamily = addresses[0]?.family;
  const preferred = addresses.filter(({ family }) => family === firstFamily);
  const others = addresses.filter(({ family }) => family !== firstFamily);
  return addresses.flatMap((_, place) =>
    [preferred[place], others[place]].filter((one) => one !== undefined),
  );
};

/**
 * Tries the addresses in order. Each attempt gets a head start, and keeps running when the next attempt begins. Node's
 * `autoSelectFamily` aborts the earlier attempt instead, so a slow handshake would never finish. Rejects with the
 * errors of all addresses, or when the signal fires.
 */
export const dial = (
  addresses: readonly LookupAddress[],
  port: number,
  signal: AbortSignal,
): Promise<Socket> =>
  new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const untried = inTurns(addresses);
    const attempts = new Set<Socket>();
    const errors: string[] = [];
    let timer: NodeJS.Timeout | undefined;
    const end = (): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', giveUp);
      for (const socket of attempts) socket.destroy();
    };
    const giveUp = (): void => {
      end();
      reject(new Error(signal.aborted ? 'No connection in time.' : errors.join('; ')));
    };
    const tryNext = (): void => {
      clearTimeout(timer);
      const next = untried.shift();
      if (next === undefined) return attempts.size === 0 ? giveUp() : undefined;
      const socket = connect({
        host: next.address,
        port,
        noDelay: true,
        keepAlive: true,
        keepAliveInitialDelay: 1_000,
      });
      attempts.add(socket);
      // Never remove this listener. An unhandled error could crash the process before the caller adds its own listener.
      socket.on('error', (error) => {
        if (!attempts.delete(socket)) return;
        errors.push(error.message);
        tryNext();
      });
      socket.once('connect', () => {
        attempts.delete(socket);
        end();
        resolve(socket);
      });
      timer = setTimeout(tryNext, headStartMs);
    };
    signal.addEventListener('abort', giveUp);
    tryNext();
  });
