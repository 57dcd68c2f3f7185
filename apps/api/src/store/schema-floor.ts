import type { Sql } from '../database/pipelined-session.js';
import { systemAuditContext } from '../shared/caller.js';
import { recordAudit } from './access/audit-log.js';

/**
 * The schema floor that each feature requires. The floor is the timestamp of the migration that every replica must
 * know. Once a feature is in use, replicas on older Spool versions must stop serving, because they would break its
 * rules.
 */
export const floors = {
  lookahead: 1_764_770_000_000,
  push: 1_764_771_000_000,
  encryption: 1_764_782_000_000,
  followUps: 1_764_784_000_000,
  joins: 1_764_785_000_000,
  expiry: 1_764_786_000_000,
  exactNumbers: 1_764_787_000_000,
  erasure: 1_764_788_000_000,
  maxLive: 1_764_789_000_000,
  overrides: 1_764_797_000_000,
} as const;

export type Feature = keyof typeof floors;

const raiseFloor = 'UPDATE schema_floor SET floor = ? WHERE id = 1 AND floor < ?';

/**
 * Raises the schema floor, so that replicas which do not know a feature stop serving (ADR 29). Only the transaction
 * that changes the floor writes an audit entry and a warning.
 */
export const requireReplicasWith = (sql: Sql, feature: Feature): void => {
  const floor = floors[feature];
  sql.changeThen(raiseFloor, [floor, floor], ({ affectedRows }) => {
    if (affectedRows === 0) return;
    recordAudit(sql, systemAuditContext('schema.raise-floor'), {
      target: { type: 'schema', id: null },
      reason: 'This feature was used for the first time. Releases that do not know it can no longer run.',
      after: { feature, floor },
    });
    sql.warnOnCommit({
      message: 'a feature was used for the first time, so releases that do not know it can no longer run',
      fields: { feature, floor },
    });
  });
};
