import { z } from 'zod';
import { taskId } from './scalars.js';
import { taskSummary } from './task.js';

/** One task of a chain. */
export const chainStep = z.object({
  id: taskId,
  origin: z
    .object({ id: taskId, kind: z.enum(['follow-up', 'restart', 'forward']) })
    .optional()
    .describe('The step that led to this step, and how. The first step has no origin.'),
  task: taskSummary
    .pick({
      queue: true,
      type: true,
      state: true,
      phase: true,
      attempt: true,
      scheduledAt: true,
      expired: true,
      limitKey: true,
    })
    .optional()
    .describe('Missing if Spool no longer stores the task, or if you cannot access its queue.'),
  continues: z
    .boolean()
    .optional()
    .describe('True if the chain is cut at this step because of its size. The chain of this step has more.'),
});
export type ChainStep = z.infer<typeof chainStep>;

/** The tasks that follow-ups, restarts and forwards connect with a task. */
export const taskChain = z.object({
  steps: z.array(chainStep).describe('Each step is followed by the steps that came from it.'),
});
export type TaskChain = z.infer<typeof taskChain>;
