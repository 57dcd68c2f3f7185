import type { Socket } from 'node:net';
import type { DatabaseSettings } from './settings.js';

/** The server gives up first, so that statements which wait for a lock do not pile up there. */
export const serverTimeoutSeconds = 20;
/** A server that has vanished closes no connection. */
export const responseTimeoutSeconds = 30;

/** A connection on which each statement commits at once. */
export interface Connection {
  /** True if the driver went on in plain text, because TLS was optional and the server offered none. */
  readonly lacksTls?: boolean;
  query(statement: string): Promise<unknown>;
  end(): Promise<void>;
}

/** Connects a new socket, and signs in. The caller owns the socket, so it can end any wait. */
export type Connect = (settings: DatabaseSettings, socket: Socket) => Promise<Connection>;
