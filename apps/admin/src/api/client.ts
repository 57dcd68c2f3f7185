import { SpoolClient } from '@spool/client';
import {
  MutationCache,
  QueryCache,
  QueryClient,
  useMutation,
  useQuery,
  useQueryClient,
  type MutateOptions,
  type UseMutationOptions,
  type UseMutationResult,
} from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { basePath } from '../ui/base-path.js';
import { fetchSettingClock } from '../ui/time/clock.js';
import { useSendOnce } from './double-clicks.js';
import type { LiveScope } from './live/live-updates.js';
import { repeatLostChanges } from './lost-answers.js';
import { isSignedOut, rereadWithNewCookie } from './signed-out.js';

/**
 * The client of the API that served this page, authenticated by the session cookie. It retries no failed read.
 * Payloads and results stay text, because a browser would change their numbers.
 */
export const client = new SpoolClient({
  url: basePath,
  retry: false,
  json: 'text',
  fetch: fetchSettingClock,
  middleware: [repeatLostChanges, rereadWithNewCookie],
});

/** Returns the id of a row. */
export const idOf = ({ id }: { readonly id: string }): string => id;

/** A thrown value as an Error. */
export const errorOf = (thrown: unknown): Error =>
  thrown instanceof Error ? thrown : new Error(String(thrown));

/** TanStack drops the error of a query without data at each refetch, so its notice would alternate with a skeleton. */
const keepShownErrors = (cache: QueryCache): void => {
  const errors = new Map<string, unknown>();
  cache.subscribe((event) => {
    const { query } = event;
    const { queryHash } = query;
    if (query.getObserversCount() === 0) errors.delete(queryHash);
    else if (event.type !== 'updated') return;
    else if (event.action.type === 'error') errors.set(queryHash, event.action.error);
    else if (event.action.type === 'fetch' && query.state.data === undefined && errors.has(queryHash))
      query.setState({ status: 'error', error: errors.get(queryHash) });
  });
};

/** Creates the query cache. It calls `onSignedOut` when a response reports that the session has ended. */
export const createQueryClient = (onSignedOut: () => void): QueryClient => {
  const onError = (error: unknown): void => {
    if (isSignedOut(error)) onSignedOut();
  };
  const queryCache = new QueryCache({ onError });
  keepShownErrors(queryCache);
  return new QueryClient({
    queryCache,
    mutationCache: new MutationCache({ onError }),
    defaultOptions: {
      queries: { retry: false, networkMode: 'always', staleTime: 1_000, refetchOnWindowFocus: false },
      mutations: { retry: false, networkMode: 'always' },
    },
  });
};

/** A live query of one response, read again after the changes of its scope. */
export const useRead = <Data>(
  queryKey: readonly unknown[],
  read: (options: { readonly signal: AbortSignal }) => Promise<Data>,
  scope: LiveScope = {},
) => useQuery<Data>({ queryKey, queryFn: ({ signal }) => read({ signal }), meta: { ...scope } });

/** Refetches every live query. It does not wait: a row that is unmounted meanwhile would lose its callbacks. */
export const refreshAll = (queryClient: QueryClient): void =>
  void queryClient.invalidateQueries({ predicate: ({ meta }) => meta?.isLive !== false });

/** TanStack's own callbacks are dropped when the component is unmounted; `notify` and `notifyFailure` are not. */
interface ActionCallbacks<Data, Variables> extends MutateOptions<Data, Error, Variables> {
  readonly notify?: (data: Data) => void;
  readonly notifyFailure?: (error: Error) => void;
  /** Reports the result in place of `onSuccess`, if the component has been unmounted. */
  readonly notifyUnseen?: (data: Data) => void;
}

/** The reason of a change, if the operator gave one. */
export interface Reasoned {
  readonly reason?: string;
}

/** A mutation and its state. */
export interface Action<Data, Variables> extends Omit<
  UseMutationResult<Data, Error, Variables>,
  'mutate' | 'mutateAsync'
> {
  /** Does nothing for the second click of a double click. */
  readonly run: (variables: Variables, callbacks?: ActionCallbacks<Data, Variables>) => void;
  /** Runs the action for a caller that handles the result itself, such as an undo. */
  readonly runAsync: (variables: Variables) => Promise<Data>;
}

let unseen = { showSuccess: (): void => undefined, showFailure: (_error: Error): void => undefined };

/** Sets what shows the outcome of an action whose form would have shown it, but has been closed. */
export const onUnseenOutcome = (listeners: typeof unseen): void => {
  unseen = listeners;
};

/** A mutation whose result is reported even when the component that started it is unmounted. */
export const useAction = <Data, Variables = void>(
  options: UseMutationOptions<Data, Error, Variables>,
  showUnseenSuccess?: () => void,
): Action<Data, Variables> => {
  const { mutate: _, mutateAsync, ...state } = useMutation(options);
  const sendOnce = useSendOnce();
  const isMounted = useRef(true);
  useEffect(() => {
    isMounted.current = true;
    return () => void (isMounted.current = false);
  }, []);
  return {
    ...state,
    runAsync: (variables) => mutateAsync(variables),
    run: (variables, { notify, notifyFailure, notifyUnseen, ...callbacks } = {}) =>
      sendOnce(variables, () =>
        mutateAsync(variables, callbacks).then(
          (data) => {
            if (!isMounted.current) (notifyUnseen ?? (notify ? undefined : showUnseenSuccess))?.(data);
            notify?.(data);
            return true;
          },
          (error: Error) => {
            if (notifyFailure !== undefined) notifyFailure(error);
            else if (!isMounted.current) unseen.showFailure(error);
            return false;
          },
        ),
      ),
  };
};

/** An action that changes data: it refreshes the screen when it ends. */
export const useChange = <Data, Variables = void>(change: (variables: Variables) => Promise<Data>) => {
  const queryClient = useQueryClient();
  return useAction({ mutationFn: change, onSettled: () => refreshAll(queryClient) }, unseen.showSuccess);
};
