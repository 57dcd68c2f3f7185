/** Turns a caller's filter of dead tasks into a selection. A task must match both the fields and the search `q`. */
import { compileDeadFilter, type DeadTaskFilter, enqueueTimesOf } from '@spool/contracts';
import type { Sql } from '../database/pipelined-session.js';
import type { Caller } from '../shared/caller.js';
import { validationFailed } from '../shared/spool-error.js';
import type { DeadTaskSelection } from './dead-task-search.js';
import { visibleQueueIds } from './queues.js';
import { readClock } from './sql.js';
import { threadKeysOf } from './thread-scopes.js';

type Filter = DeadTaskFilter & Pick<DeadTaskSelection, 'ids' | 'joinId'>;
type FlatFilter = Filter & Pick<DeadTaskSelection, 'texts'>;

const bound = (choose: typeof Math.min, left?: number, right?: number): number | undefined =>
  left === undefined || right === undefined ? (left ?? right) : choose(left, right);

/** The filter with the parts of its search as fields. Throws `validation_failed` where the two contradict each other. */
export const flattenSearch = async (sql: Sql, { q, ...fields }: Filter): Promise<FlatFilter> => {
  if (q === undefined) return fields;
  const { values, texts } = compileDeadFilter(q);
  for (const name of ['queue', 'threadId', 'type', 'tag', 'joinId', 'errorType'] as const)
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

/** The selection from the newest death on. Throws `queue_not_found` and `validation_failed`. */
export const deadSelectionOf = async (
  sql: Sql,
  filter: Filter,
  caller: Caller,
): Promise<Omit<DeadTaskSelection, 'rows'>> => {
  const { queue, threadId, ...filters } = await flattenSearch(sql, filter);
  return {
    ...filters,
    queueIds: await visibleQueueIds(sql, caller, queue),
    threadKeys: threadId === undefined ? null : await threadKeysOf(sql, threadId),
    before: null,
  };
};
