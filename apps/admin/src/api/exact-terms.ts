import { compileFilter, type FilterPart, formatFilter, taskId } from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import { client } from './client.js';

/** The list of a page, apart from its search. */
export type SearchedList =
  | { readonly of: 'tasks' }
  | { readonly of: 'dead tasks'; readonly group?: string | undefined; readonly groups?: string };

/** A search in which one word has become `term`. */
export interface Narrowing {
  readonly term: FilterPart;
  readonly q: string;
  /** The task whose id is the whole search. The term hides it, so the page opens it. */
  readonly taskId?: string | undefined;
}

/** The terms that the words of a search may be. A thread goes before a limit key. */
export const narrowingsOf = (parts: readonly FilterPart[], words: readonly FilterPart[]): Narrowing[] =>
  words
    .flatMap((word) =>
      ['thread', 'key'].map((key) => {
        const term = { key, value: word.value };
        return { term, q: formatFilter(parts.map((part) => (part === word ? term : part))) ?? '' };
      }),
    )
    .filter(({ q }) => compileFilter(q).issues.length === 0);

const findsTask = async (list: SearchedList, q: string, signal: AbortSignal): Promise<boolean> => {
  const { items } = await (list.of === 'tasks'
    ? client.search.tasks({ q, limit: 1 }, { signal })
    : client.deadTasks.list({ q, group: list.group, groups: list.groups, limit: 1 }, { signal }));
  return items.length > 0;
};

const findTaskId = async ({ term, q }: Narrowing, signal: AbortSignal): Promise<string | undefined> => {
  if (q !== formatFilter([term]) || !taskId.safeParse(term.value).success) return undefined;
  const { items } = await client.search.tasks({ q: term.value, limit: 1 }, { signal });
  return items.find(({ id }) => id === term.value)?.id;
};

/** The first narrowing for which the list has a task, or null. It is not live, so that no search changes later. */
export const useNarrowing = (list: SearchedList, narrowings: readonly Narrowing[]) =>
  useQuery({
    queryKey: ['search', 'narrowing', list, narrowings],
    queryFn: async ({ signal }) => {
      for (const narrowing of narrowings)
        if (await findsTask(list, narrowing.q, signal))
          return {
            ...narrowing,
            taskId: list.of === 'tasks' ? await findTaskId(narrowing, signal) : undefined,
          };
      return null;
    },
    enabled: narrowings.length > 0,
    gcTime: 0,
    meta: { isLive: false },
  });
