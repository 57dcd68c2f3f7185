import { role } from '@spool/contracts';
import type { GroupGrant } from '../../config/group-roles.js';
import type { OperatorRecord } from '../../store/access/operators.js';

type Queues = Pick<OperatorRecord, 'queuePatterns' | 'ownQueuePatterns'>;

export type Rights = Queues & Pick<OperatorRecord, 'role'>;

const everyQueue: Queues = { queuePatterns: ['*'], ownQueuePatterns: null };

/**
 * Computes an operator's rights from the grants of their groups at the identity provider. The result is the highest
 * granted role, on the queues for which that role is granted. A grant without queue patterns uses the patterns that an
 * administrator set for the operator, so it adds no queues. Returns null if there are no grants.
 */
export const rightsOf = (grants: readonly GroupGrant[], before = everyQueue): Rights | null => {
  const highest = role.options.findLast((option) => grants.some((grant) => grant.role === option));
  if (highest === undefined) return null;
  const own = before.ownQueuePatterns ?? before.queuePatterns;
  const lists = grants.filter((grant) => grant.role === highest).map((grant) => grant.queuePatterns);
  if (lists.every((list) => list === null))
    return { role: highest, queuePatterns: own, ownQueuePatterns: null };
  const patterns = new Set(lists.flatMap((list) => list ?? own));
  const queuePatterns = patterns.has('*') ? ['*'] : [...patterns].toSorted();
  return { role: highest, queuePatterns, ownQueuePatterns: own };
};

/** Whether the operator loses a queue pattern. Always false if the new patterns include `*`. */
export const losesQueues = (before: Queues, after: Queues): boolean =>
  !after.queuePatterns.includes('*') &&
  before.queuePatterns.some((pattern) => !after.queuePatterns.includes(pattern));

export const losesRights = (before: OperatorRecord, after: OperatorRecord): boolean =>
  role.options.indexOf(after.role) < role.options.indexOf(before.role) ||
  (before.isEnabled && !after.isEnabled) ||
  losesQueues(before, after);
