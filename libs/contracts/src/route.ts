import { z } from 'zod';
import { limits } from './limits.js';
import { paging } from './paging.js';

/** A permission: `enqueue` produces, `work` consumes, `read` reads, `operate` intervenes, `admin` configures. */
export const permission = z.enum(['enqueue', 'work', 'read', 'operate', 'admin']);
export type Permission = z.infer<typeof permission>;

/** An action in the audit log. Every route that changes something names one. */
export const auditAction = z.enum([
  'queue.put',
  'queue.patch',
  'queue.pause',
  'queue.resume',
  'queue.open-breaker',
  'queue.close-breaker',
  'queue.read-push-secret',
  'queue.rotate-push-secret',
  'queue.test-push',
  'queue.delete',
  'queue.purge',
  'limit-key.pause',
  'limit-key.resume',
  'limit-key.set-limits',
  'limit-key.remove-limits',
  'task.enqueue',
  'task.reschedule',
  'task.delete',
  'task.cancel',
  'task.restore',
  'task.move',
  'task.dequeue',
  'task.exchange',
  'task.keepalive',
  'task.log',
  'task.complete',
  'task.fail',
  'task.release',
  'task.take-back',
  'thread.hold',
  'thread.release',
  'thread.resolve',
  'dead-task.restart',
  'dead-task.delete',
  'dead-task.export',
  'dead-task-group.update',
  'schedule.put',
  'schedule.patch',
  'schedule.pause',
  'schedule.resume',
  'schedule.trigger',
  'schedule.backfill',
  'schedule.delete',
  'join.close',
  'join.delete',
  'operation.create',
  'operation.pause',
  'operation.resume',
  'operation.cancel',
  'operation.undo',
  'session.begin',
  'session.refuse',
  'session.end',
  'session.change-password',
  'api-key.create',
  'api-key.rotate',
  'api-key.delete',
  'operator.create',
  'operator.update',
  'operator.delete',
  'view.save',
  'view.delete',
  'deploy.create',
  'alert-channel.put',
  'alert-channel.delete',
  'alert-channel.read-secret',
  'alert-channel.rotate-secret',
  'alert-channel.test',
  'alert-silence.create',
  'alert-silence.delete',
  // Spool writes this action no more, but stored entries have it.
  'schema.raise-floor',
  'database.change-server',
  'database.lose-commits',
]);
export type AuditAction = z.infer<typeof auditAction>;

interface AnyRoute {
  /** With `:name` for each parameter, such as `/v1/tasks/:id`. */
  readonly path: string;
  readonly summary: string;
  /** What a caller must know beyond the summary and the fields, in Markdown. Build it with `paragraphs`. */
  readonly description?: string;
  /** The caller needs one of these permissions; `public` needs no credentials. */
  readonly permission: readonly Permission[] | 'public' | 'signed-in';
  readonly params?: z.ZodType;
  readonly query?: z.ZodType;
  readonly body?: z.ZodType;
  /** The most bytes of a body; small by default. */
  readonly bodyBytes?: number;
  /** Whether a repetition with the same `Idempotency-Key` returns the first response. By default, every change does. */
  readonly takesIdempotencyKey?: boolean;
  /** Whether its resource has a version: as its `ETag`, and for `If-Match` where the route changes it. */
  readonly isVersioned?: true;
  /**
   * The `Location` of a 201 or 202, with `:name` for a parameter of the path or a member of the response. The default is
   * the route's own path, followed by `/:id` for a POST.
   */
  readonly location?: string;
  /** The schema of each successful response by status; null for a response without a body. */
  readonly responses: Readonly<Record<number, z.ZodType | null>>;
}

/** A route that changes nothing. */
export interface ReadingRoute extends AnyRoute {
  readonly method: 'GET';
}

/** A route that changes nothing, and whose request has a body. */
export interface AskingRoute extends AnyRoute {
  readonly method: 'POST';
  readonly action: null;
}

/** A route that changes something, with its action in the audit log. */
export interface ChangingRoute extends AnyRoute {
  readonly method: 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly action: AuditAction;
}

/** One call of the API: its address, permission, and the schemas of its request and responses. */
export type Route = ReadingRoute | AskingRoute | ChangingRoute;

/** Whether a route changes something. */
export const changesSomething = (route: Route): route is ChangingRoute =>
  route.method !== 'GET' && route.action !== null;

/** The most bytes that the body of a request may have. */
export const bodyBytesOf = (called: Route | undefined): number => called?.bodyBytes ?? limits.smallBodyBytes;

/** The HTTP method of a route. */
export type HttpMethod = Route['method'];

/** Declares a route; its type keeps the exact schemas. */
export function route<const Details extends Omit<ReadingRoute, 'method' | 'path'>>(
  method: 'GET',
  path: string,
  details: Details,
): Details & Pick<ReadingRoute, 'method' | 'path'>;
export function route<const Details extends Omit<AskingRoute, 'method' | 'path'>>(
  method: 'POST',
  path: string,
  details: Details,
): Details & Pick<AskingRoute, 'method' | 'path'>;
export function route<const Details extends Omit<ChangingRoute, 'method' | 'path'>>(
  method: ChangingRoute['method'],
  path: string,
  details: Details,
): Details & Pick<ChangingRoute, 'method' | 'path'>;
export function route(method: HttpMethod, path: string, details: object): object {
  const takesIdempotencyKey = 'action' in details && details.action !== null;
  return { method, path, takesIdempotencyKey, ...details };
}

/** A query, or a body, without members. */
export const noMembers = z.strictObject({});
/** The query of a list without filters. */
export const listQuery = z.strictObject(paging);
