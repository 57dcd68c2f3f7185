/** Says why the canary tasks of a restart have not ended. */
import { type CanaryWait, distinctWaits, type OperationDetail } from '@spool/contracts';
import type { CommandContext } from '../../context.js';
import { describeCause } from '../tasks/tasks.js';
import { ifReadable } from './side-effects.js';

/** Reads one canary task for each reason. A task that is running or only waits for its turn has none. */
export const readCanaryWaits = async (
  { client, signal }: CommandContext,
  { awaitedCanaries = [] }: OperationDetail,
): Promise<CanaryWait[]> => {
  const waits = await Promise.all(
    awaitedCanaries.map(async (id) => {
      const explanation = await ifReadable(client.tasks.explain(id, { signal }));
      return explanation?.state === 'ENQUEUED' && explanation.causes.length > 0 ? [{ id, explanation }] : [];
    }),
  );
  return distinctWaits(waits.flat());
};

export const describeWait = ({ id, explanation: { causes } }: CanaryWait): string =>
  [`The restart waits for canary task ${id}.`, ...causes.map((cause) => describeCause(cause, id))].join(' ');
