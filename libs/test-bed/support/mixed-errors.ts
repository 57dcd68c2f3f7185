/** Errors whose first line is the same for every reason, so that different reasons form one error group. */
import { makeDead } from './operation-calls.js';
import type { TaskCalls } from './task-calls.js';

export const googleError = (reason: string) => {
  const type = 'com.google.api.client.googleapis.json.GoogleJsonResponseException';
  const body = { code: 403, errors: [{ domain: 'global', message: reason }], message: reason };
  const message = `403 Forbidden\nPOST https://mail.example.com/mail/v1/users/me/messages/send\n${JSON.stringify(body, null, 2)}`;
  return { type, message, stack: `${type}: ${message}\n\tat com.acme.Mailer.send(Mailer.java:41)` };
};

export const [commonReason, rareReason] = ['Daily quota is exceeded', 'Recipient does not exist'];

/** Lets `count` tasks die of the common reason, and then one of the rare reason. Returns the id of that task. */
export const makeMixedGroup = async (
  calls: TaskCalls,
  queue: string,
  count = 20,
  errorOf: (reason: string) => { type: string; message: string } = googleError,
): Promise<string> => {
  const tasks = Array.from({ length: count }, () => ({}));
  await makeDead(calls, queue, tasks, { error: errorOf(commonReason) });
  const [id = ''] = await makeDead(calls, queue, [{ type: 'rare' }], { error: errorOf(rareReason) });
  return id;
};
