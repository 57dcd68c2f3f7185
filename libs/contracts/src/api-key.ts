import { z } from 'zod';
import { paragraphs } from './descriptions.js';
import { limits } from './limits.js';
import { pageOf } from './paging.js';
import { listQuery, noMembers, permission, route } from './route.js';
import { apiKeyName, wholeNumber } from './scalars.js';
import { timestampIn, timestampOut } from './time.js';

/** A pattern of queue names; `*` matches any characters. */
export const queuePattern = z
  .string()
  .regex(/^[A-Za-z0-9._*-]{1,100}$/, 'A queue pattern is a queue name in which * stands for any characters.');

/** Matches a name against a pattern with `*` wildcards. It avoids a regular expression, which could backtrack badly. */
export const patternMatches = (pattern: string, name: string): boolean => {
  const [start = '', ...parts] = pattern.split('*');
  const end = parts.pop();
  if (end === undefined) return name === pattern;
  if (name.length < start.length + end.length || !name.startsWith(start) || !name.endsWith(end)) return false;
  const middle = name.slice(start.length, name.length - end.length);
  let from = 0;
  for (const part of parts) {
    const at = middle.indexOf(part, from);
    if (at === -1) return false;
    from = at + part.length;
  }
  return true;
};

/** The queues that a key or an operator may access. */
export const queuePatterns = z.array(queuePattern).min(1).max(limits.queuePatterns);

/** A new API key, with its permissions and queues. */
export const newApiKey = z.strictObject({
  name: apiKeyName,
  scopes: z.array(permission).min(1).max(permission.options.length),
  queues: queuePatterns.default(['*']),
  sharesThreads: z
    .boolean()
    .default(true)
    .describe('With false, the key can use threads only in queues that have `threadScope: "queue"`.'),
  expiresAt: timestampIn.optional(),
});
export type NewApiKey = z.output<typeof newApiKey>;

/** An API key without its secret. */
export const apiKey = z.object({
  id: z.string(),
  name: z.string(),
  scopes: z.array(permission),
  queues: z.array(z.string()),
  sharesThreads: z.boolean(),
  createdAt: timestampOut,
  expiresAt: timestampOut.nullable(),
  lastUsedAt: timestampOut.nullable(),
  /** When the secret before the last rotation ends; null if there is none. */
  previousSecretEndsAt: timestampOut.nullable(),
});
export type ApiKey = z.infer<typeof apiKey>;

/** A new key with its secret: no other response shows it. */
export const createdApiKey = apiKey.extend({ key: z.string() });
export type CreatedApiKey = z.infer<typeof createdApiKey>;

/** A request for a new secret; the old one works for `overlapMs` more. */
export const keyRotation = z
  .strictObject({
    overlapMs: wholeNumber(0, limits.keyOverlapMs)
      .default(limits.defaultKeyOverlapMs)
      .describe('How long the old secret keeps working. With 0, all older secrets stop working at once.'),
  })
  .prefault({});

const apiKeyParams = z.object({ id: z.string().regex(/^[a-z0-9]{1,32}$/) });

/** The routes of API keys. */
export const apiKeyRoutes = {
  listApiKeys: route('GET', '/v1/api-keys', {
    permission: ['admin'],
    summary: 'List API keys',
    query: listQuery,
    responses: { 200: pageOf(apiKey) },
  }),
  createApiKey: route('POST', '/v1/api-keys', {
    permission: ['admin'],
    action: 'api-key.create',
    summary: 'Create an API key; only this response shows the secret',
    query: noMembers,
    body: newApiKey,
    responses: { 201: createdApiKey },
  }),
  rotateApiKey: route('POST', '/v1/api-keys/:id/rotate', {
    permission: ['admin'],
    action: 'api-key.rotate',
    summary: 'Give an API key a new secret; only this response shows the secret',
    description: paragraphs(
      'During the overlap of a rotation, you can rotate the key again only with `overlapMs: 0`.',
    ),
    params: apiKeyParams,
    query: noMembers,
    body: keyRotation,
    responses: { 200: createdApiKey },
  }),
  deleteApiKey: route('DELETE', '/v1/api-keys/:id', {
    permission: ['admin'],
    action: 'api-key.delete',
    summary: 'Revoke an API key',
    description: paragraphs('Every replica refuses the key within a second. A key cannot revoke itself.'),
    params: apiKeyParams,
    query: noMembers,
    responses: { 204: null },
  }),
};
