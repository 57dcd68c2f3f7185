/**
 * The tables whose ids or tokens are handed out to callers. After a restore or a failover, their AUTO_INCREMENT is
 * raised, because callers may still hold ids that the database has lost.
 */
export const tablesWithHeldIds: readonly string[] = [
  'operations',
  'alert_silences',
  'joins',
  'tasks',
  'leases',
  'saved_views',
  'deploys',
  'audit_log',
];
