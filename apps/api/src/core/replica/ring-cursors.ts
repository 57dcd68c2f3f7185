import type { RingCursor } from '@spool/thread-engine';
import { BoundedMap } from '../../shared/collections.js';
import type { WantedTypes } from '../../store/claim/ready-index.js';

const maxCursors = 10_000;

/**
 * Where this replica's claims have stopped in the ring of lanes, for each queue and set of types. A stored cursor would
 * let the claims for one type use up a key's place for all types. A lost one only ends a round.
 */
export class RingCursors {
  private readonly cursors = new BoundedMap<string, RingCursor>(maxCursors);

  of(queueId: number, types: WantedTypes | undefined): RingCursor {
    const key = types === undefined ? String(queueId) : `${queueId} ${types.key}`;
    const cursor: RingCursor = this.cursors.get(key) ?? new Map();
    this.cursors.set(key, cursor);
    return cursor;
  }
}
