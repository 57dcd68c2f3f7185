/** Keeps a message that its receiver does not take from holding up all later ones. */
import type { AlertDelivery } from '@spool/contracts';
import type { AlertMessage } from './message.js';

/** What came of one attempt to send a message. */
export interface SendResult extends AlertDelivery {
  /** Whether the message itself may be why it failed. A 413 is `likely`, a 500 `possible`, and no connection neither. */
  readonly blame?: 'likely' | 'possible' | undefined;
}

/** An outage of the receiver is the better guess for a message's first failures. */
const attemptsBeforeDoubt = 2;

/** The last form has no name of a queue, so nothing in it differs from other messages. */
const shorterFormsOf = (message: AlertMessage): AlertMessage[] =>
  [message.data.summary, 'There are alerts that this channel refused'].map((summary) => ({
    ...message,
    data: { ...message.data, summary, began: [], ended: [], shortened: true },
  }));

/** Sends a message, and then ever shorter forms for as long as the message may be to blame. Each form has its own id. */
export const sendOrShorten = async (
  send: (id: string, message: AlertMessage) => Promise<SendResult>,
  {
    id,
    message,
    earlierAttempts,
  }: { readonly id: string; readonly message: AlertMessage; readonly earlierAttempts: number },
): Promise<AlertDelivery> => {
  const whole = await send(id, message);
  let { blame } = whole;
  for (const [place, form] of shorterFormsOf(message).entries()) {
    if (blame === undefined || (blame === 'possible' && earlierAttempts < attemptsBeforeDoubt)) break;
    const shorter = await send(`${id}_${place + 1}`, form);
    if (shorter.delivered)
      return {
        delivered: true,
        error: `The channel accepted only a shortened form of the last message. ${whole.error}`,
      };
    ({ blame } = shorter);
  }
  return whole;
};
