import type { Keyed } from '@spool/thread-engine';
import type { FrontLocks } from '../../store/claim/front-locks.js';
import type { Lane, RingPosition } from '../../store/claim/lanes.js';
import type { WantedTypes } from '../../store/claim/ready-index.js';
import type { ReplicaCache } from '../replica/replica-cache.js';
import type { QueueRoom } from './rooms.js';

/** What a claim or a forecast wants from a deal (see `dealing.ts`). */
export interface DealRequest extends QueueRoom {
  readonly cache: ReplicaCache;
  readonly wanted: number;
  readonly types: WantedTypes | undefined;
  /** The limit keys that get no task. */
  readonly refusedKeys?: readonly string[] | undefined;
  /** Tasks that the caller has chosen already. They use up room of their keys, but do not count towards `wanted`. */
  readonly taken: readonly (Keyed & { readonly id: string })[];
  /** The lanes that the caller's transaction has filled. */
  readonly filled: readonly RingPosition[];
  /** If set, the reads of lanes lock the tasks that are certain to be dealt. */
  readonly locks?: FrontLocks | undefined;
  /** Whether the caller's transaction also serves other queues or types. */
  readonly isShared: boolean;
  /** Called before a read that can take long. Throws in a shared transaction. */
  readonly requireOwnTransaction: () => void;
  /** Called with every page of lanes, once the limits of their keys are loaded. */
  readonly onPage?: (lanes: readonly Lane[]) => void;
}
