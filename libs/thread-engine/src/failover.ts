/** Which database server a replica writes to, and what a change of that server requires (ADR 54). */

/**
 * The database server that Spool writes to. `term` is a counter that grows with each change of server, so the primary
 * with the higher term is the more recent one.
 */
export interface Primary {
  readonly server: string;
  readonly term: number;
}

/** What a connection finds at the database's address. */
export interface SeenServer {
  readonly server: string;
  readonly isWritable: boolean;
  /** The primary that is recorded in this server's data; null if no replica has recorded a primary yet. */
  readonly stored: Primary | null;
  /** Whether the server lacks the last commit that this replica has confirmed. */
  readonly lacksCommit: boolean;
}

/**
 * How a Spool replica must treat the database server that it has reached:
 * - `current`: the replica may go on writing there.
 * - `read-only`: the replica may only read there.
 * - `stale`: the server is a former primary that has not replicated from its successor. The replica never writes there.
 * - `new`: the replica must adopt this server as its primary before it writes there.
 */
export type ServerStanding = 'current' | 'read-only' | 'stale' | 'new';

const namesItself = (seen: SeenServer): seen is SeenServer & { readonly stored: Primary } =>
  seen.stored?.server === seen.server;

/** Classifies the server that a connection reached. `own` is the replica's primary, or null if it has none yet. */
export const standingOf = (own: Primary | null, seen: SeenServer): ServerStanding => {
  const isOwn = own?.server === seen.server;
  if (isOwn && namesItself(seen) && seen.stored.term === own.term && !seen.lacksCommit) return 'current';
  if (!seen.isWritable) return 'read-only';
  return own !== null && !isOwn && namesItself(seen) && seen.stored.term <= own.term ? 'stale' : 'new';
};

/**
 * How long a Spool replica waits before it switches to a new database server, in case a load balancer has only
 * misrouted briefly. This wait plus the interval between server checks delays a failover by at most 10 seconds.
 */
export const changeAfterMs = 9_000;

/**
 * Whether the database address may lead to a `new` server only for a moment. If so, the Spool replica must wait before
 * it switches, because a write to a standby cannot be undone. No wait is needed if the replica's current server has
 * been fenced (made read-only), or if another replica has already switched.
 */
export const mayBeBlip = (own: Primary | null, seen: SeenServer, isOwnReadOnly: boolean): boolean => {
  if (namesItself(seen)) return false;
  return own === null ? seen.stored !== null : own.server !== seen.server && !isOwnReadOnly;
};

export interface ServerChange {
  /**
   * - `first`: this is the first server that Spool has used.
   * - `join`: another replica has already switched to this server.
   * - `raise`: the next ids must be raised, because Spool may have issued ids that this server has not seen.
   */
  readonly kind: 'first' | 'join' | 'raise';
  readonly primary: Primary;
}

export const changeTo = (own: Primary | null, seen: SeenServer): ServerChange => {
  const ownTerm = own?.term ?? 0;
  if (namesItself(seen) && seen.stored.term > ownTerm) return { kind: 'join', primary: seen.stored };
  const term = Math.max(ownTerm, seen.stored?.term ?? 0) + 1;
  return { kind: term === 1 ? 'first' : 'raise', primary: { server: seen.server, term } };
};

/**
 * An upper bound on the ids that any installation issues per millisecond. Multiplying the current time by this number
 * gives a 15-digit id, which a double still represents exactly.
 */
const idsPerMs = 100n;
const marginAboveClock = 1_000_000_000_000n;

/**
 * The first id or token after a restore or a failover. The id is derived from the clock, so it also exceeds the ids
 * that were issued after an earlier restore or failover, even if the database has lost all record of them.
 */
export const firstIdAfterLoss = (highestKnownId: bigint, nowMs: number): bigint => {
  const ofClock = BigInt(nowMs) * idsPerMs;
  return ofClock > highestKnownId ? ofClock : highestKnownId + marginAboveClock;
};
