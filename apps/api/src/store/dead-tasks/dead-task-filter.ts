/**
 * Converts an API filter for dead tasks into a `DeadTaskSelection`, from which the SQL is built. A task must match both
 * the filter's fields and its search string `q`.
 */
import { compileDeadFilter, type DeadTaskFilter, enqueueTimesOf } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { queueNotFound, validationFailed } from '../../shared/spool-error.js';
import type { DeadTaskSelection } from './dead-task-search.js';
import { listQueues, visibleQueueIds } from '../queues/queues.js';
import { readClock } from '../sql/clock.js';
import { threadKeysOf } from '../threads/thread-scopes.js';

type Filter = DeadTaskFilter & Pick<DeadTaskSelection, 'ids' | 'joinId' | 'holdsThread'>;
type FlatFilter = Filter & Pick<DeadTaskSelection, 'texts'>;

const bound = (choose: typeof Math.min, left?: number, right?: number): number | undefined =>
  left === undefined || right === undefined ? (left ?? right) : choose(left, right);

/**
 * Parses the search string `q`, and merges its terms into the filter's fields. Throws `validation_failed` if a term
 * contradicts a field.
 */
export const flattenSearch = async (sql: Sql, { q, ...fields }: Filter): Promise<FlatFilter> => {
  if (q === undefined) return fields;
  const { values, texts } = compileDeadFilter(q);
  for (const name of ['queue', 'threadId', 'type', 'tag', 'limitKey', 'joinId', 'errorType'] as const)
    if (fields[name] !== undefined && values[name] !== undefined && fields[name] !== values[name])
      throw validationFailed([
        { path: '/q', message: `The search contradicts the filter "${name}". Remove one of the two.` },
      ]);
  const { from, to } = enqueueTimesOf(values, await readClock(sql));
  return {
    ...fields,
    ...values,
    texts: texts.length === 0 ? undefined : texts,
    from: bound(Math.max, fields.from, from),
    to: bound(Math.min, fields.to, to),
  };
};

/**
 * Returns the ids of the queues that match both `queue` and `queues`, or null for all queues. Throws `queue_not_found`
 * if a named queue is missing or inaccessible.
 */
export const selectedQueueIds = async (
  sql: Sql,
  caller: Caller,
  { queue, queues }: Pick<DeadTaskFilter, 'queue' | 'queues'>,
): Promise<readonly number[] | null> => {
  const visible = await visibleQueueIds(sql, caller, queue);
  if (queues === undefined) return visible;
  const ids = new Map((await listQueues(sql)).map(({ name, id }) => [name, id]));
  return [...new Set(queues)].flatMap((name) => {
    const id = ids.get(name);
    if (id === undefined || !coversQueue(caller, name)) throw queueNotFound(name);
    return visible === null || visible.includes(id) ? id : [];
  });
};

/**
 * Converts a filter to a selection that starts at the newest death. Throws `queue_not_found` for a missing or
 * inaccessible queue, and `validation_failed` if the search contradicts the filter.
 */
export const deadSelectionOf = async (
  sql: Sql,
  filter: Filter,
  caller: Caller,
): Promise<Omit<DeadTaskSelection, 'rows'>> => {
  const { queue, queues, threadId, ...filters } = await flattenSearch(sql, filter);
  return {
    ...filters,
    queueIds: await selectedQueueIds(sql, caller, { queue, queues }),
    threadKeys: threadId === undefined ? null : await threadKeysOf(sql, threadId),
    before: null,
  };
};
