import { createdApiKey, type CreatedOperator, type NewOperator, type Permission } from '@spool/contracts';
import { type Call, callerOf, type ExtraHeaders } from '@spool/test-bed/caller.js';
import { adminPassword, freshName, type TestSpool } from './spool.js';
import { parseResponse } from './task-calls.js';

/** An operator who signed in. */
export interface SignedIn {
  readonly call: Call;
  /** The session's cookie, as a browser sends it. */
  readonly cookie: string;
}

/** Calls with the cookie of a session, as the console does. */
export const callerWithCookie = (url: string, cookie: string): Call => {
  const call = callerOf(url, null);
  return (method, path, body, headers: ExtraHeaders = {}) =>
    call(method, path, body, { cookie, origin: url, ...headers });
};

/** Signs an operator in on a replica. */
export const signIn = async (url: string, username: string, password: string): Promise<SignedIn> => {
  const { status, headers } = await callerOf(url, null)('POST', '/v1/session', { username, password });
  if (status !== 200) throw new Error(`${username} could not sign in: ${status}`);
  const cookie = headers.get('set-cookie')?.split(';')[0] ?? '';
  return { cookie, call: callerWithCookie(url, cookie) };
};

/** Signs the first operator in. */
export const signInAdmin = (spool: TestSpool): Promise<SignedIn> => signIn(spool.url, 'admin', adminPassword);

/** The password of operators of {@link makeOperator}. */
export const operatorPassword = 'a password of an operator';

/** Creates an operator, by default a viewer of every queue. */
export const makeOperator = async (
  spool: TestSpool,
  given: Partial<NewOperator> = {},
): Promise<CreatedOperator> => {
  const { status, body } = await spool.call<CreatedOperator>('POST', '/v1/operators', {
    username: freshName('operator'),
    role: 'viewer',
    password: operatorPassword,
    ...given,
  });
  if (status !== 201) throw new Error(`The operator was not created: ${status}`);
  return body;
};

/** Creates an operator and signs it in. */
export const signInNew = async (
  spool: TestSpool,
  given: Partial<NewOperator> = {},
): Promise<SignedIn & { readonly operator: CreatedOperator }> => {
  const operator = await makeOperator(spool, given);
  return { operator, ...(await signIn(spool.url, operator.username, operatorPassword)) };
};

const everything: readonly Permission[] = ['enqueue', 'work', 'read', 'operate', 'admin'];

/** Calls with a new key for queues of these patterns, by default with every permission. */
export const callerForQueues = async (
  spool: TestSpool,
  queues: readonly string[],
  scopes: readonly Permission[] = everything,
): Promise<Call> => {
  const response = await spool.call('POST', '/v1/api-keys', { name: 'for some queues', scopes, queues });
  return spool.callWith(parseResponse(createdApiKey, 201, response).key);
};
