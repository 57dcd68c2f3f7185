import { type AuditAction, auditQuery, limits, type Operator } from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import { useCheckedChange } from './checked-change.js';
import { client, idOf, useChange, useRead } from './client.js';
import { useLiveList } from './live/live-list.js';
import { administersAll, useSession } from './session.js';

/** API keys, without their secrets. */
export const useApiKeys = () =>
  useLiveList(['api-keys'], (page, options) => client.apiKeys.list(page, options), idOf, { changes: [] });

const keyNamesStaleMs = 60_000;

/**
 * The names of the API keys by their ids. A name that several keys have is followed by the id. Only administrators of all
 * queues may read them.
 */
export const useKeyNames = (): ReadonlyMap<string, string> | undefined => {
  const session = useSession().data;
  return useQuery({
    queryKey: ['api-key-names'],
    queryFn: async ({ signal }) => {
      const keys = await Array.fromAsync(client.apiKeys.list({ limit: limits.listItems }, { signal }));
      const byName = Map.groupBy(keys, ({ name }) => name);
      return new Map(
        keys.map(({ id, name }) => [id, byName.get(name)?.length === 1 ? name : `${name} (${id})`]),
      );
    },
    enabled: session !== undefined && administersAll(session),
    staleTime: keyNamesStaleMs,
    meta: { changes: [] },
  }).data;
};

/** The name of one API key. A revoked key also gets its id if another key has its name. */
export const useKeyName = (id: string, name: string): string => {
  const names = useKeyNames() ?? new Map<string, string>();
  const isTaken = [...names].some(([other, its]) => its === name || its === `${name} (${other})`);
  return names.get(id) ?? (isTaken ? `${name} (${id})` : name);
};

export const useCreateKey = () =>
  useChange((key: Parameters<typeof client.apiKeys.create>[0]) => client.apiKeys.create(key));

/** Replaces the secret of a key. The old secret stays valid for the given milliseconds. */
export const useRotateKey = (id: string) =>
  useChange((overlapMs: number) => client.apiKeys.rotate(id, { overlapMs }));

export const useRevokeKey = (id: string) => useChange(() => client.apiKeys.delete(id));

/** Operators, by name. */
export const useOperators = () =>
  useLiveList(['operators'], (page, options) => client.operators.list(page, options), idOf, { changes: [] });

export const useOperator = (id: string) =>
  useRead(['operators', id], (options) => client.operators.get(id, options), { changes: [] });

export const useCreateOperator = () =>
  useChange((operator: Parameters<typeof client.operators.create>[0]) => client.operators.create(operator));

export const useChangeOperator = (id: string) =>
  useChange((patch: Parameters<typeof client.operators.update>[1]) => client.operators.update(id, patch));

export const useChangeRights = (shown: Operator) =>
  useCheckedChange({
    shown,
    read: () => client.operators.get(shown.id),
    describe: ({ role, queues }) =>
      `The operator now has the role ${role} and the queues ${queues.join(', ')}.`,
    save: (patch: Parameters<typeof client.operators.update>[1]) => client.operators.update(shown.id, patch),
  });

export const useDeleteOperator = (id: string) => useChange(() => client.operators.delete(id));

export interface AuditFilter {
  readonly actor?: string | undefined;
  readonly actions?: readonly AuditAction[] | undefined;
  readonly target?: string | undefined;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
}

/** Reads a page of audit entries. */
export const readAuditPage = (
  filter: AuditFilter,
  page: { readonly limit: number; readonly cursor: string | undefined },
) => client.audit.list({ ...filter, ...page });

/** Audit entries, newest first. */
export const useAudit = (filter: AuditFilter) =>
  useLiveList(['audit', filter], (page, options) => client.audit.list({ ...filter, ...page }, options), idOf);

/** One audit entry, wherever it stands in the log; null if there is none. */
export const useAuditEntry = (id: string) =>
  useRead(
    ['audit-entry', id],
    async (options) =>
      auditQuery.shape.id.safeParse(id).success
        ? ((await client.audit.list({ id }, options)).items[0] ?? null)
        : null,
    { changes: [] },
  );

/** The service searches the audit log for these entries, so they are read seldom. */
const activityIntervalMs = 10_000;

/** The latest changes of one queue, or of all that the operator covers. */
export const useActivity = (limit: number, queue?: string) =>
  useQuery({
    queryKey: ['activity', queue, limit],
    queryFn: ({ signal }) => client.audit.activity({ queue, limit }, { signal }),
    placeholderData: (before, query) => (query?.queryKey[1] === queue ? before : undefined),
    meta: { queue, minIntervalMs: activityIntervalMs },
  });
