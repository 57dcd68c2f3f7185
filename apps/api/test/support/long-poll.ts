import { LongPollQueues } from '../../src/core/long-poll-queue.js';
import { TypeFilter } from '../../src/core/type-search.js';
import { until } from './eventually.js';
import type { TestSibling } from './spool.js';

/** Waits until this number of callers, of these types or of all, have found no task in a queue and wait for one. */
export const untilWaiting = async (
  { application }: Pick<TestSibling, 'application'>,
  queue: string,
  callers = 1,
  types?: readonly (string | null)[],
): Promise<void> => {
  const filter = types === undefined ? undefined : new TypeFilter(types);
  await until(
    `${callers} callers who wait on ${queue}`,
    () => application.app.get(LongPollQueues).find(queue, filter)?.waitingCount === callers,
  );
};
