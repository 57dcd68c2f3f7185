import { describeSideEffects, type ChangeWithSideEffects } from '@spool/contracts';
import type { CommandContext } from '../context.js';

/** Warns of what a change does to expiries and joins. */
export const warnOfSideEffects = (output: CommandContext['output'], change: ChangeWithSideEffects): void => {
  for (const sentence of describeSideEffects(change)) output.warning(sentence);
};

/** A key may be allowed to make a change that it cannot read. The change itself reports any other failure. */
export const ifReadable = <Result>(read: Promise<Result>): Promise<Result | null> => read.catch(() => null);
