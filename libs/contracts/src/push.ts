import { z } from 'zod';
import { jsonText } from './json.js';
import { limits } from './limits.js';
import { noMembers, route } from './route.js';
import { queueName, wholeNumber } from './scalars.js';
import { timestampOut } from './time.js';

/** Stands for a secret in a response. In a request it keeps the stored one. */
export const hiddenValue = '(hidden)';

const isHttpUrl = (text: string): boolean =>
  /^https?:\/\/[^\s\p{Cc}]+$/iu.test(text) && z.url().safeParse(text).success;

/** An address that Spool posts to. No message repeats it, since it can hold a secret. */
export const outboundUrl = z
  .string()
  .max(limits.urlCharacters)
  .refine(
    isHttpUrl,
    'This must be an http or https address without spaces, such as https://shop.example/tasks.',
  );

/** The headers that Spool or the connection sets. */
const reservedHeader =
  /^(host|content-.*|webhook-.*|spool-.*|connection|keep-alive|transfer-encoding|te|trailer|upgrade|expect|accept-encoding|traceparent)$/i;

const issueOfHeader = (name: string, value: string, names: readonly string[]): string | null => {
  if (!/^[A-Za-z0-9][\w-]{0,99}$/.test(name))
    return 'A header’s name has 1 to 100 letters, digits, "-" and "_".';
  if (reservedHeader.test(name)) return `Spool sets the header "${name}" itself.`;
  if (names.filter((other) => other.toLowerCase() === name.toLowerCase()).length > 1)
    return 'This header is given twice.';
  return /^[\x20-\x7e]*$/.test(value) ? null : 'A header’s value has only printable ASCII characters.';
};

const pushHeaders = z
  .record(z.string(), z.string().max(limits.pushHeaderCharacters))
  .superRefine((headers, context) => {
    const names = Object.keys(headers);
    if (names.length > limits.pushHeaders) {
      context.addIssue(`"push" can have at most ${limits.pushHeaders} headers.`);
      return;
    }
    for (const [name, value] of Object.entries(headers)) {
      const message = issueOfHeader(name, value, names);
      if (message !== null) context.addIssue({ code: 'custom', path: [name], message });
    }
  });

/** Delivers the tasks of a queue as HTTP requests. */
export const queuePush = z.strictObject({
  url: outboundUrl.describe(
    `The address to which Spool posts each task. Responses show credentials, a token in the path and the query as \`${hiddenValue}\`. Send the address back in that form to keep them. If you change the scheme, host or port, send these parts and the values of the headers again, because Spool never sends stored credentials to a different server.`,
  ),
  timeoutMs: wholeNumber(limits.minPushTimeoutMs, limits.pushTimeoutMs)
    .default(30_000)
    .describe('How long Spool waits for the response of your endpoint.'),
  graceMs: wholeNumber(0, limits.pushGraceMs)
    .default(5_000)
    .describe(
      'Extra time for a handler that may still be running, for example after a timeout. The thread waits until `timeoutMs` plus `graceMs` after the request began.',
    ),
  concurrency: wholeNumber(1, limits.pushConcurrency)
    .default(10)
    .describe(
      'The largest number of requests that each replica sends at once. If you lower it, the open requests still finish. To cap the total of all replicas, give the queue `limits`.',
    ),
  headers: pushHeaders
    .optional()
    .describe(
      `Headers for every request, such as \`Authorization\`. Responses show each value as \`${hiddenValue}\`. Send that text back, or leave \`headers\` out, to keep the stored values. In a patch, \`null\` removes a header. You cannot set \`Host\`, \`Content-*\`, \`Spool-*\`, \`webhook-*\`, \`traceparent\` or a connection header such as \`Transfer-Encoding\`.`,
    ),
});
export type QueuePush = z.output<typeof queuePush>;

/** `whsec_` and 24 to 64 bytes in base64, as Standard Webhooks describes. Some of its libraries need the padding. */
const isSigningSecret = (text: string): boolean => {
  const base64 = /^whsec_([A-Za-z0-9+/]+={0,2})$/.exec(text)?.[1] ?? '';
  const bytes = Math.floor((base64.replaceAll('=', '').length * 3) / 4);
  return base64.length % 4 === 0 && bytes >= 24 && bytes <= 64;
};

/** The push of a request, which can also give the signing secret. */
export const queuePushRequest = queuePush.extend({
  secret: z
    .string()
    .refine(
      (text) => text === hiddenValue || isSigningSecret(text),
      'A signing secret is "whsec_" and 24 to 64 random bytes in base64: echo "whsec_$(openssl rand -base64 32)" makes one.',
    )
    .optional()
    .describe(
      'The key with which Spool signs its requests: `whsec_` and 24 to 64 random bytes in base64. If you leave it out, Spool keeps the stored secret or generates a secret. Responses with the queue never include it. After a change, Spool also signs with the previous secret for a day, or until the next change.',
    ),
});
export type QueuePushRequest = z.output<typeof queuePushRequest>;

/** The key with which a queue signs its deliveries, by Standard Webhooks. */
export const pushSecret = z.object({
  secret: z.string().meta({ examples: ['whsec_…'] }),
  previousUntil: timestampOut
    .nullable()
    .describe('After a rotation, Spool also signs with the previous secret until this time.'),
});
export type PushSecret = z.infer<typeof pushSecret>;

/** What came of a test request. */
export const pushTest = z.object({
  delivered: z.boolean().describe('Whether this response would have completed a task.'),
  status: z.int().nullable().describe('The HTTP status, or null if the endpoint did not respond.'),
  body: z.string().describe('The start of the response’s body.'),
  error: z.object({ type: z.string(), message: z.string() }).nullable(),
  durationMs: z.int(),
});
export type PushTest = z.infer<typeof pushTest>;

const params = z.object({ queue: queueName });

/** The routes of push delivery. Its settings are part of the queue's configuration. */
export const pushRoutes = {
  getPushSecret: route('GET', '/v1/queues/:queue/push/secret', {
    permission: ['admin'],
    summary: 'Get the secret that signs a queue’s push requests; the audit log records this call',
    params,
    query: noMembers,
    responses: { 200: pushSecret },
  }),
  rotatePushSecret: route('POST', '/v1/queues/:queue/push/secret/rotate', {
    permission: ['admin'],
    action: 'queue.rotate-push-secret',
    summary: 'Create a new push secret; Spool also signs with the old secret for a day',
    description:
      'An administrator who is limited to some queues can read and rotate their signing secrets. That administrator gets 403 for setting a signing secret, a header value or a query string. This holds even for the stored value, so that the response cannot confirm a guess.',
    params,
    query: noMembers,
    body: noMembers.default({}),
    responses: { 200: pushSecret },
  }),
  testPush: route('POST', '/v1/queues/:queue/push/test', {
    permission: ['admin'],
    action: 'queue.test-push',
    takesIdempotencyKey: false,
    summary: 'Send a test request to a queue’s push address',
    description:
      'Posts a made-up task of the type `spool.test`, and waits up to 10 seconds for the response.',
    params,
    query: noMembers,
    body: z.strictObject({ payload: jsonText(limits.progressBytes, 'payload').optional() }).prefault({}),
    responses: { 200: pushTest },
  }),
};
