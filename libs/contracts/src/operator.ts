import { z } from 'zod';
import { queuePatterns } from './api-key.js';
import { paragraphs } from './descriptions.js';
import { limits } from './limits.js';
import { pageOf } from './paging.js';
import { listQuery, noMembers, route } from './route.js';
import { decimalId, username } from './scalars.js';
import { timestampOut } from './time.js';

/** An operator's role: a viewer reads, an operator also intervenes, an admin may do everything. */
export const role = z.enum(['viewer', 'operator', 'admin']);
export type Role = z.infer<typeof role>;

/** The source of an operator's identity: a local account, or OpenID Connect. */
export const operatorSource = z.enum(['local', 'oidc']);
export type OperatorSource = z.infer<typeof operatorSource>;

/** A new password. */
export const newPassword = z
  .string()
  .min(limits.minPasswordCharacters, `A password has at least ${limits.minPasswordCharacters} characters.`)
  .max(limits.passwordCharacters, `A password has at most ${limits.passwordCharacters} characters.`);

/** An operator's id. */
export const operatorId = decimalId('An operator id');

/** A new operator with a local account. Without a password, a random one is generated. */
export const newOperator = z.strictObject({
  username,
  role,
  queues: queuePatterns.default(['*']),
  password: newPassword.optional(),
});
export type NewOperator = z.output<typeof newOperator>;

/** Changes to an operator. */
export const operatorPatch = z
  .strictObject({
    role: role.optional(),
    queues: queuePatterns.optional(),
    enabled: z.boolean().optional(),
    password: newPassword.optional(),
  })
  .refine((patch) => Object.values(patch).some((value) => value !== undefined), {
    message: 'Send at least one of "role", "queues", "enabled" and "password".',
  })
  .meta({ minProperties: 1 });
export type OperatorPatch = z.output<typeof operatorPatch>;

/** An operator without its password. */
export const operator = z.object({
  id: operatorId,
  username: z.string(),
  role,
  queues: z.array(z.string()),
  source: operatorSource,
  enabled: z.boolean(),
  createdAt: timestampOut,
  lastSignedInAt: timestampOut.nullable(),
});
export type Operator = z.infer<typeof operator>;

/** A new operator, with its `password` if that was generated: no other response shows it. */
export const createdOperator = operator.extend({ password: z.string().optional() });
export type CreatedOperator = z.infer<typeof createdOperator>;

const operatorParams = z.object({ id: operatorId });

/** The routes of operators. */
export const operatorRoutes = {
  listOperators: route('GET', '/v1/operators', {
    permission: ['admin'],
    summary: 'List operators by name',
    query: listQuery,
    responses: { 200: pageOf(operator) },
  }),
  createOperator: route('POST', '/v1/operators', {
    permission: ['admin'],
    action: 'operator.create',
    summary: 'Create an operator; only this response shows a generated password',
    description: paragraphs(
      'Spool refuses a password that is very common, or that contains the user name or the word "spool".',
    ),
    query: noMembers,
    body: newOperator,
    responses: { 201: createdOperator },
  }),
  getOperator: route('GET', '/v1/operators/:id', {
    permission: ['admin'],
    summary: 'Get an operator',
    params: operatorParams,
    query: noMembers,
    responses: { 200: operator },
  }),
  updateOperator: route('PATCH', '/v1/operators/:id', {
    permission: ['admin'],
    action: 'operator.update',
    summary: 'Change an operator’s role, queues or password, or disable the account',
    description: paragraphs(
      'The operator’s sessions end if the operator loses a permission, is disabled, or gets a new password. You cannot disable or demote the last administrator who has access to all queues.',
      'For an operator of the identity provider, `queues` sets the operator’s own queues, which groups without patterns give. The whole list counts, including patterns that came from groups. Each sign-in applies a group’s patterns again, and Spool keeps the own queues meanwhile.',
    ),
    params: operatorParams,
    query: noMembers,
    body: operatorPatch,
    responses: { 200: operator },
  }),
  deleteOperator: route('DELETE', '/v1/operators/:id', {
    permission: ['admin'],
    action: 'operator.delete',
    summary: 'Delete an operator, and end the operator’s sessions',
    description: paragraphs('You cannot delete the last administrator who has access to all queues.'),
    params: operatorParams,
    query: noMembers,
    responses: { 204: null },
  }),
};
