import { SpoolProblem } from '@spool/client';
import { limits } from '@spool/contracts';
import type { CommandContext } from '../../context.js';

/**
 * Sends a change of dead tasks with its reason. A replica of 0.9.0 or earlier refuses the member, and changes nothing.
 * The change is then sent again without the reason, so that a script works with every release.
 */
export const withReason = async <Result>(
  { output }: CommandContext,
  reason: string | undefined,
  send: (members: { readonly reason?: string }) => Promise<Result>,
): Promise<Result> => {
  // A script may pass an empty or a long reason, which the service would refuse.
  if (reason === undefined || reason === '') return await send({});
  const kept = reason.slice(0, limits.reasonCharacters).toWellFormed();
  if (kept.length < reason.length)
    output.warning(`Only the first ${limits.reasonCharacters} characters of the reason are kept.`);
  try {
    return await send({ reason: kept });
  } catch (error) {
    const isUnknown =
      error instanceof SpoolProblem &&
      error.errors.some(({ path, message }) => path === '/reason' && message.startsWith('There is no'));
    if (!isUnknown) throw error;
    output.warning('This Spool is too old to keep a reason for single tasks, so the change has none.');
    return await send({});
  }
};
