/** Shortens a message that its receiver refuses, so that it does not hold up all later messages. */
import type { AlertDelivery } from '@spool/contracts';
import type { AlertMessage } from './message.js';

/** The outcome of one attempt to send a message. */
export interface SendResult extends AlertDelivery {
  /**
   * Whether the message's content may have caused the failure. For example, this is `likely` for HTTP 413, `possible`
   * for HTTP 500, and undefined if Spool could not connect or got no response in time.
   */
  readonly blame?: 'likely' | 'possible' | undefined;
}

/**
 * If `blame` is only `possible`, the message is not shortened until this many attempts have failed. Before that, an
 * outage of the receiver is the more likely cause.
 */
const attemptsBeforeDoubt = 2;

/**
 * Returns two fallback messages: the summary alone, and a fixed text that takes nothing from the alerts, not even a
 * queue name.
 */
const shorterFormsOf = (message: AlertMessage): AlertMessage[] =>
  [message.data.summary, 'There are alerts that this channel refused'].map((summary) => ({
    ...message,
    data: { ...message.data, summary, began: [], ended: [], shortened: true },
  }));

/**
 * Sends a message. As long as its content may be the cause of a failure, tries shorter and shorter versions, each with
 * its own id.
 */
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
    if (shorter.delivered) {
      // An outage may have ended between the two requests, and the alert would then be lost.
      const again = whole.blame === 'possible' ? await send(id, message) : whole;
      if (again.delivered) return again;
      return {
        delivered: true,
        error: `The channel accepted only a shortened form of the last message. ${whole.error}`,
      };
    }
    ({ blame } = shorter);
  }
  return whole;
};
