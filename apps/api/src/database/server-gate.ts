import type { ServerStanding } from '@spool/thread-engine';
import type { Sql } from './pipelined-session.js';

/** Tells a pool which of its connections lead to the server that this replica writes to (ADR 54). */
export interface ServerGate {
  /** Changes whenever the replica leaves a server. A connection is checked once in each epoch. */
  readonly epoch: number;
  check(sql: Sql): Promise<ServerStanding>;
  /** Looks where the address leads now, and changes to that server if it may. */
  follow(): Promise<void>;
  noteCommit(marker: Buffer): void;
  onLeave(listener: () => void): void;
}
