import { z } from 'zod';
import { route } from './route.js';
import { limits, queueName, taskId, timestampOut } from './scalars.js';

/** The kinds of problems, the most urgent first among those of one severity. */
export const healthProblemKind = z.enum([
  'no-workers',
  'open-breaker',
  'silent-worker',
  'blocked-thread',
  'held-threads',
  'rising-error',
  'late-schedule',
  'falling-behind',
  'long-wait',
  'long-lease',
  'regressed-error',
  'dead-tasks',
  'paused-queue',
]);
export type HealthProblemKind = z.infer<typeof healthProblemKind>;

/** `critical` stops work, `warning` may stop it soon or waits for an operator, `info` is a deliberate state. */
export const healthProblemSeverity = z.enum(['critical', 'warning', 'info']);
export type HealthProblemSeverity = z.infer<typeof healthProblemSeverity>;

/** The object that has a problem. */
export const healthProblemSubject = z.object({
  type: z.enum(['queue', 'thread', 'worker', 'dead-task-group', 'schedule']),
  id: z.string(),
  scope: queueName
    .nullable()
    .meta({ description: 'Of a thread: the queue whose own thread it is; null for the installation.' }),
});

/** Something that needs an operator. */
export const healthProblem = z.object({
  kind: healthProblemKind,
  severity: healthProblemSeverity,
  since: timestampOut.meta({ description: 'When it began.' }),
  queue: queueName,
  subject: healthProblemSubject,
  taskId: taskId
    .nullable()
    .meta({ description: 'A task to begin with; null where no single task stands out.' }),
  message: z.string().meta({ description: 'The problem in a sentence. It can contain names from outside.' }),
  numbers: z.record(z.string(), z.number()).meta({ description: 'The numbers of the sentence, by name.' }),
});
export type HealthProblem = z.infer<typeof healthProblem>;

/** The problems that need an operator now. */
export const healthProblems = z.object({
  items: z.array(healthProblem).max(limits.problems),
  more: z.int().meta({ description: 'How many further problems were found and are not listed.' }),
  complete: z.boolean().meta({
    description:
      'False when the installation has more leases, late schedules or failing error groups than are looked at.',
  }),
  checkedAt: timestampOut,
});
export type HealthProblems = z.infer<typeof healthProblems>;

/** The filter of problems; the default is every queue of the caller. */
export const healthProblemQuery = z.strictObject({ queue: queueName.optional() });
export type HealthProblemQuery = z.output<typeof healthProblemQuery>;

/** The route of problems. */
export const healthProblemRoutes = {
  listProblems: route('GET', '/v1/problems', {
    permission: ['read'],
    summary: 'List what needs an operator, the most urgent first',
    query: healthProblemQuery,
    responses: { 200: healthProblems },
  }),
};
