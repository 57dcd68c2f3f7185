import { useMissingPermission, useSession } from '../../api/session.js';

/** The reason to disable what only an administrator of every queue may do; null for such an administrator. */
export const useMissingAdministration = (): string | null => {
  const missing = useMissingPermission('admin');
  const coversEveryQueue = useSession().data?.queues.includes('*') ?? false;
  return missing ?? (coversEveryQueue ? null : 'This needs an administrator of every queue.');
};
