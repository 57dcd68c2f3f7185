import { z } from 'zod';
import { limits } from './limits.js';
import { problemCode } from './problem.js';
import { taskId } from './scalars.js';

/** The outcome of a settled attempt. */
export const settledOutcome = z.enum(['completed', 'retrying', 'dead', 'cancelled']);
export type SettledOutcome = z.infer<typeof settledOutcome>;

/** An item of a batch that was refused. */
export const itemRefusal = z.object({
  id: taskId,
  status: z.literal('error'),
  code: problemCode,
  detail: z.string(),
  outcome: settledOutcome.optional(),
  newId: taskId.optional(),
});
export type ItemRefusal = z.infer<typeof itemRefusal>;

/** The response of a batch: one result per item, in request order. */
export const resultsOf = <Result extends z.ZodType>(result: Result) =>
  z.object({ results: z.array(z.union([result, itemRefusal])) });

/** The ids of the tasks that a batch is about. */
export const taskIds = z.strictObject({ ids: z.array(taskId).min(1).max(limits.batchItems) });

/** The result of a deletion; `promoted` is the new head of the thread after the whole batch. */
export const deleteResult = z.object({ id: taskId, status: z.literal('ok'), promoted: taskId.optional() });
export type DeleteResult = z.infer<typeof deleteResult>;
