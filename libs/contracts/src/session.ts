import { z } from 'zod';
import { limits } from './limits.js';
import { newPassword, operatorSource, role } from './operator.js';
import { pageOf } from './paging.js';
import { listQuery, noMembers, permission, route } from './route.js';
import { username } from './scalars.js';
import { timestampOut } from './time.js';

/** Credentials of a local account. */
export const credentials = z.strictObject({
  username,
  password: z.string().min(1).max(limits.passwordCharacters),
});
export type Credentials = z.output<typeof credentials>;

/** The caller's session, with its permissions. */
export const session = z.object({
  username: z.string(),
  role,
  permissions: z.array(permission),
  queues: z.array(z.string()),
  source: operatorSource,
  expiresAt: timestampOut,
});
export type Session = z.infer<typeof session>;

/** A change of the caller's own password. */
export const passwordChange = z.strictObject({
  currentPassword: z.string().min(1).max(limits.passwordCharacters),
  newPassword,
});
export type PasswordChange = z.output<typeof passwordChange>;

/** A session's id. It identifies the session and is no credential. */
export const sessionId = z.string().regex(/^[0-9a-f]{24}$/, 'A session id has 24 hexadecimal digits.');

/** One of the caller's sessions. */
export const ownSession = z.object({
  id: sessionId,
  createdAt: timestampOut,
  lastUsedAt: timestampOut,
  expiresAt: timestampOut,
  /** The address that it was started from. */
  address: z.string().nullable(),
  userAgent: z.string().nullable(),
  /** Whether it is the session of this call. */
  current: z.boolean(),
});
export type OwnSession = z.infer<typeof ownSession>;

/** The path and query of a console page. It cannot lead to another origin. */
export const consolePath = z
  .string()
  .max(2_000)
  .regex(/^\/(?![/\\])[^\p{Cc}]*$/u, 'The path of a console page must begin with a single slash.');

/** The enabled ways to sign in: with a local account, at an identity provider. */
export const signInWays = z.object({
  local: z.boolean(),
  provider: z.object({ name: z.string() }).nullable(),
  firstPassword: z
    .boolean()
    .optional()
    .describe(
      'True while `first-credentials.json` holds the first password. Only a caller on the machine of Spool is told.',
    ),
});
export type SignInWays = z.infer<typeof signInWays>;

/** Starts a sign-in at the identity provider; `from` is the console page to return to. */
export const providerSignInRequest = z.strictObject({ from: consolePath.default('/') });

/** The address at the identity provider that the browser goes to. */
export const providerSignInAddress = z.object({ address: z.url() });

/** The query of the address that the identity provider redirected the browser to. */
export const providerCallback = z.strictObject({ query: z.string().min(1).max(8_000) });

/** The address for signing out at the identity provider too; null if there is none. */
export const providerSignOutAddress = z.object({ address: z.url().nullable() });

/** A session that was started at the identity provider, and the console page to return to. */
export const providerSession = z.object({ session, from: consolePath });

/** The routes of signing in and of the caller's sessions. */
export const sessionRoutes = {
  signIn: route('POST', '/v1/session', {
    permission: 'public',
    action: 'session.begin',
    summary: 'Sign in to the console',
    query: noMembers,
    body: credentials,
    responses: { 200: session },
  }),
  getSession: route('GET', '/v1/session', {
    permission: 'signed-in',
    summary: 'Get the current session',
    query: noMembers,
    responses: { 200: session },
  }),
  signOut: route('DELETE', '/v1/session', {
    permission: 'signed-in',
    action: 'session.end',
    summary: 'Sign out',
    query: noMembers,
    responses: { 204: null },
  }),
  changePassword: route('POST', '/v1/session/password', {
    permission: 'signed-in',
    action: 'session.change-password',
    summary: 'Change your password, and end your other sessions',
    query: noMembers,
    body: passwordChange,
    responses: { 204: null },
  }),
  listSessions: route('GET', '/v1/sessions', {
    permission: 'signed-in',
    summary: 'List your sessions, newest first',
    query: listQuery,
    responses: { 200: pageOf(ownSession) },
  }),
  endSession: route('DELETE', '/v1/sessions/:id', {
    permission: 'signed-in',
    action: 'session.end',
    summary: 'End one of your sessions',
    params: z.object({ id: sessionId }),
    query: noMembers,
    responses: { 204: null },
  }),
  getSignInWays: route('GET', '/v1/session/ways', {
    permission: 'public',
    summary: 'List the enabled ways to sign in',
    query: noMembers,
    responses: { 200: signInWays },
  }),
  beginProviderSignIn: route('POST', '/v1/session/provider', {
    permission: 'public',
    action: 'session.begin',
    summary: 'Start a sign-in at the identity provider',
    query: noMembers,
    body: providerSignInRequest,
    responses: { 200: providerSignInAddress },
  }),
  finishProviderSignIn: route('POST', '/v1/session/provider/answer', {
    permission: 'public',
    action: 'session.begin',
    summary: 'Finish a sign-in at the identity provider',
    query: noMembers,
    body: providerCallback,
    responses: { 200: providerSession },
  }),
  signOutAtProvider: route('POST', '/v1/session/provider/end', {
    permission: 'signed-in',
    action: 'session.end',
    summary: 'Sign out of Spool and of the identity provider',
    query: noMembers,
    responses: { 200: providerSignOutAddress },
  }),
};
