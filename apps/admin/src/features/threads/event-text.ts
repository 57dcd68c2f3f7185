/** Words the events of a thread, alike for its strip and its history. */
import {
  describeEventActor,
  describeEventKind,
  type StripGap,
  type ThreadEvent,
  type ThreadEventKind,
} from '@spool/contracts';
import type { TaskStatus } from '../tasks/task-status.js';

/** The status whose icon stands for an event. */
export const eventStatuses: Readonly<Record<ThreadEventKind, TaskStatus>> = {
  completed: 'done',
  died: 'dead',
  expired: 'cancelled',
  forwarded: 'forwarded',
  discarded: 'cancelled',
  cancelled: 'cancelled',
  superseded: 'cancelled',
  purged: 'cancelled',
  deleted: 'cancelled',
  dropped: 'cancelled',
  restarted: 'restarted',
  held: 'paused',
  released: 'ready',
};

/** What the successor of a task is to that task. */
export const successorNameOf = ({ kind }: ThreadEvent): string => {
  if (kind === 'forwarded') return 'Copy';
  return kind === 'superseded' ? 'Newer version' : 'Restart';
};

/** How a task has left and what became of it, such as "died, then dropped". */
export const describeGapKind = ({ kind, afterwards }: StripGap): string =>
  describeEventKind(kind) + (afterwards === undefined ? '' : `, then ${describeEventKind(afterwards)}`);

/** Who has caused a gap and why, such as "by ann: Sent twice". It names the event, if a later one could be taken for it. */
export const describeGapCause = (gap: StripGap): string => {
  const actor = describeEventActor(gap);
  const cause = [actor === null ? '' : `by ${actor}`, gap.reason ?? ''].filter(Boolean).join(': ');
  return cause === '' || gap.afterwards === undefined ? cause : `${describeEventKind(gap.kind)} ${cause}`;
};
