import type { Explanation } from './explanation.js';

/** A canary task that a restart waits for, with its explanation. */
export interface CanaryWait {
  readonly id: string;
  readonly explanation: Explanation;
}

/** Names the reason of a wait without its tasks and times, so that like waits have the same name. */
export const reasonOfWait = ({ explanation: { state, causes } }: CanaryWait): string =>
  JSON.stringify([state, ...causes.map(({ code, queue, limitKey }) => [code, queue, limitKey])]);

/** The first task for each reason. Tasks that have ended meanwhile are left out. */
export const distinctWaits = (waits: readonly CanaryWait[]): CanaryWait[] =>
  waits.filter(
    (wait, index) =>
      ['ENQUEUED', 'IN_PROGRESS'].includes(wait.explanation.state) &&
      waits.findIndex((other) => reasonOfWait(other) === reasonOfWait(wait)) === index,
  );
