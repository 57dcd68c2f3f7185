import {
  patternMatches,
  type AuditAction,
  type AuditActor,
  type ChangingRoute,
  hiddenValue,
  type Permission,
  type Role,
  type Route,
} from '@spool/contracts';
import { queueNotFound, SpoolError } from './spool-error.js';

/** The caller of a request with its permissions: an API key, or a signed-in operator. */
export interface Caller {
  /** The name stored in operations and the audit log: `key:<id>`, `operator:<username>` or `system`. */
  readonly name: string;
  readonly actor: AuditActor;
  readonly permissions: ReadonlySet<Permission>;
  /** Queue names in which `*` stands for any characters. */
  readonly queuePatterns: readonly string[];
  /** Whether the caller may use threads that span queues. A task in such a thread can block tasks in other queues. */
  readonly sharesThreads: boolean;
}

/** The caller for background work that the service starts itself. */
export const systemCaller: Caller = {
  name: 'system',
  actor: { type: 'system', id: null, name: 'system' },
  permissions: new Set(),
  queuePatterns: ['*'],
  sharesThreads: true,
};

/** Who has caused a change, by the {@link Caller.name}, and why. */
export interface Cause {
  readonly by: string;
  readonly reason: string | null;
}

export const systemCause: Cause = { by: systemCaller.name, reason: null };

export const causeOf = ({ caller }: AuditContext, reason: string | null = null): Cause => ({
  by: caller.name,
  reason,
});

/** Whether a caller may access a queue. A queue that the caller may not access is reported as not existing. */
export const coversQueue = (caller: Caller, queueName: string): boolean =>
  coversEveryQueue(caller) || caller.queuePatterns.some((pattern) => patternMatches(pattern, queueName));

/** Whether a caller covers every queue, so that no filter is needed. */
export const coversEveryQueue = (caller: Caller): boolean => caller.queuePatterns.includes('*');

/** Whether a caller may see stored payloads and errors. This matters for write calls whose responses contain them. */
export const mayRead = (caller: Caller): boolean => caller.permissions.has('read');

/**
 * Whether a caller may be told that a submitted value equals a stored secret. Only an administrator of all queues may,
 * who has the right to set every such secret anyway.
 */
export const mayCompareSecrets = (caller: Caller): boolean =>
  caller.permissions.has('admin') && coversEveryQueue(caller);

/**
 * Whether the caller may see who made a change. Operators always may. An API key may only if it can also read the audit
 * log, because a username is half of the credentials for a sign-in.
 */
export const seesNames = (caller: Caller): boolean =>
  caller.actor.type === 'operator' || (caller.permissions.has('admin') && coversEveryQueue(caller));

/** The name of whoever made a change, or a placeholder if the caller may not see the name. */
export const shownActorName = ({ type, name }: AuditActor, caller: Caller): string =>
  type === 'system' || seesNames(caller) ? name : hiddenValue;

/** Identifies a request that has an `Idempotency-Key`. */
export interface Idempotency {
  /** A digest of the caller and its key, in hexadecimal. */
  readonly digest: string;
  /**
   * The encryption key for the stored result, which may contain a secret. It is a digest of the credentials and the
   * whole request.
   */
  readonly secret: Buffer;
}

/** A call that changes something, as the audit log records it: the action, its caller and its request. */
export interface AuditContext {
  readonly action: AuditAction;
  readonly caller: Caller;
  readonly requestId: string | null;
  readonly address: string | null;
  /** Whether the call goes into the audit log. Routine calls from producers and workers do not. */
  readonly isAudited: boolean;
  /** The request's `Idempotency-Key`, if it has one and its route takes one. */
  readonly idempotency?: Idempotency;
}

/** The audit log records every change by an operator, and every change that producers and workers may not make. */
const isAudited = ({ permission }: ChangingRoute, { actor }: Caller): boolean =>
  actor.type === 'operator' ||
  typeof permission === 'string' ||
  permission.some((one) => one !== 'enqueue' && one !== 'work');

