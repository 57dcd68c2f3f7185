/** Callers may still hold ids and tokens that these tables issued after a backup, or on another server. */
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
