/**
 * Lets a read of lanes lock the tasks that it finds, and pass over those that others have locked. The claims of several
 * replicas meet at the front of each lane, and would otherwise read and miss the same tasks again and again.
 */
import type { Condition } from '../sql/statements.js';
import type { WantedTypes } from './ready-index.js';
import { typeCondition } from './ready-steps.js';

/** Which tasks a claim will certainly take if it finds them at the priority that it expects. */
export interface FrontLocks {
  readonly types: WantedTypes | undefined;
  readonly maxPayloadBytes: number;
}

/**
 * The condition that the index entry `m` is not locked by another transaction. The index is read without a lock, and
 * the task is then locked by its primary key, as in every claim. A task that the claim may not take, or whose priority
 * is not `j.priority`, matches without a lock. So the read never runs on through many of them.
 */
export const isLockedIfWanted = (locks: FrontLocks): Condition => {
  const [isOfType, ...types] = locks.types === undefined ? ['TRUE'] : typeCondition(locks.types.list);
  return [
    `IF(m.ready_priority = j.priority AND m.ready_at <= NOW(3) AND m.payload_bytes <= ?
      AND (m.expiry IS NULL OR m.expiry > NOW(3)) AND ${isOfType},
      (SELECT l.id FROM tasks l FORCE INDEX (PRIMARY) WHERE l.id = m.id AND l.ready_at IS NOT NULL
        FOR UPDATE SKIP LOCKED) IS NOT NULL, TRUE)`,
    locks.maxPayloadBytes,
    ...types,
  ];
};
