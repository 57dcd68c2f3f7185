import { z } from 'zod';
import { paragraphs } from './descriptions.js';
import { limits } from './limits.js';
import { noMembers, route } from './route.js';
import { leaseToken } from './scalars.js';
import { taskParams } from './task-routes.js';
import { timestampOut } from './time.js';

/** The severity of a line in a task's log. */
export const logLevel = z.enum(['debug', 'info', 'warn', 'error']);
export type LogLevel = z.infer<typeof logLevel>;

/** A line that a worker adds to the log of its task. */
export const newLogLine = z.strictObject({
  message: z.string().describe(`The text of the line. Spool cuts it off after ${limits.logLineBytes} bytes.`),
  level: logLevel.default('info'),
});
export type NewLogLine = z.output<typeof newLogLine>;

/** Lines for the log of a leased task (R12). */
export const newLogLines = z.strictObject({
  leaseToken,
  lines: z.array(newLogLine).min(1).max(limits.logLinesPerCall),
});
export type NewLogLines = z.output<typeof newLogLines>;

/** A line of a task's log; `at` is the time of its arrival. */
export const logLine = z.object({ at: timestampOut, attempt: z.int(), level: logLevel, message: z.string() });
export type LogLine = z.infer<typeof logLine>;

/** The latest lines of all attempts of a task, oldest first. */
export const taskLog = z.object({
  lines: z.array(logLine),
  dropped: z.int().describe('How many older lines Spool has dropped, because the log was full.'),
});
export type TaskLog = z.infer<typeof taskLog>;

/** The routes of the logs of tasks. */
export const taskLogRoutes = {
  appendTaskLog: route('POST', '/v1/tasks/:id/logs', {
    permission: ['work'],
    action: 'task.log',
    takesIdempotencyKey: false,
    summary: 'Add lines to the log of a running task',
    description: paragraphs(
      'The call needs the current lease token, so send your last lines before you complete, fail or release the task.',
      'Spool does not redact log lines, so keep secrets out of them. Spool deletes the log together with the task.',
    ),
    params: taskParams,
    query: noMembers,
    body: newLogLines,
    bodyBytes: limits.itemBodyBytes,
    responses: { 204: null },
  }),
  getTaskLog: route('GET', '/v1/tasks/:id/logs', {
    permission: ['read'],
    summary: 'Get the log of a task',
    params: taskParams,
    query: noMembers,
    responses: { 200: taskLog },
  }),
};
