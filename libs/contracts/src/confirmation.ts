/** How the console and the command line confirm an operation, so that it does no more than its preview said. */
import { counted, formatCount } from './counts.js';
import { limits } from './limits.js';
import type { OperationPreview } from './operation-preview.js';
import { actionTraits, coversEverything, type OperationAction, unitOf } from './operation.js';
import { problem } from './problem.js';
import { compileFilter, enqueueTimesOf } from './search.js';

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

/** Names the limit keys whose tasks an operation would change; null if it knows of none. */
export const describePreviewedKeys = ({ limitKeys }: Pick<OperationPreview, 'limitKeys'>): string | null => {
  if (limitKeys === undefined || limitKeys.count === 0) return null;
  const { count, largest, withoutKey, isAtLeast } = limitKeys;
  const named = largest.slice(0, limits.suggestions);
  const parts = [
    ...named.map((one) => `${one.limitKey} (${formatCount(one.count)})`),
    ...(count > named.length ? [counted(count - named.length, 'more key')] : []),
    ...(withoutKey > 0 ? [`${counted(withoutKey, 'task')} without a key`] : []),
  ];
  return `Limit keys: ${parts.join(', ')}.${isAtLeast ? ' Spool has counted only some of the tasks, so there may be more.' : ''}`;
};

type Time = string | Date;

/** An invalid `to` stays, so that Spool refuses it. */
const earlierOf = <To extends Time>(to: To | undefined, end: string): To | string =>
  to === undefined || new Date(to) > new Date(end) ? end : to;

/** Limits a request to the tasks or threads that its preview showed. */
export const asPreviewed = <Request extends { readonly filter: { readonly to?: Time | undefined } }>(
  request: Request,
  { takenAt, eligible, lastId }: OperationPreview,
) => {
  const filter = { ...request.filter, to: earlierOf(request.filter.to, takenAt) };
  return { ...request, filter, maxCount: eligible, previewedAt: takenAt, lastId };
};

interface DeadTaskList {
  list(query: { limit: number }): AsyncIterable<{ readonly diedAt: string }>;
}

/**
 * Returns the `to` of an export, with which a later deletion leaves out later deaths. It follows the latest death,
 * because no clock of a client is exact enough. It also fixes an age in the search.
 */
export const readExportEnd = async <To extends Time>(
  deadTasks: DeadTaskList,
  { q = '', to }: { readonly q?: string | undefined; readonly to?: To | undefined },
  nowMs: number,
): Promise<To | string | undefined> => {
  for await (const { diedAt } of deadTasks.list({ limit: 1 })) {
    const { to: searchEndMs = Infinity } = enqueueTimesOf(compileFilter(q).values, nowMs);
    return earlierOf(to, new Date(Math.min(Date.parse(diedAt) + 1, searchEndMs)).toISOString());
  }
  return to;
};

export const describeExcess = (action: OperationAction, maxCount: number): string =>
  `The filter now selects more than the confirmed ${counted(maxCount, unitOf(action))}. Nothing was changed.`;

const issuesOfProblem = problem.pick({ code: true, errors: true });

const previewPaths = new Set(['/maxCount', '/previewedAt', '/lastId']);

/** Creates an operation. If it would select more than its preview showed, nothing changes, and it resolves to the reason. */
export const createConfirmed = async <Request extends Planned, Created>(
  operations: { create(request: Request, options: { timeoutMs: number }): Promise<Created> },
  request: Request,
): Promise<Created | string> => {
  try {
    return await operations.create(request, { timeoutMs: selectionTimeoutMs });
  } catch (error) {
    const { code, errors: [issue] = [] } = issuesOfProblem.safeParse(error).data ?? {};
    if (code === 'conflict' && issue !== undefined && previewPaths.has(issue.path)) return issue.message;
    throw error;
  }
};
