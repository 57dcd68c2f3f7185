/** Which pages an operator may open. The console offers no way to the others, and the server checks again. */
import type { Session } from '@spool/contracts';
import { administersAll, useSession } from '../../api/session.js';

/** The preview of a bulk action needs the same permission as its start. */
const operates = ({ permissions }: Session): boolean => permissions.includes('operate');

/** Every role may open the pages that are not listed here. */
const conditions: Readonly<Record<string, (session: Session) => boolean>> = {
  '/alerts': administersAll,
  '/audit': administersAll,
  '/settings?part=operators': administersAll,
  '/settings?part=keys': administersAll,
  '/dlq/plan': operates,
  '/operations/plan': operates,
};

/** Returns a function that tells whether the operator may open a page. */
export const useMayOpen = (): ((page: string) => boolean) => {
  const session = useSession().data;
  return (page) => session !== undefined && (conditions[page]?.(session) ?? true);
};
