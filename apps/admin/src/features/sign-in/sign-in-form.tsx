import { Button, PasswordInput, TextInput } from '@mantine/core';
import { SpoolProblem } from '@spool/client';
import type { SignInWays } from '@spool/contracts';
import { useRouter } from '@tanstack/react-router';
import { useEffect, useRef, useState } from 'react';
import { isPasswordInDoubt, useBeginProviderSignIn, useSignIn, sessionEnd } from '../../api/session.js';
import { withBasePath } from '../../ui/base-path.js';
import { useObservable } from '../../ui/observable.js';
import { IsolatedText } from '../../ui/text/text.js';
import { describeError } from '../reads/query-result.js';
import './sign-in.css';

const isWrong = (error: Error): boolean => error instanceof SpoolProblem && error.code === 'unauthenticated';

const describeFailure = (error: Error): string =>
  isWrong(error) ? 'The username or the password is wrong.' : describeError(error);

const PasswordForm = ({ from = '/', editor }: Pick<SignInFormProps, 'from' | 'editor'>) => {
  const router = useRouter();
  const signIn = useSignIn();
  const [username, setUsername] = useState(editor ?? '');
  const [password, setPassword] = useState('');
  const passwordField = useRef<HTMLInputElement>(null);
  const signInAs = (name: string): void =>
    signIn.run(
      { username: name, password },
      {
        onSuccess: () => editor === undefined && router.history.push(withBasePath(from)),
        onError: (error) => {
          // The API can create an operator whose name ends in a space.
          if (name !== username && isWrong(error)) signInAs(username);
          // The button was disabled during the call and has lost the focus.
          else passwordField.current?.select();
        },
      },
    );
  return (
    <form
      className="sign-in-password"
      onSubmit={(event) => {
        event.preventDefault();
        signInAs(username.trim() || username);
      }}
    >
      <TextInput
        label="Username"
        size="sm"
        autoComplete="username"
        required
        withAsterisk={false}
        value={username}
        onChange={(event) => setUsername(event.currentTarget.value)}
      />
      <PasswordInput
        ref={passwordField}
        label="Password"
        autoComplete="current-password"
        required
        withAsterisk={false}
        value={password}
        onChange={(event) => setPassword(event.currentTarget.value)}
      />
      {signIn.error !== null && (
        <p className="sign-in-failure" role="alert">
          {describeFailure(signIn.error)}
        </p>
      )}
      <Button type="submit" size="sm" fullWidth loading={signIn.isPending}>
        Sign in
      </Button>
    </form>
  );
};

interface SignInFormProps {
  readonly ways: SignInWays;
  /** The page of the console to go to then; its first page otherwise. */
  readonly from?: string | undefined;
  readonly failure?: Error;
  /** The operator whose unsaved edits this tab holds. The tab then stays at its address. */
  readonly editor?: string | undefined;
}

const Reason = ({ from = '/', editor }: Pick<SignInFormProps, 'from' | 'editor'>) => {
  const end = useObservable(sessionEnd);
  const isInDoubt = useObservable(isPasswordInDoubt);
  if (end === 'signed-out') return <p>You have signed out.</p>;
  if (end === null) return from !== '/' && <p>You need to sign in to open this page.</p>;
  return (
    <output className="sign-in-reason">
      <strong>Your session has ended.</strong>{' '}
      {isInDoubt &&
        'The outcome of your password change is unknown. The new password is probably the valid one. '}
      {editor === undefined ? (
        'Sign in again to return to your page.'
      ) : (
        <>
          Sign in again as <IsolatedText text={editor} /> to return to your unsaved changes. They are
          discarded if somebody else signs in.
        </>
      )}
    </output>
  );
};

const FirstPasswordHint = () => (
  <p className="faint">
    First time here? The password of <code>admin</code> is in <code>first-credentials.json</code> in Spool’s
    data folder, which is <code>.data</code> by default. Without that file, <code>spool reset-admin</code>{' '}
    prints a new one.
  </p>
);

export const SignInForm = ({ ways, from, failure, editor }: SignInFormProps) => {
  const { local, provider, firstPassword = false } = ways;
  const atProvider = useBeginProviderSignIn();
  useEffect(() => {
    if (editor === undefined) document.title = 'Sign in · Spool';
  }, [editor]);
  const error = atProvider.error ?? (atProvider.isIdle ? failure : undefined);
  return (
    <main className="sign-in">
      <div className="sign-in-form">
        <img src={withBasePath('/icon.svg')} alt="" width="32" height="32" />
        <h1 tabIndex={-1}>Sign in to Spool</h1>
        <Reason from={from} editor={editor} />
        {error !== undefined && (
          <p className="sign-in-failure" role="alert">
            {describeError(error)}
          </p>
        )}
        {provider !== null && (
          <Button
            size="sm"
            fullWidth
            variant={local ? 'default' : 'filled'}
            loading={atProvider.isPending}
            // The way to the provider leaves the document, and would take the edits with it.
            onClick={() =>
              editor === undefined
                ? atProvider.run(from)
                : window.open(withBasePath('/sign-in'), '_blank', 'noopener')
            }
          >
            Sign in with {provider.name}
            {editor !== undefined && ' in a new tab'}
          </Button>
        )}
        {local && <PasswordForm from={from} editor={editor} />}
        {firstPassword && editor === undefined && <FirstPasswordHint />}
      </div>
    </main>
  );
};
