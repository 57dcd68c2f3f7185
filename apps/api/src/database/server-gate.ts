import type { ServerStanding } from '@spool/thread-engine';
import type { Sql } from './pipelined-session.js';

export type Access = 'read' | 'write';

/** Why a replica refuses writes. `reason` must not name a server, because the readiness endpoint is public. */
export interface WriteRefusal {
  readonly sinceMs: number;
  readonly reason: string;
}

/**
 * `leave`: the replica stops using its database server. `change`: the replica is about to write to a new server.
 * `look`: the replica has finished a check of where the database's address leads.
 */
export type GateEvent = 'leave' | 'change' | 'look';

/**
 * Tells a pool which of its connections lead to the server that this replica writes to (ADR 54). After a failover, the
 * database's address leads to another server. `features/failover/primary-server.ts` implements the gate.
 */
export interface ServerGate {
  /**
   * A number that changes whenever the replica stops using a database server. After each change, every connection must
   * be checked once more.
   */
  readonly epoch: number;
  /** How many checks have found that the database's address still leads to the server that this replica writes to. */
  readonly confirmations: number;
  /** Whether writes must wait, because the address leads to another server. */
  readonly isPaused: boolean;
  readonly refusal: WriteRefusal | null;
  /** Whether a read-only server must get no commit, even from a user who has the privilege to write there. */
  readonly obeysReadOnly: boolean;
  /**
   * Finds out which server a session is connected to. If `access` is `read` and the server is the one that this replica
   * writes to, the check queries no table. Otherwise a lock on that table would block all reads.
   */
  check(sql: Sql, access: Access): Promise<ServerStanding>;
  /** Checks where the address leads, and switches to that server if the switch is allowed. */
  follow(): Promise<void>;
  /** Waits until writes are no longer paused. Throws `unavailable` if the pause lasts longer than a moment. */
  untilResumed(): Promise<void>;
  /** Records that a write could not get a connection to the current server. Returns the error to throw. */
  refuse(standing: Exclude<ServerStanding, 'current'>): Error;
  /** Records that the current server has refused a write because it is read-only. */
  noteReadOnly(): void;
  noteCommit(marker: Buffer, hasUserChange: boolean): void;
  on(event: GateEvent, listener: () => void): void;
}
