/** How the console and the command line confirm an operation, so that it does no more than its preview said. */
import { counted } from './counts.js';
import { limits } from './limits.js';
import type { OperationPreview } from './operation-preview.js';
import { actionTraits, coversEverything, type OperationAction, unitOf } from './operation.js';
import { problem } from './problem.js';

interface Planned {
  readonly action: OperationAction;
  readonly filter: { readonly q?: string | undefined };
  readonly maxCount?: number | undefined;
}

/** The preview and the creation of an operation read all that the filter selects, so they can outlast other calls. */
export const selectionTimeoutMs = 300_000;

/** Whether the operator must type the count, because a slip would be large and permanent. */
export const needsTypedCount = ({ action, filter }: Planned, count: number): boolean =>
  actionTraits[action].isFinal === true &&
  count > 0 &&
  (coversEverything(filter) || count > limits.untypedCount);

/** A count may be typed as it is shown, or with the separators of another language. */
export const isTypedCount = (typed: string, count: number): boolean =>
  typed.trim().replaceAll(/[,.'\s](?=\d{3})/g, '') === String(count);

/** Says that a previewed count includes tasks that do not match at this moment; null if it includes none. */
export const describeReturning = ({ mayReturn = 0 }: Pick<OperationPreview, 'mayReturn'>): string | null =>
  mayReturn === 0
    ? null
    : `That includes ${counted(mayReturn, 'task that is', 'tasks that are')} running or being retried. Such a task is changed only if it matches when the operation starts.`;

export const describeExcess = (action: OperationAction, maxCount: number): string =>
  `The filter now selects more than the confirmed ${counted(maxCount, unitOf(action))}. Nothing was changed.`;

const issuesOfProblem = problem.pick({ code: true, errors: true });

const exceedsMax = (error: unknown): boolean => {
  const { code, errors = [] } = issuesOfProblem.safeParse(error).data ?? {};
  return code === 'conflict' && errors.length === 1 && errors[0]?.path === '/maxCount';
};

/** Creates an operation. Resolves to null, and changes nothing, if it would select more than its `maxCount`. */
export const createConfirmed = async <Request extends Planned, Created>(
  operations: { create(request: Request, options: { timeoutMs: number }): Promise<Created> },
  request: Request,
): Promise<Created | null> => {
  try {
    return await operations.create(request, { timeoutMs: selectionTimeoutMs });
  } catch (error) {
    if (exceedsMax(error)) return null;
    throw error;
  }
};
