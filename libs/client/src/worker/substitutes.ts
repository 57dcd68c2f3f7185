import { SpoolProblem } from '../errors.js';
import { FollowUpRefusedError } from './errors.js';
import { fail, type Settlement } from './settlement.js';

/**
 * Returns stripped-down settlements to try when a gateway refuses the original. The substitute that loses the least
 * information comes first. The last substitute contains no text from the handler or the gateway.
 */
export const substitutesOf = (original: Settlement, error: unknown): Settlement[] => {
  const how = error instanceof SpoolProblem ? `with the status ${error.status}` : 'by closing the connection';
  const refuses = (part: string): string => `A gateway before Spool refuses ${part} ${how}.`;
  if (original.kind === 'release') return [];
  if (original.kind === 'fail') {
    const { message, type } = original.failure.error;
    return [
      { message, type },
      { message: `${refuses('the error of the handler')} See the log of the worker.`, type: 'ERROR_REFUSED' },
    ].map((sent) => ({ ...original, failure: { ...original.failure, error: sent } }));
  }
  const loss = new Error(refuses('the result'));
  const hasResult = original.result !== undefined || original.loss !== null;
  const withoutResult = hasResult ? [{ ...original, result: undefined, loss }] : [];
  if (original.followUps === undefined) return withoutResult;
  return [
    ...withoutResult,
    failPlainly(new FollowUpRefusedError('unexpected_answer', refuses('the completion'))),
  ];
};

/** Builds a failure without a stack trace, because a firewall may refuse a request that contains one. */
const failPlainly = (thrown: Error): Settlement => ({
  kind: 'fail',
  failure: { error: { message: thrown.message, type: thrown.name }, retryable: false },
  thrown,
  bytes: fail(thrown).bytes,
});
