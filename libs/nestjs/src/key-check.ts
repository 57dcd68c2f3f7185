import { setTimeout as delay } from 'node:timers/promises';
import { SpoolProblem, type SpoolClient } from '@spool/client';

const firstDelayMs = 1_000;
const longestDelayMs = 60_000;

/** Whether Spool has judged the request itself. A gateway, an outage and a rate limit say nothing about the key. */
const isVerdict = (error: unknown): error is SpoolProblem =>
  error instanceof SpoolProblem &&
  error.status < 500 &&
  !['unexpected_answer', 'rate_limited'].includes(error.code);

/**
 * Returns Spool's refusal if the client's key cannot enqueue, and otherwise null. It asks with an empty batch, which
 * stores nothing. Spool checks the scope before the queue and the body, so the name of the queue does not matter.
 */
export const refusalOfKey = async (
  client: SpoolClient,
  signal: AbortSignal,
): Promise<SpoolProblem | null> => {
  const once = client.child({ retry: false });
  for (let delayMs = firstDelayMs; !signal.aborted; delayMs = Math.min(2 * delayMs, longestDelayMs)) {
    try {
      await once.tasks.enqueueBatch('outbox-key-check', [], { signal });
      return null;
    } catch (error) {
      if (isVerdict(error)) return ['forbidden', 'unauthenticated'].includes(error.code) ? error : null;
      await delay(delayMs, undefined, { signal, ref: false }).catch(() => undefined);
    }
  }
  return null;
};
