import type { Permission, Session, SignInWays } from '@spool/contracts';
import { queryOptions, useQuery, useQueryClient, type QueryClient } from '@tanstack/react-query';
import { observable } from '../ui/observable.js';
import { client, errorOf, idOf, useAction, useChange } from './client.js';
import { useLiveList } from './live/live-list.js';
import { UnusualOutcome } from './lost-answers.js';
import { isSignedOut } from './signed-out.js';

const sessionStaleMs = 60_000;

/** The current session; rejects with `unauthenticated` when nobody is signed in. */
export const sessionQuery = queryOptions({
  queryKey: ['session'],
  queryFn: ({ signal }) => client.session.get({ signal }),
  staleTime: sessionStaleMs,
  // Somebody else may have signed in from another tab.
  refetchOnWindowFocus: 'always',
  // A new role has no event, so the session is read again with the whole screen.
  meta: { changes: [] },
});

/** How the last session of this tab ended. It is `locked` if it ended during an edit, which the tab still holds. */
export const sessionEnd = observable<'signed-out' | 'ended' | 'locked' | null>(null);

/** Whether a change of the password has no answer. The change ends the session, and its answer carries the next one. */
export const isPasswordInDoubt = observable(false);

export const useSession = () => useQuery(sessionQuery);

/** The reason to disable an action that needs a permission; null when the operator has it. The server checks again. */
export const useMissingPermission = (permission: Permission): string | null =>
  (useSession().data?.permissions.includes(permission) ?? false)
    ? null
    : `This needs the permission “${permission}”.`;

/** Whether the operator may read the audit log, and manage alerts, operators and API keys. */
export const administersAll = ({ permissions, queues }: Session): boolean =>
  permissions.includes('admin') && queues.includes('*');

/** The reason to disable what only an administrator of every queue may do; null for such an administrator. */
export const useMissingAdministration = (): string | null => {
  const missing = useMissingPermission('admin');
  const session = useSession().data;
  if (session !== undefined && administersAll(session)) return null;
  return missing ?? 'This needs an administrator of every queue.';
};

/** Without a response the form offers the password; submitting it then shows the error. */
const passwordOnly: SignInWays = { local: true, provider: null };

/** The available ways to sign in. */
export const signInWaysQuery = queryOptions({
  queryKey: ['sign-in-ways'],
  queryFn: ({ signal }) => client.session.ways({ signal }).catch(() => passwordOnly),
  staleTime: 0,
  meta: { isLive: false },
});

/** Reads a new session back, because a browser discards a cookie without an error. */
const confirmSession = async (session: Session): Promise<Session> => {
  try {
    return await client.session.get();
  } catch (error) {
    if (!isSignedOut(error)) return session;
    throw new Error(
      'The sign-in was accepted, but this browser did not keep its cookie. Allow cookies for this site, and open Spool at its public address.',
      { cause: error },
    );
  }
};

/** Signs in with a password and caches the session. */
export const useSignIn = () => {
  const queryClient = useQueryClient();
  return useAction({
    mutationFn: (credentials: { readonly username: string; readonly password: string }) =>
      client.session.signIn(credentials).then(confirmSession),
    onSuccess: (session) => {
      isPasswordInDoubt.set(false);
      queryClient.setQueryData(sessionQuery.queryKey, session);
    },
  });
};

/** Opens the identity provider's page. */
export const useBeginProviderSignIn = () =>
  useAction({
    mutationFn: (from: string | undefined) => client.session.beginAtProvider({ from }),
    onSuccess: ({ address }) => globalThis.location.assign(address),
  });

/** The page to open after a sign-in at the identity provider, or its failure. */
export type ProviderSignInResult = { readonly from: string } | { readonly failure: Error };

/** Signs in with the identity provider's response and caches the session. */
export const finishProviderSignIn = async (
  queryClient: QueryClient,
  query: string,
): Promise<ProviderSignInResult> => {
  try {
    const { session, from } = await client.session.finishAtProvider({ query });
    queryClient.setQueryData(sessionQuery.queryKey, await confirmSession(session));
    return { from };
  } catch (error) {
    return { failure: errorOf(error) };
  }
};

const signOut = async (source: Session['source'] | undefined): Promise<string | null> => {
  if (source === 'oidc') return (await client.session.signOutAtProvider()).address;
  await client.session.signOut();
  return null;
};

/** Signs out and clears the cache. The result is the provider's sign-out address, if any. */
export const useSignOut = () => {
  const queryClient = useQueryClient();
  return useAction({
    // An earlier try, whose answer was lost, may have ended the session.
    mutationFn: (source: Session['source'] | undefined) =>
      signOut(source).catch((error: unknown) => (isSignedOut(error) ? null : Promise.reject(errorOf(error)))),
    onSuccess: () => {
      sessionEnd.set('signed-out');
      queryClient.clear();
    },
  });
};

/** The operator's own sessions, newest first. */
export const useOwnSessions = () =>
  useLiveList(['own-sessions'], (page, options) => client.sessions.list(page, options), idOf, {
    changes: [],
  });

/** Ends one of the operator's own sessions. */
export const useEndSession = (id: string) => useChange(() => client.sessions.delete(id));

/** Changes the operator's own password. */
export const useChangePassword = () =>
  useChange(async (change: Parameters<typeof client.session.changePassword>[0]) => {
    const wasInDoubt = isPasswordInDoubt.get();
    // Another change can find the session ended before this call has timed out.
    isPasswordInDoubt.set(true);
    try {
      await client.session.changePassword(change);
      isPasswordInDoubt.set(false);
    } catch (error) {
      isPasswordInDoubt.set(wasInDoubt || error instanceof UnusualOutcome);
      throw error;
    }
  });
