import type { Operation } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { undoRestart, useRestartTasks, type RestartResult } from '../api/operations.js';
import { useMissingPermission } from '../api/session.js';
import { formatCounted } from '../format.js';
import { ActionButton, type ActionButtonProps } from './buttons.js';
import { TaskLink } from './links.js';
import { showFailure, showUndoable } from './toasts.js';

const describeUndo = ({ undone, done }: Operation, ids: readonly string[]): string => {
  if (ids.length === 1) {
    const [id = ''] = ids;
    return undone === 1 ? `Task ${id} is dead again` : `Task ${id} had already started and stays restarted`;
  }
  const kept = done === 0 ? '' : `, ${done} had already started`;
  return `${formatCounted(undone, 'task is', 'tasks are')} dead again${kept}`;
};

/** The new id of a restarted task. */
export const RestartedTask = ({ id, newId }: { readonly id: string; readonly newId: string }) => (
  <span>
    Restarted task {id} as task <TaskLink id={newId} />
  </span>
);

const RestartMessage = ({ ids, newId, operation }: RestartResult) => {
  const [id = ''] = ids;
  if (ids.length === 1 && newId !== null) return <RestartedTask id={id} newId={newId} />;
  const missing = ids.length - operation.total;
  return (
    <span>
      Restarted{' '}
      <Link to="/operations/$operationId" params={{ operationId: operation.id }}>
        {formatCounted(operation.done, 'task')}
      </Link>
      {missing > 0 && `; ${missing} were no longer dead`}
    </span>
  );
};

/** Shows the result of a restart, and offers to undo it. */
export const showRestart = (restart: RestartResult): void =>
  showUndoable({
    message: <RestartMessage {...restart} />,
    undo: async () => describeUndo(await undoRestart(restart.operation.id), restart.ids),
  });

interface RestartButtonProps extends Pick<ActionButtonProps, 'name' | 'variant' | 'size' | 'isHidden'> {
  readonly id: string;
  readonly label?: string;
}

/** Restarts one dead task without a dialog; the toast offers an undo. */
export const RestartButton = ({ id, ...button }: RestartButtonProps) => {
  const missing = useMissingPermission('operate');
  const restart = useRestartTasks();
  return (
    <ActionButton
      label="Restart"
      {...button}
      disabledReason={missing}
      isBusy={restart.isPending}
      onClick={() =>
        restart.run([id], {
          notify: showRestart,
          notifyFailure: (error) => showFailure(`Task ${id} was not restarted`, error),
        })
      }
    />
  );
};

/** The restart button of a row. */
export const RestartRowButton = ({ id }: Pick<RestartButtonProps, 'id'>) => (
  <RestartButton id={id} name={`Restart ${id}`} variant="subtle" size="compact-xs" />
);
