import { useDebouncedValue } from '@mantine/hooks';
import { exactNamesOf, type FilterPart, findExactName } from '@spool/contracts';
import { queryOptions, useQuery, useQueryClient } from '@tanstack/react-query';
import { client } from './client.js';

const typingPauseMs = 200;
/** After this time, a text counts as no name. */
const timeoutMs = 3_000;

const exactNameQuery = (names: readonly FilterPart[]) =>
  queryOptions({
    queryKey: ['search', 'exact-name', names],
    queryFn: ({ signal }) =>
      findExactName(names, (query) => client.search.tasks(query, { signal, timeoutMs })),
    enabled: names.length > 0,
    meta: { isLive: false },
  });

/** Looks up the names that typed texts are. The `draft` is looked up ahead, so that its name is usually `known`. */
export const useExactNames = (draft: string) => {
  const cache = useQueryClient();
  const queryOf = (text: string) => exactNameQuery(exactNamesOf(text));
  useQuery(queryOf(useDebouncedValue(draft, typingPauseMs)[0]));
  return {
    load: (text: string) => cache.prefetchQuery(queryOf(text)),
    known: (text: string) => cache.getQueryData(queryOf(text).queryKey),
  };
};

/** A typed text without the spaces at its ends, unless they belong to the id of a thread. */
export const useExactText = (typed = '') => {
  const { data, isLoading } = useQuery(
    exactNameQuery(exactNamesOf(typed).filter(({ key }) => key === 'thread')),
  );
  return { isLoading, isThread: Boolean(data), text: data?.value ?? typed.trim() };
};
