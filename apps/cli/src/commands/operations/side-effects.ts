import { describeSideEffects, type ChangeWithSideEffects } from '@spool/contracts';
import type { CommandContext } from '../../context.js';

/** Warns of what a change does to expiries and joins. */
export const warnOfSideEffects = (output: CommandContext['output'], change: ChangeWithSideEffects): void => {
  for (const sentence of describeSideEffects(change)) output.warning(sentence);
};

/** A key may be allowed to make a change that it cannot read. The change itself reports any other failure. */
export const ifReadable = <Result>(read: Promise<Result>): Promise<Result | null> => read.catch(() => null);

/** Returns whether it has warned. */
export const warnOfEarlyExpiry = (
  output: CommandContext['output'],
  enqueued: readonly { readonly id: string }[],
): boolean => {
  const task = enqueued.find((one) => 'expiresBeforeDue' in one && one.expiresBeforeDue === true);
  if (task === undefined) return false;
  output.warning(
    `Task ${task.id} expires before it is due, and will not run. Other tasks of the input may be affected too.`,
  );
  return true;
};
