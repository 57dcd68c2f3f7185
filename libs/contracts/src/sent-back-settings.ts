/**
 * Refuses a changed time beside the setting that lifts it. Responses have `keepDead` and `catchUpBeyondWindow` by
 * default, so a program that changes a time in what it has read sends them back without meaning them. A patch that
 * lacks the other members of a response was written on purpose, and passes.
 */
import { defaultDeadMs, type QueuePatch, type Retention } from './queue.js';
import { catchUpOf, type CatchUpSettings, type SchedulePatch } from './schedule.js';

interface Issue {
  readonly path: string;
  readonly message: string;
}

/** The issue of a queue's new retention. Pass the `patch` that led to it, if there is one. */
export const issuesOfRetentionChange = (
  stored: Retention | undefined,
  wanted: Retention,
  patch?: QueuePatch,
): Issue[] => {
  if (stored?.keepDead !== true || wanted.keepDead !== true || wanted.deadMs === stored.deadMs) return [];
  // A whole configuration that names neither setting gets both defaults.
  const isMeant = patch ? patch.retention?.['completedMs'] === undefined : wanted.deadMs === defaultDeadMs;
  if (isMeant) return [];
  const message = `With "keepDead", the new "deadMs" would not apply to dead tasks. To delete them after that time, remove "keepDead". To keep them, and change the time only for restarted tasks, first patch the queue with {"retention":{"deadMs":${wanted.deadMs},"keepDead":true}}.`;
  return [{ path: '/retention/keepDead', message }];
};

/** The issue of a schedule's new settings for catching up. Pass the `patch` that led to them, if there is one. */
export const issuesOfCatchUpChange = (
  stored: CatchUpSettings | undefined,
  wanted: CatchUpSettings,
  patch?: SchedulePatch,
): Issue[] => {
  const { catchUp, catchUpWindowMs: windowMs, catchUpBeyondWindow } = wanted;
  if (stored?.catchUpBeyondWindow !== true || catchUpBeyondWindow !== true) return [];
  if (windowMs === stored.catchUpWindowMs || catchUp === 'none') return [];
  const isMeant = patch ? patch.catchUp === undefined : windowMs === catchUpOf({}).catchUpWindowMs;
  if (isMeant) return [];
  const message = `With "catchUpBeyondWindow", the latest missed time would still run outside the new "catchUpWindowMs". To limit it to the window, remove "catchUpBeyondWindow". To let it run however late, first patch the schedule with {"catchUpWindowMs":${windowMs},"catchUpBeyondWindow":true}.`;
  return [{ path: '/catchUpBeyondWindow', message }];
};
