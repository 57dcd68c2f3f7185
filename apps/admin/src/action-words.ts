import type { OperationAction } from '@spool/contracts';

/** The words for an action: on a button, as the name of an operation, and its effect. */
interface ActionWords {
  readonly verb: string;
  readonly noun: string;
  readonly effect?: string;
}

/** The words for each action of operations. */
export const actionWords: Readonly<Record<OperationAction, ActionWords>> = {
  restart: { verb: 'Restart', noun: 'Restart' },
  delete: { verb: 'Delete', noun: 'Deletion' },
  cancel: { verb: 'Cancel', noun: 'Cancellation', effect: 'The tasks stay readable, and can be restored.' },
  purge: { verb: 'Delete', noun: 'Purge', effect: 'Running tasks and dead ones stay.' },
  reschedule: {
    verb: 'Reschedule',
    noun: 'Reschedule',
    effect: 'A thread runs its members by time, and those of one time in the order of their arrival.',
  },
  prioritize: { verb: 'Prioritize', noun: 'Priority', effect: 'The order within threads does not change.' },
  move: { verb: 'Move', noun: 'Move', effect: 'The tasks keep their ids and their places in their threads.' },
  restore: { verb: 'Restore', noun: 'Restore', effect: 'The tasks return to their places in their threads.' },
  hold: {
    verb: 'Hold',
    noun: 'Hold',
    effect: 'The threads of the live tasks that match are held. Running tasks continue.',
  },
  release: { verb: 'Release', noun: 'Release', effect: 'Threads that a death holds stay held.' },
  retry: {
    verb: 'Retry',
    noun: 'Retry',
    effect: 'The dead task of each thread runs again, ahead of the others.',
  },
  skip: { verb: 'Skip', noun: 'Skip', effect: 'Each thread moves on, and its dead task stays in the DLQ.' },
  drop: { verb: 'Drop', noun: 'Drop', effect: 'Each thread moves on, and its dead task is deleted.' },
};
