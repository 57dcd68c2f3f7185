import { Button, PasswordInput, TextInput } from '@mantine/core';
import { SpoolProblem } from '@spool/client';
import type { SignInWays } from '@spool/contracts';
import { getRouteApi, useRouter } from '@tanstack/react-router';
import { useEffect, useRef, useState } from 'react';
import { useBeginProviderSignIn, useSignIn } from '../../api/session.js';
import { describeError } from '../../components/query-result.js';
import './sign-in.css';

const describeFailure = (error: Error): string =>
  error instanceof SpoolProblem && error.code === 'unauthenticated'
    ? 'The username or the password is wrong.'
    : describeError(error);

const PasswordForm = ({ from = '/' }: { readonly from?: string | undefined }) => {
  const router = useRouter();
  const signIn = useSignIn();
  const [username, setUsername] = useState('');
  const [password, setPassword] = useState('');
  const passwordField = useRef<HTMLInputElement>(null);
  return (
    <form
      className="sign-in-password"
      onSubmit={(event) => {
        event.preventDefault();
        signIn.run(
          { username, password },
          {
            onSuccess: () => router.history.push(from),
            // The button was disabled during the call and has lost the focus.
            onError: () => passwordField.current?.select(),
          },
        );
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
}

const SignInForm = ({ ways: { local, provider }, from, failure }: SignInFormProps) => {
  const atProvider = useBeginProviderSignIn();
  useEffect(() => {
    document.title = 'Sign in · Spool';
  }, []);
  const error = atProvider.error ?? (atProvider.isIdle ? failure : undefined);
  return (
    <main className="sign-in">
      <div className="sign-in-form">
        <img src="/icon.svg" alt="" width="32" height="32" />
        <h1>Sign in to Spool</h1>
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
            onClick={() => atProvider.run(from)}
          >
            Sign in with {provider.name}
          </Button>
        )}
        {local && <PasswordForm from={from} />}
      </div>
    </main>
  );
};

const route = getRouteApi('/sign-in');

/** The sign-in. */
export const SignInPage = () => {
  const { from } = route.useSearch();
  return <SignInForm ways={route.useLoaderData()} from={from} />;
};

const providerRoute = getRouteApi('/sign-in/answer');

/** Opens the requested page after a sign-in at the identity provider, or shows its failure. */
export const ProviderResponsePage = () => {
  const result = providerRoute.useLoaderData();
  const router = useRouter();
  const from = 'from' in result ? result.from : null;
  useEffect(() => {
    if (from !== null) router.history.replace(from);
  }, [router, from]);
  return 'failure' in result ? <SignInForm ways={result.ways} failure={result.failure} /> : null;
};
