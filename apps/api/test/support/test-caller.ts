import type { Permission } from '@spool/contracts';
import type { AuditContext, Caller } from '../../src/shared/caller.js';

/** The caller of a key, as the HTTP edge makes it. */
export const testCaller = (permissions: Permission[], queuePatterns: string[] = ['*']): Caller => ({
  name: 'key:test',
  actor: { type: 'api-key', id: 'test', name: 'a test' },
  permissions: new Set(permissions),
  queuePatterns,
  sharesThreads: true,
});

/** The audit context of a caller: calls of workers and producers with a key are not audited. */
export const testAuditContext = (caller: Caller = testCaller(['enqueue', 'work'])): AuditContext => ({
  action: 'task.complete',
  caller,
  requestId: null,
  address: null,
  isAudited: false,
});
