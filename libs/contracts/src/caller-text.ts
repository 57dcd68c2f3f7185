/** Names whoever has made a change, alike in every list and sentence. */
import { z } from 'zod';
import type { AuditActor } from './audit.js';

type Actor = Pick<AuditActor, 'type' | 'name'>;

const [ofKey, ofOperator] = ['key:', 'operator:'];

/** The member beside a caller, such as `setByName` beside `setBy`. */
export const callerName = z
  .string()
  .optional()
  .describe(
    'The name of that API key, unless it is revoked. Operators get it, and keys that may read the audit log.',
  );

/** The id of the API key in a caller such as `key:3`; undefined for another caller. */
export const keyIdOf = (by: string): string | undefined =>
  by.startsWith(ofKey) ? by.slice(ofKey.length) : undefined;

/** The actor for a stored caller. The id of a key stands for a name that is unknown. */
export const actorOfCaller = (by: string, keyName?: string): Actor => {
  const id = keyIdOf(by);
  if (id !== undefined) return { type: 'api-key', name: keyName ?? id };
  return by.startsWith(ofOperator)
    ? { type: 'operator', name: by.slice(ofOperator.length) }
    : { type: 'system', name: by };
};

/** Such as "ann", "key deploy" or "Spool". The filter of the audit log takes this text. */
export const describeActor = ({ type, name }: Actor): string => {
  if (type === 'system') return 'Spool';
  return type === 'api-key' ? `key ${name}` : name;
};

/** Names the caller in a member such as `setBy`. */
export const describeCaller = (by: string, keyName?: string): string =>
  describeActor(actorOfCaller(by, keyName));
