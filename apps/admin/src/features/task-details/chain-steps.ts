import { type ChainStep, isLive } from '@spool/contracts';

const urgencyOf = ({ task }: ChainStep): number => {
  if (task === undefined) return 0;
  if (task.state === 'DEAD') return 4;
  if (task.state === 'CANCELLED') return 3;
  if (task.state === 'ENQUEUED' && task.attempt > 0) return 2;
  return isLive(task.state) ? 1 : 0;
};

/** The steps at which the work stands, beginning with those that will not go on by themselves. */
export const openSteps = (steps: readonly ChainStep[]): ChainStep[] =>
  steps.filter((step) => urgencyOf(step) > 0).sort((left, right) => urgencyOf(right) - urgencyOf(left));

export const foldedSteps = 10;

/** The steps of a folded chain, in their order: the first one, the task itself, the open ones, and then the nearest. */
export const foldChain = (steps: readonly ChainStep[], id: string): ChainStep[] => {
  const own = steps.findIndex((step) => step.id === id);
  const nearest = steps
    .map((step, place) => ({ step, distance: Math.abs(place - own) }))
    .sort((left, right) => left.distance - right.distance)
    .map(({ step }) => step);
  const kept = [...new Set([steps[0], steps[own], ...openSteps(steps), ...nearest])].slice(0, foldedSteps);
  return steps.filter((step) => kept.includes(step));
};
