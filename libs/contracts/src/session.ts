import { z } from 'zod';
import { paragraphs } from './descriptions.js';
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
    takesIdempotencyKey: false,
    summary: 'Sign in to the console',
    description: paragraphs(
      'Further attempts get 429 once the failed sign-ins of 15 minutes reach a limit: 5 for one user name from one IP address, 30 for all names from one address, or 100 for one name from all addresses.',
      'The limit of 100 does not apply to an address from which that operator has signed in during the last 90 days. For IPv6, all addresses in one /64 network count as one address.',
    ),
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
    takesIdempotencyKey: false,
    summary: 'Sign out',
    query: noMembers,
    responses: { 204: null },
  }),
  changePassword: route('POST', '/v1/session/password', {
    permission: 'signed-in',
    action: 'session.change-password',
    takesIdempotencyKey: false,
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
    takesIdempotencyKey: false,
    summary: 'Start a sign-in at the identity provider',
    description: paragraphs(
      'The person must finish the sign-in within 10 minutes. One IP address can start up to 100 sign-ins in 15 minutes.',
    ),
    query: noMembers,
    body: providerSignInRequest,
    responses: { 200: providerSignInAddress },
  }),
  finishProviderSignIn: route('POST', '/v1/session/provider/answer', {
    permission: 'public',
    action: 'session.begin',
    takesIdempotencyKey: false,
    summary: 'Finish a sign-in at the identity provider',
    description: paragraphs(
      'A person’s first sign-in creates an operator. Spool recognises a returning person by the issuer and the subject of the ID token, and never by the name. The name comes from the claim `preferred_username`, or else `email`, or else `name`. If another operator has that name, Spool adds a suffix.',
      'The person’s groups set the role, also for the sessions that are already open. If the sign-in takes away access to a queue, those sessions end.',
      'Spool refuses a person who is in none of the groups of `SPOOL_OIDC_ROLES`, ends that person’s sessions, and logs the first 20 groups that the provider sent. It also refuses a sign-in that would give more than 50 queue patterns.',
    ),
    query: noMembers,
    body: providerCallback,
    responses: { 200: providerSession },
  }),
  signOutAtProvider: route('POST', '/v1/session/provider/end', {
    permission: 'signed-in',
    action: 'session.end',
    takesIdempotencyKey: false,
    summary: 'Sign out of Spool and of the identity provider',
    description: paragraphs('While the provider is down, only the Spool session ends.'),
    query: noMembers,
    responses: { 200: providerSignOutAddress },
  }),
};
