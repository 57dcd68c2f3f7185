import type { ServerStanding } from '@spool/thread-engine';
import type { Sql } from './pipelined-session.js';

export type Access = 'read' | 'write';

/** Why a replica takes no writes. The reason is a sentence that names no server, because readiness is public. */
export interface WriteRefusal {
  readonly sinceMs: number;
  readonly reason: string;
}

/** `leave`: the replica gives up its server. `change`: it is about to write to the next one. `look`: a look has ended. */
export type GateEvent = 'leave' | 'change' | 'look';

/** Tells a pool which of its connections lead to the server that this replica writes to (ADR 54). */
export interface ServerGate {
  /** Changes whenever the replica leaves a server. A connection is checked once in each epoch. */
  readonly epoch: number;
  /** How many looks have found the replica's own server at the address. */
  readonly confirmations: number;
  /** Whether writes must wait, because the address leads to another server. */
  readonly isPaused: boolean;
  readonly refusal: WriteRefusal | null;
  /** The check for a read uses no table on the replica's own server, so that a locked table holds up no other read. */
  check(sql: Sql, access: Access): Promise<ServerStanding>;
  /** Looks where the address leads now, and changes to that server if it may. */
  follow(): Promise<void>;
  /** Waits for the end of a pause. Throws `unavailable` once the pause has lasted longer than a blip. */
  untilResumed(): Promise<void>;
  /** Notes that a write got no connection to the replica's server, and returns the error for its caller. */
  refuse(standing: Exclude<ServerStanding, 'current'>): Error;
  /** Notes that the replica's own server has refused a write. */
  noteReadOnly(): void;
  noteCommit(marker: Buffer, hasUserChange: boolean): void;
  on(event: GateEvent, listener: () => void): void;
}
