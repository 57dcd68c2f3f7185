/** Finds the ids of API keys and operators by their names, also after they were deleted. */
import type { Sql } from '../../database/pipelined-session.js';

const selectPresent = {
  'api-key':
    'SELECT /* scan: the few keys */ id FROM api_keys WHERE name IN (?) ORDER BY created_at DESC LIMIT ?',
  operator: 'SELECT /* any order */ id FROM operators WHERE username IN (?) LIMIT ?',
};

const selectDeletedOf = (type: string, member: string): string => `
  SELECT /* scan: the few deletions */ a.target FROM audit_log a FORCE INDEX (audit_log_by_action)
  WHERE a.action = '${type}.delete' AND JSON_UNQUOTE(JSON_EXTRACT(a.before_state, '$.${member}')) IN (?)
  ORDER BY a.at DESC LIMIT ?`;
const selectDeleted = {
  'api-key': selectDeletedOf('api-key', 'name'),
  operator: selectDeletedOf('operator', 'username'),
};

/**
 * Returns the ids of the newest keys or operators with one of these names. A deleted one has no row, so it is found
 * through the audit entry of its deletion. That entry is its last, so it is pruned last.
 */
export const findIdsNamed = async (
  sql: Sql,
  type: keyof typeof selectPresent,
  names: readonly string[],
  most: number,
): Promise<string[]> => {
  if (names.length === 0) return [];
  const [present, deleted] = await Promise.all([
    sql.rows<{ id: string | number }>(selectPresent[type], [names, most]),
    sql.rows<{ target: Buffer }>(selectDeleted[type], [names, most]),
  ]);
  return [
    ...present.map(({ id }) => String(id)),
    ...deleted.map(({ target }) => target.toString('utf8').slice(type.length + 1)),
  ].slice(0, most);
};
