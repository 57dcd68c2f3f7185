import {
  compileFilter,
  formatFilter,
  isPartOfGroups,
  limitKey,
  parseFilter,
  tag,
  threadId,
} from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import { client } from './client.js';

/** The filters that find the tasks of which `word` is the thread, the tag or the limit key. */
const filtersOf = (word: string) => [
  ...(threadId.safeParse(word).success ? [{ threadId: word }] : []),
  ...(tag.safeParse(word).success ? [{ tag: word }] : []),
  ...(limitKey.safeParse(word).success ? [{ q: formatFilter([{ key: 'key', value: word }]) }] : []),
];

/**
 * Whether only the list of tasks can show what a search finds. That is so if a word is exactly the thread, a tag or the
 * limit key of a dead task, or if the matches are older than the tasks that the list of errors searches.
 */
export const useNeedsTaskList = (q: string | undefined, queue: string | undefined): boolean => {
  const parts = parseFilter(q ?? '');
  const { data = false } = useQuery({
    queryKey: ['needs-dead-task-list', q, queue],
    queryFn: async ({ signal }) => {
      const list = (filter: object) => client.deadTasks.list({ ...filter, queue, limit: 1 }, { signal });
      const named = parts.flatMap(({ key, value }) => (key === '' ? filtersOf(value) : []));
      if ((await Promise.all(named.map(list))).some(({ items }) => items.length > 0)) return true;
      if ((await client.deadTasks.groups({ q, queue, limit: 1 }, { signal })).items.length > 0) return false;
      const { items, nextCursor } = await list({ q });
      return items.length > 0 || nextCursor !== null;
    },
    enabled: parts.length > 0 && parts.every(isPartOfGroups) && compileFilter(q ?? '').issues.length === 0,
    // The page must not change its view when the operator has restarted the last of these tasks.
    meta: { isLive: false },
  });
  return data;
};
