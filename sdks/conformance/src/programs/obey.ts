import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Order } from '../contract.js';

const lookEveryMs = 20;

export const print = (...words: string[]): void => void process.stdout.write(`${words.join(' ')}\n`);

const isMissing = (file: string | undefined): boolean => file !== undefined && !existsSync(file);

/** Spends time in the ways that an order asks for, and then crashes if it asks for that. */
export const obeyWaits = async (order: Order, signal: AbortSignal): Promise<void> => {
  if (order.sleepMs !== undefined) await sleep(order.sleepMs, null, { signal });
  try {
    while (isMissing(order.waitFor)) await sleep(lookEveryMs, null, { signal });
  } catch (error) {
    if (order.onStop === undefined) throw error;
  }
  while (isMissing(order.ignoreStopUntil)) await sleep(lookEveryMs);
  while (isMissing(order.blockUntil))
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, lookEveryMs);
  if (order.crash === true) process.kill(process.pid, 'SIGKILL');
};
