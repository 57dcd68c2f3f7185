import { z } from 'zod';
import { queuePattern, queuePatterns } from './api-key.js';
import { callerName } from './caller-text.js';
import { limits } from './limits.js';
import { healthProblemKind, healthProblemSeverity } from './monitoring.js';
import { hiddenValue, outboundUrl, pushSecret } from './push.js';
import { noMembers, route } from './route.js';
import { decimalId, orDefault, orUnset, wholeNumber } from './scalars.js';
import { timestampOut } from './time.js';

export const alertChannelName = z
  .string()
  .regex(
    /^[A-Za-z0-9][A-Za-z0-9._-]{0,99}$/,
    'A channel name has 1 to 100 characters of A-Z, a-z, 0-9, dot, underscore and hyphen, and begins with a letter or digit.',
  )
  .meta({ description: 'A channel name.', examples: ['on-call'] });

export const alertChannelType = z.enum(['webhook', 'slack', 'email']);
export type AlertChannelType = z.infer<typeof alertChannelType>;

const mailAddress = z
  .string()
  .regex(
    /^[A-Za-z0-9._+=%'-]{1,64}@[A-Za-z0-9.-]{1,189}$/,
    'This must be one e-mail address without a name, such as ops@shop.example.',
  )
  .meta({ examples: ['ops@shop.example'] });

const smtpForm =
  /^(smtps?):\/\/(?:[^\s\p{Cc}/?#]+@)?(?:[a-z0-9._-]+|\[[0-9a-f:.]+\])(?::[1-9]\d*)?\/?(\?tls=off)?$/iu;

const isSmtpUrl = (text: string): boolean => {
  const [, scheme, tlsOff] = smtpForm.exec(text) ?? [];
  if (scheme === undefined || !z.url().safeParse(text).success) return false;
  return tlsOff === undefined || (tlsOff === '?tls=off' && scheme.toLowerCase() === 'smtp');
};

/** No message repeats the address, since it is a secret. */
const issueOfUrl = (type: AlertChannelType, url: string): string | undefined => {
  if (type !== 'email') return outboundUrl.safeParse(url).error?.issues[0]?.message;
  return isSmtpUrl(url)
    ? undefined
    : 'This must be an address such as smtp://user:password@mail.example:587 or smtps://mail.example, with ' +
        'its user and password percent-encoded. Only smtp takes ?tls=off.';
};

/** Where alerts go, and which. */
export const alertChannelConfiguration = z
  .strictObject({
    type: alertChannelType,
    url: orUnset(z.string().max(limits.urlCharacters)).meta({
      description: `An http or https address, or an smtp or smtps address for e-mail. Leave it out, or send \`${hiddenValue}\`, to keep the stored address. A new channel needs it.`,
      examples: ['https://shop.example/alerts'],
    }),
    minSeverity: orDefault(healthProblemSeverity, 'warning'),
    queues: orDefault(queuePatterns, ['*']),
    from: orUnset(mailAddress).describe('The sender of an e-mail.'),
    to: orDefault(z.array(mailAddress).max(limits.alertRecipients), []).describe(
      'The recipients of an e-mail.',
    ),
  })
  .superRefine(({ type, url, from, to }, context) => {
    const refuse = (name: string, message: string | undefined): void => {
      if (message !== undefined) context.addIssue({ code: 'custom', path: [name], message });
    };
    if (url !== undefined && url !== hiddenValue) refuse('url', issueOfUrl(type, url));
    for (const [name, isGiven] of [
      ['from', from !== undefined],
      ['to', to.length > 0],
    ] as const) {
      if (type === 'email' && !isGiven) refuse(name, `An e-mail channel needs "${name}".`);
      if (type !== 'email' && isGiven) refuse(name, `Only an e-mail channel has "${name}".`);
    }
  });
export type AlertChannelConfiguration = z.output<typeof alertChannelConfiguration>;

/** A channel without its secrets. */
export const alertChannel = z.object({
  name: z.string(),
  type: alertChannelType,
  url: z.string().describe(`Always \`${hiddenValue}\`. The log and the audit log never have it either.`),
  minSeverity: healthProblemSeverity,
  queues: z.array(z.string()),
  from: z.string().nullable(),
  to: z.array(z.string()),
  lastSentAt: timestampOut.nullable(),
  failingSince: timestampOut.nullable(),
  error: z
    .string()
    .nullable()
    .describe(
      'Why the channel is failing, without the host name. The failure ends when a complete message arrives, or a test message while no alert waits for a retry.',
    ),
});
export type AlertChannel = z.infer<typeof alertChannel>;

export const alertChannels = z.object({ items: z.array(alertChannel) });

/** The key with which a webhook channel signs its messages, by Standard Webhooks. */
export const alertChannelSecret = z.object(pushSecret.shape);
export type AlertChannelSecret = z.infer<typeof alertChannelSecret>;

/** What came of sending a message. */
export const alertDelivery = z.object({
  delivered: z.boolean(),
  error: z
    .string()
    .nullable()
    .describe(
      'Why the delivery failed. A delivered e-mail has an error too if the server refused some of the recipients.',
    ),
});
export type AlertDelivery = z.infer<typeof alertDelivery>;

/** Holds back the alerts about some problems for a time. */
export const newAlertSilence = z.strictObject({
  queue: orDefault(queuePattern, '*').describe('A queue, or a pattern with `*`.'),
  kind: orUnset(healthProblemKind).describe(
    'The kind of problem to silence. By default, every kind is silenced.',
  ),
  durationMs: wholeNumber(limits.minSilenceMs, limits.silenceMs),
  reason: orUnset(z.string().max(limits.reasonCharacters)),
});
export type NewAlertSilence = z.output<typeof newAlertSilence>;

const silenceId = decimalId('A silence id');

export const alertSilence = z.object({
  id: silenceId,
  queue: z.string(),
  kind: healthProblemKind.nullable(),
  until: timestampOut,
  reason: z.string().nullable(),
  createdBy: z.string(),
  createdByName: callerName,
});
export type AlertSilence = z.infer<typeof alertSilence>;

export const alertSilences = z.object({ items: z.array(alertSilence) });

const params = z.object({ name: alertChannelName });

/** The routes of alerts. Their caller covers every queue. */
export const alertRoutes = {
  listAlertChannels: route('GET', '/v1/alert-channels', {
    permission: ['admin'],
    summary: 'List the alert channels',
    query: noMembers,
    responses: { 200: alertChannels },
  }),
  getAlertChannel: route('GET', '/v1/alert-channels/:name', {
    permission: ['admin'],
    summary: 'Get an alert channel, without its address',
    params,
    query: noMembers,
    responses: { 200: alertChannel },
  }),
  putAlertChannel: route('PUT', '/v1/alert-channels/:name', {
    permission: ['admin'],
    action: 'alert-channel.put',
    summary: 'Create or replace an alert channel',
    params,
    query: noMembers,
    body: alertChannelConfiguration,
    responses: { 200: alertChannel, 201: alertChannel },
  }),
  deleteAlertChannel: route('DELETE', '/v1/alert-channels/:name', {
    permission: ['admin'],
    action: 'alert-channel.delete',
    summary: 'Delete an alert channel',
    params,
    query: noMembers,
    responses: { 204: null },
  }),
  getAlertChannelSecret: route('GET', '/v1/alert-channels/:name/secret', {
    permission: ['admin'],
    summary: 'Get the secret that signs a webhook’s alerts; the audit log records this call',
    params,
    query: noMembers,
    responses: { 200: alertChannelSecret },
  }),
  rotateAlertChannelSecret: route('POST', '/v1/alert-channels/:name/secret/rotate', {
    permission: ['admin'],
    action: 'alert-channel.rotate-secret',
    summary: 'Create a new secret for a webhook; Spool also signs with the old secret for a day',
    params,
    query: noMembers,
    body: noMembers.default({}),
    responses: { 200: alertChannelSecret },
  }),
  testAlertChannel: route('POST', '/v1/alert-channels/:name/test', {
    permission: ['admin'],
    action: 'alert-channel.test',
    takesIdempotencyKey: false,
    summary: 'Send a test message to an alert channel',
    params,
    query: noMembers,
    body: noMembers.default({}),
    responses: { 200: alertDelivery },
  }),
  listAlertSilences: route('GET', '/v1/alert-silences', {
    permission: ['admin'],
    summary: 'List the active silences',
    query: noMembers,
    responses: { 200: alertSilences },
  }),
  createAlertSilence: route('POST', '/v1/alert-silences', {
    permission: ['admin'],
    action: 'alert-silence.create',
    summary: 'Silence alerts for a time',
    query: noMembers,
    body: newAlertSilence,
    location: '/v1/alert-silences',
    responses: { 201: alertSilence },
  }),
  deleteAlertSilence: route('DELETE', '/v1/alert-silences/:id', {
    permission: ['admin'],
    action: 'alert-silence.delete',
    summary: 'End a silence',
    params: z.object({ id: silenceId }),
    query: noMembers,
    responses: { 204: null },
  }),
};
