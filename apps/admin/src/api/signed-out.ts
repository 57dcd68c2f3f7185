/**
 * A change of the password ends the session's token, and its answer carries the next cookie. A read with the old cookie
 * is refused although the session goes on, so a refusal must not sign the operator out at once.
 */
import { SpoolProblem, type CallMiddleware } from '@spool/client';
import { routes } from '@spool/contracts';

/** Whether an error is the response to a call without a session. */
export const isSignedOut = (error: unknown): boolean =>
  error instanceof SpoolProblem && error.code === 'unauthenticated';

let passwordChange: Promise<unknown> | undefined;

/**
 * Sends a read once more if it finds no session, after this tab's change of the password has ended. It does so even
 * without such a change, because another tab may have made one.
 */
export const rereadWithNewCookie: CallMiddleware = async ({ method, route }, next) => {
  const answer = next();
  if (route === routes.changePassword.path) passwordChange = Promise.allSettled([answer]);
  try {
    return await answer;
  } catch (error) {
    if (method !== 'GET' || !isSignedOut(error)) throw error;
    await passwordChange;
    return await next();
  }
};
