import { z } from 'zod';
import { describeCaller } from './caller-text.js';

/** Other operations leave out the dead tasks that such an operation has not processed yet. */
export const pendingOperations = z
  .array(
    z.object({
      id: z.string(),
      action: z.string(),
      createdBy: z.string(),
      hidden: z
        .literal(true)
        .optional()
        .describe('Stands for the operations that you may not see. The other fields are then empty.'),
    }),
  )
  .optional();
export type PendingOperation = NonNullable<z.infer<typeof pendingOperations>>[number];

/** Names an operation and whom to ask about it, as a part of a sentence. */
export const describePending = ({ id, action, createdBy, hidden }: PendingOperation): string =>
  hidden === true
    ? 'an operation that you may not see'
    : `operation ${id}, a ${action === 'delete' ? 'deletion' : action} by ${describeCaller(createdBy)}`;
