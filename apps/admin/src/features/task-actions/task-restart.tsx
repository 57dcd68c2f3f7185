import { Button, Group, Modal } from '@mantine/core';
import {
  counted,
  describeOtherDead,
  describePending,
  describeSideEffects,
  type Operation,
  type OperationPreview,
} from '@spool/contracts';
import { Link, useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { useAction, type Reasoned } from '../../api/client.js';
import { withWholeThreads, type EarlierDead } from '../../api/earlier-dead.js';
import {
  undoOperation,
  useRestartTasks,
  type RestartRequest,
  type RestartResult,
} from '../../api/operations.js';
import { useMissingPermission } from '../../api/session.js';
import { ActionButton, type ActionButtonProps } from '../../ui/buttons/buttons.js';
import { useReason } from '../../ui/forms/reason-field.js';
import { guardDialogForm, releaseEdits } from '../../ui/forms/unsaved-edits.js';
import { visibleNode } from '../../ui/text/text.js';
import { TaskLink } from '../addresses/links.js';
import { showFailure, showUndoable, showUnasked } from '../changes/toasts.js';
import { SideEffectsWarning } from '../operations/side-effects.js';
import { type NamedTask, taskNameAndId } from '../tasks/task-name.js';
import { EarlierDeadWarning, LaterTasksWarning } from './earlier-dead.js';

const describeUndo = ({ undone, done, verified: { deleted } }: Operation, ids: readonly string[]): string => {
  if (ids.length === 1) {
    const [id = ''] = ids;
    if (deleted === 1) return `The restart of task ${id} had been cancelled or deleted, so nothing changed`;
    return undone === 1
      ? `Task ${id} is dead again`
      : `Task ${id} stays restarted: it has started, or its thread is held`;
  }
  const gone = deleted === 0 ? '' : `, ${deleted} had been cancelled or deleted`;
  const kept = done === deleted ? '' : `, ${done - deleted} had already started or are held`;
  return `${counted(undone, 'task is', 'tasks are')} dead again${gone}${kept}`;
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
  if (operation.state === 'running') return `The restart of ${counted(operation.total, 'task')} has begun`;
  const missing = ids.length - operation.total;
  return (
    <span>
      Restarted {counted(operation.done, 'task')}
      {missing > 0 &&
        (operation.pendingIn === undefined
          ? `; ${missing} were no longer dead`
          : `; ${missing} were left out. See ${operation.pendingIn.map(describePending).join(' and ')}`)}
    </span>
  );
};

/** Shows the result of a restart, and offers to undo it. */
const showRestart = (restart: RestartResult): void =>
  showUndoable({
    message: (
      <>
        <RestartMessage {...restart} />.{' '}
        {restart.operation.otherDead !== undefined &&
          restart.operation.otherDead.count > 0 &&
          `${describeOtherDead(restart.operation.otherDead)} `}
        <Link to="/operations/$operationId" params={{ operationId: restart.operation.id }}>
          See the result
        </Link>
      </>
    ),
    undo: () => undoOperation(restart.operation.id, (undone) => describeUndo(undone, restart.ids)),
  });

/** The other dead tasks can be many, expired or in other queues, so the operator sees their preview first. */
const PlanWholeThreads = ({
  ids,
  earlier,
  reason,
}: Pick<RestartRequest, 'ids'> & { readonly earlier: EarlierDead; readonly reason: Reasoned }) => {
  const navigate = useNavigate();
  const search = useAction({ mutationFn: () => withWholeThreads(ids, earlier) });
  const plan = () =>
    search.run(undefined, {
      onSuccess: (all) => {
        releaseEdits('dialog');
        void navigate({ to: '/dlq/plan', search: { action: 'restart', ids: all.join(','), ...reason } });
      },
      notifyFailure: (error) => showFailure('The tasks were not restarted', error),
    });
  return (
    <Button loading={search.isPending} onClick={plan}>
      Restart all in order…
    </Button>
  );
};

interface RestartQuestionProps {
  readonly preview: OperationPreview;
  readonly subject: string;
  readonly isBusy: boolean;
  readonly ids: readonly string[];
  readonly onRestart: (reason: Reasoned) => void;
  readonly onClose: () => void;
}

const RestartQuestion = ({ preview, subject, isBusy, ids, onRestart, onClose }: RestartQuestionProps) => {
  const { earlierDead: earlier } = preview;
  const reason = useReason();
  return (
    <div ref={guardDialogForm}>
      <SideEffectsWarning sentences={describeSideEffects(preview)} />
      <LaterTasksWarning preview={preview} />
      {earlier !== undefined && (
        <>
          <EarlierDeadWarning earlier={earlier} hasLinks={false} />
          <p className="dialog-text">
            “Restart all in order” previews the restart of every dead task of{' '}
            {earlier.threadCount === 1 ? 'that thread' : 'those threads'}, in the order in which they first
            ran.
          </p>
        </>
      )}
      {reason.field}
      <Group justify="flex-end" gap="xs" mt="md">
        <Button variant="default" onClick={onClose}>
          Cancel
        </Button>
        <Button
          variant={earlier === undefined ? 'filled' : 'default'}
          loading={isBusy}
          onClick={() => onRestart(reason.members)}
        >
          {earlier === undefined ? 'Restart anyway' : `Restart only ${subject}`}
        </Button>
        {earlier !== undefined && <PlanWholeThreads ids={ids} earlier={earlier} reason={reason.members} />}
      </Group>
    </div>
  );
};

interface RestartButtonProps extends Pick<ActionButtonProps, 'name' | 'variant' | 'size' | 'isHidden'> {
  readonly ids: readonly string[];
  /** The task of a single id, whose name the dialog then shows. */
  readonly task?: NamedTask;
  readonly label?: string;
  readonly onRestarted?: () => void;
}

/** Restarts a few dead tasks; the toast offers an undo. It asks only when the preview has a warning. */
export const RestartButton = ({ ids, task, onRestarted, ...button }: RestartButtonProps) => {
  const missing = useMissingPermission('operate');
  const restart = useRestartTasks();
  const [preview, setPreview] = useState<OperationPreview | null>(null);
  const subject = ids.length === 1 ? `task ${ids.join()}` : counted(ids.length, 'task');
  const close = () => setPreview(null);
  const run = (warnings: RestartRequest['warnings'], reason: Reasoned = {}) =>
    restart.run(
      { ids, warnings, ...reason },
      {
        onSuccess: (result) => {
          setPreview('operation' in result ? null : result);
          if ('operation' in result) onRestarted?.();
        },
        notify: (result) => 'operation' in result && showRestart(result),
        notifyUnseen: (result) => 'operation' in result || showUnasked('Nothing was restarted'),
        notifyFailure: (error) =>
          showFailure(
            ids.length === 1 ? `Task ${ids.join()} was not restarted` : 'The tasks were not restarted',
            error,
          ),
      },
    );
  return (
    <>
      <ActionButton
        label="Restart"
        {...button}
        disabledReason={missing}
        isBusy={restart.isPending}
        onClick={() => run('ask')}
      />
      <Modal
        opened={preview !== null}
        onClose={close}
        title={visibleNode(
          `Restart ${task === undefined ? subject : taskNameAndId(task)}${preview?.earlierDead === undefined ? '' : ' out of order'}?`,
        )}
        size="lg"
      >
        {preview !== null && (
          <RestartQuestion
            preview={preview}
            subject={subject}
            isBusy={restart.isPending}
            ids={ids}
            onRestart={(reason) => run('ignore', reason)}
            onClose={close}
          />
        )}
      </Modal>
    </>
  );
};

/** The restart button of a row. */
export const RestartRowButton = ({ task }: { readonly task: NamedTask }) => (
  <RestartButton ids={[task.id]} task={task} name={`Restart ${task.id}`} variant="subtle" size="compact-xs" />
);
