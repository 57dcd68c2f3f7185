import { z } from 'zod';
import { paragraphs } from './descriptions.js';
import { isObject } from './json.js';
import { pageOf, paging } from './paging.js';
import { auditAction, route } from './route.js';
import { decimalId, queueName, someOf } from './scalars.js';
import { timeRange, timestampOut } from './time.js';

/** The actor of an action. The id is null for an unknown user who failed to sign in. */
export const auditActor = z.object({
  type: z.enum(['operator', 'api-key', 'system']),
  id: z.string().nullable(),
  name: z.string(),
});
export type AuditActor = z.infer<typeof auditActor>;

/** The target of an action. The id is null for several targets, which `before` or `after` lists. */
export const auditTarget = z.object({
  type: z.enum([
    'queue',
    'task',
    'thread',
    'dead-task-group',
    'schedule',
    'operation',
    'session',
    'api-key',
    'operator',
    'view',
    'deploy',
    'alert-channel',
    'alert-silence',
    'join',
    'schema',
    'database',
  ]),
  id: z.string().nullable(),
});
export type AuditTarget = z.infer<typeof auditTarget>;

/** The word that the console shows before the id of a target. The filter of the log takes it too. */
export const auditTargetLabels: Readonly<Record<AuditTarget['type'], string>> = {
  queue: 'queue',
  task: 'task',
  thread: 'thread',
  'dead-task-group': 'group',
  schedule: 'schedule',
  join: 'join',
  operation: 'operation',
  session: 'session',
  'api-key': 'key',
  operator: 'operator',
  view: 'view',
  deploy: 'deploy',
  'alert-channel': 'channel',
  'alert-silence': 'silence',
  database: 'database',
  schema: 'schema',
};

/** An entry of the audit log, with the changed fields before and after. It holds no payloads and no secrets. */
export const auditEntry = z.object({
  id: decimalId('An audit entry id'),
  at: timestampOut,
  actor: auditActor,
  action: auditAction,
  target: auditTarget,
  queue: queueName.nullable(),
  reason: z.string().nullable(),
  before: z.record(z.string(), z.unknown()).nullable(),
  after: z.record(z.string(), z.unknown()).nullable(),
  /** The `x-request-id` of the call; null for actions of the service itself. */
  requestId: z.string().nullable(),
  address: z.string().nullable(),
});
export type AuditEntry = z.infer<typeof auditEntry>;

/** The name of the API key or the operator that an entry is about, or else the id of its target. */
export const auditTargetName = ({
  target: { type, id },
  actor,
  before,
  after,
}: AuditEntry): string | null => {
  if (type !== 'api-key' && type !== 'operator') return id;
  const member = type === 'operator' ? 'username' : 'name';
  const name = after?.[member] ?? before?.[member];
  if (typeof name === 'string') return name;
  return actor.type === type && actor.id === id ? actor.name : id;
};

/** The task of an operation that was started for a single id, such as a restart in the console; otherwise null. */
export const auditedTaskOf = ({ target, after }: AuditEntry): string | null => {
  const filter = target.type === 'operation' && after?.['filter'];
  const ids = isObject(filter) && filter['ids'];
  return Array.isArray(ids) && ids.length === 1 && typeof ids[0] === 'string' ? ids[0] : null;
};

/** The filter of the audit log. */
export const auditQuery = z.strictObject({
  id: decimalId('An audit entry id').optional().describe('Only the entry with this id.'),
  actor: z
    .string()
    .min(1)
    .max(140)
    .optional()
    .meta({
      description:
        '`operator:NAME`, `key:ID`, `key:NAME` or `system`. The name or id alone works too, and so does `key NAME (ID)`.',
      examples: ['operator:admin'],
    }),
  action: auditAction.optional(),
  actions: someOf(auditAction.options).optional().describe('Several actions, separated by commas.'),
  target: z
    .string()
    .refine(
      (text) => /^.{1,276}$/su.test(text),
      'A target is a name or an id of 1 to 276 characters, such as orders or task:4812.',
    )
    .optional()
    .meta({
      description:
        'A type, a colon and an id, such as `task:4812`. An id or a name alone matches every type. Keys and operators also match by name.',
      examples: ['queue:orders'],
    }),
  ...timeRange,
  ...paging,
});
export type AuditQuery = z.output<typeof auditQuery>;

/** The filter of the changes of queues. */
export const activityQuery = z.strictObject({ queue: queueName.optional(), ...paging });
export type ActivityQuery = z.output<typeof activityQuery>;

/** The routes of the audit log. */
export const auditRoutes = {
  listAudit: route('GET', '/v1/audit', {
    permission: ['admin'],
    summary: 'List the audit log, newest first',
    description: paragraphs(
      'The log has every sign-in, every change by an operator, and every change by an API key that needs the scope `operate` or `admin`. It also has pauses of limit keys by workers, exports of dead tasks, the opening and closing of breakers, changes of the database server, and lost commits. A refused call, or a call that changes nothing, has no entry. An entry commits together with its change.',
      'To see what somebody did, filter by `actor`. If several keys have the name that you give, the filter matches the 20 newest of these keys, including revoked keys.',
      'To see what happened to something, filter by `target`. If you filter by a task, the results include the operations and calls that changed or created the task. If the task’s death caused a hold, they also include the calls that ended that hold. If you filter by a queue, the results include the changes to its tasks, threads and schedules.',
      'A call that acts on several tasks writes a single entry, with the number of tasks and their ids. If an entry concerns several queues, `after.inQueues` lists them.',
      'An entry never has a payload. If the payload of a schedule or a restart has changed, `after` has `payloadChanged: true`. The target of an action such as `limit-key.pause` is the queue, and `before` and `after` name the `limitKey`.',
    ),
    query: auditQuery,
    responses: { 200: pageOf(auditEntry) },
  }),
  listActivity: route('GET', '/v1/activity', {
    permission: ['read'],
    summary: 'List the audit entries about the queues that you can access, newest first',
    description: paragraphs(
      'The list has the changes to your queues and to their tasks, threads and schedules, without IP addresses. An API key sees the actors only if it may read the audit log.',
    ),
    query: activityQuery,
    responses: { 200: pageOf(auditEntry) },
  }),
};
