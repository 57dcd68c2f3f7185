import { focusManager, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useState, type ReactNode } from 'react';
import { refreshAll } from '../../api/client.js';
import { pollIntervalMs } from '../../api/live/live-updates.js';
import { sessionEnd, sessionQuery, signInWaysQuery, useSession } from '../../api/session.js';
import { SignInForm } from '../../features/sign-in/sign-in-form.js';
import { useObservable } from '../../ui/observable.js';

const keepFromConsole = (event: KeyboardEvent): void => event.stopPropagation();

/** The hidden console must not poll, run shortcuts, or trap the focus in its dialog. */
const useRestingConsole = (): void =>
  useEffect(() => {
    focusManager.setFocused(false);
    globalThis.addEventListener('keydown', keepFromConsole, { capture: true });
    return () => {
      focusManager.setFocused(undefined);
      globalThis.removeEventListener('keydown', keepFromConsole, { capture: true });
    };
  }, []);

const SignInAgain = ({ username }: { readonly username: string }) => {
  useRestingConsole();
  const queryClient = useQueryClient();
  const { data: ways } = useQuery(signInWaysQuery);
  // The sign-in may also happen in another tab.
  const { dataUpdatedAt } = useQuery({
    ...sessionQuery,
    refetchInterval: pollIntervalMs,
    refetchIntervalInBackground: true,
  });
  const [endedSessionReadAt] = useState(dataUpdatedAt);
  const isSignedIn = dataUpdatedAt !== endedSessionReadAt;
  useEffect(() => {
    if (!isSignedIn) return;
    sessionEnd.set(null);
    refreshAll(queryClient);
  }, [isSignedIn, queryClient]);
  return <div className="session-lock">{ways && <SignInForm ways={ways} editor={username} />}</div>;
};

/**
 * Hides the console behind the sign-in when a session ends during an edit. The forms stay mounted, and so keep their
 * values. Another operator gets a new document, in which nothing of them is left.
 */
export const SessionLock = ({ children }: { readonly children: ReactNode }) => {
  const username = useSession().data?.username;
  const [owner = ''] = useState(username);
  const isLocked = useObservable(sessionEnd) === 'locked';
  const isAnother = username !== undefined && username !== owner;
  useEffect(() => {
    if (isAnother) globalThis.location.reload();
    else sessionEnd.set(null);
  }, [isAnother]);
  if (isAnother) return null;
  return (
    <>
      {children}
      {isLocked && <SignInAgain username={owner} />}
    </>
  );
};
