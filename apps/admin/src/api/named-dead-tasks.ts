import { formatFilter, limitKey, parseFilter, tag, threadId } from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import { client } from './client.js';

/** The filters that find the tasks of which `word` is the thread, the tag or the limit key. */
const filtersOf = (word: string) => [
  ...(threadId.safeParse(word).success ? [{ threadId: word }] : []),
  ...(tag.safeParse(word).success ? [{ tag: word }] : []),
  ...(limitKey.safeParse(word).success ? [{ q: formatFilter([{ key: 'key', value: word }]) }] : []),
];

/**
 * The plain words of a search that are exactly the thread, a tag or the limit key of a dead task. An error has none of
 * these, so only the list of tasks can show what such a word finds.
 */
export const useWordsOfTasks = (q: string | undefined, queue: string | undefined): readonly string[] => {
  const words = parseFilter(q ?? '').flatMap(({ key, value }) => (key === '' ? value : []));
  const { data = [] } = useQuery({
    queryKey: ['words-of-dead-tasks', words, queue],
    queryFn: async ({ signal }) => {
      const named = words.map(async (word) => {
        const pages = filtersOf(word).map((filter) =>
          client.deadTasks.list({ ...filter, queue, limit: 1 }, { signal }),
        );
        return (await Promise.all(pages)).some(({ items }) => items.length > 0) ? [word] : [];
      });
      return (await Promise.all(named)).flat();
    },
    enabled: words.length > 0,
    // The page must not change its view when the operator has restarted the last of these tasks.
    meta: { isLive: false },
  });
  return data;
};
