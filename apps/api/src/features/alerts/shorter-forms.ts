/** Shortens a message that its receiver refuses, so that it does not hold up all later messages. */
import type { AlertDelivery } from '@spool/contracts';
import type { AlertMessage } from './message.js';

/** What came of one attempt to send a message. */
export interface SendResult extends AlertDelivery {
  /**
   * Whether the message itself may have caused the failure: `likely` for a 413, `possible` for a 500, and undefined if
   * there was no connection.
   */
  readonly blame?: 'likely' | 'possible' | undefined;
}

/**
 * A message that is only possibly to blame is shortened after this many attempts. Until then, an outage of the receiver
 * is more likely.
 */
const attemptsBeforeDoubt = 2;

/** The shortest form names no queue, so it contains nothing that is particular to this message. */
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
