import { issueMessage, queuePush, queuePushRequest, type QueuePush } from '@spool/contracts';
import { z } from 'zod';
import type { Issue } from '../../features/reads/console-words.js';
import { formatExactDuration } from '../../ui/format.js';
import { duration, wholeNumber } from '../../ui/forms/field-values.js';

/** One `Name: value` per line. No message repeats a value, which can be a secret. */
const headerLines = z.string().transform((text, context) => {
  const refuse = (message: string) => context.issues.push({ code: 'custom', input: text, message });
  const headers = new Map<string, string>();
  for (const [index, line] of text.split('\n').entries()) {
    if (line.trim() === '') continue;
    const colon = line.indexOf(':');
    const name = line.slice(0, colon).trim();
    if (colon === -1) refuse(`Line ${index + 1}: Write a name, a colon and the value.`);
    else if (headers.has(name)) refuse(`${name}: This header is given twice.`);
    else headers.set(name, line.slice(colon + 1).trim());
  }
  const given = Object.fromEntries(headers);
  const { error } = queuePush.shape.headers.safeParse(given, { error: issueMessage });
  for (const { path, message } of error?.issues ?? []) refuse([...path.map(String), message].join(': '));
  return given;
});

/** The push of a queue as texts of a form. They are parsed and then validated by the schema of the contract. */
export const pushForm = z
  .object({
    url: z.string().trim(),
    secret: z.string().transform((text) => text.trim() || undefined),
    timeoutMs: duration,
    graceMs: duration,
    concurrency: wholeNumber,
    headers: headerLines,
  })
  .transform((given): unknown => given)
  .pipe(queuePushRequest);

/** Without a secret, a new push would sign with one that its receiver cannot have yet. */
export const newPushForm = pushForm.refine(({ secret }) => secret !== undefined, {
  path: ['secret'],
  message: 'Enter a signing secret.',
});

export const newSigningSecret = (): string =>
  `whsec_${btoa(String.fromCodePoint(...crypto.getRandomValues(new Uint8Array(32))))}`;

export type PushValues = z.input<typeof pushForm>;

const defaults = { ...queuePush.omit({ url: true }).parse({}), url: '' };

export const pushValuesOf = (push: QueuePush | null): PushValues => {
  const { url, timeoutMs, graceMs, concurrency, headers = {} } = push ?? defaults;
  return {
    url,
    secret: '',
    timeoutMs: formatExactDuration(timeoutMs),
    graceMs: formatExactDuration(graceMs),
    concurrency: String(concurrency),
    headers: Object.entries(headers)
      .map(([name, value]) => `${name}: ${value}`)
      .join('\n'),
  };
};

const fields = ['url', 'secret', 'timeoutMs', 'graceMs', 'concurrency', 'headers'] as const;

/** Gives an issue of the service the path of its field. The form has no `maxRunMs`, which bounds the timeout. */
export const atPushField = ({ path, message }: Issue): Issue => {
  const [, , member, header] = path.split('/');
  const field = fields.find((name) => name === member) ?? (path === '/maxRunMs' ? 'timeoutMs' : null);
  return {
    path: field === null ? path : `/${field}`,
    message: header === undefined ? message : `${header}: ${message}`,
  };
};