/** The audit context of a caller's request. */
export const auditContextOf = (
  route: ChangingRoute,
  caller: Caller,
  request: { readonly id: string; readonly address: string },
): AuditContext => ({
  action: route.action,
  caller,
  requestId: request.id,
  address: request.address,
  isAudited: isAudited(route, caller),
});

/** The audit context of a read that is recorded like a change. */
export const auditedRead = (
  action: AuditAction,
  caller: Caller,
  { id, address }: { readonly id: string; readonly address: string },
): AuditContext => ({ action, caller, requestId: id, address, isAudited: true });

/** The audit context of work that the service does by itself. */
export const systemAuditContext = (action: AuditAction): AuditContext => ({
  action,
  caller: systemCaller,
  requestId: null,
  address: null,
  isAudited: true,
});

const checkPermission = (route: Pick<Route, 'permission'>, caller: Caller): void => {
  if (route.permission === 'public' || route.permission === 'signed-in') return;
  if (route.permission.some((permission) => caller.permissions.has(permission))) return;
  const needed = route.permission.map((permission) => `"${permission}"`).join(' or ');
  throw new SpoolError('forbidden', `This needs the permission ${needed}.`);
};

/** Throws `forbidden` unless the caller has a permission that only some requests of a route need. */
export const requirePermission = (caller: Caller, permission: Permission): void =>
  checkPermission({ permission: [permission] }, caller);

const queueOf = (params: unknown): string | undefined => {
  if (typeof params !== 'object' || params === null || !('queue' in params)) return undefined;
  return typeof params.queue === 'string' ? params.queue : undefined;
};

/**
 * Checks that a caller may use a route with these path parameters. Throws `forbidden` if a permission is missing. If
 * the caller may not access the queue, throws `queue_not_found`, or `forbidden` for a PUT.
 */
export const authorize = (route: Route, caller: Caller, params: unknown): void => {
  checkPermission(route, caller);
  const queue = queueOf(params);
  if (queue === undefined || coversQueue(caller, queue)) return;
  if (route.method !== 'PUT') throw queueNotFound(queue);
  throw new SpoolError('forbidden', 'You have no access to a queue with this name.');
};

/**
 * Throws `forbidden` unless the caller may access every queue. The audit log requires this. So does managing keys and
 * operators, because a restricted caller could otherwise create an unrestricted key or operator.
 */
export const requireEveryQueue = (caller: Caller): void => {
  if (coversEveryQueue(caller)) return;
  throw new SpoolError('forbidden', 'This needs an administrator or a key that covers every queue ("*").');
};

/** Throws `forbidden` unless the caller may add or move tasks in threads that span queues. */
export const requireSharedThreads = (caller: Caller): void => {
  if (caller.sharesThreads) return;
  throw new SpoolError(
    'forbidden',
    'This key may not use threads that span queues: leave "threadId" out, use a queue with "threadScope": "queue", ' +
      'or a key with "sharesThreads".',
  );
};

export const permissionsOfRole: Readonly<Record<Role, readonly Permission[]>> = {
  viewer: ['read'],
  operator: ['read', 'operate'],
  admin: ['enqueue', 'work', 'read', 'operate', 'admin'],
};

/** An operator as the session stores it. */
export interface SessionOperator {
  readonly id: string;
  readonly username: string;
  readonly role: Role;
  readonly queuePatterns: readonly string[];
}

export const operatorCaller = ({ id, username, role, queuePatterns }: SessionOperator): Caller => ({
  name: `operator:${username}`,
  actor: { type: 'operator', id, name: username },
  permissions: new Set(permissionsOfRole[role]),
  queuePatterns,
  sharesThreads: true,
});

/** The caller of a sign-in before its credentials are checked. */
export const unverifiedCaller = (username: string): Caller => ({
  name: `operator:${username}`,
  actor: { type: 'operator', id: null, name: username },
  permissions: new Set(),
  queuePatterns: [],
  sharesThreads: false,
});
