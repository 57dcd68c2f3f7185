import { z } from 'zod';
import { paragraphs } from './descriptions.js';
import { limits } from './limits.js';
import { queueConfiguration, queueParams, queuePatch } from './queue.js';
import { route } from './route.js';
import { scheduleName, schedulePatch } from './schedule.js';
import { splitUnknown } from './schema-members.js';
import { booleanText } from './task-query.js';

const declarationQuery = z.strictObject({
  replace: booleanText.optional().describe('With true, the settings that you leave out get their defaults.'),
  dryRun: booleanText
    .optional()
    .describe('With true, Spool only compares. To learn whether it would accept the changes, use the check.'),
});
export type DeclarationQuery = z.output<typeof declarationQuery>;

/** A merge drops a member whose value is null, so nothing else would notice that its name is misspelt. */
const queueDeclaration = queuePatch.superRefine((settings, context) => {
  for (const path of splitUnknown(queueConfiguration, settings).unknownPaths.map((one) => one.split('.')))
    context.addIssue({ code: 'unrecognized_keys', keys: path.slice(-1), path: path.slice(0, -1) });
});

/** A setting whose declared value differs from the stored value. */
export const settingChange = z.object({
  path: z.string().describe('A JSON Pointer into the settings, such as `/backoff/initialMs`.'),
  before: z.unknown().optional().describe('The stored value, or the default of a new queue.'),
  after: z.unknown().optional().describe('The declared value. A secret or a payload appears as `(given)`.'),
});
export type SettingChange = z.infer<typeof settingChange>;

/** What a declaration has changed, or what it would change. */
export const declarationResult = z.object({
  outcome: z.enum(['created', 'changed', 'unchanged']),
  changes: z.array(settingChange),
});
export type DeclarationResult = z.infer<typeof declarationResult>;

const description = paragraphs(
  'Spool merges the body into the stored settings, as for a `PATCH`. If no setting differs, it writes neither a version nor an audit entry. The audit log shows any other declaration as a `PUT` or a `PATCH`.',
  'Except for a dry run, you also need the scope `admin`. Spool compares secrets and redacted values only for an admin of every queue. For other callers, each such value counts as a change.',
);

/** The routes behind `declare` of the libraries, and behind the differences that `spool apply` shows. */
export const declarationRoutes = {
  declareQueue: route('PUT', '/v1/queues/:queue/declaration', {
    permission: ['read'],
    action: 'queue.put',
    summary: 'Create a queue, or change the settings that differ',
    description,
    params: queueParams,
    query: declarationQuery,
    body: queueDeclaration,
    responses: { 200: declarationResult },
  }),
  declareSchedule: route('PUT', '/v1/schedules/:name/declaration', {
    permission: ['read'],
    action: 'schedule.put',
    summary: 'Create a schedule, or change the settings that differ',
    description,
    params: z.object({ name: scheduleName }),
    query: declarationQuery,
    body: schedulePatch,
    bodyBytes: limits.taskBodyBytes,
    responses: { 200: declarationResult },
  }),
};
