import { limits, queuePatterns, role, type Role } from '@spool/contracts';
import { z } from 'zod';

/** The role and queues granted to the members of one group at the identity provider. */
export interface GroupGrant {
  readonly role: Role;
  /** Null if the group's entry in `SPOOL_OIDC_ROLES` names no queues. */
  readonly queuePatterns: readonly string[] | null;
}

export type GroupRoles = ReadonlyMap<string, GroupGrant>;

const parseEntry = (entry: string): readonly [group: string, grant: GroupGrant] | null => {
  // Split at the last equals sign, because an LDAP group name contains equals signs too: CN=spool,OU=groups=admin.
  const [, group = '', roleName = '', patterns] = /^(.*)=([^:]*)(?::(.*))?$/s.exec(entry) ?? [];
  const { data } = role.safeParse(roleName.trim());
  if (group.trim() === '' || data === undefined) return null;
  return [group.trim(), { role: data, queuePatterns: patterns?.split(',').map((one) => one.trim()) ?? null }];
};

/**
 * Matches a group name that contains another entry because a semicolon is missing. For example,
 * `a=operator:mail,b=admin` parses as a single group named `a=operator:mail,b`.
 */
const swallowedEntry = new RegExp(String.raw`=\s*(${role.options.join('|')})\s*:.*[,\s]`);

export const groupRoles = z
  .string()
  .transform((value, context): GroupRoles => {
    const parts = value.split(';').filter((part) => part.trim() !== '');
    const entries = parts.map(parseEntry).filter((entry) => entry !== null);
    const roles = new Map(entries);
    if (entries.length < parts.length || entries.length === 0)
      context.addIssue(
        `must be group=role, several separated by semicolons; roles are ${role.options.join(', ')}, and queues may follow as in group=operator:shop-*,mail`,
      );
    else if (roles.size < entries.length) context.addIssue('must not name a group twice');
    for (const [group, grant] of roles)
      if (swallowedEntry.test(group))
        context.addIssue(
          `must separate its entries by semicolons, but one is missing in ${JSON.stringify(group)}`,
        );
      else if (!queuePatterns.nullable().safeParse(grant.queuePatterns).success)
        context.addIssue(
          `must give the group ${JSON.stringify(group)} 1 to ${limits.queuePatterns} queue names after the colon, separated by commas; * stands for any characters`,
        );
    return roles;
  })
  .meta({ range: 'entries of the form `group=role` or `group=role:queue,queue`, separated by semicolons' });
