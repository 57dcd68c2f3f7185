import type { RingCursor } from '@spool/thread-engine';
import { BoundedMap } from '../../shared/collections.js';
import type { WantedTypes } from '../../store/claim/ready-index.js';

const maxStates = 10_000;

/** Where this replica's claims for one queue and one set of types have stopped in the ring of lanes. */
export interface RingState {
  readonly cursor: RingCursor;
  /** Whether the last claim has reached the end of a lane. */
  hasShortLanes: boolean;
}

/** A stored cursor would let the claims for one type use up a key's place for all types. A lost one only ends a round. */
export class RingStates {
  private readonly states = new BoundedMap<string, RingState>(maxStates);

  of(queueId: number, types: WantedTypes | undefined): RingState {
    const key = types === undefined ? String(queueId) : `${queueId} ${types.key}`;
    const state = this.states.get(key) ?? {
      cursor: new Map(),
      hasShortLanes: true,
    };
    this.states.set(key, state);
    return state;
  }
}
